//! The entry points of the library. They connect the stages, whose logic is in other modules.
//!
//! Inputs → values → cluster → checks → manifests.
//!
//! **Invariant:** if any diagnostic is an error, there is no result, so partial output is never printed.

mod access;
mod corefile;
mod empty;
mod input_kind;
#[cfg(feature = "cli")]
mod live;
mod plan;
mod status;
mod survey;
mod survival;

use crate::cluster::acl_users::SYNC_COMPONENT;
use crate::cluster::secrets::SECRETS_COMPONENT;
use crate::cluster::{Cluster, RequestedRelease};
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostics, Report, Severity};
use crate::i18n::Language;
use crate::lint::values::checked_cluster;
use crate::render::install_notes::{self, ApplyCommands};
use crate::render::{Rendered, helm, patch, render_patched, render_selected};
use crate::values::{self, Input};

pub use crate::import;
pub use crate::lint::charts::add_chart_origins;
#[cfg(feature = "cli")]
pub(crate) use crate::lint::files::lint_unless_duplicates;
pub use crate::lint::files::{LintReport, lint};
pub(crate) use crate::post_render::stream::ChangedObject;
pub use crate::post_render::stream::{
    Expansion, PostRendered, cluster_documents, post_render, post_render_config, post_render_in_full,
};
#[cfg(feature = "cli")]
pub(crate) use crate::post_render::stream::{post_render_without_report, try_pass_through};
pub use access::{access, connectivity};
pub use corefile::{MergedCorefile, coredns, merge_corefile};
pub use empty::{blank_file_warnings, empty_input_warnings};
#[cfg(feature = "cli")]
pub(crate) use input_kind::lint_layers;
#[cfg(feature = "cli")]
pub(crate) use live::{no_single_cluster_error, select_live_release};
pub use plan::assess;
pub use status::status;
#[cfg(feature = "cli")]
pub(crate) use status::status_with_pods;
pub use survey::{Survey, survey};
#[cfg(feature = "cli")]
pub(crate) use survival::default_assessments;
pub use survival::{assessments, setup};

/// The manifests of a cluster.
#[derive(Clone, Debug)]
pub struct Manifests {
    /// The objects, in output order.
    pub objects: Vec<Rendered>,
    cluster: Box<Cluster>,
}

impl Manifests {
    pub(crate) fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the installation instructions as lines for a terminal.
    pub fn next_steps(&self, commands: &ApplyCommands, language: Language) -> String {
        install_notes::next_steps(&self.cluster, commands, language)
    }
}

/// An image that a cluster uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageUse {
    /// The reference as it is pulled.
    pub reference: String,
    /// The reference without the mirror registry.
    pub(crate) source_reference: String,
    /// The components that use the image.
    pub(crate) used_by: Vec<String>,
}

/// Renders the cluster that the inputs describe.
///
/// `only` selects objects by `KIND/NAME` or by component. If it is empty, all objects are rendered.
///
/// # Diagnostics
/// Reports the diagnostics of loading, resolving and checking the values, and RMQ020 when `only`
/// selects nothing.
///
/// # Examples
/// ```
/// use rmq::{Input, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "mode: controller"))];
/// let release = RequestedRelease::default();
/// let manifests = pipeline::render(&sources, &values, &release, &["namesrv".to_owned()]).value.unwrap();
/// assert!(rmq::output::manifest::yaml(&manifests.objects).contains("name: rocketmq-namesrv"));
/// ```
pub fn render(sources: &Sources, inputs: &[Input], release: &RequestedRelease, only: &[String]) -> Report<Manifests> {
    cluster(sources, inputs, release).and_then(|cluster| {
        render_selected(&cluster, only).map(|objects| Manifests { objects, cluster: Box::new(cluster) })
    })
}

/// Renders a cluster for [an exported Helm chart](crate::output::chart::export): with Helm's label, and a test hook.
///
/// # Diagnostics
/// Reports the diagnostics of [`render()`].
///
/// # Examples
/// ```
/// use rmq::{RequestedRelease, Sources, pipeline};
///
/// let manifests = pipeline::helm_release(&Sources::new(), &[], &RequestedRelease::default()).value.unwrap();
/// assert!(manifests.objects.iter().any(|object| object.name == "rocketmq-smoke-test"));
/// ```
pub fn helm_release(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Manifests> {
    let mut report = cluster(sources, inputs, release).and_then(|cluster| {
        // `cluster` has already reported the diagnostics of loading.
        let loaded = Report { diagnostics: Diagnostics::new(), ..values::load(sources, inputs) };
        let objects = loaded.and_then(|loaded| helm::exported_objects(&cluster, &loaded.tree));
        objects.map(|objects| Manifests { objects, cluster: Box::new(cluster) })
    });
    report.diagnostics.sort();
    report
}

/// Returns every image of a cluster.
///
/// # Diagnostics
/// Reports the errors from applying the user's patches, which can add images.
///
/// # Examples
/// ```
/// use rmq::{Input, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "image: {registry: registry.example}"))];
/// let release = RequestedRelease::default();
/// let cluster = pipeline::cluster(&sources, &values, &release).value.unwrap();
/// let images = pipeline::images(&cluster).value.unwrap();
/// assert!(images[0].reference.starts_with("registry.example/"));
/// ```
pub fn images(cluster: &Cluster) -> Report<Vec<ImageUse>> {
    // Only patches can add images that the cluster does not list. They can also target the smoke test.
    let patched = match cluster.patches.as_slice() {
        [] => Report::ok(Vec::new()),
        _ => render_patched(cluster, &["smoke-test".to_owned()]),
    };
    patched.map(|objects| image_uses(cluster, objects.iter().flat_map(patch::images)))
}

/// Loads, resolves and checks values. A cluster is returned only if no diagnostic is an error.
///
/// # Diagnostics
/// Reports the diagnostics of loading, resolving and checking the values.
///
/// # Examples
/// ```
/// use rmq::{Input, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "broker: {groups: 2}"))];
/// let release = RequestedRelease::default();
/// let cluster = pipeline::cluster(&sources, &values, &release).value.unwrap();
/// assert_eq!(cluster.groups.len(), 2);
/// ```
pub fn cluster(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster> {
    checked_cluster(sources, inputs, release)
}

/// Like [`cluster()`], but drops info diagnostics.
///
/// Use it for commands that only describe a cluster; `render` and `lint` already report the infos.
///
/// # Diagnostics
/// The warnings and errors of [`cluster()`].
#[doc(hidden)]
pub fn cluster_without_notes(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster> {
    let mut report = cluster(sources, inputs, release);
    report.diagnostics.retain(|diagnostic| diagnostic.severity > Severity::Info);
    report
}

/// Lists the images of a cluster. Images of user-added containers are pulled as written, without the mirror registry.
///
/// `patch_images` yields a component name and an image reference for each container in the patched objects.
fn image_uses(cluster: &Cluster, patch_images: impl Iterator<Item = (String, String)>) -> Vec<ImageUse> {
    let mut uses = Vec::new();
    for process in cluster.processes() {
        record_image_use(&mut uses, &process.image, &process.origin, process.role.label());
    }
    if cluster.acl_sync().is_some() {
        record_image_use(&mut uses, &cluster.image.reference, &cluster.image.origin, SYNC_COMPONENT);
    }
    if !cluster.generated_secrets.is_empty() {
        record_image_use(&mut uses, &cluster.image.reference, &cluster.image.origin, SECRETS_COMPONENT);
    }
    for process in cluster.processes() {
        let containers = process.workload.init_containers.iter().chain(&process.workload.sidecars);
        for image in containers.filter_map(|container| container.get("image")?.as_str()) {
            record_image_use(&mut uses, image, image, process.role.label());
        }
    }
    for (component, image) in patch_images {
        record_image_use(&mut uses, &image, &image, &component);
    }
    uses
}

/// Records that `component` uses the image `reference`. `origin` is that reference without the mirror registry.
fn record_image_use(images: &mut Vec<ImageUse>, reference: &str, origin: &str, component: &str) {
    let (reference, source_reference, component) = (reference.to_owned(), origin.to_owned(), component.to_owned());
    match images.iter_mut().find(|existing| existing.reference == reference) {
        Some(existing) if existing.used_by.contains(&component) => {}
        Some(existing) => existing.used_by.push(component),
        None => images.push(ImageUse { reference, source_reference, used_by: vec![component] }),
    }
}
