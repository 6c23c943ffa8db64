//! Runs a real Prometheus with the rendered `PodMonitor` and `PrometheusRule`.

mod claims;
mod discovery;
mod scrape;
mod server;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use ureq::Agent;

use crate::process::{self, Daemon, wait_for};
use crate::release::Release;
use server::Server;

const ADDRESS: &str = "127.0.0.1:9090";

/// The factor by which the `for` duration of every alert is shortened.
pub const FASTER: u32 = 10;

/// A running Prometheus. Dropping it kills the process.
pub struct Prometheus {
    agent: Agent,
    _daemon: Daemon,
    _server: Server,
}

/// A firing alert.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Firing {
    pub name: String,
    pub severity: String,
    /// The `summary` annotation.
    pub summary: String,
}

impl Prometheus {
    /// Starts Prometheus for one release. The rules are as rendered, except for shorter `for` durations.
    pub fn start(release: &Release) -> Result<Self> {
        let world = &release.world;
        let programs = world.tools.prometheus.as_ref().context("the scenario does not say that it needs Prometheus")?;
        let folder = world.scratch.folder("prometheus")?;
        let rules = rules(&release.objects)?;
        check(programs, &folder, &rules)?;
        let rules = in_a_hurry(rules)?;
        std::fs::write(folder.join("rules.json"), rules.to_string())?;
        let (client, scratch) = (world.client().clone(), world.scratch.clone());
        let server = Server::start(move |path| match path.strip_prefix("/pods/") {
            Some(namespace) => Ok(("application/json", discovery::targets(&client, namespace)?.to_string())),
            None => Ok(("text/plain; version=0.0.4", claims::metrics(&client, &scratch)?)),
        })?;
        let mut jobs = scrape::jobs(&release.objects, server.address)?;
        let kubelet = json!([{"targets": [server.address.to_string()]}]);
        jobs.push(json!({"job_name": "kubelet", "honor_labels": true, "static_configs": kubelet}));
        let config = json!({
            "global": {"evaluation_interval": "1s", "scrape_interval": "3s", "scrape_timeout": "3s"},
            "rule_files": ["rules.json"],
            "scrape_configs": jobs,
        });
        std::fs::write(folder.join("prometheus.json"), config.to_string())?;
        let mut command = Command::new(programs.join("prometheus"));
        command.current_dir(&folder).args(["--config.file=prometheus.json", "--log.level=warn"]);
        command.arg("--storage.tsdb.path=data").arg(format!("--web.listen-address={ADDRESS}"));
        let mut daemon = Daemon::start("prometheus", &mut command, &folder.join("log"))?;
        let agent: Agent = Agent::config_builder().http_status_as_error(false).build().into();
        wait_for("ready Prometheus", Duration::from_secs(30), || {
            daemon.check()?;
            let answer = agent.get(format!("http://{ADDRESS}/-/ready")).call();
            Ok(answer.is_ok_and(|answer| answer.status().is_success()).then_some(()))
        })?;
        Ok(Self { agent, _daemon: daemon, _server: server })
    }

    /// Runs an instant query, and returns each series with its value.
    pub fn query(&self, query: &str) -> Result<Vec<Value>> {
        let request = self.agent.get(format!("http://{ADDRESS}/api/v1/query")).query("query", query);
        let answer = answer(request.call()?).with_context(|| query.to_owned())?;
        Ok(answer["result"].as_array().cloned().unwrap_or_default())
    }

    /// Returns the firing alerts.
    pub fn firing(&self) -> Result<BTreeSet<Firing>> {
        let answer = answer(self.agent.get(format!("http://{ADDRESS}/api/v1/alerts")).call()?)?;
        let alerts = answer["alerts"].as_array().context("no list of alerts")?;
        let text = |alert: &Value, pointer: &str| {
            alert.pointer(pointer).and_then(Value::as_str).map(str::to_owned).with_context(|| format!("no {pointer}"))
        };
        let firing = alerts.iter().filter(|alert| alert["state"] == "firing").map(|alert| {
            Ok(Firing {
                name: text(alert, "/labels/alertname")?,
                severity: text(alert, "/labels/severity")?,
                summary: text(alert, "/annotations/summary")?,
            })
        });
        firing.collect()
    }
}

fn answer(mut response: ureq::http::Response<ureq::Body>) -> Result<Value> {
    let mut answer: Value = response.body_mut().read_json().context("Prometheus answered no JSON")?;
    ensure!(answer["status"] == "success", "Prometheus refuses: {}", answer["error"]);
    Ok(answer["data"].take())
}

/// Returns the rendered `PrometheusRule` in the format of a Prometheus rule file.
pub fn rules(objects: &[Value]) -> Result<Value> {
    let rules = objects.iter().find(|object| object["kind"] == "PrometheusRule");
    Ok(rules.context("no PrometheusRule was rendered")?["spec"].clone())
}

/// Validates the rules with `promtool`.
fn check(programs: &Path, folder: &Path, rules: &Value) -> Result<()> {
    let file: PathBuf = folder.join("rendered.json");
    std::fs::write(&file, rules.to_string())?;
    process::output(Command::new(programs.join("promtool")).args(["check", "rules"]).arg(&file)).map(drop)
}

fn in_a_hurry(mut rules: Value) -> Result<Value> {
    for group in rules["groups"].as_array_mut().context("rules without groups")? {
        for rule in group["rules"].as_array_mut().context("a group without rules")? {
            let lasts = rule["for"].as_str().context("a rule without patience")?;
            let (number, unit) = lasts.split_at(lasts.len() - 1);
            let seconds = number.parse::<u32>()? * if unit == "m" { 60 } else { 1 };
            rule["for"] = json!(format!("{}s", seconds / FASTER));
        }
    }
    Ok(rules)
}
