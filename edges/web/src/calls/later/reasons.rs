//! Explains the design decisions in a rendered object.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::render::Rendered;
use rmq::render::rationale;
use serde::{Deserialize, Serialize};

use crate::request::Cluster;
use crate::response::Range;
use crate::utf16::Utf16Index;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    #[serde(default)]
    cluster: Cluster,
    /// `KIND/NAME`, as for `--only`.
    object: String,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    reasons: Vec<LocatedReason>,
}

/// A design rationale, and the range of YAML that it explains. Offsets start after the object's `---` and `# Source`
/// lines.
#[derive(Debug, Serialize)]
struct LocatedReason {
    #[serde(flatten)]
    range: Range,
    #[serde(flatten)]
    reason: &'static rationale::Reason,
}

/// Renders the requested object, and returns the design rationale for each annotated range of its YAML.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    let (inputs, release) = request.cluster.load(sources);
    let reasons_for = |object: &Rendered| {
        let utf16 = Utf16Index::new(&object.text);
        let locate = |annotation: rationale::Annotation| LocatedReason {
            range: utf16.range(&annotation.range),
            reason: annotation.reason,
        };
        rationale::annotate(object).into_iter().map(locate).collect()
    };
    let manifests = pipeline::render(sources, &inputs, &release, &[request.object]);
    manifests.map(|manifests| Response { reasons: manifests.objects.first().map_or_default(reasons_for) })
}
