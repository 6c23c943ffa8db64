//! The calls of the library from end to end: the only place that names every stage.
//!
//! Inputs → values → cluster → checks → manifests.
//!
//! **Invariant:** when a finding is an error, there is no result: nothing half right is ever printed.

mod access;
mod agent;
mod charts;
mod corefile;
mod described;
mod expand;
pub mod import;
mod lint;
mod object_size;
mod patched;
mod plan;
mod post_render;
mod rendered;
mod survey;
mod survival;

use crate::analysis::lint::checks;
use crate::cluster::{self, Cluster, RequestedRelease};
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Report, Severity, code, nearest, say};
use crate::i18n::Language;
use crate::render::install_notes::{self, Typed};
use crate::render::{self, Rendered};
use crate::values::{self, Input};

pub use access::{access, connectivity};
pub use charts::in_charts;
pub use corefile::{MergedCorefile, coredns, merge_corefile};
pub use expand::SENTINEL;
#[cfg(feature = "cli")]
pub(crate) use lint::lint_unless_twins;
pub use lint::{Linted, lint};
pub use plan::{assess, plan};
pub use post_render::{
    Changed, Expansion, PostRendered, cluster_documents, pass_by, post_render, post_render_config, post_render_in_full,
};
pub use survey::{Survey, survey};
pub use survival::{assessments, setup, survival};

/// The manifests of a cluster.
#[derive(Clone, Debug)]
pub struct Manifests {
    /// The objects, in the order in which they are printed.
    pub objects: Vec<Rendered>,
    cluster: Box<Cluster>,
}

impl Manifests {
    /// Returns what a person does next, as lines for a terminal.
    pub fn next_steps(&self, typed: &Typed, language: Language) -> String {
        install_notes::next_steps(&self.cluster, typed, language)
    }
}

/// An image that a cluster uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageUse {
    /// The reference as it is pulled.
    pub reference: String,
    /// The reference without the mirror registry.
    pub source_reference: String,
    /// The components that use it.
    pub used_by: Vec<String>,
}

/// Renders the cluster that the inputs describe; `only` selects objects by `KIND/NAME` or component, empty means all.
///
/// # Diagnostics
/// Those of [`values::load`], [`cluster::resolve`] and [`checks`]; RMQ020 when `only` selects nothing.
pub fn render(sources: &Sources, inputs: &[Input], release: &RequestedRelease, only: &[String]) -> Report<Manifests> {
    cluster(sources, inputs, release)
        .and_then(|cluster| selected(&cluster, only).map(|objects| Manifests { objects, cluster: Box::new(cluster) }))
}

/// Returns every image of a cluster.
///
/// # Diagnostics
/// Those of patches, which can bring images.
pub fn images(cluster: &Cluster) -> Report<Vec<ImageUse>> {
    let patched = match cluster.patches.as_slice() {
        [] => Report::done(Vec::new()),
        _ => objects(cluster, &["smoke-test".to_owned()]),
    };
    patched.map(|objects| image_uses(cluster, objects.iter().flat_map(patched::images)))
}

/// Loads, resolves and checks; there is a cluster only when no finding is an error.
///
/// # Diagnostics
/// Those of [`values::load`], [`cluster::resolve`] and [`checks`].
pub fn cluster(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster> {
    let resolved = values::load(sources, inputs).and_then(|loaded| cluster::resolve(&loaded, release));
    let mut checked = resolved.and_then(|cluster| {
        let found = checks::run(&cluster);
        Report::done(cluster).after(found)
    });
    checked.diagnostics.sort();
    checked.sound()
}

/// Returns the cluster for whoever is told something about it: notes on values are for those who render or lint them.
///
/// # Diagnostics
/// Those of [`cluster()`] that are more than a note.
pub fn known(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster> {
    let mut report = cluster(sources, inputs, release);
    report.diagnostics.retain(|found| found.severity > Severity::Info);
    report
}

/// Renders the objects that `only` selects.
fn selected(cluster: &Cluster, only: &[String]) -> Report<Vec<Rendered>> {
    let selected = objects(cluster, only).try_map(|mut objects| {
        if let Some(word) = only.iter().find(|word| !objects.iter().any(|object| object.is_meant_by(word))) {
            return Err(nothing_selected(word, &objects).into());
        }
        // A new `rmq` can rename the agent's ConfigMap, so a component cannot rely on an earlier apply for it.
        let needs_agent = objects.iter().any(|object| {
            object.component.role().is_some_and(|role| cluster.mounts_agent(role))
                && only.iter().any(|word| object.component.is_meant_by(word))
        });
        objects.retain(|object| {
            only.is_empty() || only.iter().any(|word| object.is_meant_by(word)) || (needs_agent && object.is_agent())
        });
        Ok(objects)
    });
    let too_large = selected.value.as_deref().map(object_size::check).unwrap_or_default();
    selected.after(too_large).sound()
}

/// Renders all objects with the user's patches; the smoke test is among them only when `words` name it.
fn objects(cluster: &Cluster, words: &[String]) -> Report<Vec<Rendered>> {
    Report::from(render::render(cluster, words)).and_then(|mut objects| {
        let found = patched::apply(cluster, &mut objects);
        Report::done(objects).after(found).sound()
    })
}

fn nothing_selected(word: &str, objects: &[Rendered]) -> Diagnostic {
    let names = objects.iter().map(|object| format!("{}/{}", object.kind, object.name));
    let known: Vec<String> = render::Component::words().map(str::to_owned).chain(names).collect();
    let help = match nearest(word, known.iter().map(String::as_str)) {
        Some(near) if near == word => "these values make no such part; `-o name` lists what they make".into(),
        Some(near) => say!("did you mean `{}`?", near),
        None => say!(
            "give KIND/NAME as `-o name` lists them, or one of {}",
            render::Component::words().collect::<Vec<_>>().join(", ")
        ),
    };
    let shown: String = word.chars().take(80).collect();
    Diagnostic::error(code::NOTHING_SELECTED, say!("`--only {}` selects nothing", shown.escape_debug())).help(help)
}

/// Images of containers that the user added are pulled as they are written.
fn image_uses(cluster: &Cluster, patched: impl Iterator<Item = (String, String)>) -> Vec<ImageUse> {
    let mut uses = Vec::new();
    for process in cluster.processes() {
        add(&mut uses, &process.image, &process.origin, process.role.label());
    }
    for process in cluster.processes() {
        let containers = process.workload.init_containers.iter().chain(&process.workload.sidecars);
        for image in containers.filter_map(|container| container.get("image")?.as_str()) {
            add(&mut uses, image, image, process.role.label());
        }
    }
    for (component, image) in patched {
        add(&mut uses, &image, &image, &component);
    }
    uses
}

fn add(images: &mut Vec<ImageUse>, reference: &str, origin: &str, user: &str) {
    let (reference, source_reference, user) = (reference.to_owned(), origin.to_owned(), user.to_owned());
    match images.iter_mut().find(|known| known.reference == reference) {
        Some(known) if known.used_by.contains(&user) => {}
        Some(known) => known.used_by.push(user),
        None => images.push(ImageUse { reference, source_reference, used_by: vec![user] }),
    }
}
