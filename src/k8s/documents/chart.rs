//! Determines which Helm chart and template produced a document.

use std::ops::Range;

use super::{Document, is_empty};
use crate::yaml::{self, Node};

const SOURCE_COMMENT_PREFIX: &str = "# Source: ";

/// Returns the byte range of the first `# Source:` line, if the input has only comments, blank lines and separators.
/// Helm prints such output when a whole template is disabled.
pub fn disabled_template_comment(text: &str) -> Option<Range<usize>> {
    if !is_empty(text.as_bytes()) {
        return None;
    }
    let start = text.find(SOURCE_COMMENT_PREFIX)?;
    let line = text.get(start..)?.lines().next()?;
    Some(start..start + line.len())
}

/// The chart and template that produced a document, according to Helm's markers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Origin {
    /// The path in the `# Source:` comment of Helm 3, `CHART/templates/FILE`.
    pub(crate) source: Option<String>,
    /// The path in the annotation of Helm 4, `CHART/templates/FILE`.
    pub(crate) filename: Option<String>,
}

impl Origin {
    /// The annotation that Helm 4 uses to map a post-renderer's output back to files.
    pub(crate) const FILENAME: &'static str = "postrenderer.helm.sh/postrender-filename";

    /// Reads the origin from a document's leading comments and its annotations.
    pub(crate) fn from_document(document: &Document<'_>, node: &Node) -> Self {
        let is_header = |line: &&str| line.is_empty() || line.starts_with('#') || line.starts_with("---");
        // Split at every line break that Kubernetes recognizes. Otherwise, text after such a break would be copied as
        // part of the comment, and would become YAML keys in the output.
        let comments = document.content().split(yaml::is_break).take_while(is_header);
        let source = comments
            .filter_map(|line| line.strip_prefix(SOURCE_COMMENT_PREFIX))
            .last()
            .map(|path| path.trim().to_owned());
        let annotations = node.get_path(&["metadata", "annotations"]);
        let filename = annotations.and_then(|annotations| annotations.get(Self::FILENAME)).and_then(Node::as_str);
        Self { source, filename: filename.map(str::to_owned) }
    }

    /// Returns the path of the template, from either Helm 3 or Helm 4.
    pub(crate) fn template(&self) -> Option<&str> {
        self.filename.as_deref().or(self.source.as_deref())
    }

    /// Returns the path of the chart. For a subchart, it is `PARENT/charts/CHART`.
    pub(crate) fn chart(&self) -> Option<&str> {
        self.template().map(|path| path.split_once("/templates/").map_or(path, |(chart, _)| chart))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::source::Sources;
    use crate::k8s::documents::split;

    #[test]
    fn comments_end_at_every_kubernetes_line_break() {
        for line_break in ["\r", "\n", "\r\n", "\u{85}", "\u{2028}", "\u{2029}"] {
            let text = format!("# Source: a/b.yaml{line_break}kind: A\n# Source: c\n");
            let source = Sources::new().add("", "");
            let documents = split(source, &text).unwrap();
            let origin = Origin::from_document(&documents[0], &documents[0].read().unwrap());
            assert_eq!(origin.source.as_deref(), Some("a/b.yaml"), "{line_break:?}");
        }
    }

    #[test]
    fn a_subchart_is_distinct_from_its_parent() {
        let chart = |path: &str| Origin { source: Some(path.to_owned()), filename: None }.chart().map(str::to_owned);
        assert_eq!(chart("shop/templates/a.yaml").as_deref(), Some("shop"));
        assert_eq!(chart("shop/charts/events/templates/tests/a.yaml").as_deref(), Some("shop/charts/events"));
        assert_eq!(chart("shop/templates/templates/a.yaml").as_deref(), Some("shop"));
    }
}
