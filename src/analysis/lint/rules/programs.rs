//! Programs that are not where a command calls them: official images have them in one folder, and `PATH` does not name it.

use super::ports::consequence;
use super::{Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::volume::{self, Mount, absolute, is_plain};
use crate::analysis::discovery::{Image, hook, is_shell, shell};
use crate::analysis::lint::code::{ENDS_AT_ONCE, HOOK_FAILS};
use crate::diagnostic::{Diagnostic, say};
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Mount(SERVERS, hidden),
    Rule::Server(SERVERS, in_command),
    Rule::Probe(in_probe),
    Rule::Server(SERVERS, in_hook),
];

fn hidden(_: &Scene<'_>, server: &Server<'_>, mount: &Mount) -> Said {
    let home = server.home()?;
    let rest = home.strip_prefix(&mount.path)?;
    let message = "the container ends at once: this volume hides the programs of its image";
    let help = "mount it at the folder of the store, such as `/home/rocketmq/store`";
    (rest.is_empty() || rest.starts_with('/'))
        .then(|| Diagnostic::error(ENDS_AT_ONCE, message).at(mount.location).help(help))
}

/// Returns the folder of RocketMQ in an official image; where its tag names no version, as far as the manifest does.
fn home(server: &Server<'_>) -> Option<String> {
    server.home().or_else(|| {
        if !server.image().is_some_and(Image::is_official) || server.node.get("workingDir").is_some() {
            return None;
        }
        server.container.starts_in.as_ref()?.strip_suffix("/bin").map(str::to_owned)
    })
}

fn in_command(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (home, program) = (home(server)?, server.program().filter(|program| program.word.starts_with("mq"))?);
    let words = ["command", "args"].into_iter().flat_map(|field| server.node.items(field));
    let message = say!(
        "the container ends at once: its image has no program `{}`",
        wrong(server, &home, &program.word, server.line(), words)?
    );
    let help = say!("write `sh {}`: containers start in `{}/bin`", program.word, home.replace('?', "VERSION"));
    Some(Diagnostic::error(ENDS_AT_ONCE, message).at(server.command()).help(help))
}

pub(super) fn in_probe(_: &Scene<'_>, server: &Server<'_>, name: &str, probe: &Node) -> Said {
    let (exec, home) = (probe.get("exec")?, home(server)?);
    let words = exec.items("command");
    let word = wrong(server, &home, "mqadmin", script_of(words.iter().filter_map(Node::as_str)), words.iter())?;
    let message = say!("{}: `{}` is not in this image", consequence(name), word);
    Some(Diagnostic::error(HOOK_FAILS, message).at(exec.location).help("ask the port instead, with `tcpSocket`"))
}

fn in_hook(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (exec, home) = (server.node.get("lifecycle")?.get("preStop")?.get("exec")?, home(server)?);
    let word = wrong(server, &home, "mqshutdown", script_of(hook(server.node)), exec.items("command").iter())?;
    let message = say!("the hook fails, and the server is killed: `{}` is not in this image", word);
    Some(
        Diagnostic::warning(HOOK_FAILS, message)
            .at(exec.location)
            .help("write `sh mqshutdown`: hooks start in the folder of the programs"),
    )
}

/// Returns the script in a command such as `sh -c SCRIPT`.
fn script_of<'a>(mut words: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    words.next().filter(|word| is_shell(word))?;
    words.next().filter(|option| option.starts_with('-') && option.ends_with('c'))?;
    words.next()
}

/// Returns how a command calls a program, where it is not there.
fn wrong<'a>(
    server: &Server<'_>,
    home: &str,
    program: &str,
    script: Option<&str>,
    words: impl Iterator<Item = &'a Node>,
) -> Option<String> {
    if server.environment.mentions(&["PATH"]) || server.environment.get("PATH").is_some() || server.has_own_scripts() {
        return None;
    }
    let commands: Vec<Vec<String>> = match script {
        Some(script) => shell::read(script).commands.into_iter().map(|command| command.words).collect(),
        None => vec![words.filter_map(Node::as_str).map(str::to_owned).collect()],
    };
    let mut folder = server.container.starts_in.clone();
    for command in &commands {
        folder = volume::entered(folder, command);
        for (index, word) in command.iter().enumerate() {
            if word.rsplit('/').next() != Some(program) || !is_plain(word) {
                continue;
            }
            let is_found_by_path = !word.contains('/') && !command.iter().take(index).any(|word| is_shell(word));
            let found = if is_found_by_path { None } else { Some(absolute(word, folder.as_deref())?) };
            let is_elsewhere =
                found.as_ref().is_some_and(|path| volume::mount_of(&server.container.mounts, path).is_some());
            if !is_elsewhere && found != Some(format!("{home}/bin/{program}")) {
                return Some(word.clone());
            }
        }
    }
    None
}
