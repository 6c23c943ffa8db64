//! Monitoring with a real Prometheus: every queried series exists, and each alert fires only for its own fault.

pub mod disks;
mod runbooks;
mod warm_up;
mod watcher;

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::process::wait_for;
use crate::prometheus::{Prometheus, extract_rule_file};
use crate::release::Release;
use crate::report::assertion::{Assertion, AssertionFailure};
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::tools::Tool;

pub const SERIES_SCENARIO: Scenario = Scenario {
    name: "series",
    description: "a live scrape has every series that alerts and panels query, each panel has data, and a nonexistent series \
            is detected",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run: run_series_scenario,
};

pub const SCENARIO: Scenario = Scenario {
    name: "alerts",
    description: "a real Prometheus fires no alert for a healthy production.yaml; each alert fires for its own fault, \
            and resolves after the commands of its runbook",
    tools: &[ROCKETMQ_5, Tool::Prometheus],
    run: runbooks::run,
};

pub const MONITORED_VALUES_ARGS: [&str; 4] = ["-f", "examples/monitored.yaml", "-f", "tests/e2e/values/monitored.yaml"];

/// The `--set` values of the smallest cluster that exports every Prometheus series.
const SMALL_CLUSTER_VALUES: &str =
    "mode=standalone,broker.replicas=1,namesrv.replicas=1,proxy.replicas=1,console.enabled=false,toolbox.enabled=false";

/// The series that exist only with a backlog or dead letters. The scenario `retention-standalone` covers them.
const FAULT_SERIES: [&str; 2] = ["rmq_log_held_percent", "rmq_dead_letters"];

/// The time to wait for metric data. A `rate()` has no result until Prometheus has scraped twice.
const SCRAPE_TIMEOUT: Duration = Duration::from_secs(30);

/// Checks that Prometheus has every series that the alerts and the Grafana panels query, and that each panel has data.
fn run_series_scenario(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let arguments = [&MONITORED_VALUES_ARGS[..], &["--set", SMALL_CLUSTER_VALUES]].concat();
    let release = Assertion::ApiServer.label_error(Release::install(&harness.testbed, "series", &arguments))?;
    await_groups(&release, &[BROKER_GROUP], 1, measured)?;
    let prometheus = Assertion::Alerts.label_error(Prometheus::start(&release))?;
    let traffic = Traffic::start(&release, BROKER_GROUP, &ClientKind::InCluster)?;
    // Render controller mode too: it has additional alert rules, which query the same series as standalone mode.
    let controller_mode_objects = release.render(&["--set", "mode=controller,broker.replicas=3"])?;
    let mut queries = panel_queries(&release.objects)?;
    queries.extend(alert_queries(&controller_mode_objects)?);
    let is_expected = |query: &String| !FAULT_SERIES.iter().any(|series| query.contains(series));
    queries.retain(is_expected);
    await_all_series(&prometheus, &queries, SCRAPE_TIMEOUT)?;
    await_panel_data(
        &prometheus,
        &panel_queries(&release.objects)?.into_iter().filter(is_expected).collect::<Vec<_>>(),
    )?;
    measured.notes.push(format!("{} series in {} queries", metric_names(&queries).len(), queries.len()));
    check_missing_series_detected(&prometheus, &queries)?;
    drop(traffic);
    harness.delete_release(&release)
}

/// Negative control: renames a metric in the queries, and checks that the series is then reported as missing.
fn check_missing_series_detected(prometheus: &Prometheus, queries: &[String]) -> Result<()> {
    let renamed: Vec<String> = queries.iter().map(|query| query.replace("_lag_messages{", "_lag{")).collect();
    ensure!(renamed != queries, "no query has the series that is to be renamed");
    let result = await_all_series(prometheus, &renamed, Duration::ZERO);
    let failed_assertion = result.as_ref().err().and_then(AssertionFailure::assertion_of);
    Assertion::Series
        .check(failed_assertion == Some(Assertion::Series), || "a series that does not exist is not missed".to_owned())
}

/// Waits until Prometheus has a sample of every metric in the queries.
fn await_all_series(prometheus: &Prometheus, queries: &[String], timeout: Duration) -> Result<()> {
    let mut missing = metric_names(queries);
    let result = wait_for("sample of every series", timeout, || {
        let has_samples = |name: &str| prometheus.query(name).is_ok_and(|samples| !samples.is_empty());
        missing.retain(|name| !has_samples(name));
        Ok(missing.is_empty().then_some(()))
    });
    Assertion::Series.label_error(result.with_context(|| format!("missing: {missing:?}")))
}

fn await_panel_data(prometheus: &Prometheus, panels: &[String]) -> Result<()> {
    for panel in panels {
        let data = wait_for("data", SCRAPE_TIMEOUT, || Ok((!prometheus.query(panel)?.is_empty()).then_some(())));
        Assertion::Series.label_error(data.with_context(|| panel.clone()))?;
    }
    Ok(())
}

/// Returns the metric names in the queries. Each name precedes a `{`.
fn metric_names(queries: &[String]) -> BTreeSet<String> {
    let is_name_char = |ch: char| ch.is_ascii_alphanumeric() || ch == '_';
    let mut names = BTreeSet::new();
    for query in queries {
        for (brace_index, _) in query.match_indices('{') {
            let (before_brace, _) = query.split_at(brace_index);
            let name = before_brace.rsplit(|ch: char| !is_name_char(ch)).next().unwrap_or_default();
            if !name.is_empty() {
                names.insert(name.to_owned());
            }
        }
    }
    names
}

/// Returns the query of every panel in the rendered Grafana dashboards.
fn panel_queries(objects: &[Value]) -> Result<Vec<String>> {
    let dashboards = objects.iter().filter(|object| object["metadata"]["labels"]["grafana_dashboard"] == "1");
    let texts = dashboards.filter_map(|object| object["data"].as_object()).flat_map(|data| data.values());
    let mut queries = Vec::new();
    for text in texts {
        let dashboard: Value = serde_json::from_str(text.as_str().context("a dashboard that is no text")?)?;
        let panels = dashboard["panels"].as_array().context("a dashboard without panels")?;
        let targets = panels.iter().flat_map(|panel| panel["targets"].as_array().into_iter().flatten());
        queries.extend(targets.filter_map(|target| target["expr"].as_str()).map(str::to_owned));
    }
    ensure!(!queries.is_empty(), "no dashboard was rendered");
    Ok(queries)
}

/// Returns the query of every alert.
fn alert_queries(objects: &[Value]) -> Result<Vec<String>> {
    let rule_file = extract_rule_file(objects)?;
    let groups = rule_file["groups"].as_array().context("rules without groups")?;
    let rules = groups.iter().flat_map(|group| group["rules"].as_array().into_iter().flatten());
    Ok(rules.filter_map(|rule| rule["expr"].as_str()).map(str::to_owned).collect())
}
