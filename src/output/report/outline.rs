//! Converts the post-render report into translated sections, one per object, for front ends such as the web UI.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::components::{EvidencePositions, components, evidence_text};
use super::{Translator, skip_reasons};
use crate::diagnostic::source::Sources;
use crate::k8s::documents::Identity;
use crate::output::one_line;
use crate::pipeline::{ChangedObject, PostRendered};
use crate::post_render::Effect;

/// All report entries for one object.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Section {
    object: String,
    template: Option<String>,
    recognised: Vec<RecognisedComponent>,
    /// The objects that a `RocketMQCluster` was expanded into.
    expanded: Vec<String>,
    changes: Vec<Change>,
    added: Vec<AddedObject>,
    skipped: Vec<SkippedPasses>,
    /// True if the document was rewritten, which drops its comments.
    is_rewritten: bool,
}

/// A RocketMQ component that discovery found in a workload.
#[derive(Clone, Debug, Serialize)]
struct RecognisedComponent {
    /// `None` if the container belongs to RocketMQ, but its role is unknown.
    role: Option<&'static str>,
    container: Option<String>,
    /// The evidence that identified the component, as translated text.
    because: String,
}

/// One field that a post-render pass changed.
#[derive(Clone, Debug, Serialize)]
struct Change {
    path: String,
    before: Option<String>,
    after: Option<String>,
    why: Option<String>,
    pass: &'static str,
    effect: Effect,
}

/// An object that a post-render pass added, with its effect on running Pods.
#[derive(Clone, Debug, Serialize)]
struct AddedObject {
    object: String,
    pass: &'static str,
    effect: Effect,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct SkippedPasses {
    why: String,
    /// The names of the passes that were skipped for the reason in `why`.
    passes: String,
    /// True if the passes were skipped because a restart would lose messages.
    risks_loss: bool,
}

/// Returns one section for each object in the report. The sections contain no findings.
/// Objects come first if they were skipped because a restart would lose messages.
pub fn outline(sources: &Sources, output: &PostRendered, translator: Translator) -> Vec<Section> {
    let inventory = &output.inventory;
    let positions = EvidencePositions::new(sources, inventory);
    let mut sections = Sections::default();
    for (component, workload) in components(inventory) {
        let container = component.container.as_ref().map(|container| one_line(&container.name));
        let because = evidence_text(translator, &positions, &component.evidence);
        let entry = RecognisedComponent { role: Some(component.role.as_str()), container, because };
        sections.update(&workload.identity, workload.template.as_deref(), |section| section.recognised.push(entry));
    }
    for unclassified in &inventory.unsure {
        let because = evidence_text(translator, &positions, &unclassified.evidence);
        let entry = RecognisedComponent { role: None, container: Some(one_line(&unclassified.container)), because };
        sections
            .update(&unclassified.identity, unclassified.template.as_deref(), |section| section.recognised.push(entry));
    }
    for expansion in &output.expanded {
        sections.update(&expansion.identity, expansion.origin.template(), |section| {
            section.expanded.clone_from(&expansion.objects);
            let reserialize_reason = expansion.anew;
            section.is_rewritten |= reserialize_reason.is_some();
        });
    }
    let loss_reasons = output.loss_reasons();
    for object in &output.objects {
        sections.update(&object.identity, object.origin.template(), |section| {
            section.record_changes(object, &loss_reasons, translator);
        });
    }
    let (mut at_risk, rest): (Vec<Section>, Vec<Section>) =
        sections.list.into_iter().partition(|section| section.skipped.iter().any(|skipped| skipped.risks_loss));
    at_risk.extend(rest);
    at_risk
}

/// The sections that have been collected so far, in the order of their creation.
#[derive(Default)]
struct Sections {
    list: Vec<Section>,
    /// Maps an object's identity to the index of its section in `list`.
    indexes: BTreeMap<String, usize>,
}

impl Sections {
    /// Calls `change` on the section of an object. Creates the section first if it does not exist.
    fn update(&mut self, identity: &Identity, template: Option<&str>, change: impl FnOnce(&mut Section)) {
        let object = one_line(&identity.to_string());
        let index = *self.indexes.entry(object.clone()).or_insert(self.list.len());
        if index == self.list.len() {
            self.list.push(Section { object, template: template.map(one_line), ..Section::default() });
        }
        if let Some(section) = self.list.get_mut(index) {
            change(section);
        }
    }
}

impl Section {
    fn record_changes(&mut self, object: &ChangedObject, loss_reasons: &BTreeSet<&str>, translator: Translator) {
        self.changes.extend(object.changes.iter().map(|change| Change {
            path: one_line(&change.path),
            before: change.before.as_ref().map(|value| translator.format_change_value(Some(value))),
            after: change.after.as_ref().map(|value| translator.format_change_value(Some(value))),
            why: change.why.as_ref().map(|why| translator.message(why)),
            pass: change.pass,
            effect: change.effect,
        }));
        self.added.extend(object.added.iter().map(|added| AddedObject {
            object: one_line(&added.identity.to_string()),
            pass: added.pass,
            effect: added.effect,
        }));
        self.skipped.extend(skip_reasons(object).into_iter().map(|(why, passes)| SkippedPasses {
            why: translator.message(why),
            passes,
            risks_loss: loss_reasons.contains(why.as_str()),
        }));
        let reserialize_reason = object.anew;
        self.is_rewritten |= reserialize_reason.is_some();
    }
}
