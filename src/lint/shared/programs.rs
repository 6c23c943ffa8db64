//! Finds commands that call a RocketMQ program at the wrong path.
//! Official images keep the programs in one directory, which is not in `PATH`.

use crate::discovery::volume::{self, absolute, is_literal_path};
use crate::discovery::{Image, is_shell, shell};
use crate::lint::server::Server;
use crate::yaml::Node;

/// Returns RocketMQ's installation directory in an official image. If the image tag has no version, the directory is
/// derived from the container's working directory.
pub(crate) fn rocketmq_home(server: &Server<'_>) -> Option<String> {
    server.rocketmq_home().or_else(|| {
        if !server.image().is_some_and(Image::is_official) || server.container_spec.get("workingDir").is_some() {
            return None;
        }
        let working_directory = server.container.starts_in.as_ref()?;
        working_directory.strip_suffix("/bin").map(str::to_owned)
    })
}

/// Returns the path with which a command calls `program`, if the image has no executable at that path.
/// `home` is RocketMQ's installation directory. The function searches `script`, or `args` if there is no script.
pub(crate) fn find_wrong_program_path<'a>(
    server: &Server<'_>,
    home: &str,
    program: &str,
    script: Option<&str>,
    args: impl Iterator<Item = &'a Node>,
) -> Option<String> {
    if server.environment.mentions(&["PATH"]) || server.environment.get("PATH").is_some() || server.has_custom_scripts()
    {
        return None;
    }
    let commands: Vec<Vec<String>> = match script {
        Some(script) => shell::read(script).commands.into_iter().map(|command| command.words).collect(),
        None => vec![args.filter_map(Node::as_str).map(str::to_owned).collect()],
    };
    let mut working_directory = server.container.starts_in.clone();
    for command in &commands {
        working_directory = volume::directory_after(working_directory, command);
        for (index, word) in command.iter().enumerate() {
            if word.rsplit('/').next() != Some(program) || !is_literal_path(word) {
                continue;
            }
            // A bare name is looked up in `PATH`, unless it is the argument of a shell, as in `sh mqbroker`. RocketMQ's
            // programs are not in `PATH`.
            let is_shell_argument = command.iter().take(index).any(|earlier| is_shell(earlier));
            if !word.contains('/') && !is_shell_argument {
                return Some(word.clone());
            }
            let path = absolute(word, working_directory.as_deref())?;
            let is_mounted = volume::mount_of(&server.container.mounts, &path).is_some();
            if !is_mounted && path != format!("{home}/bin/{program}") {
                return Some(word.clone());
            }
        }
    }
    None
}
