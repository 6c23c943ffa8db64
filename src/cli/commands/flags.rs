//! Constructors for the common kinds of clap arguments.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction};

/// Defines the option `--name VALUE`.
pub(crate) fn option(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value_name).help(help)
}

/// Defines the option `--name VALUE`, which accepts only one of `choices`.
pub(crate) fn choice(
    name: &'static str,
    value_name: &'static str,
    choices: &[&'static str],
    help: &'static str,
) -> Arg {
    option(name, value_name, help).value_parser(PossibleValuesParser::new(choices))
}

/// Defines the option `-o FORMAT`. The first of `formats` is the default.
pub(crate) fn output_format(value_name: &'static str, formats: &[&'static str], help: &'static str) -> Arg {
    choice("output", value_name, formats, help).short('o').default_value(formats.first().copied().unwrap_or_default())
}

/// Defines the option `--name VALUE`, which can be given several times.
pub(crate) fn repeatable_option(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    option(name, value_name, help).action(ArgAction::Append)
}

/// Defines the boolean flag `--name`.
pub(crate) fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}
