//! Finds the snapshot in the output of `kubectl exec`, and explains input that has no usable snapshot.

use serde::Deserialize;

use super::format::printable;
use super::snapshot::{Snapshot, VERSION};
use crate::cluster::samples;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::k8s::documents;

/// The size limit of a snapshot.
pub(crate) const MAX_SNAPSHOT_BYTES: usize = 64 << 20;

/// The limit on name servers. It keeps the time to compare their routes linear in the size of the snapshot.
const MAX_NAME_SERVERS: usize = 100;

/// The first key of a snapshot, with its quotes.
const VERSION_KEY: &str = "\"rmqSnapshot\"";

/// The starts of the error messages that kubectl, a container runtime, a shell or the collector prints.
const ERROR_PREFIXES: [&str; 12] = [
    "error",
    "unable to connect",
    "the connection to the server",
    "oci runtime",
    "command terminated",
    "exception in thread",
    "sh:",
    "bash:",
    "zsh:",
    "/bin/",
    "killed",
    "rmq collector:",
];

/// The version field of a snapshot. It is parsed first, because the other fields depend on the version.
#[derive(Deserialize)]
struct Header {
    #[serde(rename = "rmqSnapshot")]
    version: u64,
}

/// Returns true if a line of `text` starts a snapshot.
pub(crate) fn is_snapshot(text: &str) -> bool {
    text.contains(VERSION_KEY) && json_objects(text).any(starts_with_version_key)
}

/// Returns the possible starts of a JSON object: for each line that starts with `{`, the text from there to the end.
fn json_objects(text: &str) -> impl Iterator<Item = &str> {
    let starts = std::iter::once(0).chain(text.match_indices(['\n', '\r']).map(|(at, _)| at + 1));
    let lines = starts.filter_map(|start| text.get(start..));
    lines.map(|rest| rest.trim_start_matches([' ', '\t', '\u{feff}'])).filter(|rest| rest.starts_with('{'))
}

fn starts_with_version_key(json: &str) -> bool {
    json.strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(VERSION_KEY))
}

/// Parses the snapshot in `text`. Skips the lines around it, such as kubectl's "Defaulted container" notice.
pub(super) fn read(name: &str, text: &str) -> Result<Snapshot, Diagnostics> {
    if text.len() > MAX_SNAPSHOT_BYTES {
        let message = msg!("`{}` is larger than {} MiB", name, MAX_SNAPSHOT_BYTES >> 20);
        return Err(Diagnostic::error(code::INPUT_TOO_LARGE, message).help(collect_help()).into());
    }
    // `jq --sort-keys` moves the version key away from the start.
    let with_sorted_keys = || json_objects(text).next().filter(|json| json.contains(VERSION_KEY));
    // A prompt, an escape sequence or a log timestamp can precede the snapshot on its line.
    let mut objects = text.match_indices('{').filter_map(|(at, _)| text.get(at..));
    let Some(json) = objects.find(|json| starts_with_version_key(json)).or_else(with_sorted_keys) else {
        return Err(no_snapshot_error(name, text).into());
    };
    // A stream deserializer stops after the first JSON value, and reports where that value ends.
    let mut headers = serde_json::Deserializer::from_str(json).into_iter::<Header>();
    let header = headers.next().transpose().map_err(|error| parse_error(name, &error))?;
    let version = header.map_or(0, |header| header.version);
    if version != VERSION {
        return Err(version_error(name, version).into());
    }
    let (snapshot_json, rest) = json.split_at_checked(headers.byte_offset()).unwrap_or((json, ""));
    if rest.contains(VERSION_KEY) {
        let error = Diagnostic::error(code::INVALID_SNAPSHOT, msg!("`{}` contains more than one snapshot", name));
        return Err(error.help(msg!("save each snapshot in its own file: use `>` instead of `>>`")).into());
    }
    if let Some(line) = find_error(rest) {
        let message =
            msg!("`{}` has an error message after its snapshot, which may be outdated: `{}`", name, printable(line));
        return Err(Diagnostic::error(code::INVALID_SNAPSHOT, message)
            .help(msg!("fix that error, and collect the snapshot again"))
            .into());
    }
    let mut snapshot: Snapshot = serde_json::from_str(snapshot_json).map_err(|error| parse_error(name, &error))?;
    if snapshot.name_servers.len() > MAX_NAME_SERVERS {
        let message = msg!("the snapshot lists more than {} name servers", MAX_NAME_SERVERS);
        let help = msg!("pass the name servers of one cluster to `rmq status --collector --namesrv`");
        return Err(Diagnostic::error(code::INPUT_TOO_LARGE, message).help(help).into());
    }
    if let Some(groups) = &mut snapshot.consumer_groups {
        // A sample client's group holds nothing, and its lag affects no application.
        groups.retain(|group| !group.name.starts_with(samples::PREFIX));
    }
    Ok(snapshot)
}

fn collect_help() -> Message {
    msg!("collect a snapshot with `rmq status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh`")
}

/// The script may follow the command that printed it.
pub(crate) fn is_collector_script(text: &str) -> bool {
    let mut first_lines = text.trim_start_matches('\u{feff}').split(['\n', '\r']).take(4);
    first_lines.any(|line| line.starts_with("#!")) && text.contains("RMQ_NAMESRV")
}

fn version_error(name: &str, version: u64) -> Diagnostic {
    let message = msg!("`{}` has snapshot format {}, but this `rmq` reads format {}", name, version, VERSION);
    Diagnostic::error(code::INVALID_SNAPSHOT, message)
        .help(msg!("upgrade `rmq`, or collect the snapshot again with this version's `rmq status --collector`"))
}

fn parse_error(name: &str, error: &serde_json::Error) -> Diagnostic {
    let (message, help) = if error.is_eof() {
        (
            msg!("the snapshot in `{}` is truncated", name),
            msg!("collect it again: the collector was interrupted, or its output was copied incompletely"),
        )
    } else if error.is_syntax() {
        (
            msg!("the snapshot in `{}` is truncated or corrupted: `{}`", name, printable(&error.to_string())),
            msg!("collect it again, and redirect stdout to a file, without `2>&1` or `kubectl exec -t`"),
        )
    } else {
        (msg!("the snapshot in `{}` has an invalid field: {}", name, describe_invalid_field(error)), collect_help())
    };
    Diagnostic::error(code::INVALID_SNAPSHOT, message).help(help)
}

/// Keeps the backticks that serde puts around a field's name.
fn describe_invalid_field(error: &serde_json::Error) -> String {
    let text = error.to_string();
    if text.starts_with("missing field `") || text.starts_with("duplicate field `") {
        text
    } else {
        format!("`{}`", printable(&text))
    }
}

/// Returns the first error message in `text`, without the prompt, escape sequence or timestamp before it.
fn find_error(text: &str) -> Option<&str> {
    for line in text.split(['\n', '\r']) {
        let mut line = line.trim_start_matches('\u{feff}').trim();
        while let Some((_, rest)) =
            line.strip_prefix('\u{1b}').and_then(|rest| rest.split_once(|end: char| end.is_ascii_alphabetic()))
        {
            line = rest;
        }
        if documents::is_tool_error(line) {
            return Some(line);
        }
        let after_time = line.trim_start_matches(|character: char| "0123456789TZ-+:.,[] ".contains(character));
        // After a prompt, a path is a command, which may contain a password.
        let after_prompt = ["$ ", "# ", "> "]
            .map(|prompt| line.rsplit_once(prompt).map(|(_, rest)| rest).filter(|rest| !rest.starts_with('/')));
        for start in [line, after_time].into_iter().chain(after_prompt.into_iter().flatten()) {
            let has_prefix =
                |prefix: &&str| start.get(..prefix.len()).is_some_and(|word| word.eq_ignore_ascii_case(prefix));
            if ERROR_PREFIXES.iter().any(has_prefix) && start.contains(' ') {
                return Some(start);
            }
        }
    }
    None
}

/// Returns the error for a text without a snapshot. Quotes only a line that is an error message, because other lines
/// may be commands with passwords.
fn no_snapshot_error(name: &str, text: &str) -> Diagnostic {
    let invalid = |message| Diagnostic::error(code::INVALID_SNAPSHOT, message);
    if is_collector_script(text) {
        return invalid(msg!("`{}` is the collector script, not its output", name)).help(collect_help());
    }
    let lines = || {
        let trimmed = text.split(['\n', '\r']).map(|line| line.trim_start_matches('\u{feff}').trim());
        trimmed.filter(|line| !line.is_empty())
    };
    if let Some(line) = find_error(text) {
        return invalid(msg!("`{}` contains an error message instead of a snapshot: `{}`", name, printable(line)))
            .help(msg!("fix that error, and collect the snapshot again"));
    }
    let no_output_help = msg!(
        "check the errors of the previous command; `kubectl exec` needs `-i`, or the Pod's shell receives no script"
    );
    let is_notice = |line: &str| line.starts_with("Defaulted container") || line.starts_with("Defaulting container");
    if lines().next().is_none() {
        Diagnostic::error(code::EMPTY_STREAM, msg!("`{}` is empty: the collector printed no snapshot", name))
            .help(no_output_help)
    } else if lines().all(is_notice) {
        let message = msg!("`{}` has only kubectl's `Defaulted container` notice: the collector did not run", name);
        Diagnostic::error(code::EMPTY_STREAM, message).help(no_output_help)
    } else {
        invalid(msg!("`{}` is not a status snapshot", name))
            .note(msg!("to check values or manifests, use `rmq lint`"))
            .help(collect_help())
    }
}
