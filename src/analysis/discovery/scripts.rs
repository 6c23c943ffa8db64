//! The shell scripts that run before a server, and the lines that they write into its config file.

use super::volume::{self, FileSource};
use super::{ConfigText, DiscoveredComponent, Inventory, is_shell, shell};
use crate::cluster::{ConfigEntry, Fact};
use crate::diagnostic::source::{Location, Sources, Span};
use crate::k8s::view::{self, PodSpec};
use crate::yaml::Node;

/// The shell code of a component's Pod, as far as the manifests show it.
#[derive(Clone, Debug, Default)]
pub struct Scripts {
    /// The script texts. They come from the Pod's `ConfigMaps`, and from the arguments of init containers, `postStart`
    /// hooks and the component's container.
    texts: Vec<Fact<String>>,
    /// The text of the `ConfigMap` script that the container runs as its main command, if any.
    pub started: Option<Fact<String>>,
}

impl Inventory {
    /// Returns the scripts of a component. `pod_spec` is its Pod spec.
    pub fn scripts(&self, component: &DiscoveredComponent, pod_spec: &Node) -> Scripts {
        let (Some(workload), Some(container)) = (self.workload(component), &component.container) else {
            return Scripts::default();
        };
        let pod_spec = PodSpec::new(pod_spec);
        let init_words = pod_spec.init_containers().flat_map(view::Container::command_line);
        let hooks = pod_spec
            .containers()
            .filter_map(|pod_container| pod_container.node().get("lifecycle")?.get("postStart")?.get("exec"));
        let words = init_words.chain(hooks.flat_map(|exec| exec.items("command"))).filter_map(|word| {
            Some(Fact {
                value: word.scalar_to_string()?,
                field: "command".to_owned(),
                location: word.location,
                section: None,
            })
        });
        let maps = workload.volumes.iter().flat_map(volume::Volume::config_maps);
        let files = maps.filter_map(|source| self.config_map(workload, &source.name)).flat_map(|map| &map.entries);
        let is_script = |file: &&ConfigText| file.key.rsplit('.').next() == Some("sh") || file.text.starts_with("#!");
        let mounted = files.filter(is_script).map(|file| file.text.clone());
        let script_at = |path: &str| {
            let path = volume::absolute(path, container.starts_in.as_deref())?;
            let FileSource::ConfigMaps(maps, file) = volume::file_at(&workload.volumes, &container.mounts, &path)
            else {
                return None;
            };
            maps.iter().find_map(|source| {
                let (map, key) = (self.config_map(workload, &source.name)?, source.key(&file)?);
                map.entries.iter().find(|text| text.key == key).map(|text| text.text.clone())
            })
        };
        let arguments = &container.environment.words;
        let last_command = match &container.start.line {
            Some(line) => shell::read(&line.text).commands.pop().map(|command| command.words).unwrap_or_default(),
            None => arguments.iter().map(|word| word.value.clone()).collect(),
        };
        // The main script is the first word of the last command that is not a shell, an option or `exec`.
        let program = last_command.iter().find(|word| !is_shell(word) && !word.starts_with('-') && *word != "exec");
        Scripts {
            texts: words.chain(arguments.iter().cloned()).chain(mounted).collect(),
            started: program.and_then(|path| script_at(path)),
        }
    }
}

impl Scripts {
    /// Returns the lines of all scripts, without comments.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        self.texts.iter().flat_map(|text| text.lines()).map(str::trim).filter(|line| !line.starts_with('#'))
    }

    /// Returns true if any script line, excluding comments, contains one of `needles`.
    pub fn mention(&self, needles: &[&str]) -> bool {
        self.lines().any(|line| needles.iter().any(|needle| line.contains(needle)))
    }

    /// Returns the config entries that the scripts write with `echo`, `printf` or a here-document.
    pub fn written(&self, sources: &Sources) -> Vec<ConfigEntry> {
        let mut entries = Vec::new();
        for text in &self.texts {
            // `Some` while inside a here-document.
            let mut delimiter: Option<&str> = None;
            for line in text.lines().map(str::trim) {
                let mentions_config_file =
                    [".conf", ".properties", "CONF", "conf"].iter().any(|name| line.contains(name));
                let settings = match delimiter {
                    Some(word) => {
                        delimiter = (line != word).then_some(word);
                        vec![line.to_owned()]
                    }
                    None if !mentions_config_file => continue,
                    None => {
                        delimiter = here_document_delimiter(line);
                        echoed_lines(line)
                    }
                };
                entries.extend(settings.iter().filter_map(|setting| parse_config_entry(sources, text, setting)));
            }
        }
        entries
    }
}

/// Returns the delimiter of the here-document that starts in this line.
fn here_document_delimiter(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("<<")?;
    rest.split([' ', '-', '\'', '"', '>', '\\']).find(|word| !word.is_empty())
}

/// Returns the lines of text that `echo` and `printf` commands in `line` write to files.
fn echoed_lines(line: &str) -> Vec<String> {
    let written_text = |command: shell::Command| {
        let (first, rest) = command.words.split_first()?;
        let text = rest.iter().take_while(|word| !word.starts_with('>')).filter(|word| !word.starts_with('-'));
        let is_written = matches!(first.as_str(), "echo" | "printf") && rest.iter().any(|word| word.starts_with('>'));
        is_written.then(|| text.map(String::as_str).collect::<Vec<_>>().join(" "))
    };
    let texts: Vec<String> = shell::read(line).commands.into_iter().filter_map(written_text).collect();
    texts.iter().flat_map(|text| text.split("\\n")).map(str::to_owned).collect()
}

/// Parses `line` as `key=value`. The entry gets the location of that line in `script`.
fn parse_config_entry(sources: &Sources, script: &Fact<String>, line: &str) -> Option<ConfigEntry> {
    let (key, value) = line.split_once('=').map(|(key, value)| (key.trim(), value.trim()))?;
    let is_config_key = key.starts_with(|first: char| first.is_ascii_lowercase())
        && key.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !is_config_key {
        return None;
    }
    let location = script.location.map(|text_location| {
        let offset =
            sources.text(text_location.source).get(text_location.span.range()).and_then(|text| text.find(line));
        let start = offset.map(|start| text_location.span.range().start + start);
        start.map_or(text_location, |start| Location { span: Span::new(start, start + line.len()), ..text_location })
    });
    // A `Fact` without a value, which gives the key and the value the same field and location.
    let located = Fact { location, ..script.with(()) };
    Some(ConfigEntry { key: located.with(key.to_owned()), value: located.with(value.to_owned()) })
}
