//! The questions of `rmq init`: each answer is checked at once, and asked for again with the reason.

use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::values::{Mode, Storage};

use super::answer;
use crate::cli::{io, language};

/// Someone who can be asked.
pub(super) trait Dialogue {
    /// Shows a text.
    fn say(&mut self, text: &str);
    /// Returns the next line, without blanks around it; nothing when there is none.
    fn hear(&mut self) -> Result<Option<String>, Diagnostics>;
}

/// The person at the terminal: questions on stderr, answers on stdin.
pub(super) struct Terminal;

impl Dialogue for Terminal {
    fn say(&mut self, text: &str) {
        io::write_stderr(&language::lines(text));
    }

    fn hear(&mut self) -> Result<Option<String>, Diagnostics> {
        io::read_answer()
    }
}

/// Asks what a loss may cost: that decides the mode.
pub(super) fn mode(person: &mut dyn Dialogue) -> Result<Mode, Diagnostics> {
    person.say(
        "\nMay a message be lost when one machine dies?\n  \
         no   three brokers hold each message, and another one takes over within seconds\n  \
         yes  one broker holds it: cheaper, but its messages wait while it is down\n",
    );
    ask(person, "no or yes [no]: ", answer::mode)
}

/// Asks for the nodes, one line each.
pub(super) fn nodes(person: &mut dyn Dialogue, mode: Mode) -> Result<Vec<(String, String)>, Diagnostics> {
    person.say(&format!(
        "\nWill clients outside of the Kubernetes cluster connect? If not, press Enter.\n\
         If so, name a node for each of the {} brokers, and the address at which clients reach it: NAME=ADDRESS.\n",
        answer::brokers(mode)
    ));
    let mut nodes = Vec::new();
    loop {
        let question = format!("node {}: ", nodes.len() + 1);
        let next = ask(person, &question, |line| match line {
            "" => answer::enough(&nodes, mode).map(|()| None),
            line => answer::node(line, &nodes).map(Some),
        })?;
        match next {
            Some(node) => nodes.push(node),
            None => return Ok(nodes),
        }
    }
}

pub(super) fn registry(person: &mut dyn Dialogue) -> Result<String, Diagnostics> {
    ask(person, "\nRegistry that every image is pulled from, empty for Docker Hub: ", answer::registry)
}

/// Asks for the storage; folders are offered only on nodes that have a name.
pub(super) fn storage(person: &mut dyn Dialogue, has_nodes: bool) -> Result<Storage, Diagnostics> {
    let question = "\nStorage, `claim` (a storage class makes the volumes) or `local` (folders of the nodes) [local]: ";
    let is_local = |line: &str| answer::is_local(if line.is_empty() { "local" } else { line });
    if has_nodes && ask(person, question, is_local)? {
        return ask(person, "Folder on every node [/var/lib/rocketmq]: ", answer::path);
    }
    ask(person, "\nStorage class, empty for the default of the cluster: ", answer::storage_class)
}

fn ask<T>(
    person: &mut dyn Dialogue,
    question: &str,
    read: impl Fn(&str) -> Result<T, Diagnostics>,
) -> Result<T, Diagnostics> {
    loop {
        person.say(question);
        let Some(line) = person.hear()? else {
            person.say("\n");
            return Err(no_answer());
        };
        match read(&line) {
            Ok(value) => return Ok(value),
            Err(found) => found.iter().for_each(|found| explain(person, found)),
        }
    }
}

fn explain(person: &mut dyn Dialogue, found: &Diagnostic) {
    person.say(&format!("  {}", found.message));
    found.help.iter().for_each(|help| person.say(&format!("; {help}")));
    person.say("\n");
}

fn no_answer() -> Diagnostics {
    let found = Diagnostic::error(code::INVALID_VALUE, "the answers end before the questions do; nothing is written");
    found.help("answer every question, or give the flags `--mode`, `--node`, `--registry` and `--storage`").into()
}
