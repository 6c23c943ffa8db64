//! `status`: assesses the health of a running cluster from a snapshot.

use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Code, Report};
use crate::status::{self, Status};
use crate::sys::failed_start::FailedStart;

/// Assesses a snapshot that the script of `rmq status --collector` printed. The `ignored` checks do not affect the
/// verdict.
///
/// An unhealthy cluster is still a result: its problems are in [`Status::findings`].
///
/// # Diagnostics
/// Reports `EMPTY_STREAM`, `INVALID_SNAPSHOT` or `INPUT_TOO_LARGE` if the input has no usable snapshot.
///
/// # Examples
/// ```
/// use rmq::{Health, Sources, pipeline};
///
/// let snapshot = r#"{"rmqSnapshot": 1, "time": 1766800000000,
///     "nameServers": [{"address": "namesrv:9876", "responded": true, "groups": []}]}"#;
/// let mut sources = Sources::new();
/// let file = sources.add("snapshot.json", snapshot);
/// let status = pipeline::status(&sources, file, &[]).value.unwrap();
/// assert_eq!(status.health, Health::Problem);
/// assert!(status.findings.iter().any(|finding| finding.code.name == "no-master"));
/// ```
pub fn status(sources: &Sources, snapshot: SourceId, ignored: &[Code]) -> Report<Status> {
    status_with_pods(sources, snapshot, Vec::new(), ignored)
}

/// Like [`status()`], and also reports the Pods whose servers exit at startup, which no snapshot shows.
pub(crate) fn status_with_pods(
    sources: &Sources,
    snapshot: SourceId,
    failed_starts: Vec<FailedStart>,
    ignored: &[Code],
) -> Report<Status> {
    let name = sources.get(snapshot).map_or("", |source| &source.name);
    status::assess(name, sources.text(snapshot), failed_starts, ignored).into()
}
