use std::fmt::Write as _;

use clap::{ArgAction, Command};

use super::*;
use crate::cli::{args, io};

/// The generated file that tells the WebAssembly launcher which command-line arguments are paths.
const ARG_LIST_PATH: &str = "edges/launcher/src/args/list.txt";

/// The comment lines at the top of the generated file `ARG_LIST_PATH`.
const ARG_LIST_HEADER: &str = "\
# What follows a word of the command line, for the launcher: value, or a file or folder and what happens to it.
# A test of the program writes it from the grammar: RMQ_BLESS=1 cargo test --lib
";

/// Generates the launcher's argument list from the clap definitions: one line per argument that takes a value.
///
/// A line has the form `COMMAND ARGUMENT USAGE`. `*` stands for every command, and `$NAME` for an environment variable.
fn generate_arg_list() -> String {
    let root = args::build_root_command("rmq");
    let mut list = ARG_LIST_HEADER.to_owned();
    for name in io::ENV_VARS {
        writeln!(list, "* ${name} value").expect("a line");
    }
    append_command_args(&mut list, "*", &root);
    root.get_subcommands().for_each(|command| append_subcommand_args(&mut list, command.get_name(), command));
    list
}

/// Appends the arguments of a command to `list`. Nested subcommands are listed under the name `parent/command`.
fn append_subcommand_args(list: &mut String, name: &str, command: &Command) {
    if !command.has_subcommands() {
        return append_command_args(list, name, command);
    }
    command
        .get_subcommands()
        .for_each(|inner| append_subcommand_args(list, &format!("{name}/{}", inner.get_name()), inner));
}

/// Appends one line to `list` for each spelling of each argument that takes a value. Skips nested subcommands.
///
/// A line has the form `COMMAND ARGUMENT USAGE`, such as `render -f read`. `name` is the command.
fn append_command_args(list: &mut String, name: &str, command: &Command) {
    let mut position = 0;
    let positional_count = command.get_positionals().count();
    // A command with `--report` also accepts the report path in an environment variable.
    if command.get_arguments().any(|arg| arg.get_id() == "report") {
        writeln!(list, "{name} ${} written", io::REPORT_ENV_VAR).expect("a line");
    }
    for arg in command.get_arguments().filter(|arg| arg.get_action().takes_values()) {
        assert!(arg.get_num_args().is_none_or(|number| number.min_values() == 1), "{name}: a value may be left out");
        assert!(!arg.is_require_equals_set(), "{name}: {} wants an equals sign", arg.get_id());
        if arg.is_positional() {
            position += 1;
        }
        // The index of the final positional argument varies, because earlier ones are optional. List it as `last`.
        if arg.is_positional() && position > 1 && position == positional_count {
            writeln!(list, "{name} last {}", path_usage(arg)).expect("a line");
            continue;
        }
        for spelling in arg_spellings(arg, position) {
            writeln!(list, "{name} {spelling} {}", path_usage(arg)).expect("a line");
        }
    }
}

/// Returns the ways to refer to an argument: its short and long flags, or its position.
/// A `+` after the position marks an argument that takes several values.
fn arg_spellings(arg: &Arg, position: usize) -> Vec<String> {
    if arg.is_positional() {
        let many =
            matches!(arg.get_action(), ArgAction::Append) || arg.get_num_args().is_some_and(|n| n.max_values() > 1);
        return vec![format!("{position}{}", if many { "+" } else { "" })];
    }
    let long = arg.get_long_and_visible_aliases().into_iter().flatten().map(|long| format!("--{long}"));
    let short = arg.get_short_and_visible_aliases().into_iter().flatten().map(|short| format!("-{short}"));
    assert!(arg.get_all_aliases().is_none() && arg.get_all_short_aliases().is_none(), "{}: aliases", arg.get_id());
    short.chain(long).collect()
}

/// Returns how `rmq` uses an argument's value, such as `read` or `written`. Panics if a path argument is unmarked.
fn path_usage(arg: &Arg) -> &'static str {
    let kind = match arg.get_value_hint() {
        // The `mark_*` functions set these hints as tags, so clap's own meaning of a hint does not apply.
        ValueHint::FilePath => "read",
        ValueHint::ExecutablePath => "searched",
        ValueHint::AnyPath => "written",
        ValueHint::DirPath => "filled",
        ValueHint::Other => "expression",
        _ => "value",
    };
    let names = arg.get_value_names().unwrap_or_default();
    let is_named_like_path =
        names.iter().any(|name| ["FILE", "DIR", "FILES", "PATH=FILE", "OLD", "NEW"].contains(&name.as_str()));
    assert_eq!(is_named_like_path, kind != "value", "{}: `{names:?}` is marked as `{kind}`", arg.get_id());
    kind
}

#[test]
fn launcher_arg_list_is_up_to_date() {
    casebook::assert_golden(std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(ARG_LIST_PATH), &generate_arg_list());
}
