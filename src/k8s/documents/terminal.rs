//! Recognises lines that a shell or a tool printed, as opposed to lines of YAML, JSON or a config file.

use std::ops::Range;

/// The kind of a line that was copied from a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TerminalLineKind {
    /// A shell prompt, or the command typed at one.
    Prompt,
    /// A warning or log line of kubectl, Helm or a JVM.
    LogMessage,
    /// An error message of kubectl or Helm.
    ErrorMessage,
    /// Part of the status, values or notes that Helm prints around the manifests.
    HelmSection,
}

/// Output of a tool that cannot be read as manifests at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UnusableOutput {
    /// `kubectl get` without `-o yaml`, or `kubectl describe`.
    KubectlText,
    /// A file as one JSON string, from `jq` without `-r`.
    JsonString,
    /// A YAML list of objects, from `yq .items`.
    YamlList,
}

/// Detects tool output that cannot be read as manifests, such as a kubectl table. Returns the byte range of its first
/// line, and the kind of output.
pub(super) fn detect_unusable_output(text: &str) -> Option<(Range<usize>, UnusableOutput)> {
    let rest = text.trim_start();
    let line = rest.lines().next()?;
    let kind = if ["NAME   ", "NAMESPACE   ", "Name:   "].iter().any(|start| line.starts_with(start)) {
        UnusableOutput::KubectlText
    } else if line.contains("\\n") && serde_json::from_str::<String>(rest).is_ok() {
        UnusableOutput::JsonString
    } else if line.starts_with("- apiVersion:") {
        UnusableOutput::YamlList
    } else {
        return None;
    };
    let start = text.len() - rest.len();
    Some((start..start + line.len(), kind))
}

/// The starts of the warnings and status lines that kubectl, Helm, RocketMQ and the JVM print.
const LOG_LINE_PREFIXES: [&str; 18] = [
    "Warning: ",
    "WARNING: ",
    "Defaulted container \"",
    "Defaulting container name to ",
    "Use 'kubectl describe ",
    "Unable to use a TTY",
    "Flag --",
    "No resources found",
    "kubectl exec [POD] ",
    "Pulled: ",
    "Digest: sha256:",
    "Release \"",
    "level=",
    "RocketMQLog:",
    "SLF4J: ",
    "Picked up ",
    "OpenJDK ",
    "Java HotSpot(TM) ",
];

const ERROR_LINE_PREFIXES: [&str; 5] =
    ["Error from server", "Error: ", "error: ", "Unable to connect to the server", "The connection to the server "];

/// The programs whose name at the start of a line marks it as a pasted command, even without a prompt.
const SHELL_COMMAND_NAMES: [&str; 7] = ["kubectl", "helm", "kustomize", "oc", "cat", "sudo", "rmq"];

/// Finds the non-empty lines that a shell or a tool printed. Returns the byte range and kind of each line, in order.
/// The ranges exclude line endings.
pub(super) fn find_terminal_lines(text: &str) -> Vec<(Range<usize>, TerminalLineKind)> {
    let has_manifest_section = ["\nMANIFEST:\n", "\nMANIFEST:\r\n"].iter().any(|title| text.contains(title));
    let mut terminal_lines = Vec::new();
    let mut next_line_start = 0;
    let mut in_helm_section = false;
    let mut continues_command = false;
    for raw_line in text.split_inclusive('\n') {
        let line = raw_line.trim_end();
        let line_start = next_line_start;
        next_line_start += raw_line.len();
        // If a JSON file has no final line feed, the next prompt follows its closing brace on the same line.
        let has_prompt_after_brace = line.strip_prefix('}').is_some_and(is_prompt);
        // Helm's status starts at `NAME: ` and its notes at `NOTES:`. Both last until `HOOKS:` or `MANIFEST:`.
        let starts_helm_section = has_manifest_section && (line == "NOTES:" || line.starts_with("NAME: "));
        let ends_helm_section = has_manifest_section && matches!(line, "HOOKS:" | "MANIFEST:");
        if starts_helm_section {
            in_helm_section = true;
        } else if ends_helm_section {
            in_helm_section = false;
        }
        let is_helm_heading = ends_helm_section || matches!(line, "USER-SUPPLIED VALUES:" | "COMPUTED VALUES:");
        // After a pasted command, `EOF` ends its here-document.
        let ends_here_document = line == "EOF" && !terminal_lines.is_empty();
        let kind = if in_helm_section || is_helm_heading {
            Some(TerminalLineKind::HelmSection)
        } else if ends_here_document || continues_command || has_prompt_after_brace {
            Some(TerminalLineKind::Prompt)
        } else {
            classify_line(line)
        };
        continues_command = kind == Some(TerminalLineKind::Prompt) && line.ends_with(" \\");
        if let Some(kind) = kind
            && !line.is_empty()
        {
            let start = line_start + usize::from(has_prompt_after_brace);
            terminal_lines.push((start..line_start + line.len(), kind));
        }
    }
    terminal_lines
}

/// Returns true for an error message of kubectl or Helm.
pub(crate) fn is_tool_error(line: &str) -> bool {
    classify_line(line) == Some(TerminalLineKind::ErrorMessage)
}

/// Returns the kind of terminal output that a line is, or `None` if the line may be file content.
fn classify_line(line: &str) -> Option<TerminalLineKind> {
    if line.starts_with([' ', '\t', '#', '-', '{', '"', '\'']) {
        return None;
    }
    // PowerShell puts the program's name before the first line of its stderr.
    let output =
        ["kubectl : ", "kubectl.exe : ", "helm : ", "helm.exe : "].iter().find_map(|name| line.strip_prefix(name));
    let starts_with = |prefixes: &[&str]| prefixes.iter().any(|prefix| output.unwrap_or(line).starts_with(prefix));
    // A log message has at least three words, or contains a path or a digest. Settings such as `error: true` do not.
    let is_message = || line.split(' ').nth(2).is_some() || line.contains(['/', '@']) || line.starts_with("Digest");
    if starts_with(&ERROR_LINE_PREFIXES) && is_message() {
        Some(TerminalLineKind::ErrorMessage)
    } else if (starts_with(&LOG_LINE_PREFIXES) && is_message()) || is_go_log(line) {
        Some(TerminalLineKind::LogMessage)
    } else {
        is_prompt(line).then_some(TerminalLineKind::Prompt)
    }
}

/// Returns true for a Go log line, such as kubectl's `W1226 10:00:00.000000 …` or Helm's `install.go:214: …`.
fn is_go_log(line: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let Some((first, rest)) = line.split_once(' ') else { return false };
    // The first word is a level (info, warning or error) followed by the date as MMDD.
    let date = first.strip_prefix(['I', 'W', 'E']).filter(|date| date.len() == 4);
    let has_timestamp = date.is_some_and(is_number) && rest.split_once(':').is_some_and(|(hour, _)| is_number(hour));
    let source_line_number = first.split_once(".go:").and_then(|(_, number)| number.strip_suffix(':'));
    has_timestamp || source_line_number.is_some_and(is_number)
}

/// Returns true if the line starts with a Unix or Windows shell prompt, or with a command such as `kubectl get`. A line
/// that looks like `key: value` or `key=value` is never a prompt.
fn is_prompt(line: &str) -> bool {
    // Skip a leading virtual environment or Kubernetes context, as in `(base) user@host:~$`.
    let line = line.strip_prefix('(').and_then(|rest| rest.split_once(") ")).map_or(line, |(_, rest)| rest);
    let tokens: Vec<&str> = line.split(' ').take(3).collect();
    let (first, second) = (tokens.first().copied().unwrap_or_default(), tokens.get(1).copied());
    if first.contains('=') || first.ends_with(':') || second.is_some_and(|token| token.starts_with(['=', ':'])) {
        return false;
    }
    let has_drive_letter = matches!(line.trim_start_matches("PS ").as_bytes(), [b'A'..=b'Z', b':', b'\\', ..]);
    let is_windows_prompt = (has_drive_letter || first == "PS") && line.contains('>');
    let starts_like_prompt =
        first.contains(['@', ':']) || ["bash-", "sh-", "/", "~"].iter().any(|prefix| first.starts_with(prefix));
    // Such as `user@host:~$`. Git Bash prints `user@host MINGW64 ~` instead.
    let is_unix_prompt = starts_like_prompt
        && tokens.iter().any(|token| token.ends_with(['$', '#', '%', '>']) || token.starts_with("MINGW"));
    let is_prompt_symbol = matches!(first, "$" | "%" | "❯" | "➜" | "λ" | "PS>");
    let is_command = SHELL_COMMAND_NAMES.contains(&first) && second.is_some();
    is_prompt_symbol || is_windows_prompt || is_unix_prompt || is_command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prompts_and_messages_are_recognised() {
        for line in [
            "$ kubectl get all -o yaml",
            "$",
            "[root@master ~]# kubectl get all,cm -o yaml",
            "[root@master mq]#",
            "(base) me@host:~/mq$ cat a.yaml",
            "me@MacBook-Pro ~ % helm template .",
            "MacBook:mq me$ helm template .",
            "me@PC MINGW64 ~/mq",
            "bash-5.1$ cat broker.conf",
            "/home/rocketmq # cat broker.conf",
            "➜  mq git:(main) cat a.yaml",
            r"PS C:\Users\me> kubectl get cm -o yaml",
            r"C:\mq>type a.yaml",
            "kubectl get cm -o yaml",
        ] {
            assert_eq!(classify_line(line), Some(TerminalLineKind::Prompt), "{line}");
        }
        for line in [
            "Warning: v1 Endpoints is deprecated in v1.33+",
            "W1226 10:00:00.123456   12 warnings.go:70] deprecated",
            "coalesce.go:286: warning: cannot overwrite table",
            "Pulled: registry.example/charts/mq:1.0.0",
            "RocketMQLog:WARN No appenders could be found",
        ] {
            assert_eq!(classify_line(line), Some(TerminalLineKind::LogMessage), "{line}");
        }
        assert_eq!(
            classify_line("Error from server (Forbidden): pods is forbidden"),
            Some(TerminalLineKind::ErrorMessage)
        );
    }

    #[test]
    fn yaml_json_and_properties_are_not_terminal_output() {
        for line in [
            "kind: Pod",
            "error: true",
            "level=INFO",
            "cat: a$",
            "cat = a$",
            "a@b: c #",
            "namesrvAddr=a:9876 #",
            "namesrvAddr:a:9876",
            "%YAML 1.1",
            "[{\"kind\": \"Pod\"}]",
            "$schema: a",
            "  $ kubectl get pods",
            "# kubectl get pods",
            "NOTES:",
            "",
        ] {
            assert_eq!(find_terminal_lines(line), [], "{line}");
        }
    }
}
