//! Estimates the size of the Secret in which Helm stores a release.
//!
//! The Secret holds the release as JSON, compressed with gzip and encoded in base64. The JSON has every file of the
//! chart in base64, followed by the rendered manifests.

use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, TDEFLStatus, compress, create_comp_flags_from_zip_params,
};

use crate::diagnostic::{Diagnostic, Diagnostics, Edit, code, msg};
use crate::output::files::ManifestFile;
use crate::yaml::{self, write};

/// The API server's limit for the data of one Secret.
const SECRET_LIMIT_BYTES: usize = 1024 * 1024;

/// The compressed size that fills 95 % of the Secret. Go's compressor gives slightly different sizes.
const MAX_COMPRESSED_BYTES: usize = SECRET_LIMIT_BYTES / 4 * 3 / 100 * 95;

/// The compression level that Helm uses.
const BEST_COMPRESSION: i32 = 9;

/// Returns a warning if the release may not fit. It is no error, because a subchart and Argo CD store no files.
pub(super) fn check(chart_files: &[ManifestFile], manifests: &[ManifestFile]) -> Diagnostics {
    if fits_compressed(release_json(chart_files, manifests).as_bytes()) {
        return Diagnostics::new();
    }
    let message = "the Helm release is too large, or nearly so: Helm stores it in a Secret of at most 1 MiB";
    Diagnostic::warning(code::CONFIG_TOO_LARGE, message)
        .help(msg!(
            "set `{}` and apply the jars separately, or install the chart as a dependency",
            Edit::set("agent.embed", false)
        ))
        .into()
}

/// Returns the parts of Helm's JSON that grow with the cluster.
fn release_json(chart_files: &[ManifestFile], manifests: &[ManifestFile]) -> String {
    let mut json = String::new();
    for file in sorted_by_name(chart_files) {
        json.extend(["{\"name\":\"", &file.name, "\",\"data\":\"", &yaml::to_base64(file.text.as_bytes()), "\"},"]);
    }
    // Helm groups the manifests by kind, with which each file name starts.
    for file in sorted_by_name(manifests) {
        json.push_str(&write::quoted(&file.text));
    }
    json
}

fn sorted_by_name(files: &[ManifestFile]) -> Vec<&ManifestFile> {
    let mut sorted: Vec<&ManifestFile> = files.iter().collect();
    sorted.sort_by(|left, right| left.name.cmp(&right.name));
    sorted
}

/// Stops compressing as soon as the output is too large.
fn fits_compressed(json: &[u8]) -> bool {
    if json.len() <= MAX_COMPRESSED_BYTES {
        return true;
    }
    let mut compressor = Box::new(CompressorOxide::new(create_comp_flags_from_zip_params(BEST_COMPRESSION, 0, 0)));
    let (status, ..) = compress(&mut compressor, json, &mut vec![0; MAX_COMPRESSED_BYTES], TDEFLFlush::Finish);
    status == TDEFLStatus::Done
}
