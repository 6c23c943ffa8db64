//! Marks the arguments that are file or directory paths.
//!
//! The launcher (edges/launcher) runs `rmq` in a WebAssembly sandbox, and must know which paths to expose to it. The
//! test in this module generates the launcher's argument list from clap's value hints, and checks that it is current.

use clap::builder::ValueParser;
use clap::{Arg, ValueHint};

/// Marks an argument as the path of an input file.
pub(super) fn mark_input_file(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::FilePath)
}

/// Marks an argument as an input file or a directory to search.
///
/// clap has no value hint for this case, so `ExecutablePath` is reused as a tag for the WebAssembly launcher.
pub(super) fn mark_search_path(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::ExecutablePath)
}

/// Marks an argument as the path of an output file.
pub(super) fn mark_output_file(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::AnyPath)
}

/// Marks an argument as the path of an output directory, which is created if necessary.
pub(super) fn mark_output_directory(arg: Arg) -> Arg {
    arg.value_parser(ValueParser::path_buf()).value_hint(ValueHint::DirPath)
}

/// Marks an argument as a `PATH=FILE` expression, as in `--set-file`, that names input files.
///
/// clap has no value hint for this case, so `Other` is used as a tag for the WebAssembly launcher.
pub(super) fn mark_file_expression(arg: Arg) -> Arg {
    arg.value_hint(ValueHint::Other)
}

#[cfg(test)]
mod tests;
