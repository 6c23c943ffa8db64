//! Why an object is as it is.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::render::Rendered;
use rmq::render::rationale;
use serde::{Deserialize, Serialize};

use crate::answer::Range;
use crate::request::Cluster;
use crate::utf16::Units;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// `KIND/NAME`, as `--only` takes it.
    object: String,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    reasons: Vec<Found>,
}

/// A decision with its place in the document of the object, which begins behind its two first lines.
#[derive(Debug, Serialize)]
struct Found {
    #[serde(flatten)]
    range: Range,
    #[serde(flatten)]
    reason: &'static rationale::Reason,
}

pub(crate) fn answer(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    let of = |object: &Rendered| {
        let units = Units::of(&object.text);
        let found = |found: rationale::Found| Found { range: units.range(&found.range), reason: found.reason };
        rationale::of(object).into_iter().map(found).collect()
    };
    let manifests = pipeline::render(sources, &inputs, &release, &[request.object]);
    manifests.map(|manifests| Response { reasons: manifests.objects.first().map(of).unwrap_or_default() })
}
