//! Tests the chart as a subchart. A parent chart includes it twice under different aliases, and Helm adds its own
//! values to each subchart.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::helm::{Fixture, Helm, copy_dir};
use super::{RELEASE_AND_NAMESPACE, compare};

const PARENT_CHART_YAML: &str = "\
apiVersion: v2
name: shop
version: 1.0.0
dependencies:
- {name: rocketmq, version: '*', repository: '', alias: events, condition: events.enabled}
- {name: rocketmq, version: '*', repository: '', alias: audit, condition: audit.enabled}
";
const PARENT_VALUES: &str = "\
global: {imageRegistry: registry.example.com, storageClass: fast}
events: {enabled: true, clusterName: Events}
audit: {enabled: true, fullnameOverride: audit-log, broker: {groups: 2}}
";
/// The parent chart's own object and test hook.
const PARENT_TEMPLATE: &str = "\
apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
---
apiVersion: v1
kind: Pod
metadata: {name: shop-test, annotations: {helm.sh/hook: test}}
spec: {containers: [{name: test, image: busybox}]}
";

/// Checks that both clusters render with distinct names, and that disabling a subchart removes only its cluster.
pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let chart = create_parent_chart(fixture)?;
    let with_both_subcharts = compare::parse_objects(&helm.template(&chart, RELEASE_AND_NAMESPACE, &[])?)?;
    let names = unique_object_names(&with_both_subcharts)?;
    let clusters = [("orders-events", 1), ("audit-log", 2)];
    for (name, broker_group_count) in clusters {
        let is_broker_stateful_set = |entry: &&String| entry.starts_with(&format!("StatefulSet/{name}-broker"));
        ensure!(
            names.iter().filter(is_broker_stateful_set).count() == broker_group_count,
            "{name} has the wrong number of broker groups: {names:?}"
        );
        ensure!(names.contains(&format!("Job/{name}-smoke-test")), "{name} has no test: {names:?}");
    }
    ensure!(names.contains(&"ConfigMap/shop".to_owned()) && names.contains(&"Pod/shop-test".to_owned()), "{names:?}");
    ensure!(count_smoke_tests(&with_both_subcharts) == clusters.len(), "unexpected test Jobs: {names:?}");
    let disable_audit = ["--set".to_owned(), "audit.enabled=false".to_owned()];
    let without_audit = compare::parse_objects(&helm.template(&chart, RELEASE_AND_NAMESPACE, &disable_audit)?)?;
    let text = serde_json::to_string(&without_audit)?;
    ensure!(
        text.contains("orders-events-broker") && !text.contains("audit-log"),
        "the subchart's condition is ignored"
    );
    Ok(())
}

fn create_parent_chart(fixture: &Fixture) -> Result<PathBuf> {
    let chart = fixture.dir.join("shop");
    copy_dir(&fixture.chart, &chart.join("charts/rocketmq"))?;
    std::fs::create_dir_all(chart.join("templates"))?;
    let write = |file: &str, text: &str| std::fs::write(Path::new(&chart).join(file), text);
    write("Chart.yaml", PARENT_CHART_YAML)?;
    write("values.yaml", PARENT_VALUES)?;
    write("templates/shop.yaml", PARENT_TEMPLATE)?;
    Ok(chart)
}

/// Returns `Kind/name` for each object. Fails on duplicates.
fn unique_object_names(objects: &[Value]) -> Result<Vec<String>> {
    let text = |value: &Value| value.as_str().map(str::to_owned).context("an object without kind or name");
    let mut names = Vec::new();
    for object in objects {
        let name = format!("{}/{}", text(&object["kind"])?, text(&object["metadata"]["name"])?);
        ensure!(!names.contains(&name), "{name} is duplicated");
        names.push(name);
    }
    Ok(names)
}

fn count_smoke_tests(objects: &[Value]) -> usize {
    objects.iter().filter(|object| object["metadata"]["labels"]["app.kubernetes.io/component"] == "smoke-test").count()
}
