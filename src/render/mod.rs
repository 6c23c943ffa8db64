//! Renders a [`Cluster`] to manifests: decides which objects exist, their order, and each template's context.
//!
//! **Invariant:** every manifest comes from a template, and every value passes through a formatter that escapes it for
//! Go's YAML parser.

mod broker_config;
mod builtin_metrics;
mod environment;
mod filters;
pub(crate) mod helm;
pub mod install_notes;
mod migrate;
mod monitoring;
mod object_size;
mod objects;
pub(crate) mod patch;
mod patch_repair;
mod pod_check;
pub mod rationale;
mod select;
mod subtree;

use crate::cluster::{Cluster, Role, naming};
pub use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, Severity};
use crate::k8s::digest;
use environment::Templates;
#[cfg(feature = "cli")]
pub(crate) use objects::BuildContext;
use objects::Object;
pub(crate) use objects::generated_heap_mib;
pub(crate) use objects::{UID, agent_version, deadline};

/// Returns the command that checks a running cluster with `rmq status`, or `None` if the cluster has no toolbox.
/// `program` is the command that runs `rmq`.
fn status_command(cluster: &Cluster, program: &str) -> Option<String> {
    cluster.toolbox.as_ref()?;
    Some(format!("{program} status --live -n {} --name {}", cluster.release.namespace, cluster.release.name))
}

/// The component that an object belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Component {
    /// Objects that all components share.
    Shared,
    /// One broker group.
    Broker(u32),
    /// Any component other than a broker group, identified by its role.
    Part(Role),
}

impl Component {
    /// Returns the component names that the command line accepts. Names of single broker groups are not included.
    pub(crate) fn names() -> impl Iterator<Item = &'static str> {
        Role::ALL.iter().map(|role| role.label())
    }

    /// Returns true if a name from the command line selects this component.
    ///
    /// `broker` selects all groups and `broker-g1` selects one. The first group is `broker-g0`.
    pub fn matches(self, selector: &str) -> bool {
        match self {
            Self::Shared => false,
            Self::Broker(group) => {
                selector == "broker" || selector.strip_prefix("broker-g") == Some(&group.to_string())
            }
            Self::Part(role) => selector == role.label(),
        }
    }

    /// Returns the component's role; `None` for shared objects.
    pub fn role(self) -> Option<Role> {
        match self {
            Self::Shared => None,
            Self::Broker(_) => Some(Role::Broker),
            Self::Part(role) => Some(role),
        }
    }

    /// Returns the value of the label `app.kubernetes.io/component`.
    pub fn label(self) -> &'static str {
        self.role().map_or("shared", Role::label)
    }
}

/// The `--only` selector for the ConfigMaps that hold jars.
const JARS_SELECTOR: &str = "agent";

/// Returns the names that `--only` accepts, apart from objects and single broker groups.
pub(crate) fn selectors() -> impl Iterator<Item = &'static str> {
    Component::names().chain([JARS_SELECTOR])
}

/// One rendered Kubernetes object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rendered {
    /// The file name of the object's template.
    pub template: &'static str,
    /// The component that the object belongs to.
    pub component: Component,
    /// The object's `apiVersion`.
    pub api_version: &'static str,
    /// The object's `kind`.
    pub kind: &'static str,
    /// The object's name.
    pub name: String,
    /// The object's namespace; `None` for cluster-scoped objects.
    pub namespace: Option<String>,
    /// One YAML document that ends with a line break, without separator.
    pub text: String,
}

/// The document separator and `# Source:` comment that start a document, as Helm writes them. A template name follows.
pub(crate) const SOURCE_PREFIX: &str = "---\n# Source: ";
/// The start of every document that `rmq` renders from one of its own templates.
pub(crate) const TEMPLATE_SOURCE_PREFIX: &str = "---\n# Source: rmq/templates/";

impl Rendered {
    /// Returns true if a selector from the command line matches this object: a component name, or `KIND/NAME` with a
    /// case-insensitive kind.
    pub(crate) fn matches(&self, selector: &str) -> bool {
        match selector.split_once('/') {
            Some((kind, name)) => kind.eq_ignore_ascii_case(self.kind) && name == self.name,
            None if selector == JARS_SELECTOR => self.is_jar_config_map(),
            None => self.component.matches(selector),
        }
    }

    /// Returns the object as a `k8s-openapi` type, or `None` if it has another `apiVersion` or `kind`.
    ///
    /// The type drops fields that its Kubernetes version does not have.
    #[cfg(feature = "k8s-openapi")]
    pub fn to_typed<K: k8s_openapi::Resource + serde::de::DeserializeOwned>(&self) -> serde_json::Result<Option<K>> {
        if (self.api_version, self.kind) != (K::API_VERSION, K::KIND) {
            return Ok(None);
        }
        serde_json::from_value(serde_json::to_value(patch::parse_without_locations(&self.text))?).map(Some)
    }

    /// Returns true for the ConfigMaps that hold the Java agent and the ACL provider.
    pub(crate) fn is_jar_config_map(&self) -> bool {
        [objects::AGENT_TEMPLATE, objects::ACL_PROVIDER_TEMPLATE].contains(&self.template)
    }

    /// Returns true for a ConfigMap with a jar that the Pods of a role mount.
    pub(crate) fn is_jar_for(&self, cluster: &Cluster, role: Role) -> bool {
        match self.template {
            objects::AGENT_TEMPLATE => cluster.mounts_agent(role),
            objects::ACL_PROVIDER_TEMPLATE => cluster.loads_acl_provider(role),
            _ => false,
        }
    }

    /// Updates the content hash in a Job's name after its text has changed.
    /// Jobs are immutable, so applying the changed Job under the old name would fail.
    pub(crate) fn rename_job(&mut self) {
        self.rename_job_as(str::to_owned);
    }

    /// Like [`Self::rename_job`], for a text that `edit` will change later.
    pub(crate) fn rename_job_as(&mut self, edit: impl FnOnce(&str) -> String) {
        if self.kind != "Job" {
            return;
        }
        let prefix_length = self.name.len().saturating_sub(naming::CONTENT_HASH_LENGTH);
        let Some(name_without_hash) = self.name.get(..prefix_length) else { return };
        let new_name = format!("{name_without_hash}{}", content_hash(&edit(&self.text)));
        self.text = self.text.replace(&self.name, &new_name);
        self.name = new_name;
    }
}

/// Renders the objects of a cluster, in a fixed order.
///
/// The smoke test Job is included only if one of `selectors` matches it. All other objects are always rendered.
///
/// # Diagnostics
/// RMQ090 if a template fails, which no input should be able to cause.
pub fn render(cluster: &Cluster, selectors: &[String]) -> Result<Vec<Rendered>, Diagnostics> {
    let mut renderer = ObjectRenderer { templates: Templates::new()?, rendered: Vec::new() };
    objects::render_all(cluster, &mut renderer)?;
    let is_smoke_test = |selector: &String| {
        Component::Part(Role::SmokeTest).matches(selector) || selector.to_ascii_lowercase().starts_with("job/")
    };
    if selectors.iter().any(is_smoke_test) {
        renderer.emit_job(|content_hash| objects::smoke_test(cluster, content_hash))?;
    }
    Ok(renderer.rendered)
}

/// Renders each object as soon as it is emitted and keeps only its text, to limit memory usage.
struct ObjectRenderer {
    templates: Templates,
    rendered: Vec<Rendered>,
}

impl ObjectRenderer {
    fn emit(&mut self, object: Object) -> Result<(), Diagnostics> {
        let mut text = self.templates.render(object.header.template, object.context)?;
        text.shrink_to_fit();
        self.rendered.push(Rendered { text, ..object.header });
        Ok(())
    }

    /// Renders a ConfigMap whose template ends in `binaryData`, and appends a jar. A template would copy it four times.
    ///
    /// The value is a quoted string whose lines continue with a backslash. A block scalar would put line breaks into
    /// the value. The API server would remove them, and Argo CD would then report a diff.
    fn emit_with_jar(&mut self, object: Object, name: &str, jar: &[u8]) -> Result<(), Diagnostics> {
        const BYTES_PER_LINE: usize = 84;
        let mut text = self.templates.render(object.header.template, object.context)?;
        text.reserve_exact(jar.len() * 3 / 2);
        text.extend(["  ", name, ": \""]);
        for line in jar.chunks(BYTES_PER_LINE) {
            text.extend(["\\\n    ", &crate::yaml::to_base64(line)]);
        }
        text.push_str("\"\n");
        self.rendered.push(Rendered { text, ..object.header });
        Ok(())
    }

    /// Renders a Job. Jobs are immutable, so the name includes a hash of the `spec`.
    /// `build_job` takes that hash and returns the Job.
    fn emit_job(&mut self, build_job: impl Fn(&str) -> Object) -> Result<(), Diagnostics> {
        let unhashed = build_job("");
        let text = self.templates.render(unhashed.header.template, unhashed.context)?;
        self.emit(build_job(&content_hash(&text)))
    }
}

/// Returns the hash for a Job's name. It covers only the immutable `spec`, because Helm adds labels and annotations.
///
/// List dashes are stripped and the lines are sorted, so that the hash does not change when Helm reorders keys.
fn content_hash(text: &str) -> String {
    let spec = text.split_once("\nspec:\n").map_or(text, |(_, spec)| spec);
    let mut lines: Vec<&str> = spec.lines().map(|line| line.trim_start_matches([' ', '-'])).collect();
    lines.retain(|line| !line.starts_with(naming::JOB_LABEL));
    lines.sort_unstable();
    digest::hex(lines.join("\n").as_bytes()).chars().take(naming::CONTENT_HASH_LENGTH).collect()
}

/// Renders the objects that `only` selects.
pub(crate) fn render_selected(cluster: &Cluster, only: &[String]) -> Report<Vec<Rendered>> {
    let selected = render_patched(cluster, only).and_then(|objects| select::select_objects(cluster, objects, only));
    let too_large = selected.value.as_deref().map_or_default(object_size::check);
    selected.prepend(too_large).fail_on_errors()
}

/// Renders all objects and applies the user's patches. The smoke test is included only if `selectors` name it.
pub(crate) fn render_patched(cluster: &Cluster, selectors: &[String]) -> Report<Vec<Rendered>> {
    let mut report = render_and_patch(cluster, selectors);
    // Stored patches were written for the Pods of an open cluster.
    if report.value.is_none()
        && let Some(open) = cluster.without_default_acl()
        && render_and_patch(&open, selectors).value.is_some()
    {
        let note = "ACL is on by default, and changes the Pods. To run an open cluster, set `acl.enabled: false`";
        let explain = |it: &Diagnostic| if it.severity == Severity::Error { it.clone().note(note) } else { it.clone() };
        report.diagnostics = report.diagnostics.iter().map(explain).collect();
    }
    report
}

fn render_and_patch(cluster: &Cluster, selectors: &[String]) -> Report<Vec<Rendered>> {
    Report::from(render(cluster, selectors)).and_then(|mut objects| {
        let mut diagnostics = patch::apply(cluster, &mut objects);
        if !diagnostics.has_errors() {
            diagnostics.extend(pod_check::check(cluster, &objects));
        }
        Report::ok(objects).prepend(diagnostics).fail_on_errors()
    })
}
