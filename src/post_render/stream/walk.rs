//! Processes the documents of the input in order.

use std::collections::BTreeSet;

use super::change::{self, DocumentResult};
use super::claims::UsedNamesAndPorts;
use super::expand;
use super::findings::{downgrade_if_unrelated, nested_in_list_error, not_a_mapping_finding, with_template_note};
use super::outcome::{Expansion, OutputSegment, PostRendered};
use super::restarts;
use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{SourceId, Sources, Span};
use crate::diagnostic::{Diagnostics, Report};
use crate::discovery::Finder;
use crate::k8s::documents::{self, Document, EditedDocument, Identity, Object, Origin};
use crate::post_render::{self, Checksums, Config, ObjectPlan, Pass};
use crate::values::resource::{self, RmqResource};
use crate::yaml::{Node, Value};

/// How much of the input is parsed, and how much of the work is recorded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WalkMode {
    /// Parse every document in full, on every access.
    Full,
    /// Parse only the documents and fields that can affect the result.
    Lazy,
    /// Like `Lazy`, but omits the changes and edits that only a report needs.
    OutputOnly,
}

/// Post-renders the input, which is multi-document YAML or a `ResourceList`.
pub(super) fn walk(
    sources: &Sources,
    input: SourceId,
    config: &Config,
    release: &RequestedRelease,
    mode: WalkMode,
) -> Report<PostRendered> {
    Report::from(documents::split(input, sources.text(input))).and_then(|documents| {
        let mut walk = PostRenderer::new(sources, input, config, release, mode, &documents);
        match documents::resource_list_of(&documents) {
            Some(list) => walk.process_resource_list(&documents, &list),
            None => walk.process_documents(&documents),
        }
        walk.finish()
    })
}

/// Returns true if a text search finds no RocketMQ content in the input that these passes could act on.
pub(super) fn is_unrelated(input: &[u8], passes: &[&'static Pass]) -> bool {
    let has_hardening_pass = passes.iter().any(|pass| pass.trigger.is_hardening());
    let may_harden_config_file = || has_hardening_pass && documents::may_contain_config_file(input);
    documents::is_unrelated(input) && !may_harden_config_file()
}

/// The state for post-rendering one input.
pub(super) struct PostRenderer<'a> {
    pub(super) sources: &'a Sources,
    pub(super) config: &'a Config,
    pub(super) release: &'a RequestedRelease,
    passes: Vec<&'static Pass>,
    /// The charts that already have a test hook.
    charts_with_hooks: BTreeSet<String>,
    mode: WalkMode,
    /// True if nothing in the input relates to RocketMQ.
    is_unrelated: bool,
    /// For each document, true if parsing can be skipped: it has no `rmq` resource and cannot cause a diagnostic.
    skippable: Vec<bool>,
    /// True if the passes need the inventory of the whole input, so that discovery runs first.
    needs_inventory: bool,
    /// Discovers the RocketMQ components in the documents.
    pub(super) finder: Finder,
    /// The index of the current document.
    current_document: usize,
    /// The object names and node ports of the clusters expanded so far.
    pub(super) used_names_and_ports: UsedNamesAndPorts,
    checksums: Checksums,
    pub(super) result: PostRendered,
    pub(super) diagnostics: Diagnostics,
}

/// What to do with a document.
enum DocumentAction {
    Keep,
    Drop,
    Expand(Origin),
    RunPasses(Node),
}

impl<'a> PostRenderer<'a> {
    fn new(
        sources: &'a Sources,
        input: SourceId,
        config: &'a Config,
        release: &'a RequestedRelease,
        mode: WalkMode,
        documents: &[Document<'_>],
    ) -> Self {
        let passes = post_render::enabled(config);
        let may_skip = mode != WalkMode::Full;
        let is_input_unrelated = may_skip && is_unrelated(sources.text(input).as_bytes(), &passes);
        let is_other_crd = |text: &str| documents::is_crd(text) && documents::is_unrelated(text.as_bytes());
        let can_skip = |document: &Document<'_>| is_input_unrelated || (may_skip && is_other_crd(document.content()));
        let charts_with_hooks =
            if is_input_unrelated { BTreeSet::new() } else { expand::charts_with_test_hooks(documents) };
        Self {
            sources,
            config,
            release,
            charts_with_hooks,
            mode,
            is_unrelated: is_input_unrelated,
            skippable: documents.iter().map(can_skip).collect(),
            needs_inventory: !is_input_unrelated && passes.iter().any(|pass| pass.trigger.is_hardening()),
            passes,
            finder: Finder::default(),
            current_document: 0,
            used_names_and_ports: UsedNamesAndPorts::default(),
            checksums: Checksums::default(),
            result: PostRendered::default(),
            diagnostics: Diagnostics::new(),
        }
    }

    /// Runs the checks that need the whole result.
    fn finish(mut self) -> Report<PostRendered> {
        if self.needs_inventory {
            self.diagnostics.extend(restarts::check_restarts(&self.result.inventory, &mut self.result.objects));
        }
        self.diagnostics.sort();
        Report::ok(self.result).prepend(self.diagnostics).fail_on_errors()
    }
}

impl PostRenderer<'_> {
    fn process_documents(&mut self, documents: &[Document<'_>]) {
        if self.needs_inventory {
            self.discover(documents);
        }
        for (index, document) in documents.iter().enumerate() {
            self.process_document(document, documents.get(index + 1));
            // Drop the recorded changes to save memory, unless the restart check after hardening needs them.
            if self.mode == WalkMode::OutputOnly && !self.needs_inventory {
                self.result.objects.clear();
                self.result.edits.clear();
            }
        }
        if !self.needs_inventory && !self.is_unrelated {
            self.finish_discovery(documents);
        }
    }

    /// Runs discovery on the whole input before any change.
    fn discover(&mut self, documents: &[Document<'_>]) {
        for document in documents.iter().filter(|document| !self.is_skippable(document)).collect::<Vec<_>>() {
            let Ok(node) = self.read(document, false) else { continue };
            self.finder.add_document(document.index, document, &node);
            let is_well_formed = matches!(node.value, Value::Mapping(_) | Value::Null);
            let is_third_party = |object: &Object<'_>| matches!(resource::classify(object), Ok(None));
            let is_skippable = is_well_formed && documents::objects(&node).iter().all(is_third_party);
            if let Some(skippable) = self.skippable.get_mut(document.index) {
                *skippable = is_skippable && self.mode != WalkMode::Full;
            }
        }
        self.finish_discovery(documents);
    }

    /// Completes discovery and stores the inventory.
    pub(super) fn finish_discovery(&mut self, documents: &[Document<'_>]) {
        let finder = std::mem::take(&mut self.finder);
        self.result.inventory = finder.finish(&mut |index| documents.get(index)?.read().ok());
    }

    /// Parses a document: in full if it may change, and otherwise only the parts that discovery needs.
    fn read(&self, document: &Document<'_>, may_change: bool) -> Result<Node, Diagnostics> {
        if may_change || self.mode == WalkMode::Full { document.read() } else { document.skim() }
    }

    fn is_skippable(&self, document: &Document<'_>) -> bool {
        self.skippable.get(document.index).copied().unwrap_or_default()
    }

    /// Returns true if a pass may change the document.
    fn may_change(&self, document: &Document<'_>) -> bool {
        let text = document.content();
        let has_global_pass = self.passes.iter().any(|pass| !pass.trigger.is_hardening());
        // YAML escapes can hide a keyword from the text search, so parse every document not proven unrelated.
        let may_hide_keyword = || has_global_pass && !self.is_unrelated && !documents::is_unrelated(text.as_bytes());
        match self.mode {
            WalkMode::Full => !self.passes.is_empty(),
            WalkMode::Lazy | WalkMode::OutputOnly => {
                self.result.inventory.has_document(self.current_document)
                    || post_render::may_change(&self.passes, text)
                    || may_hide_keyword()
            }
        }
    }

    fn process_document(&mut self, document: &Document<'_>, next: Option<&Document<'_>>) {
        self.current_document = document.index;
        let may_change = self.may_change(document);
        let is_skipped = self.is_skippable(document) && !may_change;
        let read = (!is_skipped).then(|| self.read(document, may_change));
        let discovers_while_walking = !self.needs_inventory && !self.is_unrelated;
        if discovers_while_walking && let Some(Ok(node)) = read.as_ref() {
            self.finder.add_document(document.index, document, node);
        }
        let action = match read {
            None => DocumentAction::Keep,
            Some(Ok(node)) => self.choose_action(document, node, may_change),
            Some(Err(errors)) => {
                let has_pass_keyword = post_render::may_change(&self.passes, document.content());
                let findings = errors.iter().map(|error| downgrade_if_unrelated(document, error, has_pass_keyword));
                self.diagnostics.extend(findings.collect());
                DocumentAction::Keep
            }
        };
        let next_needs_separator = || next.is_some_and(|next| !next.is_separated());
        match action {
            DocumentAction::Keep => self.copy_input(document.span()),
            DocumentAction::Drop => {}
            DocumentAction::RunPasses(node) => {
                let has_added_documents = self.edit_document(document, &node);
                if has_added_documents && next_needs_separator() {
                    self.append("---\n".to_owned());
                    let end = document.span().range().end;
                    self.result.edits.push((end..end, "---\n".to_owned()));
                }
            }
            DocumentAction::Expand(origin) => {
                self.expand(document, origin);
                if next_needs_separator() {
                    self.append("---\n".to_owned());
                }
            }
        }
    }

    /// Decides what to do with a parsed document, and reports invalid ones. `may_change` is true if a pass may edit it.
    fn choose_action(&mut self, document: &Document<'_>, node: Node, may_change: bool) -> DocumentAction {
        match &node.value {
            Value::Null => return DocumentAction::Keep,
            Value::Mapping(_) => {}
            other => {
                self.diagnostics.push(not_a_mapping_finding(document, &node, other));
                return DocumentAction::Keep;
            }
        }
        let objects = documents::objects(&node);
        for object in &objects {
            match resource::classify(object) {
                Err(error) => self.diagnostics.extend(error),
                Ok(None) => {}
                Ok(Some(_)) if !object.path.steps().is_empty() => self.diagnostics.push(nested_in_list_error(object)),
                Ok(Some(RmqResource::Sentinel)) => return DocumentAction::Drop,
                Ok(Some(RmqResource::Cluster)) => {
                    return DocumentAction::Expand(Origin::from_document(document, &node));
                }
            }
        }
        if may_change { DocumentAction::RunPasses(node) } else { DocumentAction::Keep }
    }

    /// Renders a `RocketMQCluster` document, and appends its objects to the output in its place.
    fn expand(&mut self, document: &Document<'_>, origin: Origin) {
        // Only Helm 4 passes the file name, and only Helm 4 accepts hooks from a post-renderer.
        let add_test_hook =
            origin.filename.is_some() && origin.chart().is_none_or(|chart| !self.charts_with_hooks.contains(chart));
        let input = resource::document_input(document);
        let Report { value, diagnostics } =
            expand::expand(self.sources, input, self.release, self.config, add_test_hook);
        let named =
            diagnostics.iter().map(|diagnostic| with_template_note(diagnostic.clone(), "the document", &origin));
        self.diagnostics.extend(named.collect());
        let Some(expanded) = value else { return };
        let text = expand::to_documents(document, &origin, &expanded.objects);
        let node = document.read().unwrap_or_else(|_| Node::generated(Value::Null));
        let (identity, objects) = (Identity::from_object(&node), expand::qualified_names(&expanded.objects));
        self.diagnostics.extend(self.used_names_and_ports.register(&node, &origin, &expanded));
        self.result.expanded.push(Expansion { identity, origin, objects, anew: None });
        self.start_document_on_new_line(document);
        self.without_hardening(|renderer| {
            if renderer.passes.is_empty() {
                return renderer.append(text);
            }
            let outcome = documents::split(document.source, &text)
                .and_then(|rendered| rendered.iter().try_for_each(|object| renderer.run_passes_on_expanded(object)));
            if let Err(errors) = outcome {
                renderer.diagnostics.extend(errors);
            }
        });
    }

    /// Runs `action` without the hardening passes.
    /// Those passes are for third-party manifests; the objects that `rmq` renders are configured through values.
    pub(super) fn without_hardening<T>(&mut self, action: impl FnOnce(&mut Self) -> T) -> T {
        let hardening = self.passes.extract_if(.., |pass| pass.trigger.is_hardening()).collect::<Vec<_>>();
        let output = action(self);
        self.passes.extend(hardening);
        output
    }

    /// Runs the passes on a document rendered from a `RocketMQCluster`. The changes are not recorded as input edits.
    fn run_passes_on_expanded(&mut self, document: &Document<'_>) -> Result<(), Diagnostics> {
        let node = document.read()?;
        let Some(DocumentResult { edited, added, .. }) = self.run_passes(document, &node) else { return Ok(()) };
        self.append(match edited {
            Some(edited) => document.separator().to_owned() + &edited.content(),
            None => document.full_text().to_owned(),
        });
        self.append(added);
        Ok(())
    }

    /// Runs the passes on a document. Returns true if they added documents after it.
    fn edit_document(&mut self, document: &Document<'_>, node: &Node) -> bool {
        let Some(DocumentResult { edited, added, .. }) = self.run_passes(document, node) else { return false };
        self.append_edited(document, edited);
        if added.is_empty() {
            return false;
        }
        let end = document.span().range().end;
        let earlier_segments = self.result.segments.len();
        self.ensure_newline(document.source);
        self.append(added);
        let inserted_text = self.result.texts(self.sources.text(document.source)).skip(earlier_segments).collect();
        self.result.edits.push((end..end, inserted_text));
        true
    }

    /// Appends a document to the output, with its edits.
    pub(super) fn append_edited(&mut self, document: &Document<'_>, edited: Option<EditedDocument<'_>>) {
        let mut start = document.span().range().start;
        for (range, text) in edited.map_or_default(EditedDocument::into_edits) {
            self.copy_input(Span::new(start, range.start));
            self.append(text.clone());
            start = range.end;
            self.result.edits.push((range, text));
        }
        self.copy_input(Span::new(start, document.span().range().end));
    }

    /// Runs the passes on a document, and records their changes for the report. On error, reports it and returns
    /// `None`.
    fn run_passes<'d>(&mut self, document: &Document<'d>, node: &Node) -> Option<DocumentResult<'d>> {
        match change::apply_passes(&self.passes, &self.context(), document, node) {
            Ok(mut outcome) => {
                self.result.objects.append(&mut outcome.objects);
                Some(outcome)
            }
            Err(error) => {
                self.diagnostics.extend(error);
                None
            }
        }
    }

    /// Plans the changes to an object of the current document.
    pub(super) fn plan(&self, object: &Object<'_>) -> ObjectPlan {
        post_render::plan(&self.passes, &self.context(), object)
    }

    fn context(&self) -> post_render::Context<'_> {
        post_render::Context {
            config: self.config,
            inventory: &self.result.inventory,
            checksums: &self.checksums,
            document: self.current_document,
            namespace: self.release.known_namespace(),
        }
    }

    /// Appends a span of the input to the output, extending the previous segment if the two are adjacent.
    pub(super) fn copy_input(&mut self, span: Span) {
        match self.result.segments.last_mut() {
            Some(OutputSegment::Unchanged(last)) if last.end == span.start => last.end = span.end,
            _ if span.start >= span.end => {}
            _ => self.result.segments.push(OutputSegment::Unchanged(span)),
        }
    }

    fn append(&mut self, text: String) {
        if !text.is_empty() {
            self.result.segments.push(OutputSegment::Generated(text.into()));
        }
    }

    /// Appends a newline if the output does not end with one.
    fn ensure_newline(&mut self, input: SourceId) {
        let text = self.sources.text(input);
        if self.result.texts(text).next_back().is_some_and(|last| !last.ends_with('\n')) {
            self.append("\n".to_owned());
        }
    }

    /// Appends a newline before a document that starts on the previous one's line, as in concatenated JSON.
    fn start_document_on_new_line(&mut self, document: &Document<'_>) {
        if document.index > 0 && !document.is_separated() {
            self.append("\n".to_owned());
        }
    }
}
