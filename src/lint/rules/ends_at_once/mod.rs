//! A container that exits at startup, or never starts its server.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Code, Diagnostic, Message, msg};
use crate::discovery::shell::{self, Terminator};
use crate::discovery::volume::Mount;
use crate::discovery::{LaunchMethod, Program, is_shell, java_size};
use crate::k8s::size::{GIB, MIB};
use crate::lint::shared::SERVER_ROLES;
use crate::lint::shared::programs::{find_wrong_program_path, rocketmq_home};
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 330, name: "ends-at-once" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Mount(SERVER_ROLES, check_sub_path_in_file_volume),
        Check::Server(SERVER_ROLES, check_initial_heap),
        Check::Mount(SERVER_ROLES, check_mount_over_install_dir),
        Check::Server(SERVER_ROLES, check_program_path),
        Check::Server(SERVER_ROLES, check_missing_command),
        Check::Server(SERVER_ROLES, check_backgrounded_server),
        Check::Server(SERVER_ROLES, check_blocked_by_other_server),
        Check::Server(SERVER_ROLES, check_unsplit_command),
        Check::Server(SERVER_ROLES, check_cli_options),
    ],
    suppresses: &[],
};

/// A command-line option of a RocketMQ server.
#[derive(PartialEq, Eq)]
struct CliOption {
    short: &'static str,
    long: &'static str,
    takes_value: bool,
}

impl CliOption {
    fn has_name(&self, name: &str) -> bool {
        name == self.short || name == self.long
    }

    /// Returns true if `name` abbreviates the long name, or is the short name with a value attached.
    fn matches_loosely(&self, name: &str) -> bool {
        self.long.starts_with(name) || (self.takes_value && name.starts_with(self.short))
    }
}

const HELP: CliOption = CliOption { short: "-h", long: "--help", takes_value: false };
const CONFIG_FILE: CliOption = CliOption { short: "-c", long: "--configFile", takes_value: true };
const PRINT_CONFIG: CliOption = CliOption { short: "-p", long: "--printConfigItem", takes_value: false };
const PRINT_IMPORTANT_CONFIG: CliOption = CliOption { short: "-m", long: "--printImportantConfig", takes_value: false };

/// The options that every server accepts, in addition to its `role_options`.
const COMMON_OPTIONS: [CliOption; 2] = [HELP, CliOption { short: "-n", long: "--namesrvAddr", takes_value: true }];

/// The options that make a server print its help or its config and exit.
const PRINT_AND_EXIT_OPTIONS: [CliOption; 3] = [HELP, PRINT_CONFIG, PRINT_IMPORTANT_CONFIG];

fn error_finding(message: impl Into<Message>, location: Option<Location>, help: impl Into<Message>) -> Diagnostic {
    Diagnostic::error(CODE, message).at(location).help(help)
}

/// Reports a `subPath` on a `hostPath` volume that is a single file.
fn check_sub_path_in_file_volume(_: &LintContext<'_>, server: &Server<'_>, mount: &Mount) -> Option<Diagnostic> {
    let is_single_file =
        mount.sub_path.is_some() && matches!(server.host_path_type(&mount.volume), Some("File" | "FileOrCreate"));
    is_single_file.then(|| {
        let message = msg!(
            "volume `{}` is a single file, so `subPath` is invalid: the container cannot be created",
            mount.volume
        );
        Diagnostic::error(CODE, message).at(mount.location).help("remove `subPath`")
    })
}

/// Reports `-Xms` above `-Xmx`. If the user lowers only `-Xmx`, the start script's `-Xms` still applies. That value is
/// at least 1 GiB on any node with 2 GiB or more.
fn check_initial_heap(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let variable = server.environment.get("JAVA_OPT_EXT")?;
    let max_heap = java_size(variable.text(), "-Xmx")?;
    let has_larger_default = server.is_broker() && server.version().is_some_and(Version::has_fixed_heap);
    let uses_script_default = server.uses_official_start_scripts() && server.environment.get("HEAP_OPTS").is_none();
    let script_default = if has_larger_default { 2 * GIB } else { GIB };
    let explicit = java_size(variable.text(), "-Xms");
    let initial_heap = match explicit {
        Some(size) => size,
        None if uses_script_default => script_default,
        None => return None,
    };
    let (initial_mib, max_mib) = (initial_heap / MIB, max_heap / MIB);
    let message = if explicit.is_some() {
        msg!("the JVM fails to start: `-Xms` ({} MiB) exceeds `-Xmx` ({} MiB)", initial_mib, max_mib)
    } else {
        msg!(
            "the JVM fails to start: the start script sets `-Xms` to at least {} MiB, but `-Xmx` is {} MiB",
            initial_mib,
            max_mib
        )
    };
    (initial_heap > max_heap)
        .then(|| Diagnostic::error(CODE, message).at(variable.location).help("set `-Xms` to the same size as `-Xmx`"))
}

/// Reports a volume that hides RocketMQ's installation directory, because it is mounted at or above that directory.
fn check_mount_over_install_dir(_: &LintContext<'_>, server: &Server<'_>, mount: &Mount) -> Option<Diagnostic> {
    let home = server.rocketmq_home()?;
    let rest = home.strip_prefix(&mount.path)?;
    let message = "this volume hides the RocketMQ installation: the container exits at startup";
    let help = "mount the volume at the store directory, such as `/home/rocketmq/store`";
    (rest.is_empty() || rest.starts_with('/')).then(|| Diagnostic::error(CODE, message).at(mount.location).help(help))
}

/// Reports a command that calls an `mq*` program at a path that the image does not have.
fn check_program_path(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let home = rocketmq_home(server)?;
    let program = server.program().filter(|program| program.word.starts_with("mq"))?;
    let args = server.container_spec.command_line();
    let wrong_path = find_wrong_program_path(server, &home, &program.word, server.shell_script(), args)?;
    let message = msg!("`{}` does not exist in the image: the container exits at startup", wrong_path);
    // In `home`, a `?` stands for an unknown version.
    let help = msg!("use `sh {}`: the working directory is `{}/bin`", program.word, home.replace('?', "VERSION"));
    Some(Diagnostic::error(CODE, message).at(server.command_location()).help(help))
}

/// Reports a container that starts no server. Official images start one only if an argument or `NODE_ROLE` names it.
fn check_missing_command(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let environment = server.environment;
    let image = server.image()?;
    // With `has_more`, an `envFrom` source that is not in the input may set `NODE_ROLE`.
    let has_role = environment.get("NODE_ROLE").is_some() || environment.has_more;
    let is_legacy_image = image.reference.contains("rocketmqinc/rocketmq") && image.name == "rocketmq";
    let needs_command = is_legacy_image || (image.is_official() && !has_role);
    let is_bare_shell = matches!(environment.words.as_slice(), [only] if is_shell(only));
    let help = "set the command, such as `[sh, mqnamesrv]` or `[sh, mqbroker, -c, FILE]`";
    (server.container.start.is_idle || is_bare_shell || (needs_command && environment.words.is_empty())).then(|| {
        error_finding(
            msg!("{} never starts: no command in this container runs it", server.role.noun_phrase()),
            server.command_location(),
            help,
        )
    })
}

/// Reports a script whose last command runs in the background, so the shell and the container exit.
fn check_backgrounded_server(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let script = shell::read(server.shell_script()?);
    if script.commands.last()?.end != Terminator::Background {
        return None;
    }
    let message = msg!("{} runs in the background, so the container exits at startup", server.role.noun_phrase());
    Some(error_finding(message, server.command_location(), "remove the trailing `&`"))
}

/// Reports a server that never starts, because the script first runs another server in the foreground.
fn check_blocked_by_other_server(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let start = &server.container.start;
    let program = server.program()?;
    let first =
        start.programs.first().filter(|first| first.range.start < program.range.start && first.role != program.role)?;
    let line = start.line.as_ref().filter(|line| line.is_plain && !line.has_background)?;
    let message = msg!(
        "{} never starts: `{}` runs first in the foreground and never exits",
        server.role.noun_phrase(),
        first.word
    );
    Some(error_finding(message, server.argument_location(&line.text), "run each server in its own container"))
}

/// Reports a whole command line in one `command` item. Only `sh -c` splits a string into arguments.
fn check_unsplit_command(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let args = &server.environment.words;
    if server.shell_script().is_some() || !server.container.start.has_command {
        return None;
    }
    let program = args.iter().find(|arg| !is_shell(arg))?;
    let message = "a whole command line is used as the executable name: the container exits at startup";
    (program.trim().contains(' ') && !program.starts_with('-')).then(|| {
        error_finding(message, program.location, "make each argument a separate list item, or prepend `sh` and `-c`")
    })
}

/// Returns the options that only some roles accept, as the `-h` output of the server with this role lists them.
fn role_options(role: Role) -> &'static [CliOption] {
    match role {
        Role::Broker => &[CONFIG_FILE, PRINT_CONFIG, PRINT_IMPORTANT_CONFIG],
        Role::Proxy => &[
            CliOption { short: "-bc", long: "--brokerConfigPath", takes_value: true },
            CliOption { short: "-pc", long: "--proxyConfigPath", takes_value: true },
            CliOption { short: "-pm", long: "--proxyMode", takes_value: true },
        ],
        _ => &[CONFIG_FILE, PRINT_CONFIG],
    }
}

/// Reports an option that makes the server exit. Such an option is unknown, or only prints information.
fn check_cli_options(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    // Skip a broker with an embedded proxy, because the start script consumes some of its options.
    let program =
        server.program().filter(|program| program.call != LaunchMethod::Wrapped && !program.is_broker_with_proxy())?;
    let arg = first_exiting_option(program)?;
    let is_print_option = PRINT_AND_EXIT_OPTIONS.iter().any(|option| option.has_name(arg));
    let is_accepted = HELP.has_name(arg) || role_options(program.role).iter().any(|option| option.has_name(arg));
    let message = if is_print_option && is_accepted {
        msg!("option `{}` makes `{}` only print information: the container exits at startup", arg, program.word)
    } else {
        // Print only the option's name, because its value may be a password.
        let option = arg.split('=').next().unwrap_or_default();
        msg!("`{}` has no option `{}`: the container exits at startup", program.word, option)
    };
    Some(error_finding(message, server.argument_location(arg), "remove it"))
}

/// Returns the first option that makes the server exit at startup, because it is unknown or only prints information.
fn first_exiting_option(program: &Program) -> Option<&str> {
    let options = || role_options(program.role).iter().chain(&COMMON_OPTIONS);
    let mut args = program.arguments.iter().map(String::as_str);
    while let Some(arg) = args.next() {
        let is_positional = !arg.starts_with('-') || arg == "-";
        if is_positional {
            continue;
        }
        let name = arg.split_once('=').map_or(arg, |(name, _)| name);
        match options().find(|option| option.has_name(name)) {
            Some(option) if PRINT_AND_EXIT_OPTIONS.contains(option) => return Some(arg),
            // Without `=`, the next argument is the option's value, so skip it.
            Some(option) if option.takes_value && name == arg => drop(args.next()),
            Some(_) => {}
            None if options().any(|option| option.matches_loosely(name)) => {}
            None => return Some(arg),
        }
    }
    None
}
