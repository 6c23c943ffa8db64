//! Runs the unmodified sample clients of `rmq client`, inside and outside the cluster.

use std::os::unix::fs::chown;
use std::sync::PoisonError;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::json;

use super::authority::Authority;
use super::faults;
use super::harness::{GROUP, Harness, THREE_NODES, await_groups, smoke_test_passes};
use super::traffic::create_topic;
use super::{Extent, ROCKETMQ_5, Scenario};
use crate::kubelet::client_container::{self, ClientConfig};
use crate::manifest;
use crate::network::dns::resolv_conf;
use crate::parallel;
use crate::process::output;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::tools::{SampleClient, Tool};

pub const BY_NAME: Scenario = Scenario {
    name: "clients",
    about: "the Java, Spring and Go sample clients work externally with hosts entries, and in another namespace with a \
            merged Corefile",
    extent: Extent::All,
    tools: &[Tool::Clients],
    run: by_name,
};

pub const BY_ADDRESS: Scenario = Scenario {
    name: "clients-by-address",
    about: "the sample clients work with node addresses, without hosts entries or CoreDNS changes",
    extent: Extent::All,
    tools: &[ROCKETMQ_5, Tool::Clients],
    run: by_address,
};

pub const TOUR: Scenario = Scenario {
    name: "tour",
    about: "each mode on 5.5.0: the smoke test, the toolbox, and the sample clients with hosts entries and a merged \
            Corefile",
    extent: Extent::All,
    tools: &[ROCKETMQ_5, Tool::Clients],
    run: tour,
};

/// Each RocketMQ 5 mode with its number of brokers per group.
const MODES: [(&str, usize); 3] = [("controller", 3), ("replicated", 3), ("standalone", 1)];

const LANGUAGES: [&str; 3] = ["java", "spring", "go"];
pub(super) const LOCATIONS: [Location; 2] = [Location::OtherNamespace, Location::Outside];
pub(super) const TOPIC_TIMEOUT: Duration = Duration::from_mins(1);
/// The time limit of a sample client in seconds. A client that is expected to fail has a shorter limit.
const TIME_LIMIT_SECONDS: u32 = 90;
const FAILURE_LIMIT_SECONDS: u32 = 8;
/// The number of attempts for a client that must succeed. On a busy machine, a first request can exceed the 3 s timeout
/// of RocketMQ's client. A wrong address fails on every attempt.
const MAX_ATTEMPTS: usize = 5;

/// Where a sample client runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Location {
    /// In a Pod of an unrelated namespace.
    OtherNamespace,
    /// On the external network.
    Outside,
}

impl Location {
    fn as_str(self) -> &'static str {
        match self {
            Self::OtherNamespace => "other-namespace",
            Self::Outside => "outside",
        }
    }
}

/// The settings for one run of the sample programs that `rmq client` generates for an example values file.
pub(super) struct SampleRun<'a> {
    pub(super) release: &'a Release,
    pub(super) example: &'a str,
    /// The /etc/hosts lines of external clients.
    pub(super) hosts: String,
    /// A unique name for the run.
    pub(super) run: &'static str,
    /// The ACL user name and password.
    pub(super) account: Option<(&'static str, &'static str)>,
    /// The CA that the clients trust, if TLS is enabled.
    pub(super) authority: Option<&'a Authority>,
}

fn by_name(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let samples = |hosts: &str, run| SampleRun {
        release,
        example: "three-nodes",
        hosts: hosts.to_owned(),
        run,
        account: None,
        authority: None,
    };
    Assertion::OutsideSends.attribute(check_diagram(release, "works once 3 names resolve"))?;
    let bare = samples("", "bare");
    let failed = parallel::try_map(LOCATIONS, |location| bare.fails("go", location));
    Assertion::DnsName.attribute(failed)?;
    let hosts = run_rmq(release, "hosts", &[], "")?;
    let before = release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
    merge(release, &before, &["--strategy", "hosts"])?;
    run_all_clients(&samples(&hosts, "first"))?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    log_progress(&format!("kill -9 {}", pod.name));
    pod.block_restart();
    pod.kill();
    faults::await_failover(release, GROUP, &leader)?;
    run_all_clients(&samples(&hosts, "second"))?;
    pod.allow_restart();
    faults::await_healthy(release, GROUP, 3)?;
    wrong_port(&samples(&hosts, "wrong-port"))?;
    let merged = release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
    let after = merge(release, &merged, &["--remove"])?;
    Assertion::Unchanged.check(after == before, || "the Corefile is not what it was".to_owned())
}

fn by_address(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = harness.install_dedicated("mq", &["-f", "examples/by-address.yaml"], measured)?;
    let samples = |run| SampleRun {
        release: &release,
        example: "by-address",
        hosts: String::new(),
        run,
        account: None,
        authority: None,
    };
    Assertion::OutsideSends.attribute(check_diagram(&release, "works;"))?;
    run_all_clients(&samples("first"))?;
    let pod = faults::kill_leader(&release, GROUP)?;
    run_all_clients(&samples("second"))?;
    pod.allow_restart();
    harness.delete_release(&release)
}

fn tour(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    for (mode, members) in MODES {
        let setting = format!("mode={mode},version=5.5.0,metrics.exporter=null");
        let arguments = [THREE_NODES, &["--set", &setting]].concat();
        let release = Assertion::ApiServer.attribute(Release::install(&harness.testbed, "mq", &arguments))?;
        await_groups(&release, &[GROUP], members, measured)?;
        smoke_test_passes(&release)?;
        let toolbox = release.pods("toolbox");
        Assertion::Ready
            .check(toolbox.iter().any(|pod| pod.snapshot().is_ready), || "no toolbox is ready".to_owned())?;
        let hosts = run_rmq(&release, "hosts", &[], "")?;
        let before = release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
        let merged = merge(&release, &before, &["--strategy", "hosts"])?;
        run_all_clients(&SampleRun {
            release: &release,
            example: &format!("three-nodes-{mode}"),
            hosts,
            run: mode,
            account: None,
            authority: None,
        })?;
        merge(&release, &merged, &["--remove"])?;
        log_progress(&format!("{mode}: everything leads into it"));
        harness.delete_release(&release)?;
    }
    Ok(())
}

/// Fails unless the SVG diagram of `rmq addresses` shows `verdict` for external clients and for other namespaces.
fn check_diagram(release: &Release, verdict: &str) -> Result<()> {
    let map = run_rmq(release, "addresses", &["-o", "svg"], "")?;
    for location in ["Outside Kubernetes", "In other namespaces"] {
        // The SVG's description separates the verdicts with semicolons, but the last verdict ends at `</desc>`.
        let is_shown = map.replace("</desc>", ";").contains(&format!("{location}: {verdict}"));
        ensure!(is_shown, "the map does not say \"{location}: {verdict}\"");
    }
    Ok(())
}

/// Runs an `rmq` command with the release's values, and returns its stdout.
fn run_rmq(release: &Release, command: &str, more: &[&str], stdin: &str) -> Result<String> {
    let args = command.split(' ').chain(["-n", &release.namespace]);
    let values = release.arguments().iter().map(String::as_str);
    let args: Vec<&str> = args.chain(values).chain(more.iter().copied()).collect();
    manifest::run_rmq(&release.testbed.tools, &args, stdin)
}

/// Runs `rmq coredns merge` on a Corefile, loads the result into the running CoreDNS, and returns it.
fn merge(release: &Release, corefile: &str, more: &[&str]) -> Result<String> {
    let more: Vec<&str> = more.iter().copied().chain(["-"]).collect();
    let merged = run_rmq(release, "coredns merge", &more, corefile)?;
    Assertion::DnsName
        .attribute(release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).replace(&merged))?;
    Ok(merged)
}

/// Runs every sample client, externally and in another namespace. Each client must consume the messages it produced.
fn run_all_clients(samples: &SampleRun) -> Result<()> {
    let topic = create_topic(samples.release, GROUP, TOPIC_TIMEOUT)?;
    let runs = LOCATIONS.into_iter().flat_map(|location| LANGUAGES.map(|language| (language, location)));
    let results = parallel::try_map(runs, |(language, location)| {
        let sends = if location == Location::Outside { Assertion::OutsideSends } else { Assertion::InsideSends };
        sends.attribute(samples.succeeds(language, location, &topic))
    });
    results.map(drop)
}

/// Checks that external clients fail if the master's node port differs from the port that it advertises.
fn wrong_port(samples: &SampleRun) -> Result<()> {
    let release = samples.release;
    let (_, leader) = faults::leader(release, GROUP)?;
    let client = release.testbed.client();
    let service = client.get("v1", "Service", Some(&release.namespace), &leader.name)?;
    let ports = |offset: i64| -> Result<serde_json::Value> {
        let ports = service["spec"]["ports"].as_array().context("a Service without ports")?;
        let moved = ports.iter().map(|port| {
            let mut port = port.clone();
            port["nodePort"] = json!(port["nodePort"].as_i64().unwrap_or_default() + offset);
            port
        });
        Ok(json!({"spec": {"ports": moved.collect::<Vec<_>>()}}))
    };
    client.patch(&service, "", &ports(1000)?)?;
    let failed = samples.fails("go", Location::Outside);
    client.patch(&service, "", &ports(0)?)?;
    Assertion::OutsideSends.attribute(failed)
}

/// Returns true if the client exited with code 1, as opposed to being missing or killed.
fn is_client_error(error: &anyhow::Error) -> bool {
    format!("{error:#}").contains("exit status: 1\n")
}

impl SampleRun<'_> {
    /// Runs a sample client, which must consume the messages that it produced.
    pub(super) fn succeeds(&self, language: &str, location: Location, topic: &str) -> Result<()> {
        let mut number = 1;
        let printed = loop {
            match self.run(&format!("{}{number}", self.run), language, location, topic, TIME_LIMIT_SECONDS) {
                Err(error) if number < MAX_ATTEMPTS && is_client_error(&error) => {
                    log_progress(&format!("{language} {}: once more, after {error}", location.as_str()));
                }
                result => break result?,
            }
            number += 1;
        };
        ensure!(printed.contains("received 100"), "the {language} client {} printed:\n{printed}", location.as_str());
        log_progress(&format!("{language} {}: 100 of 100 ({})", location.as_str(), self.run));
        Ok(())
    }

    /// Runs a sample client on a new topic. It must exit with an error.
    fn fails(&self, language: &str, location: Location) -> Result<()> {
        let topic = create_topic(self.release, GROUP, TOPIC_TIMEOUT)?;
        self.is_rejected_from(language, location, &topic)
    }

    /// Runs a sample client in another namespace. It must exit with an error.
    pub(super) fn is_rejected(&self, language: &str, topic: &str) -> Result<()> {
        self.is_rejected_from(language, Location::OtherNamespace, topic)
    }

    pub(super) fn is_rejected_from(&self, language: &str, location: Location, topic: &str) -> Result<()> {
        match self.run(self.run, language, location, topic, FAILURE_LIMIT_SECONDS) {
            Ok(printed) => bail!("the {language} client {} must fail, and printed:\n{printed}", location.as_str()),
            Err(error) if is_client_error(&error) => Ok(()),
            Err(error) => Err(error.context("the client must fail by itself")),
        }
    }

    /// Fails unless the built client's source equals what `rmq client` prints for this release.
    fn check_source(&self, language: &str, location: Location, program: &SampleClient) -> Result<()> {
        let dir = program.folders.first().context("a program without a folder")?;
        let file = match language {
            "java" | "java-grpc" => "Client.java",
            "spring" => "application.yml",
            "python" => "client.py",
            "node" => "client.js",
            _ => "main.go",
        };
        let printed =
            run_rmq(self.release, "client", &["--lang", language, "--from", location.as_str(), "--file", file], "")?;
        let built = std::fs::read_to_string(dir.join(file))?;
        ensure!(printed == built, "{file} was built for another cluster");
        Ok(())
    }

    fn run(&self, run: &str, language: &str, location: Location, topic: &str, limit: u32) -> Result<String> {
        let testbed = &self.release.testbed;
        let key = format!("{}/{}/{language}", self.example, location.as_str());
        let program = testbed.tools.clients.get(&key).with_context(|| format!("no client {key}"))?;
        self.check_source(language, location, program)?;
        let name = format!("{run}-{language}-{}", if location == Location::Outside { "out" } else { "in" });
        let home = testbed.scratch.dir(&format!("clients/{name}"))?;
        chown(&home, Some(client_container::USER), Some(client_container::USER))?;
        let authority = home.join("authority.crt").display().to_string();
        if let Some(ca) = self.authority {
            std::fs::write(&authority, ca.text()?)?;
        }
        let (namespace, host) = match location {
            Location::Outside => (testbed.network.outside().namespace(), None),
            Location::OtherNamespace => {
                let host = testbed.network.add_pod(&name)?;
                (host.namespace(), Some(host))
            }
        };
        let variable = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let config = ClientConfig {
            namespace: namespace.into(),
            hosts: if location == Location::Outside { self.hosts.clone() } else { String::new() },
            resolv_conf: host.as_ref().map(|_| resolv_conf("elsewhere")),
            mounts: program.folders.iter().cloned().chain([home.clone()]).collect(),
            variables: vec![
                variable("RMQ_TOPIC", topic),
                variable("RMQ_GROUP", &name),
                variable("RMQ_LIMIT", &limit.to_string()),
                variable("RMQ_ACCESS_KEY", self.account.map_or("", |(name, _)| name)),
                variable("RMQ_SECRET_KEY", self.account.map_or("", |(_, password)| password)),
                variable("RMQ_CA", &authority),
                variable("GRPC_DEFAULT_SSL_ROOTS_FILE_PATH", if self.authority.is_some() { &authority } else { "" }),
                variable("HOME", &home.display().to_string()),
                variable("JAVA_TOOL_OPTIONS", &format!("-Duser.home={} -XX:TieredStopAtLevel=1", home.display())),
            ],
        };
        let mut command =
            client_container::program(&testbed.tools, &testbed.scratch, &name, &config, &program.command_line)?;
        Ok(String::from_utf8_lossy(&output(&mut command)?).into_owned())
    }
}
