//! Renders values through the same library API as the CLI.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::{Sources, Span};
use rmq::diagnostic::{Diagnostics, Report};
use rmq::pipeline::{self, Manifests};
use rmq::values::Input;
use rmq::yaml::{self, Duplicates, Node};

/// Renders a values file.
pub fn render(values: &str) -> Report<Manifests> {
    render_only(values, &[])
}

/// Renders the objects that these `--only` selectors match.
pub fn render_only(values: &str, only: &[String]) -> Report<Manifests> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", values));
    pipeline::render(&sources, &[input], &RequestedRelease::default(), only)
}

/// Renders values that must be valid.
pub fn render_valid(values: &str) -> Manifests {
    expect_manifests(render(values))
}

/// Returns the manifests of a report, or panics with its diagnostics.
pub fn expect_manifests(report: Report<Manifests>) -> Manifests {
    let Report { value, diagnostics } = report;
    value.unwrap_or_else(|| panic!("no manifests: {:?}", format_diagnostics(&diagnostics)))
}

/// Parses one document as Kubernetes does, except that duplicate keys are rejected.
pub fn parse_object(document: &str) -> Node {
    let source = Sources::new().add("object.yaml", document);
    let node = yaml::parse(source, document, Span::new(0, document.len()), Duplicates::Refuse);
    node.unwrap_or_else(|errors| panic!("{:?} in\n{document}", format_diagnostics(&errors)))
}

fn format_diagnostics(diagnostics: &Diagnostics) -> Vec<String> {
    diagnostics
        .iter()
        .map(|diagnostic| format!("{}[{}] {}", diagnostic.severity.as_str(), diagnostic.code, diagnostic.message))
        .collect()
}
