//! `rmq client`: generates a sample client program for the cluster.

use std::path::{Path, PathBuf};

use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::clients::code::{self, AclUsers, File};
use crate::cluster::reach::Position;
use crate::diagnostic::{Diagnostic, Diagnostics, code as codes, msg};
use crate::output::files::ManifestFile;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "client",
    about: "Generate a sample producer and consumer, configured with your cluster's addresses",
    examples: "\
Examples:
  {program} client -f values.yaml -n mq --lang java --from outside --output-dir client
  {program} client -f values.yaml -n mq --lang go --from other-namespace --file main.go
  {program} client -f values.yaml -n mq --lang python --from same-namespace --output-dir client

For the shortest pause in a failover, create each topic on two broker groups.
The java and spring programs set two JVM properties that steer sends around the failed group.

The program sends and consumes messages on its ACL user's test topic. Without such a user, it only connects.
Use it as a connection test or as starter code.
java-grpc, go-grpc, python and node use gRPC, which requires proxy.enabled: true.",
    define,
    run,
    ..Subcommand::EMPTY
};

/// Adds the flags of `rmq client`.
fn define(command: Command) -> Command {
    let language_names: Vec<&str> = code::ALL.iter().map(|language| language.word).collect();
    let language_help = "Programming language; spring is Java with Spring Boot";
    let from_help = "Where the client runs, relative to the cluster";
    let directory_help = "Write the files to this directory instead of stdout";
    inputs::define(command).args([
        flags::choice("lang", "LANGUAGE", &language_names, language_help).required(true),
        flags::choice("from", "POSITION", Position::NAMES, from_help).required(true),
        flags::option("user", "NAME", "Use the test topic and consumer group of this ACL user"),
        paths::mark_output_directory(flags::option("output-dir", "DIR", directory_help)),
        flags::option("file", "NAME", "Print only this file, e.g. main.go").conflicts_with("output-dir"),
    ])
}

/// Generates the sample client. Writes it to `--output-dir`, prints the one `--file`, or prints all files with headers.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    let mut connectivity = inputs::load_connectivity(matches, session)?;
    if let Some((value, name)) = connectivity.value.as_mut().zip(string_arg(matches, "user"))
        && let Some(warning) = AclUsers::select(value.acl_users.as_mut(), name)
    {
        connectivity.diagnostics.push(warning);
    }
    let language = string_arg(matches, "lang").and_then(code::language);
    let position = string_arg(matches, "from").and_then(Position::parse);
    // clap has already validated `--lang` and `--from`.
    let Some((language, position)) = language.zip(position) else { return Ok(()) };
    let files = session
        .report_to_result(connectivity.and_then(|connectivity| code::program(&connectivity, language, position)))?;
    match (matches.get_one::<PathBuf>("output-dir"), string_arg(matches, "file")) {
        (Some(directory), _) => write_client_files(directory, files),
        (None, Some(name)) => print_file(&files, name),
        (None, None) => {
            io::write_stdout_chunks(files.iter().flat_map(|file| ["==> ", file.name, " <==\n", &file.text, "\n"]))
        }
    }
}

fn write_client_files(directory: &Path, files: Vec<File>) -> Result<(), Diagnostics> {
    let file = |File { name, text }| ManifestFile { name: name.to_owned(), text };
    io::write_new_files(directory, &files.into_iter().map(file).collect::<Vec<_>>())
}

fn print_file(files: &[File], name: &str) -> Result<(), Diagnostics> {
    if let Some(file) = files.iter().find(|file| file.name == name) {
        return io::write_stdout(&file.text);
    }
    let names: Vec<&str> = files.iter().map(|file| file.name).collect();
    let message = msg!("the sample client has no file named `{}`", name.escape_debug());
    Err(Diagnostic::error(codes::NOTHING_SELECTED, message).help(msg!("available files: {}", names.join(", "))).into())
}
