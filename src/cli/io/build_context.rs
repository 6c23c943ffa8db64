//! Writes the build context of an image into a directory, replacing an earlier one.

use std::fs;
use std::path::Path;

use super::directory::{ensure_replaceable, write_contents};
use super::{file_write_error, read_file};
use crate::diagnostic::Diagnostics;
use crate::render::BuildContext;

const DOCKERFILE: &str = "Dockerfile";

/// Writes nothing if a file that `rmq` did not write is in the way.
pub(crate) fn write_build_context(directory: &Path, context: &BuildContext) -> Result<(), Diagnostics> {
    fs::create_dir_all(directory).map_err(|error| file_write_error(directory, &error))?;
    // The Dockerfile comes first, because it marks the other files as ours. The version comes last.
    let mut files = vec![(DOCKERFILE, context.dockerfile.as_bytes())];
    files.extend(context.files);

    let dockerfile = directory.join(DOCKERFILE);
    let is_ours =
        dockerfile.is_file() && read_file(&dockerfile).is_ok_and(|text| text.starts_with(BuildContext::MARKER));
    for (name, _) in &files {
        ensure_replaceable(&directory.join(name), |_| is_ours, "was not written by `rmq`")?;
    }

    write_contents(directory, files)
}
