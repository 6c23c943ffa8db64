//! Recognises the kinds of file that the commands read, to tell a user who passed one to the wrong command.

use super::kind::{is_acl_file, is_config, is_third_party_values, is_values_key};
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, code, msg};
use crate::k8s::documents;
use crate::status;

/// Plugins of which nearly every Corefile has one.
const COREDNS_PLUGINS: [&str; 6] = ["kubernetes", "forward", "errors", "cache", "hosts", "rewrite"];

/// The top-level keys of the files that `rmq import` reads.
const EXPORT_KEYS: [&str; 2] = ["\"topicConfigTable\"", "\"subscriptionGroupTable\""];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InputKind {
    Values,
    Manifests,
    Snapshot,
    CollectorScript,
    Corefile,
    /// A config file of a RocketMQ server.
    Config,
    /// The topics and consumer groups of a broker.
    Export,
    AclFile,
    /// An error message that kubectl, Helm or a shell printed instead of its output.
    ToolError,
}

impl InputKind {
    /// Returns the kind of a file, which may have been copied from a terminal; `None` if it is unknown.
    #[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only commands read files of several kinds"))]
    pub(crate) fn detect(name: &str, text: &str) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}');
        if let Some(kind) = Self::detect_non_deployment(text) {
            return Some(kind);
        }
        if lines(text).take(2).any(documents::is_tool_error) && !text.contains("apiVersion") {
            return Some(Self::ToolError);
        }
        let cleaned = documents::CleanedText::new(text.to_owned()).text;
        if is_acl_file(&cleaned) {
            Some(Self::AclFile)
        } else if is_config(name, &cleaned) {
            Some(Self::Config)
        } else {
            Self::detect_non_deployment(&cleaned).or_else(|| detect_yaml(&cleaned))
        }
    }

    /// Recognises, without parsing, the kinds that do not describe a deployment.
    pub(crate) fn detect_non_deployment(text: &str) -> Option<Self> {
        let first = lines(text).find(|line| !line.starts_with('#'))?;
        if status::is_snapshot(text) {
            Some(Self::Snapshot)
        } else if status::is_collector_script(text) {
            Some(Self::CollectorScript)
        } else if first.starts_with('{') {
            let is_export = EXPORT_KEYS.iter().any(|key| text.contains(key)) && !text.contains("\"apiVersion\"");
            is_export.then_some(Self::Export)
        } else {
            // In YAML, a colon and a space would precede the brace.
            let opens_block = first.ends_with('{') && !first.contains(": ") && !first.starts_with(['-', '[']);
            let is_plugin =
                |line: &str| line.split_whitespace().next().is_some_and(|word| COREDNS_PLUGINS.contains(&word));
            (opens_block && lines(text).any(is_plugin)).then_some(Self::Corefile)
        }
    }

    /// Returns the error for a command that does not read this kind. It names the command that does.
    pub(crate) fn misplaced_error(self, name: &str, text: &str) -> Diagnostic {
        let file = shell_quote(if name == "<stdin>" { "-" } else { name });
        let (what, command) = match self {
            Self::Values => (msg!("a values file"), format!("rmq render -f {file}")),
            Self::Manifests => (msg!("a file of Kubernetes manifests"), format!("rmq lint {file}")),
            Self::Snapshot => (msg!("a status snapshot"), format!("rmq status {file}")),
            Self::Corefile => (msg!("a Corefile"), format!("rmq coredns merge -f values.yaml {file}")),
            Self::Config => (msg!("a RocketMQ config file"), format!("rmq lint {file}")),
            Self::Export => (msg!("an export of topics and consumer groups"), format!("rmq import {file}")),
            Self::AclFile => (msg!("a RocketMQ ACL file"), format!("rmq import {file}")),
            Self::CollectorScript => (
                msg!("the collector script"),
                "rmq status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh | rmq status -".to_owned(),
            ),
            Self::ToolError => {
                let line = status::format::printable(
                    lines(text).find(|line| documents::is_tool_error(line)).unwrap_or_default(),
                );
                return Diagnostic::error(
                    code::OTHER_FORMAT,
                    msg!("`{}` contains only an error message: `{}`", name, line),
                )
                .help(msg!("fix that error, and generate the file again"));
            }
        };
        Diagnostic::error(code::OTHER_FORMAT, msg!("`{}` is {}, which is not expected here", name, what))
            .help(msg!("this command reads it: `{}`", command))
    }
}

/// Returns the lines that are not blank, trimmed, whatever their line ends.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.split(['\n', '\r']).map(|line| line.trim_start_matches('\u{feff}').trim()).filter(|line| !line.is_empty())
}

/// Tells values from manifests by the first document that is not empty.
fn detect_yaml(text: &str) -> Option<InputKind> {
    let documents = documents::split(Sources::new().add("", ""), text).ok()?;
    let first = documents
        .iter()
        .map_while(|document| document.skim_within_limit().ok())
        .find(|node| node.as_mapping().is_some())?;
    let fields = first.as_mapping()?;
    if first.get("kind").and_then(|kind| kind.as_str()) == Some("RocketMQCluster") {
        Some(InputKind::Values)
    } else if documents::is_manifest(&first) {
        Some(InputKind::Manifests)
    } else {
        let is_values = fields.iter().any(|entry| is_values_key(&entry.key)) && !is_third_party_values(fields);
        is_values.then_some(InputKind::Values)
    }
}
