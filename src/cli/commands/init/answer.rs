//! What an answer may be: the forms of the values that it becomes, for a flag and for a line that a person typed.

use crate::diagnostic::redact::MASK;
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};
use crate::values::schema::format::{ABSOLUTE_PATH, ADDRESS, Format, NAME, REGISTRY, Refusal};
use crate::values::{Mode, Storage, default_at};
use crate::yaml::Value;

/// Where local volumes lie when the answer is empty.
const USUAL_PATH: &str = "/var/lib/rocketmq";

/// The name of the cluster or of its namespace.
pub(super) fn name(answer: &str) -> Result<String, Diagnostics> {
    in_form(answer, &NAME)
}

/// Whether a message may be lost with a machine.
pub(super) fn mode(answer: &str) -> Result<Mode, Diagnostics> {
    match answer.to_ascii_lowercase().as_str() {
        "" | "no" | "n" => Ok(Mode::Controller),
        "yes" | "y" => Ok(Mode::Standalone),
        _ => refuse(&say!("expected no or yes, found `{}`", answer), "type one of the two words"),
    }
}

/// All nodes, each with a name of its own: none, or one for each broker.
pub(super) fn nodes(answers: &[String], mode: Mode) -> Result<Vec<(String, String)>, Diagnostics> {
    let mut nodes = Vec::new();
    for answer in answers {
        let next = node(answer, &nodes)?;
        nodes.push(next);
    }
    enough(&nodes, mode)?;
    Ok(nodes)
}

/// Returns how many brokers a group of this mode has.
pub(super) fn brokers(mode: Mode) -> usize {
    match default_at(mode, "broker.replicas") {
        Some(Value::Int(replicas)) => usize::try_from(replicas).unwrap_or(1),
        _ => 1,
    }
}

/// Refuses fewer nodes than brokers.
pub(super) fn enough(nodes: &[(String, String)], mode: Mode) -> Result<(), Diagnostics> {
    let (found, expected) = (nodes.len(), brokers(mode));
    if found == 0 || found >= expected {
        return Ok(());
    }
    refuse(&say!("expected {} nodes, one for each broker, found {}", expected, found), "name the others too")
}

/// Refuses local storage without nodes.
pub(super) fn no_nodes(mode: Mode) -> Diagnostics {
    let message = say!("local storage needs {} nodes, one for each broker", brokers(mode));
    Diagnostic::error(code::INVALID_VALUE, message).help("name each with `--node NAME=ADDRESS`").into()
}

/// One node beside those that are known: `NAME=ADDRESS`.
pub(super) fn node(answer: &str, known: &[(String, String)]) -> Result<(String, String), Diagnostics> {
    let Some((node, address)) = answer.split_once('=') else {
        return refuse(&say!("expected NAME=ADDRESS, found `{}`", answer), "write for example `node1=192.168.1.176`");
    };
    let (node, address) = (in_form(node.trim(), &NAME)?, in_form(address.trim(), &ADDRESS)?);
    if known.iter().any(|(other, _)| *other == node) {
        return refuse(&say!("the node `{}` is given twice", node), "give each node once");
    }
    Ok((node, address))
}

/// A registry; nothing for the public ones.
pub(in crate::cli::commands) fn registry(answer: &str) -> Result<String, Diagnostics> {
    if answer.is_empty() { Ok(String::new()) } else { in_form(answer.trim_end_matches('/'), &REGISTRY) }
}

/// The storage class of claims; nothing for the default class of the Kubernetes cluster.
pub(super) fn storage_class(answer: &str) -> Result<Storage, Diagnostics> {
    let class = if answer.is_empty() { String::new() } else { in_form(answer, &NAME)? };
    Ok(Storage::Claim(class))
}

/// The folder of local volumes; nothing for the usual one.
pub(super) fn path(answer: &str) -> Result<Storage, Diagnostics> {
    let path =
        if answer.is_empty() { USUAL_PATH.to_owned() } else { in_form(answer.trim_end_matches('/'), &ABSOLUTE_PATH)? };
    Ok(Storage::Local(path))
}

/// The kind of storage.
pub(super) fn is_local(answer: &str) -> Result<bool, Diagnostics> {
    match answer {
        "claim" => Ok(false),
        "local" => Ok(true),
        _ => refuse(&say!("expected claim or local, found `{}`", answer), "type one of the two words"),
    }
}

fn in_form(answer: &str, form: &Format) -> Result<String, Diagnostics> {
    match (form.check)(answer) {
        Ok(()) => Ok(answer.to_owned()),
        Err(Refusal::Plain) => refuse(&expected(answer, form), form.help),
        Err(Refusal::Because(help)) => refuse(&expected(answer, form), help),
    }
}

fn expected(answer: &str, form: &Format) -> Sentence {
    // What stands before an `@` may be a password.
    let shown = answer.rsplit_once('@').map_or(answer.to_owned(), |(_, host)| format!("{MASK}@{host}"));
    say!("expected {}, found `{}`", form.expected, shown)
}

fn refuse<T>(message: &str, help: &str) -> Result<T, Diagnostics> {
    Err(Diagnostic::error(code::INVALID_VALUE, message).help(help).into())
}
