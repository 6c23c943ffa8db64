//! The new public items.

use std::ffi::OsString;
use std::fmt::Debug;

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::output::chart::{self, Chart};
use rmq::output::files::ManifestFile;
use rmq::output::helm4;
use rmq::pipeline::{self, Manifests};
use rmq::values::Input;

open_structs! {
    Chart { name: String, version: String, files: Vec<ManifestFile>, manifests: Manifests }
}

constants! {
    chart::DIRECTORIES: [&'static str; 2];
}

functions! {
    chart::export(release: Report<Manifests>, version: Option<&str>) -> Report<Chart>;
    helm4::strip_flag(args: &[OsString]) -> Option<Vec<OsString>>;
    helm4::failure(text: &str) -> String;
    pipeline::helm_release(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Manifests>;
}

traits! {
    Chart: Debug;
}
