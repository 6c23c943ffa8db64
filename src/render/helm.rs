//! The objects of a Helm release: its test hook, and the metadata of an exported chart.

use super::{Component, Rendered, render_selected};
use crate::cluster::{Cluster, naming};
use crate::diagnostic::{Diagnostic, Report, code, msg};
use crate::yaml::edit::{self, Change};
use crate::yaml::{FieldPath, Node, Value};

/// The annotation that makes an object a Helm hook. With the value `test`, Helm runs the object only on `helm test`.
pub(crate) const HOOK_ANNOTATION: &str = "helm.sh/hook";

/// The annotations of the test hook, as in charts/rocketmq. Helm deletes the Job after it succeeds, or before the next
/// run.
const TEST_HOOK_ANNOTATIONS: [(&str, &str); 2] =
    [(HOOK_ANNOTATION, "test"), ("helm.sh/hook-delete-policy", "before-hook-creation,hook-succeeded")];

/// Lists the values that a chart was exported from. charts/rocketmq refuses to upgrade such a release without them.
const EXPORTED_VALUES_ANNOTATION: &str = "rmq.dev/exported-values";

/// Renders the smoke test as a Helm test hook.
pub(crate) fn test_hook(mut cluster: Cluster) -> Report<Vec<Rendered>> {
    cluster.annotations.extend(TEST_HOOK_ANNOTATIONS.map(|(key, value)| (key.to_owned(), value.to_owned())));
    render_selected(&cluster, &["smoke-test".to_owned()])
}

/// Renders the objects of an exported chart, followed by its test hook. `values` are the values that the user set.
pub(crate) fn exported_objects(cluster: &Cluster, values: &Node) -> Report<Vec<Rendered>> {
    let mut cluster = cluster.clone();
    cluster.labels.insert("app.kubernetes.io/managed-by".to_owned(), "Helm".to_owned());
    // Helm deletes a hook before it creates it again, so the Job's name needs no hash.
    let hook_name = naming::smoke_test(&cluster.release.name, "").trim_end_matches('-').to_owned();
    render_selected(&cluster, &[]).and_then(|mut objects| {
        let is_first_group =
            |object: &&mut Rendered| object.kind == "StatefulSet" && object.component == Component::Broker(0);
        if let Some(brokers) = objects.iter_mut().find(is_first_group)
            && let Err(error) = annotate(brokers, EXPORTED_VALUES_ANNOTATION, value_paths(values).join(" "))
        {
            return Report::failed(*error);
        }
        test_hook(cluster).map(|hooks| {
            for hook in hooks {
                let text = hook.text.replacen(&hook.name, &hook_name, 1);
                objects.push(Rendered { name: hook_name.clone(), text, ..hook });
            }
            objects
        })
    })
}

/// Returns the sorted paths of the values that are set, with at most two segments: `acl.enabled`, `topics`.
fn value_paths(values: &Node) -> Vec<String> {
    let mut paths = Vec::new();
    for section in values.as_mapping().into_iter().flatten() {
        match &section.value.value {
            Value::Null => {}
            Value::Mapping(fields) => {
                // Other keys are the user's own text, such as label names.
                let named = fields.iter().filter(|field| field.key.chars().all(|ch| ch.is_ascii_alphanumeric()));
                for field in named.filter(|field| field.value.value != Value::Null) {
                    paths.push(format!("{}.{}", section.key, field.key));
                }
            }
            _ => paths.push(section.key.clone()),
        }
    }
    paths.sort();
    paths
}

fn annotate(object: &mut Rendered, key: &str, value: String) -> Result<(), Box<Diagnostic>> {
    let change = Change::Set(FieldPath::from(["metadata", "annotations", key]), Node::generated(value));
    let Ok(text) = edit::apply_changes(&object.text, &[change]) else {
        let message = msg!("cannot add the annotation `{}` to {}/{}", key, object.kind, object.name);
        return Err(Box::new(Diagnostic::error(code::TEMPLATE_FAILURE, message).help("report this as a bug in `rmq`")));
    };
    object.text = text;
    Ok(())
}
