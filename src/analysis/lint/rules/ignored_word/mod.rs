//! A command-line argument that is ignored or not expanded.

use super::{Check, LintContext, Rule, Server, Suppression, config_not_read};
use crate::analysis::discovery::refers_to;
use crate::analysis::lint::shared::SERVER_ROLES;
use crate::diagnostic::{Code, Diagnostic, msg};

pub(crate) const CODE: Code = Code { number: 322, name: "ignored-word" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model_check: None,
    manifest_checks: &[
        Check::Server(SERVER_ROLES, check_shell_arguments),
        Check::Server(SERVER_ROLES, check_positional_settings),
        Check::Server(SERVER_ROLES, check_unexpanded_variables),
    ],
    suppresses: &[Suppression::AtLocation(config_not_read::CODE)],
};

/// Reports arguments after the script of `sh -c`. The shell only assigns them to `$0`, `$1` and so on.
fn check_shell_arguments(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let script = server
        .shell_script()
        .filter(|script| !["$@", "$*", "$0", "$1", "${1", "${@"].iter().any(|parameter| script.contains(parameter)))?;
    // Skip the shell, and then its options.
    let mut args =
        server.environment.words.iter().skip_while(|arg| !arg.starts_with('-')).skip_while(|arg| arg.starts_with('-'));
    if server.container.start.is_idle || script.is_empty() {
        return None;
    }
    // The first argument after the options is the script. Report only if another argument follows.
    args.nth(1)?;
    let message = "`sh -c` runs only its first argument: the other arguments are ignored";
    Some(
        Diagnostic::error(CODE, message)
            .at(server.command_location())
            .help("put the whole command in the first argument after `-c`"),
    )
}

/// Reports a `key=value` argument, which `mqbroker` ignores because it accepts only options.
fn check_positional_settings(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let (program, mut previous) = (server.program()?, "");
    let arg = program.arguments.iter().find(|arg| {
        // An argument after an option without `=` is that option's value.
        let is_value = previous.starts_with('-') && !previous.contains('=');
        previous = arg;
        !is_value && !arg.starts_with('-') && arg.contains('=')
    })?;
    let (key, _) = arg.split_once('=')?;
    let message = msg!("`{}` is ignored: `{}` accepts only options", key, program.word);
    let help = "move the setting into the config file, and pass that file with `-c`";
    Some(Diagnostic::warning(CODE, message).at(server.argument_location(arg)).help(help))
}

/// Reports `$NAME` in a command that no shell runs. The kubelet expands only `$(NAME)`.
fn check_unexpanded_variables(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if server.shell_script().is_some() {
        return None;
    }
    let program = server.program()?;
    let (arg, name) = server.environment.variables.iter().find_map(|variable| {
        let mut args = program.arguments.iter().filter(|arg| !arg.contains("$("));
        Some((args.find(|arg| refers_to(arg, &variable.name))?, &variable.name))
    })?;
    let message = msg!("`{}` is not expanded: this command does not run in a shell", arg);
    Some(Diagnostic::error(CODE, message).at(server.argument_location(arg)).help(msg!("use `$({})`", name)))
}
