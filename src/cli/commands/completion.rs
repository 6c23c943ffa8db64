//! `rmq completion`: prints shell completion scripts.

use crate::diagnostic::Diagnostics;
use clap::{Arg, ArgMatches, Command};
use clap_complete::Shell;

use super::{Subcommand, string_arg};
use crate::cli::emit::Session;
use crate::cli::{args, io};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "completion",
    about: "Print the completion script for your shell, or for kubectl rmq",
    examples: "\
Examples:
  source <(rmq completion bash)                                    current shell only
  rmq completion bash > ~/.local/share/bash-completion/completions/rmq
  rmq completion zsh > \"${fpath[1]}/_rmq\"
  rmq completion fish > ~/.config/fish/completions/rmq.fish
  rmq completion powershell | Out-String | Invoke-Expression

To enable completion for `kubectl rmq` (kubectl 1.26 or later), install kubectl_complete-rmq on your PATH:
  kubectl rmq completion kubectl > ~/.local/bin/kubectl_complete-rmq
  chmod +x ~/.local/bin/kubectl_complete-rmq",
    define,
    run,
    ..Subcommand::EMPTY
};

/// The `kubectl_complete-rmq` script. kubectl passes it the plugin's arguments, and expects cobra-style completions.
const KUBECTL_COMPLETION_SCRIPT: &str = "#!/bin/sh\nexec kubectl rmq __complete \"$@\"\n";

fn define(command: Command) -> Command {
    let shells = ["bash", "zsh", "fish", "powershell", "kubectl"];
    let shell = Arg::new("shell").value_name("SHELL").required(true).value_parser(shells);
    command.arg(shell.help("Your shell, or kubectl for `kubectl rmq`"))
}

fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    io::write_stdout(&match string_arg(matches, "shell") {
        Some("zsh") => generate_script(Shell::Zsh),
        Some("fish") => generate_script(Shell::Fish),
        Some("powershell") => generate_script(Shell::PowerShell),
        Some("kubectl") => KUBECTL_COMPLETION_SCRIPT.to_owned(),
        _ => generate_script(Shell::Bash),
    })
}

fn generate_script(shell: Shell) -> String {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut args::build_root_command("rmq"), "rmq", &mut script);
    String::from_utf8_lossy(&script).into_owned()
}
