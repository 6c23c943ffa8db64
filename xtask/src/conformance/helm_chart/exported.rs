//! Checks the chart of `rmq render -o chart` with plain Helm, alone and as a dependency.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use rmq::render::shell_quote;
use serde_json::{Value, json};

use super::helm::{Fixture, Helm};
use super::{RELEASE_AND_NAMESPACE, compare, example_files};
use crate::support::build;

/// Text that Go templates would evaluate, and that Helm deletes or trims.
const HOSTILE_VALUES: &str = r#"
broker:
  podAnnotations: {a: "{{ fail 1 }} <no value> 😀", b: "x\n---\ny\n"}
patches:
- target: {kind: ServiceAccount}
  json: [{op: add, path: /metadata/annotations, value: {z: "last\n\n\n"}}]
"#;

const PARENT_CHART_YAML: &str = "\
apiVersion: v2
name: shop
version: 1.0.0
dependencies: [{name: orders, version: VERSION, repository: 'file://../chart', alias: events, condition: events.enabled}]
";

pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let dir = fixture.dir.join("exported");
    build::recreate_dir(&dir)?;
    std::fs::write(dir.join("hostile.yaml"), HOSTILE_VALUES)?;
    // Every export replaces the one before it, so a stale object would be noticed.
    for values in example_files()?.into_iter().chain([dir.join("hostile.yaml")]) {
        check_same_objects(helm, &dir, &values).with_context(|| values.display().to_string())?;
    }
    helm.lint(&dir.join("chart"))?;

    let template = "helm template other-name chart -n mq";
    helm.expect_success(&dir, &format!("{template} --set global.imageRegistry=a.example --set enabled=true"))?;
    helm.expect_error(&dir, "helm template orders chart -n other", &["\"mq\"", "\"other\""])?;
    let with_value = format!("{template} --set broker.groups=2 --skip-schema-validation");
    helm.expect_error(&dir, &with_value, &["received: broker", "--reset-values"])?;
    check_as_dependency(helm, &dir)?;
    std::fs::write(dir.join("chart/.helmignore"), "Service-*\n")?;
    helm.expect_error(&dir, template, &["files/Service-", ".helmignore"])
}

fn check_same_objects(helm: &Helm, dir: &Path, values: &Path) -> Result<()> {
    let values = values.display().to_string();
    let export = format!("rmq render orders -n mq -f {} -o chart --output-dir chart", shell_quote(&values));
    let (manifest, _) = helm.expect_success(dir, &format!("{export} && helm template other-name chart -n mq"))?;
    let (objects, hooks): (Vec<Value>, Vec<Value>) = compare::parse_objects(&manifest)?
        .into_iter()
        .map(as_post_rendered)
        .partition(|object| object["metadata"]["annotations"]["helm.sh/hook"].is_null());
    let args = ["-f", &values, "--only", "smoke-test"].map(str::to_owned);
    compare::ensure_same_objects(&helm.render_with_rmq(RELEASE_AND_NAMESPACE, &args[..2])?, &objects)?;
    compare::ensure_test_hook_matches(&helm.render_with_rmq(RELEASE_AND_NAMESPACE, &args)?, &hooks)
}

/// Removes the two differences between the objects of both charts.
fn as_post_rendered(mut object: Value) -> Value {
    object["metadata"]["labels"]["helm.sh/chart"] = json!("rocketmq");
    if let Some(annotations) = object.pointer_mut("/metadata/annotations").and_then(Value::as_object_mut) {
        annotations.remove("rmq.dev/exported-values");
    }
    object
}

/// The parent's dependency names the version of `rmq`, without the hash.
fn check_as_dependency(helm: &Helm, dir: &Path) -> Result<()> {
    std::fs::create_dir(dir.join("shop"))?;
    std::fs::write(dir.join("shop/Chart.yaml"), PARENT_CHART_YAML.replace("VERSION", env!("CARGO_PKG_VERSION")))?;
    helm.expect_success(dir, "helm dependency update shop")?;
    let template = "helm template shop shop -n mq --set global.storageClass=fast --set events.enabled=";
    let (alone, _) = helm.expect_success(dir, "helm template orders chart -n mq")?;
    let (included, _) = helm.expect_success(dir, &format!("{template}true"))?;
    ensure!(compare::parse_objects(&included)? == compare::parse_objects(&alone)?, "the dependency has other objects");
    let (disabled, _) = helm.expect_success(dir, &format!("{template}false"))?;
    ensure!(compare::parse_objects(&disabled)?.is_empty(), "the condition is ignored");
    Ok(())
}
