//! What becomes of the documents of a stream, one after another.

use std::collections::BTreeSet;

use super::change::{self, Outcome};
use super::claims::Claims;
use super::findings::{excused, from_template, in_a_list};
use super::outcome::{Expansion, Piece, PostRendered};
use super::restarts;
use crate::analysis::discovery::Finder;
use crate::cluster::RequestedRelease;
use crate::diagnostic::source::{SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code, say};
use crate::k8s::documents::{self, Document, Identity, Object, Origin, Written};
use crate::pipeline::expand::{self, OwnObject};
use crate::post_render::{self, Checksums, Config, Pass, Plan};
use crate::values::{self, Input};
use crate::yaml::{Node, Value};

/// How much of a stream is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reading {
    /// Everything, each time that somebody looks at it.
    Whole,
    /// What can matter.
    Needed,
}

/// Post-renders a stream.
pub(super) fn walk(
    sources: &Sources,
    stream: SourceId,
    config: &Config,
    release: &RequestedRelease,
    reading: Reading,
) -> Report<PostRendered> {
    Report::from(documents::split(stream, sources.text(stream))).and_then(|documents| {
        let mut walk = Walk::new(sources, stream, config, release, reading, &documents);
        match documents::resource_list_of(&documents) {
            Some(list) => walk.resource_list(&documents, &list),
            None => walk.documents(&documents),
        }
        walk.finish()
    })
}

/// Returns true when nothing in a stream can concern RocketMQ, as far as these passes look.
pub(super) fn is_foreign(stream: &[u8], passes: &[&'static Pass]) -> bool {
    let is_hardened = passes.iter().any(|pass| pass.extent.is_hardening());
    documents::is_foreign(stream) && !(is_hardened && documents::has_settings(stream))
}

pub(super) struct Walk<'a> {
    pub(super) sources: &'a Sources,
    config: &'a Config,
    pub(super) release: &'a RequestedRelease,
    passes: Vec<&'static Pass>,
    /// The charts that bring a test of their own.
    hooks: BTreeSet<String>,
    reading: Reading,
    /// True when nothing in the stream can concern RocketMQ.
    is_foreign: bool,
    /// For each document whether it needs no look: nothing of RocketMQ stands in it, and nothing can be said about it.
    quiet: Vec<bool>,
    /// True when the passes need to know the whole stream, so that it was read once before.
    is_surveyed: bool,
    pub(super) finder: Finder,
    /// The number of the document in front of the passes.
    number: usize,
    /// What the clusters of the stream take.
    pub(super) claims: Claims,
    checksums: Checksums,
    pub(super) done: PostRendered,
    pub(super) found: Diagnostics,
}

/// Says that a document is no object; without a blank behind its colons a whole cluster is a text, and would be missing.
fn no_mapping(document: &Document<'_>, node: &Node, value: &Value) -> Diagnostic {
    let message = say!("the document is {}, not an object", value.type_name());
    let found = Diagnostic::warning(code::NOT_A_MAPPING, message).at(node.location).secret();
    if document.content().contains(values::KIND) {
        let found = Diagnostic { severity: Severity::Error, ..found };
        return found.help("put an ordinary space behind each colon: other characters can look like one");
    }
    found.help("Kubernetes refuses it; take it out of the stream")
}

/// What to do with a document.
enum Fate {
    Keep,
    Drop,
    Expand(Origin),
    Change(Node),
}

impl<'a> Walk<'a> {
    fn new(
        sources: &'a Sources,
        stream: SourceId,
        config: &'a Config,
        release: &'a RequestedRelease,
        reading: Reading,
        documents: &[Document<'_>],
    ) -> Self {
        let passes = post_render::wanted(config);
        let is_needed = reading == Reading::Needed;
        let is_foreign = is_needed && is_foreign(sources.text(stream).as_bytes(), &passes);
        let is_quiet = |document: &Document<'_>| {
            let text = document.content();
            let is_definition = || documents::is_definition(text) && documents::is_foreign(text.as_bytes());
            is_foreign || is_needed && is_definition()
        };
        Self {
            sources,
            config,
            release,
            hooks: if is_foreign { BTreeSet::new() } else { expand::charts_with_test_hooks(documents) },
            reading,
            is_foreign,
            quiet: documents.iter().map(is_quiet).collect(),
            is_surveyed: !is_foreign && passes.iter().any(|pass| pass.extent.is_hardening()),
            passes,
            finder: Finder::default(),
            number: 0,
            claims: Claims::default(),
            checksums: Checksums::default(),
            done: PostRendered::default(),
            found: Diagnostics::new(),
        }
    }

    /// Judges the stream as a whole.
    fn finish(mut self) -> Report<PostRendered> {
        if self.is_surveyed {
            self.found.extend(restarts::judge(&self.done.found, &mut self.done.objects));
        }
        self.found.sort();
        Report::done(self.done).after(self.found).sound()
    }
}

impl Walk<'_> {
    fn documents(&mut self, documents: &[Document<'_>]) {
        if self.is_surveyed {
            self.survey(documents);
        }
        for (index, document) in documents.iter().enumerate() {
            self.document(document, documents.get(index + 1));
        }
        if !self.is_surveyed && !self.is_foreign {
            self.found_in(documents);
        }
    }

    /// Looks at the whole stream before anything is changed.
    fn survey(&mut self, documents: &[Document<'_>]) {
        for document in documents.iter().filter(|document| !self.is_quiet(document)).collect::<Vec<_>>() {
            let Ok(node) = self.read(document, false) else { continue };
            self.finder.look(document.index, document, &node);
            let is_object = matches!(node.value, Value::Mapping(_) | Value::Null);
            let is_others = |object: &Object<'_>| matches!(expand::own(object), Ok(None));
            let is_quiet = is_object && documents::objects(&node).iter().all(is_others);
            if let Some(quiet) = self.quiet.get_mut(document.index) {
                *quiet = is_quiet && self.reading == Reading::Needed;
            }
        }
        self.found_in(documents);
    }

    /// Puts together what was seen of RocketMQ in the documents.
    pub(super) fn found_in(&mut self, documents: &[Document<'_>]) {
        let finder = std::mem::take(&mut self.finder);
        self.done.found = finder.finish(&mut |number| documents.get(number)?.read().ok());
    }

    /// Reads a document, as far as that is needed.
    fn read(&self, document: &Document<'_>, may_change: bool) -> Result<Node, Diagnostics> {
        if may_change || self.reading == Reading::Whole { document.read() } else { document.skim() }
    }

    fn is_quiet(&self, document: &Document<'_>) -> bool {
        self.quiet.get(document.index).copied().unwrap_or_default()
    }

    /// Returns true when a pass may change something in a document.
    fn may_change(&self, document: &Document<'_>) -> bool {
        let text = document.content();
        let is_for_anyone = self.passes.iter().any(|pass| !pass.extent.is_hardening());
        // Where words can be hidden, those of a pass can be too.
        let is_hidden = || is_for_anyone && !self.is_foreign && !documents::is_foreign(text.as_bytes());
        match self.reading {
            Reading::Whole => !self.passes.is_empty(),
            Reading::Needed => {
                self.done.found.is_in(self.number) || post_render::may_change(&self.passes, text) || is_hidden()
            }
        }
    }

    fn document(&mut self, document: &Document<'_>, next: Option<&Document<'_>>) {
        self.number = document.index;
        let may_change = self.may_change(document);
        let is_passed = self.is_quiet(document) && !may_change;
        let read = (!is_passed).then(|| self.read(document, may_change));
        if !self.is_surveyed
            && !self.is_foreign
            && let Some(Ok(node)) = read.as_ref()
        {
            self.finder.look(document.index, document, node);
        }
        let fate = match read {
            None => Fate::Keep,
            Some(Ok(node)) => self.fate(document, node, may_change),
            Some(Err(broken)) => {
                let may_change = post_render::may_change(&self.passes, document.content());
                self.found.extend(broken.iter().map(|found| excused(document, found, may_change)).collect());
                Fate::Keep
            }
        };
        match fate {
            Fate::Keep => self.keep(document.span()),
            Fate::Drop => {}
            Fate::Change(node) => {
                if self.change(document, &node) && next.is_some_and(|next| !next.is_separated()) {
                    self.put("---\n".to_owned());
                    let end = document.span().range().end;
                    self.done.edits.push((end..end, "---\n".to_owned()));
                }
            }
            Fate::Expand(origin) => {
                self.expand(document, origin);
                if next.is_some_and(|next| !next.is_separated()) {
                    self.put("---\n".to_owned());
                }
            }
        }
    }

    fn fate(&mut self, document: &Document<'_>, node: Node, may_change: bool) -> Fate {
        match &node.value {
            Value::Null => return Fate::Keep,
            Value::Mapping(_) => {}
            other => {
                self.found.push(no_mapping(document, &node, other));
                return Fate::Keep;
            }
        }
        let objects = documents::objects(&node);
        for object in &objects {
            match expand::own(object) {
                Err(error) => self.found.extend(error),
                Ok(None) => {}
                Ok(Some(_)) if !object.path.steps().is_empty() => self.found.push(in_a_list(object)),
                Ok(Some(OwnObject::Sentinel)) => return Fate::Drop,
                Ok(Some(OwnObject::Cluster)) => return Fate::Expand(Origin::of(document, &node)),
            }
        }
        if may_change { Fate::Change(node) } else { Fate::Keep }
    }

    fn expand(&mut self, document: &Document<'_>, origin: Origin) {
        // Helm 4 alone names the file, and alone takes hooks back from a post-renderer.
        let test_hook = origin.filename.is_some() && origin.chart().is_none_or(|chart| !self.hooks.contains(chart));
        let input = Input::Document { source: document.source, span: document.location().span };
        let Report { value, diagnostics } = expand::expand(self.sources, input, self.release, test_hook);
        let named = diagnostics.iter().map(|found| from_template(found.clone(), "the document", &origin));
        self.found.extend(named.collect());
        let Some(made) = value else { return };
        let text = expand::text(document, &origin, &made.objects);
        let node = document.read().unwrap_or_else(|_| Node::generated(Value::Null));
        let (identity, objects) = (Identity::of(&node), expand::names(&made.objects));
        self.found.extend(self.claims.take(&node, &origin, &made));
        self.done.expanded.push(Expansion { identity, origin, objects, anew: None });
        self.end_line(document);
        self.without_hardening(|work| {
            if work.passes.is_empty() {
                return work.put(text);
            }
            let parts = documents::split(document.source, &text);
            let changed = parts.and_then(|parts| parts.iter().try_for_each(|part| work.change_part(part)));
            work.found.extend(changed.err().unwrap_or_default());
        });
    }

    /// Works on what `rmq` has rendered, which is as its values want it: hardening is for others.
    pub(super) fn without_hardening<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> T {
        let hardening = self.passes.extract_if(.., |pass| pass.extent.is_hardening()).collect::<Vec<_>>();
        let done = work(self);
        self.passes.extend(hardening);
        done
    }

    /// Changes a document that a cluster was expanded to; its changes are no edits of the stream.
    fn change_part(&mut self, part: &Document<'_>) -> Result<(), Diagnostics> {
        if let Some(Outcome { written, added, .. }) = self.changed(part, &part.read()?) {
            self.put(match written {
                Some(written) => part.lead().to_owned() + &written.content(),
                None => part.whole().to_owned(),
            });
            self.put(added);
        }
        Ok(())
    }

    /// Changes a document; returns true when others follow it that were not there.
    fn change(&mut self, document: &Document<'_>, node: &Node) -> bool {
        let Some(Outcome { written, added, .. }) = self.changed(document, node) else { return false };
        self.put_changed(document, written);
        let has_new = !added.is_empty();
        if has_new {
            let end = document.span().range().end;
            let first = self.done.pieces.len();
            self.end_text(document.source);
            self.put(added);
            let new = self.done.texts(self.sources.text(document.source)).skip(first).collect();
            self.done.edits.push((end..end, new));
        }
        has_new
    }

    /// Puts a document with its changes.
    pub(super) fn put_changed(&mut self, document: &Document<'_>, written: Option<Written<'_>>) {
        let mut start = document.span().range().start;
        for (range, text) in written.map(Written::into_edits).unwrap_or_default() {
            self.keep(Span::new(start, range.start));
            self.put(text.clone());
            start = range.end;
            self.done.edits.push((range, text));
        }
        self.keep(Span::new(start, document.span().range().end));
    }

    /// Returns what passes make of a document, with what the report tells of it put away.
    fn changed<'d>(&mut self, document: &Document<'d>, node: &Node) -> Option<Outcome<'d>> {
        match change::change(&self.passes, &self.context(), document, node) {
            Ok(mut outcome) => {
                self.done.objects.append(&mut outcome.objects);
                Some(outcome)
            }
            Err(error) => {
                self.found.extend(error);
                None
            }
        }
    }

    /// Plans what the passes change in an object of the document with the current number.
    pub(super) fn plan(&self, object: &Object<'_>) -> Plan {
        post_render::plan(&self.passes, &self.context(), object)
    }

    fn context(&self) -> post_render::Context<'_> {
        post_render::Context {
            config: self.config,
            found: &self.done.found,
            checksums: &self.checksums,
            document: self.number,
            namespace: self.release.known_namespace(),
        }
    }

    pub(super) fn keep(&mut self, span: Span) {
        match self.done.pieces.last_mut() {
            Some(Piece::Kept(last)) if last.end == span.start => last.end = span.end,
            _ if span.start >= span.end => {}
            _ => self.done.pieces.push(Piece::Kept(span)),
        }
    }

    fn put(&mut self, text: String) {
        if !text.is_empty() {
            self.done.pieces.push(Piece::New(text));
        }
    }

    /// Ends the line on which the text ends so far.
    fn end_text(&mut self, stream: SourceId) {
        let text = self.sources.text(stream);
        if self.done.texts(text).next_back().is_some_and(|last| !last.ends_with('\n')) {
            self.put("\n".to_owned());
        }
    }

    /// Ends the line before a document that begins on the same one, as the second object of a row of JSON does.
    fn end_line(&mut self, document: &Document<'_>) {
        if document.index > 0 && !document.is_separated() {
            self.put("\n".to_owned());
        }
    }
}
