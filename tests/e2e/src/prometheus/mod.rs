//! Runs a real Prometheus with the rendered `PodMonitor` and `PrometheusRule`.

mod discovery;
mod scrape;
mod server;
mod volume_stats;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use ureq::Agent;

use crate::process::{self, Daemon, wait_for};
use crate::release::Release;
use crate::testbed::Testbed;
use server::Server;

const LISTEN_ADDRESS: &str = "127.0.0.1:9090";

/// The factor by which the `for` duration of every alert is shortened.
pub const ALERT_SPEEDUP_FACTOR: u32 = 10;

/// A running Prometheus. Dropping it kills the process.
pub struct Prometheus {
    agent: Agent,
    _daemon: Daemon,
    _server: Server,
}

/// A firing alert.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Alert {
    pub name: String,
    pub severity: String,
    /// The `summary` annotation.
    pub summary: String,
}

impl Prometheus {
    /// Starts Prometheus for one release. The rules are as rendered, except for shorter `for` durations.
    pub fn start(release: &Release) -> Result<Self> {
        let testbed = &release.testbed;
        let bin_dir = program_dir(testbed)?;
        let dir = testbed.scratch.dir("prometheus")?;
        let rules = extract_rule_file(&release.objects)?;
        validate_rules(bin_dir, &dir, &rules)?;
        let shortened_rules = shorten_durations(rules)?;
        std::fs::write(dir.join("rules.json"), shortened_rules.to_string())?;
        let (client, scratch) = (testbed.client().clone(), testbed.scratch.clone());
        // This server stands in for Kubernetes Pod discovery (`/pods/NAMESPACE`) and for the kubelet's volume metrics.
        let server = Server::start(move |path| match path.strip_prefix("/pods/") {
            Some(namespace) => Ok(("application/json", discovery::scrape_targets(&client, namespace)?.to_string())),
            None => Ok(("text/plain; version=0.0.4", volume_stats::metrics(&client, &scratch)?)),
        })?;
        let mut jobs = scrape::scrape_configs(&release.objects, server.address)?;
        let kubelet = json!([{"targets": [server.address.to_string()]}]);
        jobs.push(json!({"job_name": "kubelet", "honor_labels": true, "static_configs": kubelet}));
        let config = json!({
            "global": {"evaluation_interval": "1s", "scrape_interval": "3s", "scrape_timeout": "3s"},
            "rule_files": ["rules.json"],
            "scrape_configs": jobs,
        });
        std::fs::write(dir.join("prometheus.json"), config.to_string())?;
        let mut command = Command::new(bin_dir.join("prometheus"));
        command.current_dir(&dir).args(["--config.file=prometheus.json", "--log.level=warn"]);
        command.arg("--storage.tsdb.path=data").arg(format!("--web.listen-address={LISTEN_ADDRESS}"));
        let mut daemon = Daemon::start("prometheus", &mut command, &dir.join("log"))?;
        let agent: Agent = Agent::config_builder().http_status_as_error(false).build().into();
        wait_for("ready Prometheus", Duration::from_secs(30), || {
            daemon.ensure_running()?;
            let response = agent.get(format!("http://{LISTEN_ADDRESS}/-/ready")).call();
            Ok(response.is_ok_and(|response| response.status().is_success()).then_some(()))
        })?;
        Ok(Self { agent, _daemon: daemon, _server: server })
    }

    /// Runs an instant query, and returns each series with its value.
    pub fn query(&self, query: &str) -> Result<Vec<Value>> {
        let request = self.agent.get(format!("http://{LISTEN_ADDRESS}/api/v1/query")).query("query", query);
        let data = response_data(request.call()?).with_context(|| query.to_owned())?;
        Ok(data["result"].as_array().cloned().unwrap_or_default())
    }

    /// Returns the firing alerts.
    pub fn firing_alerts(&self) -> Result<BTreeSet<Alert>> {
        let data = response_data(self.agent.get(format!("http://{LISTEN_ADDRESS}/api/v1/alerts")).call()?)?;
        let alerts = data["alerts"].as_array().context("no list of alerts")?;
        let text = |alert: &Value, pointer: &str| {
            alert.pointer(pointer).and_then(Value::as_str).map(str::to_owned).with_context(|| format!("no {pointer}"))
        };
        let firing = alerts.iter().filter(|alert| alert["state"] == "firing").map(|alert| {
            Ok(Alert {
                name: text(alert, "/labels/alertname")?,
                severity: text(alert, "/labels/severity")?,
                summary: text(alert, "/annotations/summary")?,
            })
        });
        firing.collect()
    }
}

/// Returns the `data` field of a Prometheus API response. Fails if the response reports an error.
fn response_data(mut response: ureq::http::Response<ureq::Body>) -> Result<Value> {
    let mut body: Value = response.body_mut().read_json().context("Prometheus answered no JSON")?;
    ensure!(body["status"] == "success", "Prometheus refuses: {}", body["error"]);
    Ok(body["data"].take())
}

/// Returns the rendered `PrometheusRule` in the format of a Prometheus rule file.
pub fn extract_rule_file(objects: &[Value]) -> Result<Value> {
    let rules = objects.iter().find(|object| object["kind"] == "PrometheusRule");
    Ok(rules.context("no PrometheusRule was rendered")?["spec"].clone())
}

/// Returns the directory of `prometheus` and `promtool`.
fn program_dir(testbed: &Testbed) -> Result<&Path> {
    testbed.tools.prometheus.as_deref().context("the scenario does not say that it needs Prometheus")
}

/// Runs the test groups of `promtool test rules` against unchanged rules.
pub fn test_rules(testbed: &Testbed, rules: &Value, tests: &[Value]) -> Result<()> {
    let dir = testbed.scratch.dir("promtool")?;
    std::fs::write(dir.join("rules.json"), rules.to_string())?;
    let suite = json!({"rule_files": ["rules.json"], "evaluation_interval": "5s", "tests": tests});
    std::fs::write(dir.join("tests.json"), suite.to_string())?;
    let mut command = Command::new(program_dir(testbed)?.join("promtool"));
    command.current_dir(&dir).args(["test", "rules", "tests.json"]);
    process::capture_stdout(&mut command).map(drop)
}

/// Validates the rules with `promtool`.
fn validate_rules(bin_dir: &Path, dir: &Path, rules: &Value) -> Result<()> {
    let file: PathBuf = dir.join("rendered.json");
    std::fs::write(&file, rules.to_string())?;
    process::capture_stdout(Command::new(bin_dir.join("promtool")).args(["check", "rules"]).arg(&file)).map(drop)
}

/// Divides the `for` duration of every rule by `ALERT_SPEEDUP_FACTOR`.
fn shorten_durations(mut rules: Value) -> Result<Value> {
    for group in rules["groups"].as_array_mut().context("rules without groups")? {
        for rule in group["rules"].as_array_mut().context("a group without rules")? {
            let duration = rule["for"].as_str().context("a rule without patience")?;
            let (number, unit) = duration.split_at(duration.len() - 1);
            let seconds_per_unit = if unit == "m" { 60 } else { 1 };
            let seconds = number.parse::<u32>()? * seconds_per_unit;
            rule["for"] = json!(format!("{}s", seconds / ALERT_SPEEDUP_FACTOR));
        }
    }
    Ok(rules)
}
