//! `rmq images`: lists the container images of a cluster, prints a script that mirrors them, or writes the build
//! context of an image with the jars.

use std::path::{Path, PathBuf};

use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::output::images::{self, CopyTool};
use crate::pipeline;
use crate::render::{BuildContext, shell_quote};
use clap::{ArgMatches, Command};

use super::init::answer;
use super::{Subcommand, flags, inputs, paths, string_arg};
use crate::cli::emit::Session;
use crate::cli::{io, language};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "images",
    about: "List the container images, or print commands that mirror them to your registry",
    examples: "\
Examples:
  {program} images -f values.yaml
  {program} images -f values.yaml --script skopeo                copy to image.registry from the values
  {program} images --script nerdctl --to registry.example:5000   copy to another registry
  {program} images --script ctr --to registry.example:5000 | sh
  {program} images -f values.yaml --build-context image          for agent.inImage",
    define,
    run,
    ..Subcommand::EMPTY
};

fn define(command: Command) -> Command {
    let script_help = "Print commands that copy the images with this tool";
    let to_help = "Registry to copy to; default: image.registry in the values";
    let context_help = "Write a Docker build context that adds the jars of rmq to the RocketMQ image";
    inputs::define(command).args([
        flags::choice("script", "TOOL", CopyTool::NAMES, script_help),
        flags::option("to", "REGISTRY", to_help).requires("script"),
        paths::mark_output_directory(flags::option("build-context", "DIR", context_help)).conflicts_with("script"),
    ])
}

/// Prints the cluster's images as a table. With `--script`, prints the commands that copy them to another registry.
fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    inputs::load_values(matches, session)?;
    let cluster = pipeline::cluster_without_notes(
        &session.sources,
        &session.inputs,
        &inputs::requested_release(matches, session),
    );
    if let Some(directory) = matches.get_one::<PathBuf>("build-context") {
        return write_build_context(directory, &session.report_to_result(cluster)?, session);
    }

    let used_images = session.report_to_result(cluster.and_then(|cluster| pipeline::images(&cluster)))?;
    let Some(tool) = string_arg(matches, "script").and_then(CopyTool::parse) else {
        io::write_stdout(&images::table(&used_images, language::translator()))?;
        if let Some(hint) = &images::pin_hint(&used_images) {
            session.print_hint(&language::translate_lines(hint));
        }
        return Ok(());
    };
    let target_registry = string_arg(matches, "to").map(answer::parse_registry).transpose()?;
    let script = images::script(&used_images, tool, target_registry.as_deref());
    if script.is_empty() && !used_images.is_empty() {
        return Err(no_registry_error());
    }
    io::write_stdout(&script)
}

fn write_build_context(directory: &Path, cluster: &Cluster, session: &Session) -> Result<(), Diagnostics> {
    let context = BuildContext::new(cluster);
    io::write_build_context(directory, &context)?;

    let path = shell_quote(&directory.display().to_string());
    let build = format!("docker build --push -t {} {path}", context.image);
    session.print_hint_message(&msg!("Build the image: {}", build));
    session
        .print_hint_message(&msg!("Then set `image.repository`, `image.tag` and `agent.inImage: true` in the values"));
    Ok(())
}

fn no_registry_error() -> Diagnostics {
    let message = "no destination registry is set for the images";
    Diagnostic::error(code::INVALID_VALUE, message).path("image.registry").help("specify a registry with `--to`").into()
}
