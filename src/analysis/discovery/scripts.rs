//! The shell scripts that run before a server, and the lines that they write into its config file.

use super::volume::{self, Mounted};
use super::{ConfigText, Found, Part, is_shell, shell};
use crate::cluster::{ConfigEntry, Fact};
use crate::diagnostic::source::{Location, Sources, Span};
use crate::yaml::Node;

/// What a shell runs in the Pod of a part, as far as manifests hold it.
#[derive(Clone, Debug, Default)]
pub struct Scripts {
    /// The words of its init containers, its own, and the scripts in the `ConfigMaps` of its Pod.
    texts: Vec<Fact<String>>,
    /// The script out of a `ConfigMap` that its command runs.
    pub started: Option<Fact<String>>,
}

impl Found {
    /// Returns the scripts of a part, given the specification of its Pods.
    pub fn scripts(&self, part: &Part, pod: &Node) -> Scripts {
        let (Some(workload), Some(container)) = (self.workload(part), &part.container) else {
            return Scripts::default();
        };
        let before = pod.items("initContainers").iter().flat_map(|init| [init.items("command"), init.items("args")]);
        let hook = pod.items("containers").iter().filter_map(|own| own.get("lifecycle")?.get("postStart")?.get("exec"));
        let words = before.chain(hook.map(|exec| exec.items("command"))).flatten().filter_map(|word| {
            Some(Fact { value: word.as_word()?, field: "command".to_owned(), location: word.location, section: None })
        });
        let maps = workload.volumes.iter().flat_map(volume::Volume::config_maps);
        let files = maps.filter_map(|source| self.config_map(workload, &source.name)).flat_map(|map| &map.entries);
        let is_script = |file: &&ConfigText| file.key.rsplit('.').next() == Some("sh") || file.text.starts_with("#!");
        let mounted = files.filter(is_script).map(|file| file.text.clone());
        let file = |path: &str| {
            let path = volume::absolute(path, container.starts_in.as_deref())?;
            let Mounted::ConfigMaps(maps, file) = volume::file_at(&workload.volumes, &container.mounts, &path) else {
                return None;
            };
            maps.iter().find_map(|source| {
                let (map, key) = (self.config_map(workload, &source.name)?, source.key(&file)?);
                map.entries.iter().find(|text| text.key == key).map(|text| text.text.clone())
            })
        };
        let own = &container.environment.words;
        let last = match &container.start.line {
            Some(line) => shell::read(&line.text).commands.pop().map(|command| command.words).unwrap_or_default(),
            None => own.iter().map(|word| word.value.clone()).collect(),
        };
        let program = last.iter().find(|word| !is_shell(word) && !word.starts_with('-') && *word != "exec");
        Scripts {
            texts: words.chain(own.iter().cloned()).chain(mounted).collect(),
            started: program.and_then(|path| file(path)),
        }
    }
}

impl Scripts {
    /// Returns their lines, without comments.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        self.texts.iter().flat_map(|text| text.lines()).map(str::trim).filter(|line| !line.starts_with('#'))
    }

    /// Returns true when one of them holds one of these words.
    pub fn mention(&self, words: &[&str]) -> bool {
        self.lines().any(|line| words.iter().any(|word| line.contains(word)))
    }

    /// Returns the lines that they write into a config file: by `echo`, or out of a here-document.
    pub fn written(&self, sources: &Sources) -> Vec<ConfigEntry> {
        let mut entries = Vec::new();
        for text in &self.texts {
            let mut end: Option<&str> = None;
            for line in text.lines().map(str::trim) {
                let is_for_file = [".conf", ".properties", "CONF", "conf"].iter().any(|name| line.contains(name));
                let settings = match end {
                    Some(word) => {
                        end = (line != word).then_some(word);
                        vec![line.to_owned()]
                    }
                    None if !is_for_file => continue,
                    None => {
                        end = here_document(line);
                        echoed(line)
                    }
                };
                entries.extend(settings.iter().filter_map(|setting| entry(sources, text, setting)));
            }
        }
        entries
    }
}

/// Returns the word that ends the here-document which begins in a line.
fn here_document(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("<<")?;
    rest.split([' ', '-', '\'', '"', '>', '\\']).find(|word| !word.is_empty())
}

/// Returns the lines that a line for a shell writes into files.
fn echoed(line: &str) -> Vec<String> {
    let text = |command: shell::Command| {
        let (first, rest) = command.words.split_first()?;
        let text = rest.iter().take_while(|word| !word.starts_with('>')).filter(|word| !word.starts_with('-'));
        let is_written = matches!(first.as_str(), "echo" | "printf") && rest.iter().any(|word| word.starts_with('>'));
        is_written.then(|| text.map(String::as_str).collect::<Vec<_>>().join(" "))
    };
    let texts: Vec<String> = shell::read(line).commands.into_iter().filter_map(text).collect();
    texts.iter().flat_map(|text| text.split("\\n")).map(str::to_owned).collect()
}

/// Reads `key=value`, and looks for its place in a script.
fn entry(sources: &Sources, script: &Fact<String>, line: &str) -> Option<ConfigEntry> {
    let (key, value) = line.split_once('=').map(|(key, value)| (key.trim(), value.trim()))?;
    if !key.starts_with(|first: char| first.is_ascii_lowercase())
        || !key.bytes().all(|byte| byte.is_ascii_alphanumeric())
    {
        return None;
    }
    let location = script.location.map(|whole| {
        let found = sources.text(whole.source).get(whole.span.range()).and_then(|text| text.find(line));
        let start = found.map(|start| whole.span.range().start + start);
        start.map_or(whole, |start| Location { span: Span::new(start, start + line.len()), ..whole })
    });
    let place = Fact { location, ..script.with(()) };
    Some(ConfigEntry { key: place.with(key.to_owned()), value: place.with(value.to_owned()) })
}
