//! Marks the arguments that are file or directory paths.
//!
//! An argument's completion hint also tells the launcher which paths to expose to its sandbox. The test in this module
//! generates the launcher's list from these hints, and checks that the list is up to date.

use clap::builder::ValueParser;
use clap::{Arg, ValueHint};

/// Marks a file that is read.
pub(super) fn read(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::FilePath)
}

/// Marks a file that is read, or a directory that is searched. `ExecutablePath` is only a marker for the launcher.
pub(super) fn searched(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::ExecutablePath)
}

/// Marks a file that is written.
pub(super) fn written(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::AnyPath)
}

/// Marks an output directory, which is created if necessary.
pub(super) fn output_directory(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::DirPath)
}

/// Marks a `PATH=FILE` expression whose files are read.
pub(super) fn read_by_expression(arg: Arg) -> Arg {
    arg.value_hint(ValueHint::Other)
}

#[cfg(test)]
mod tests;
