//! A command-line argument that is ignored or not expanded.

use super::{Check, LintContext, Rule, Server, Suppression, config_not_read};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::refers_to;
use crate::lint::shared::SERVER_ROLES;

pub(crate) const CODE: Code = Code { number: 322, name: "ignored-word" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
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
    let script = server.shell_script()?;
    let reads_arguments = ["$@", "$*", "$0", "$1", "${1", "${@"].iter().any(|parameter| script.contains(parameter));
    if reads_arguments || script.is_empty() || server.container.start.is_idle {
        return None;
    }
    // Skip the shell, and then its options. What remains is the script and its arguments.
    let script_and_arguments =
        server.environment.words.iter().skip_while(|arg| !arg.starts_with('-')).skip_while(|arg| arg.starts_with('-'));
    if script_and_arguments.count() < 2 {
        return None;
    }
    let message = "`sh -c` runs only its first argument: the other arguments are ignored";
    Some(
        Diagnostic::error(CODE, message)
            .at(server.command_location())
            .help("put the whole command in the first argument after `-c`"),
    )
}

/// Reports a `key=value` argument, which `mqbroker` ignores because it accepts only options.
fn check_positional_settings(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let program = server.program()?;
    let arg = first_positional_setting(&program.arguments)?;
    let (key, _) = arg.split_once('=')?;
    let message = msg!("`{}` is ignored: `{}` accepts only options", key, program.word);
    let help = "move the setting into the config file, and pass that file with `-c`";
    Some(Diagnostic::warning(CODE, message).at(server.argument_location(arg)).help(help))
}

/// Returns the first `key=value` argument that is neither an option nor the value of an option.
fn first_positional_setting(args: &[String]) -> Option<&str> {
    let mut is_option_value = false;
    for arg in args {
        let (is_option, has_equals_sign) = (arg.starts_with('-'), arg.contains('='));
        if has_equals_sign && !is_option && !is_option_value {
            return Some(arg.as_str());
        }
        // An option without `=` takes the next argument as its value.
        is_option_value = is_option && !has_equals_sign;
    }
    None
}

/// Reports `$NAME` in a command that no shell runs. The kubelet expands only `$(NAME)`.
fn check_unexpanded_variables(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if server.shell_script().is_some() {
        return None;
    }
    let program = server.program()?;
    let (arg, name) = server.environment.variables.iter().find_map(|variable| {
        let mut args = program.arguments.iter().filter(|arg| !arg.contains("$("));
        let arg = args.find(|arg| refers_to(arg, &variable.name))?;
        Some((arg, &variable.name))
    })?;
    let message = msg!("`{}` is not expanded: this command does not run in a shell", arg);
    Some(Diagnostic::error(CODE, message).at(server.argument_location(arg)).help(msg!("use `$({})`", name)))
}
