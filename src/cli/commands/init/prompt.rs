//! The interactive prompts of `rmq init`. An invalid answer is explained, and the prompt is repeated.

use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::values::{Mode, Profile, Storage};

use super::answer::{self, InvalidAnswer};
use crate::cli::{io, language};

/// The I/O for interactive prompts. Implemented by the terminal, and by scripted answers in tests.
pub(super) trait Prompter {
    /// Translates a message; `None` keeps the English text.
    fn translate(&self, message: &Message) -> Option<String>;
    fn print(&mut self, text: &str);
    /// Reads one trimmed line; `None` at the end of the input.
    fn read_line(&mut self) -> Result<Option<String>, Diagnostics>;

    /// Prints a translated message between the untranslated strings `prefix` and `suffix`, such as indentation.
    fn print_message(&mut self, prefix: &str, message: &Message, suffix: &str) {
        let text = self.translate(message).unwrap_or_else(|| message.to_string());
        self.print(&[prefix, &text, suffix].concat());
    }
}

/// Prompts on stderr, and reads the answers from stdin.
pub(super) struct Terminal;

impl Prompter for Terminal {
    fn translate(&self, message: &Message) -> Option<String> {
        language::try_translate_message(message)
    }

    fn print(&mut self, text: &str) {
        io::write_stderr(text);
    }

    fn read_line(&mut self) -> Result<Option<String>, Diagnostics> {
        io::read_stdin_line()
    }
}

/// Asks whether message loss is acceptable, and returns the matching mode: `standalone` or `controller`.
pub(super) fn ask_mode(prompter: &mut dyn Prompter) -> Result<Mode, Diagnostics> {
    let no_explanation =
        msg!("each message is replicated across three brokers, with automatic failover within seconds");
    let yes_explanation =
        msg!("each message is stored on one broker: cheaper, but its messages are unavailable while it is down");
    prompter.print_message("\n", &msg!("Is message loss acceptable if one node fails?"), "\n");
    prompter.print_message("  no   ", &no_explanation, "\n");
    prompter.print_message("  yes  ", &yes_explanation, "\n");
    ask_until_valid(prompter, "", &msg!("no or yes [no]:"), answer::parse_mode)
}

/// Asks for the nodes, one per line, until the user enters an empty line.
/// Returns the name and address of each node.
pub(super) fn ask_nodes(prompter: &mut dyn Prompter, mode: Mode) -> Result<Vec<(String, String)>, Diagnostics> {
    let question = msg!("Will clients connect from outside the Kubernetes cluster? If not, press Enter.");
    let instruction = msg!(
        "If so, enter NAME=ADDRESS for each of the {} brokers: the node name, and the address that clients use to \
         reach it.",
        answer::default_broker_count(mode)
    );
    prompter.print_message("\n", &question, "\n");
    prompter.print_message("", &instruction, "\n");
    let mut nodes = Vec::new();
    loop {
        let next = ask_until_valid(prompter, "", &msg!("node {}:", nodes.len() + 1), |line| match line {
            "" => answer::check_node_count(&nodes, mode).map(|()| None),
            line => answer::parse_node(line, &nodes).map(Some),
        })?;
        match next {
            Some(node) => nodes.push(node),
            None => return Ok(nodes),
        }
    }
}

pub(super) fn ask_registry(prompter: &mut dyn Prompter) -> Result<String, Diagnostics> {
    ask_until_valid(
        prompter,
        "\n",
        &msg!("Registry to pull all images from (leave empty for Docker Hub):"),
        answer::parse_registry,
    )
}

pub(super) fn ask_zones(prompter: &mut dyn Prompter) -> Result<Option<u32>, Diagnostics> {
    let prompt = msg!("Availability zones to spread the Pods across; 3 survive a zone outage (leave empty for none):");
    ask_until_valid(prompter, "\n", &prompt, answer::parse_zones)
}

pub(super) fn ask_profile(prompter: &mut dyn Prompter) -> Result<Profile, Diagnostics> {
    let question = msg!("Is this a production cluster? It then gets ACL, TLS, a client list and Prometheus alerts.");
    prompter.print_message("\n", &question, "\n");
    let is_production = ask_until_valid(prompter, "", &msg!("no or yes [no]:"), answer::parse_yes)?;
    Ok(if is_production { Profile::Production } else { Profile::Basic })
}

/// Asks for the storage. Local storage is offered only if the user has named nodes.
pub(super) fn ask_storage(prompter: &mut dyn Prompter, has_nodes: bool) -> Result<Storage, Diagnostics> {
    let prompt =
        msg!("Storage type, `claim` (PVCs from a StorageClass) or `local` (directories on the nodes) [local]:");
    let parse_type = |line: &str| answer::parse_is_local(if line.is_empty() { "local" } else { line });
    let is_local = if has_nodes { ask_until_valid(prompter, "\n", &prompt, parse_type)? } else { false };
    if is_local {
        return ask_until_valid(
            prompter,
            "",
            &msg!("Data directory on each node [/var/lib/rocketmq]:"),
            answer::parse_local_path,
        );
    }
    ask_until_valid(
        prompter,
        "\n",
        &msg!("StorageClass (leave empty for the cluster default):"),
        answer::parse_storage_class,
    )
}

/// Prompts until `parse` accepts an answer. `prefix` is printed before each prompt.
fn ask_until_valid<T>(
    prompter: &mut dyn Prompter,
    prefix: &str,
    prompt: &Message,
    parse: impl Fn(&str) -> Result<T, InvalidAnswer>,
) -> Result<T, Diagnostics> {
    // A Chinese prompt ends in a full-width colon, which needs no space after it.
    let prompt = prompter.translate(prompt).unwrap_or_else(|| format!("{prompt} "));
    loop {
        prompter.print(&[prefix, &prompt].concat());
        let Some(line) = prompter.read_line()? else {
            prompter.print("\n");
            return Err(end_of_input_error());
        };
        match parse(&line) {
            Ok(value) => return Ok(value),
            Err(InvalidAnswer { message, help }) => {
                prompter.print_message("  ", &message, "");
                prompter.print_message("", &msg!("; {}", help), "\n");
            }
        }
    }
}

fn end_of_input_error() -> Diagnostics {
    let error =
        Diagnostic::error(code::INVALID_VALUE, "the input ended before all prompts were answered; no file was written");
    error.help("answer every prompt, or pass `--mode`, `--node`, `--registry` and `--storage`").into()
}
