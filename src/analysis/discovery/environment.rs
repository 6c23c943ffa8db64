//! What a container is started with: its words, its variables, and the options of Java in both.

use super::files::Files;
use super::{Image, Workload};
use crate::cluster::{Fact, Role};
use crate::diagnostic::source::Location;
use crate::rocketmq::Version;
use crate::yaml::{FieldPath, Node};

/// The `command`, `args` and variables of a container, each with its place.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    /// Its `command`, then its `args`.
    pub words: Vec<Fact<String>>,
    /// Its variables; of two with one name, the later one counts.
    pub variables: Vec<Variable>,
    /// True when it can have more variables: from a Secret, or from a `ConfigMap` that is not in the stream.
    pub has_more: bool,
    /// The `ConfigMaps` all of whose keys are variables.
    maps: Vec<String>,
}

/// A variable of a container.
#[derive(Clone, Debug)]
pub struct Variable {
    /// Its name.
    pub name: String,
    /// Its value; nothing where manifests do not tell it.
    pub value: Option<Fact<String>>,
    /// Where it stands.
    pub location: Option<Location>,
    /// The `ConfigMap` and the key that hold its value.
    reference: Option<(String, String)>,
}

/// Variables with options that reach Java in official images, in the order in which it gets them.
const OF_SERVERS: [&str; 5] = ["JAVA_TOOL_OPTIONS", "JAVA_OPT", "HEAP_OPTS", "JAVA_OPT_EXT", "_JAVA_OPTIONS"];

impl Environment {
    /// Reads a container.
    pub(super) fn of(node: &Node, path: &FieldPath) -> Self {
        let path = path.to_string();
        let text = |field: String, node: &Node| {
            Some(Fact { value: node.as_word()?, field, location: node.location, section: None })
        };
        let words =
            ["command", "args"].into_iter().flat_map(|list| (0..).zip(node.items(list)).map(move |it| (list, it)));
        let words = words.filter_map(|(list, (index, word))| text(format!("{path}.{list}[{index}]"), word));
        let variable = |(index, entry): (usize, &Node)| {
            let source = entry.get("valueFrom").and_then(|source| source.get("configMapKeyRef"));
            Some(Variable {
                name: entry.get("name")?.as_word()?,
                value: entry.get("value").and_then(|value| text(format!("{path}.env[{index}].value"), value)),
                location: entry.location,
                reference: source.and_then(|source| source.get("name")?.as_word().zip(source.get("key")?.as_word())),
            })
        };
        let sources = node.items("envFrom");
        let plain = sources.iter().filter(|source| source.get("prefix").is_none());
        let maps: Vec<String> = plain.filter_map(|source| source.get("configMapRef")?.get("name")?.as_word()).collect();
        Self {
            words: words.collect(),
            variables: node.items("env").iter().enumerate().filter_map(variable).collect(),
            has_more: maps.len() < sources.len(),
            maps,
        }
    }

    /// Returns the `ConfigMaps` that hold its variables.
    pub(super) fn config_maps(&self) -> impl Iterator<Item = &String> {
        self.maps.iter().chain(self.variables.iter().filter_map(|variable| Some(&variable.reference.as_ref()?.0)))
    }

    /// Takes the values that stand in `ConfigMaps`.
    pub(super) fn complete(&mut self, workload: &Workload, files: &Files<'_>) {
        for variable in &mut self.variables {
            let Some((map, key)) = &variable.reference else { continue };
            let text = files.map(workload, map).and_then(|map| map.entries.iter().find(|text| text.key == *key));
            variable.value = text.map(|text| text.text.clone());
        }
        let maps: Vec<_> = self.maps.iter().filter_map(|name| files.map(workload, name)).collect();
        self.has_more |= maps.len() < self.maps.len();
        let of_maps = maps.iter().flat_map(|map| &map.entries).map(|text| Variable {
            name: text.key.clone(),
            value: Some(text.text.clone()),
            location: text.text.location,
            reference: None,
        });
        self.variables.splice(..0, of_maps);
    }

    /// Returns a variable.
    pub fn get(&self, name: &str) -> Option<&Variable> {
        self.variables.iter().rfind(|variable| variable.name == name)
    }

    /// Returns its words, and the values of its variables.
    pub fn texts(&self) -> impl Iterator<Item = &Fact<String>> {
        self.words.iter().chain(self.variables.iter().filter_map(|variable| variable.value.as_ref()))
    }

    /// Returns true when one of its texts holds one of these.
    pub fn mentions(&self, words: &[&str]) -> bool {
        self.texts().any(|text| words.iter().any(|word| text.contains(word)))
    }

    /// Returns true when one of its texts refers to a variable.
    pub fn uses(&self, name: &str) -> bool {
        self.texts().any(|text| refers_to(text, name))
    }

    /// Returns the texts that can name the home of the user: in official images, only those that reach Java.
    pub(super) fn java_options(&self, image: Option<&Image>) -> impl Iterator<Item = &Fact<String>> {
        let is_any = !image.is_some_and(Image::is_official);
        self.options(move |name| is_any || OF_SERVERS.contains(&name))
    }

    /// Returns the texts whose heap counts: the scripts of servers put their own behind `JAVA_OPT`.
    pub(super) fn heap_options(&self, role: Role, image: Option<&Image>) -> impl Iterator<Item = &Fact<String>> {
        let is_of_operator = image.is_some_and(|image| image.reference.contains("operator"));
        let is_new =
            image.is_some_and(|image| image.is_official() && image.version().is_none_or(Version::has_fixed_heap));
        self.options(move |name| match name {
            "JAVA_OPTS" => role == Role::Console,
            "BROKER_MEM" => is_of_operator,
            "HEAP_OPTS" => is_new,
            _ => name == "JAVA_OPT_EXT",
        })
    }

    /// Returns the values of these variables and of those that the command names, then its words: later ones win.
    fn options(&self, is_read: impl Fn(&str) -> bool) -> impl Iterator<Item = &Fact<String>> {
        let is_named = |name: &str| self.words.iter().any(|word| refers_to(word, name));
        let read = self.variables.iter().filter(move |variable| is_read(&variable.name) || is_named(&variable.name));
        let (last, others): (Vec<&Variable>, Vec<&Variable>) = read.partition(|it| it.name == "JAVA_OPT_EXT");
        others.into_iter().chain(last).filter_map(|variable| variable.value.as_ref()).chain(&self.words)
    }
}

impl Variable {
    /// Returns its value, which is empty where manifests do not tell it.
    pub fn text(&self) -> &str {
        self.value.as_ref().map_or("", |value| value)
    }
}

/// Returns true for a text with `$NAME`, `${NAME}` or `$(NAME)` in it.
pub fn refers_to(text: &str, name: &str) -> bool {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let mut references = text.split('$').skip(1).map(|rest| rest.trim_start_matches(['{', '(']));
    references.any(|rest| rest.strip_prefix(name).is_some_and(|behind| !behind.starts_with(is_part)))
}
