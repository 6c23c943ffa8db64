//! What Helm says about where a document came from.

use std::ops::Range;

use super::{Document, is_empty};
use crate::yaml::{self, Node};

const SOURCE: &str = "# Source: ";

/// Returns the first `# Source:` line of a text without objects: Helm prints that when a whole template is switched off.
pub fn switched_off(text: &str) -> Option<Range<usize>> {
    if !is_empty(text.as_bytes()) {
        return None;
    }
    let start = text.find(SOURCE)?;
    let line = text.get(start..)?.lines().next()?;
    Some(start..start + line.len())
}

/// The chart and the template that a document came from, as far as Helm says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The path in the `# Source:` comment of Helm 3, `CHART/templates/FILE`.
    pub source: Option<String>,
    /// The path in the annotation of Helm 4, `CHART/templates/FILE`.
    pub filename: Option<String>,
}

impl Origin {
    /// The annotation by which Helm 4 sorts what a post-renderer returns into files again.
    pub const FILENAME: &'static str = "postrenderer.helm.sh/postrender-filename";

    /// Returns what the text and the tree of a document say.
    pub fn of(document: &Document<'_>, node: &Node) -> Self {
        let is_head = |line: &&str| line.is_empty() || line.starts_with('#') || line.starts_with("---");
        // A comment ends where Kubernetes ends its line: what stands behind would become keys of the output.
        let comments = document.content().split(yaml::is_break).take_while(is_head);
        let source = comments.filter_map(|line| line.strip_prefix(SOURCE)).last().map(|path| path.trim().to_owned());
        let annotations = node.get("metadata").and_then(|metadata| metadata.get("annotations"));
        let filename = annotations.and_then(|annotations| annotations.get(Self::FILENAME)).and_then(Node::as_str);
        Self { source, filename: filename.map(str::to_owned) }
    }

    /// Returns the path of the template, from whichever Helm.
    pub fn template(&self) -> Option<&str> {
        self.filename.as_deref().or(self.source.as_deref())
    }

    /// Returns the path of the chart: a subchart has the path of its parent before its own, `PARENT/charts/CHART`.
    pub fn chart(&self) -> Option<&str> {
        self.template().map(|path| path.split_once("/templates/").map_or(path, |(chart, _)| chart))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::source::Sources;
    use crate::k8s::documents::split;

    #[test]
    fn a_comment_ends_where_kubernetes_ends_its_line() {
        for odd in ["\r", "\n", "\r\n", "\u{85}", "\u{2028}", "\u{2029}"] {
            let text = format!("# Source: a/b.yaml{odd}kind: A\n# Source: c\n");
            let source = Sources::new().add("", "");
            let documents = split(source, &text).unwrap();
            let origin = Origin::of(&documents[0], &documents[0].read().unwrap());
            assert_eq!(origin.source.as_deref(), Some("a/b.yaml"), "{odd:?}");
        }
    }

    #[test]
    fn a_subchart_is_a_chart_of_its_own() {
        let chart = |path: &str| Origin { source: Some(path.to_owned()), filename: None }.chart().map(str::to_owned);
        assert_eq!(chart("shop/templates/a.yaml").as_deref(), Some("shop"));
        assert_eq!(chart("shop/charts/events/templates/tests/a.yaml").as_deref(), Some("shop/charts/events"));
        assert_eq!(chart("shop/templates/templates/a.yaml").as_deref(), Some("shop"));
    }
}
