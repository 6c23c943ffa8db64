//! A container's arguments and environment variables, and the JVM options that they contain.

use super::files::ConfigFileIndex;
use super::{Image, Workload};
use crate::cluster::{Fact, Role};
use crate::diagnostic::source::Location;
use crate::k8s::view;
use crate::rocketmq::Version;
use crate::yaml::{FieldPath, Node};

/// The `command`, `args` and environment variables of a container, each with its location.
#[derive(Clone, Debug, Default)]
pub(crate) struct Environment {
    /// The container's command line: the items of `command`, followed by the items of `args`.
    pub(crate) words: Vec<Fact<String>>,
    /// The container's environment variables. If a name is duplicated, the later definition wins.
    pub(crate) variables: Vec<Variable>,
    /// True if `variables` may be incomplete. That happens if `envFrom` uses a Secret, a prefix, or a `ConfigMap` that
    /// is not in the input.
    pub(crate) has_more: bool,
    /// The `ConfigMaps` in `envFrom`.
    env_from_maps: Vec<String>,
}

/// An environment variable of a container.
#[derive(Clone, Debug)]
pub(crate) struct Variable {
    /// The variable's name.
    pub(crate) name: String,
    /// The variable's value; `None` if the manifests do not determine it.
    pub(crate) value: Option<Fact<String>>,
    /// The location of the variable's definition.
    pub(crate) location: Option<Location>,
    /// The `ConfigMap` name and key in the variable's `configMapKeyRef`.
    key_ref: Option<(String, String)>,
}

/// The variables whose options reach the JVM in official images, in the order in which they are passed.
const JVM_OPTION_VARIABLES: [&str; 5] = ["JAVA_TOOL_OPTIONS", "JAVA_OPT", "HEAP_OPTS", "JAVA_OPT_EXT", "_JAVA_OPTIONS"];

impl Environment {
    /// Reads the container at `path`.
    pub(super) fn new(node: view::Container<'_>, path: &FieldPath) -> Self {
        let path = path.to_string();
        let text_fact = |field: String, node: &Node| {
            node.scalar_to_string().map(|value| Fact { value, field, location: node.location, section: None })
        };
        let mut words = Vec::new();
        for (field, items) in [("command", node.command()), ("args", node.args())] {
            for (index, word) in items.iter().enumerate() {
                words.extend(text_fact(format!("{path}.{field}[{index}]"), word));
            }
        }
        let variable = |(index, entry): (usize, view::EnvVar<'_>)| {
            Some(Variable {
                name: entry.get("name")?.scalar_to_string()?,
                value: entry.value().and_then(|value| text_fact(format!("{path}.env[{index}].value"), value)),
                location: entry.location,
                key_ref: entry.config_map_key_ref(),
            })
        };
        let sources = node.items("envFrom");
        let unprefixed = sources.iter().filter(|source| source.get("prefix").is_none());
        let env_from_maps: Vec<String> =
            unprefixed.filter_map(|source| source.get_path(&["configMapRef", "name"])?.scalar_to_string()).collect();
        Self {
            words,
            variables: node.env().enumerate().filter_map(variable).collect(),
            // The other `envFrom` sources add variables that are not known.
            has_more: env_from_maps.len() < sources.len(),
            env_from_maps,
        }
    }

    /// Returns the names of the `ConfigMaps` that the container reads environment variables from.
    pub(super) fn config_maps(&self) -> impl Iterator<Item = &String> {
        let key_refs = self.variables.iter().filter_map(|variable| variable.key_ref.as_ref());
        self.env_from_maps.iter().chain(key_refs.map(|(config_map, _key)| config_map))
    }

    /// Resolves the values that come from `ConfigMaps`.
    pub(super) fn resolve_config_maps(&mut self, workload: &Workload, files: &ConfigFileIndex<'_>) {
        for variable in &mut self.variables {
            let Some((map_name, key)) = &variable.key_ref else { continue };
            let map = files.config_map(workload, map_name);
            let entry = map.and_then(|map| map.entries.iter().find(|entry| entry.key == *key));
            variable.value = entry.map(|entry| entry.text.clone());
        }
        let maps_in_input: Vec<_> =
            self.env_from_maps.iter().filter_map(|name| files.config_map(workload, name)).collect();
        // If a `ConfigMap` is not in the input, the container has more variables than are known.
        self.has_more |= maps_in_input.len() < self.env_from_maps.len();
        let from_maps = maps_in_input.iter().flat_map(|map| &map.entries).map(|entry| Variable {
            name: entry.key.clone(),
            value: Some(entry.text.clone()),
            location: entry.text.location,
            key_ref: None,
        });
        // Insert at the front, because `env` overrides `envFrom` and later definitions win.
        self.variables.splice(..0, from_maps);
    }

    /// Returns the last definition of the variable `name`.
    pub(crate) fn get(&self, name: &str) -> Option<&Variable> {
        self.variables.iter().rfind(|variable| variable.name == name)
    }

    /// Returns the container's command and arguments, followed by the values of its environment variables.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &Fact<String>> {
        self.words.iter().chain(self.variables.iter().filter_map(|variable| variable.value.as_ref()))
    }

    /// Returns true if an argument or a variable value contains one of these strings.
    pub(crate) fn mentions(&self, needles: &[&str]) -> bool {
        self.texts().any(|text| needles.iter().any(|needle| text.contains(needle)))
    }

    /// Returns true if an argument or a variable value refers to this variable.
    pub(crate) fn uses(&self, name: &str) -> bool {
        self.texts().any(|text| refers_to(text, name))
    }

    /// Returns the strings that may contain JVM options. For official images, only variables that reach the JVM count.
    pub(super) fn java_options(&self, image: Option<&Image>) -> impl Iterator<Item = &Fact<String>> {
        let is_custom_image = !image.is_some_and(Image::is_official);
        self.option_strings(move |name| is_custom_image || JVM_OPTION_VARIABLES.contains(&name))
    }

    /// Returns the arguments and variable values whose JVM heap options take effect.
    /// `JAVA_OPT` is excluded, because RocketMQ's start scripts append their own heap options to it.
    pub(super) fn heap_options(&self, role: Role, image: Option<&Image>) -> impl Iterator<Item = &Fact<String>> {
        let is_operator_image = image.is_some_and(|image| image.reference.contains("operator"));
        let reads_heap_opts =
            image.is_some_and(|image| image.is_official() && image.version().is_none_or(Version::has_fixed_heap));
        // The image determines which variables reach the JVM. `JAVA_OPT_EXT` counts for every image.
        self.option_strings(move |name| match name {
            "JAVA_OPTS" => role == Role::Console,
            "BROKER_MEM" => is_operator_image,
            "HEAP_OPTS" => reads_heap_opts,
            _ => name == "JAVA_OPT_EXT",
        })
    }

    /// Returns the strings that can hold JVM options: first variable values, then the command line. A variable is
    /// included if `reaches_jvm` accepts its name, or if the command line refers to it.
    ///
    /// Later strings override earlier ones.
    fn option_strings(&self, reaches_jvm: impl Fn(&str) -> bool) -> impl Iterator<Item = &Fact<String>> {
        let is_referenced = |name: &str| self.words.iter().any(|word| refers_to(word, name));
        let selected =
            self.variables.iter().filter(move |variable| reaches_jvm(&variable.name) || is_referenced(&variable.name));
        // RocketMQ's start scripts pass `JAVA_OPT_EXT` after the other variables.
        let (last, others): (Vec<&Variable>, Vec<&Variable>) =
            selected.partition(|variable| variable.name == "JAVA_OPT_EXT");
        others.into_iter().chain(last).filter_map(|variable| variable.value.as_ref()).chain(&self.words)
    }
}

impl Variable {
    /// Returns the variable's value, or an empty string if the value is unknown.
    pub(crate) fn text(&self) -> &str {
        self.value.as_ref().map_or("", |value| value)
    }
}

/// Returns true if the text contains `$NAME`, `${NAME}` or `$(NAME)`.
pub(crate) fn refers_to(text: &str, name: &str) -> bool {
    let is_name_char = |ch: char| ch.is_ascii_alphanumeric() || ch == '_';
    let mut references = text.split('$').skip(1).map(|rest| rest.trim_start_matches(['{', '(']));
    references.any(|rest| rest.strip_prefix(name).is_some_and(|after| !after.starts_with(is_name_char)))
}
