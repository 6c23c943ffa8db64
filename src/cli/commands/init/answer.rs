//! Validates the answers for `rmq init`, whether they come from flags or from prompts.

use crate::diagnostic::redact::MASK;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::values::schema::format::{ABSOLUTE_PATH, ADDRESS, Format, FormatError, NAME, REGISTRY};
use crate::values::{Mode, Storage, default_at};
use crate::yaml::Value;

const DEFAULT_LOCAL_PATH: &str = "/var/lib/rocketmq";

/// The reason why an answer to `rmq init` is invalid, and how to correct it.
pub(in crate::cli::commands) struct InvalidAnswer {
    pub(super) message: Message,
    pub(super) help: &'static str,
}

impl From<InvalidAnswer> for Diagnostics {
    fn from(InvalidAnswer { message, help }: InvalidAnswer) -> Self {
        // Convert the message to a plain string. Otherwise the JSON output would include the message template in a
        // `sentences` field.
        Diagnostic::error(code::INVALID_VALUE, message.as_str()).help(help).into()
    }
}

/// Parses a release name or a namespace.
pub(super) fn parse_name(answer: &str) -> Result<String, InvalidAnswer> {
    validate_format(answer, &NAME)
}

/// Parses the answer to "Is message loss acceptable?": yes selects standalone mode, and no or an empty answer selects
/// controller mode.
pub(super) fn parse_mode(answer: &str) -> Result<Mode, InvalidAnswer> {
    Ok(if parse_yes(answer)? { Mode::Standalone } else { Mode::Controller })
}

/// Parses the answer to a yes-or-no question. An empty answer means no.
pub(super) fn parse_yes(answer: &str) -> Result<bool, InvalidAnswer> {
    match answer.to_ascii_lowercase().as_str() {
        "" | "no" | "n" => Ok(false),
        "yes" | "y" => Ok(true),
        _ => reject(msg!("expected no or yes, found `{}`", answer), "enter one of these two values"),
    }
}

/// Parses all `--node` flags, and returns the name and address of each node.
/// Node names must be unique. A non-empty list needs one node for each broker of a group.
pub(super) fn parse_nodes(answers: &[String], mode: Mode) -> Result<Vec<(String, String)>, InvalidAnswer> {
    let mut nodes = Vec::new();
    for answer in answers {
        let next = parse_node(answer, &nodes)?;
        nodes.push(next);
    }
    check_node_count(&nodes, mode)?;
    Ok(nodes)
}

/// Returns the default number of brokers per group in this mode.
pub(super) fn default_broker_count(mode: Mode) -> usize {
    match default_at(mode, "broker.replicas") {
        Some(Value::Int(replicas)) => usize::try_from(replicas).unwrap_or(1),
        _ => 1,
    }
}

/// Rejects a node list that is not empty but has fewer nodes than a broker group has brokers.
pub(super) fn check_node_count(nodes: &[(String, String)], mode: Mode) -> Result<(), InvalidAnswer> {
    let (actual, expected) = (nodes.len(), default_broker_count(mode));
    if actual == 0 || actual >= expected {
        return Ok(());
    }
    reject(msg!("expected {} nodes, one for each broker, found {}", expected, actual), "add the remaining nodes")
}

/// Returns the error for choosing local storage without naming a node.
pub(super) fn missing_nodes_error(mode: Mode) -> Diagnostics {
    let message = msg!("local storage requires {} nodes, one for each broker", default_broker_count(mode));
    Diagnostic::error(code::INVALID_VALUE, message).help("specify each node with `--node NAME=ADDRESS`").into()
}

/// Parses `NAME=ADDRESS`, and rejects a name that is already in `existing_nodes`.
pub(super) fn parse_node(answer: &str, existing_nodes: &[(String, String)]) -> Result<(String, String), InvalidAnswer> {
    let Some((node, address)) = answer.split_once('=') else {
        return reject(msg!("expected NAME=ADDRESS, found `{}`", answer), "for example, `node1=192.168.1.176`");
    };
    let node = validate_format(node.trim(), &NAME)?;
    let address = validate_format(address.trim(), &ADDRESS)?;
    if existing_nodes.iter().any(|(other, _)| *other == node) {
        return reject(msg!("duplicate node `{}`", node), "specify each node only once");
    }
    Ok((node, address))
}

/// Parses the number of zones. An empty answer leaves `zones` unset.
pub(super) fn parse_zones(answer: &str) -> Result<Option<u32>, InvalidAnswer> {
    if answer.is_empty() {
        return Ok(None);
    }
    match answer.parse() {
        Ok(zones @ 2..=9) => Ok(Some(zones)),
        _ => reject(
            msg!("expected a number of zones from 2 to 9, found `{}`", answer),
            "use 3 to survive a zone outage, or give no value for a single zone",
        ),
    }
}

/// Parses a registry. An empty answer selects the public registries.
pub(in crate::cli::commands) fn parse_registry(answer: &str) -> Result<String, InvalidAnswer> {
    if answer.is_empty() { Ok(String::new()) } else { validate_format(answer.trim_end_matches('/'), &REGISTRY) }
}

/// Parses a `StorageClass` name. An empty answer selects the default `StorageClass`.
pub(super) fn parse_storage_class(answer: &str) -> Result<Storage, InvalidAnswer> {
    let class = if answer.is_empty() { String::new() } else { validate_format(answer, &NAME)? };
    Ok(Storage::Claim(class))
}

/// Parses the directory of local volumes. An empty answer selects the default path.
pub(super) fn parse_local_path(answer: &str) -> Result<Storage, InvalidAnswer> {
    let path = if answer.is_empty() {
        DEFAULT_LOCAL_PATH.to_owned()
    } else {
        validate_format(answer.trim_end_matches('/'), &ABSOLUTE_PATH)?
    };
    Ok(Storage::Local(path))
}

/// Parses the storage type, and returns true for `local`.
pub(super) fn parse_is_local(answer: &str) -> Result<bool, InvalidAnswer> {
    match answer {
        "claim" => Ok(false),
        "local" => Ok(true),
        _ => reject(msg!("expected claim or local, found `{}`", answer), "enter one of these two values"),
    }
}

/// Returns the answer if it has the given format. An error has the help for the specific fault if there is one, and
/// otherwise the format's general help.
fn validate_format(answer: &str, format: &Format) -> Result<String, InvalidAnswer> {
    match (format.check)(answer) {
        Ok(()) => Ok(answer.to_owned()),
        Err(FormatError::Plain) => reject(format_mismatch_message(answer, format), format.help),
        Err(FormatError::Because(help)) => reject(format_mismatch_message(answer, format), help),
    }
}

fn format_mismatch_message(answer: &str, format: &Format) -> Message {
    // The text before an `@` may be a password.
    let masked = answer.rsplit_once('@').map_or(answer.to_owned(), |(_, host)| format!("{MASK}@{host}"));
    msg!("expected {}, found `{}`", format.expected, masked)
}

fn reject<T>(message: Message, help: &'static str) -> Result<T, InvalidAnswer> {
    Err(InvalidAnswer { message, help })
}
