//! From the inputs of a call to checked values.

use super::document::{self, Contribution, Located, Pairs};
use super::{ROOT, Values, fields};
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostics, Report};
use crate::values::schema::merge::{emptied, merge};
use crate::values::schema::set::{Reading, apply};
use crate::values::schema::{complete, decode, path, unquote, validate};
use crate::yaml::edit::Change;
use crate::yaml::{FieldPath, Node};

/// The largest text that is read as values.
pub(crate) const SIZE_LIMIT: usize = 8 << 20;

/// One input; its text is a source, so that every value has a place in it.
#[derive(Clone, Debug)]
pub enum Input {
    /// A values file or a `RocketMQCluster` document.
    File(SourceId),
    /// A `RocketMQCluster` document inside a stream.
    Document {
        /// The stream.
        source: SourceId,
        /// The bytes of the document, without its separator line.
        span: Span,
    },
    /// A `RocketMQCluster` inside a list.
    Item {
        /// The stream.
        source: SourceId,
        /// Its tree.
        node: Node,
    },
    /// The expression of one `--set`.
    Set(SourceId),
    /// The expression of one `--set-string`.
    SetString(SourceId),
    /// The expression of one `--set-json`.
    SetJson(SourceId),
    /// The expression of one `--set-file`.
    SetFile {
        /// The expression.
        source: SourceId,
        /// Every file that it names, with its content.
        contents: Vec<(String, String)>,
    },
}

const LAST_RANK: u8 = 4;

impl Input {
    pub(super) fn source(&self) -> SourceId {
        match self {
            Self::File(source)
            | Self::Document { source, .. }
            | Self::Item { source, .. }
            | Self::Set(source)
            | Self::SetString(source)
            | Self::SetJson(source)
            | Self::SetFile { source, .. } => *source,
        }
    }

    /// How an expression is read; a file is none.
    pub(super) fn reading(&self) -> Option<Reading<'_>> {
        match self {
            Self::File(_) | Self::Document { .. } | Self::Item { .. } => None,
            Self::Set(_) => Some(Reading::Typed),
            Self::SetString(_) => Some(Reading::Text),
            Self::SetJson(_) => Some(Reading::Json),
            Self::SetFile { contents, .. } => Some(Reading::File(contents)),
        }
    }

    /// The order in which Helm merges, whatever the order on the command line.
    fn rank(&self) -> u8 {
        match self {
            Self::File(_) | Self::Document { .. } | Self::Item { .. } => 0,
            Self::SetJson(_) => 1,
            Self::Set(_) => 2,
            Self::SetString(_) => 3,
            Self::SetFile { .. } => LAST_RANK,
        }
    }
}

/// Values with everything that is known about where they came from.
#[derive(Clone, Debug)]
pub struct Loaded {
    /// The values.
    pub values: Values,
    /// What the inputs say, merged, without defaults.
    pub tree: Node,
    /// `metadata.name` of a `RocketMQCluster` document.
    pub name: Option<Located>,
    /// `metadata.namespace` of a `RocketMQCluster` document.
    pub namespace: Option<Located>,
    /// `metadata.labels` of a `RocketMQCluster` document.
    pub labels: Pairs,
    /// `metadata.annotations` of a `RocketMQCluster` document.
    pub annotations: Pairs,
}

impl Loaded {
    /// Returns the place of a value, else of the nearest value around it that an input gives.
    pub fn location(&self, path: &str) -> Option<Location> {
        path::walk(&self.tree, path).node.location
    }

    /// Returns the place of a key, else of the nearest key around it.
    pub fn key_location(&self, path: &str) -> Option<Location> {
        path::walk(&self.tree, path).entry.and_then(|entry| entry.key_location).or_else(|| self.location(path))
    }

    /// Returns true when an input gives this value, even if it is the default; a `null` gives nothing.
    pub fn is_set(&self, path: &str) -> bool {
        let walk = path::walk(&self.tree, path);
        walk.is_whole && walk.node.value != crate::yaml::Value::Null
    }
}

/// Merges the inputs, checks the result against the field table and completes it with defaults.
///
/// Files merge in their order, then every `--set-json`, `--set`, `--set-string` and `--set-file`. No input at all gives
/// the defaults.
///
/// # Diagnostics
///
/// Everything of the block 0xx that concerns values: what cannot be read, what the table does not know, what does not
/// fit its field.
///
/// ```
/// use rmq::diagnostic::source::Sources;
/// use rmq::values::{Input, load};
///
/// let mut sources = Sources::new();
/// let file = sources.add("values.yaml", "broker: {groups: 2}");
/// let set = sources.add("--set[0]", "broker.groups=3");
/// let report = load(&sources, &[Input::File(file), Input::Set(set)]);
/// let loaded = report.value.ok_or("errors")?;
/// assert_eq!(loaded.values.broker.groups, 3);
/// assert_eq!(loaded.location("broker.groups").map(|at| at.source), Some(set));
/// # Ok::<(), &str>(())
/// ```
pub fn load(sources: &Sources, inputs: &[Input]) -> Report<Loaded> {
    let (mut merged, mut diagnostics) = (Contribution::default(), Diagnostics::new());
    for input in (0..=LAST_RANK).flat_map(|rank| inputs.iter().filter(move |input| input.rank() == rank)) {
        diagnostics.extend(merged.take(sources, input));
    }
    let Contribution { values, location, name, namespace, labels, annotations } = merged;
    let mut tree = Node { value: values.into(), location };
    unquote(ROOT, &mut tree);
    diagnostics.extend(validate::validate(ROOT, &tree, sources));
    diagnostics.sort();
    Report::done(tree)
        .after(diagnostics)
        .sound()
        .try_map(|tree| Ok(Loaded { values: decode(&completed(&tree))?, tree, name, namespace, labels, annotations }))
}

/// Returns the values with all their fields, each with the default that it has in their mode.
pub(super) fn completed(user: &Node) -> Node {
    let mut whole = complete::section(ROOT, Some(user));
    let said = |key: &str| user.get(key).and_then(Node::as_str);
    let mode = super::mode_of(said("mode"), said("version"));
    let own = [(FieldPath::from(["mode"]), mode.word().into())].into_iter().chain(fields::of_mode(mode));
    for (path, default) in own {
        if whole.at(&path).is_some_and(|field| field.location.is_none()) {
            // Every section is there by now.
            let _ = Change::Set(path, Node::generated(default)).apply(&mut whole);
        }
    }
    whole
}

impl Contribution {
    /// Merges one more input, and returns its findings.
    fn take(&mut self, sources: &Sources, input: &Input) -> Diagnostics {
        let Some(source) = sources.get(input.source()) else { return Diagnostics::new() };
        let is_part = matches!(input, Input::Document { .. } | Input::Item { .. });
        if let Err(error) = document::check_size(&source.name, if is_part { 0 } else { source.text.len() }) {
            return error;
        }
        if let Some(reading) = input.reading() {
            return apply(&mut self.values, &source.text, input.source(), &reading).err().unwrap_or_default();
        }
        let Report { value, mut diagnostics } = document::read_input(input, &source.text);
        let Some(file) = value else { return diagnostics };
        self.labels.extend(file.labels);
        self.annotations.extend(file.annotations);
        self.location = self.location.or(file.location);
        diagnostics.extend(emptied(&self.values, &file.values, ""));
        merge(&mut self.values, file.values);
        diagnostics.extend(document::adopt(&mut self.name, file.name, "metadata.name"));
        diagnostics.extend(document::adopt(&mut self.namespace, file.namespace, "metadata.namespace"));
        diagnostics
    }
}
