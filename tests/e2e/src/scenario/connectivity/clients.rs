//! Runs the unmodified sample clients of `rmq client`, inside and outside the cluster.

use std::os::unix::fs::chown;
use std::sync::PoisonError;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::json;

use crate::kubelet::client_container::{self, ClientConfig};
use crate::manifest;
use crate::network::dns::resolv_conf;
use crate::parallel;
use crate::process::capture_stdout;
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::authority::CertificateAuthority;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, Harness, THREE_NODES_ARGS, await_groups, check_smoke_test};
use crate::scenario::traffic::create_topic;
use crate::scenario::{ROCKETMQ_5, Scenario};
use crate::tools::{SampleClient, Tool};

pub const BY_NAME: Scenario = Scenario {
    name: "clients",
    description: "the Java, Spring and Go sample clients work externally with hosts entries, and in another namespace with a \
            merged Corefile",
    tools: &[Tool::Clients],
    run: run_with_host_names,
};

pub const BY_ADDRESS: Scenario = Scenario {
    name: "clients-by-address",
    description: "the sample clients work with node addresses, without hosts entries or CoreDNS changes",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run: run_with_node_addresses,
};

pub const EACH_MODE: Scenario = Scenario {
    name: "tour",
    description: "each mode on 5.5.0: the smoke test, the toolbox, and the sample clients with hosts entries and a merged \
            Corefile",
    tools: &[ROCKETMQ_5, Tool::Clients],
    run: run_in_each_mode,
};

/// Each RocketMQ 5 mode with its number of brokers per group.
const BROKERS_PER_MODE: [(&str, usize); 3] = [("controller", 3), ("replicated", 3), ("standalone", 1)];

const LANGUAGES: [&str; 3] = ["java", "spring", "go"];
pub const CLIENT_LOCATIONS: [Location; 2] = [Location::OtherNamespace, Location::External];
/// The timeout for creating a test topic.
pub const TOPIC_TIMEOUT: Duration = Duration::from_mins(1);
/// The time limit, in seconds, of a sample client that is expected to succeed.
const TIME_LIMIT_SECONDS: u32 = 90;
/// The time limit of a sample client that is expected to fail.
const EXPECTED_FAILURE_TIMEOUT_SECONDS: u32 = 8;
/// The number of attempts for a client that must succeed. On a busy machine, a first request can exceed the 3 s timeout
/// of RocketMQ's client. A wrong address fails on every attempt.
const MAX_ATTEMPTS: usize = 5;

/// Where a sample client runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Location {
    /// In a Pod of an unrelated namespace.
    OtherNamespace,
    /// On the external network.
    External,
}

impl Location {
    /// Returns the value for `rmq client --from`.
    fn as_str(self) -> &'static str {
        match self {
            Self::OtherNamespace => "other-namespace",
            Self::External => "outside",
        }
    }
}

/// The settings for one run of the sample clients. `rmq client` generates these programs from an example values file.
pub struct SampleClientRun<'a> {
    pub release: &'a Release,
    pub example: &'a str,
    /// The /etc/hosts lines of external clients.
    pub hosts: String,
    /// A unique name for the run.
    pub run_name: &'static str,
    /// The ACL user name and password. The default is the generated user `app`.
    pub credentials: Option<(&'static str, &'static str)>,
    /// The CA that the clients trust, if TLS is enabled.
    pub authority: Option<&'a CertificateAuthority>,
}

/// Runs the sample clients against brokers that advertise host names, before and after a failover.
fn run_with_host_names(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let release = harness.shared_cluster(measured)?;
    let clients = |hosts: &str, run_name| SampleClientRun {
        release,
        example: "three-nodes",
        hosts: hosts.to_owned(),
        run_name,
        credentials: None,
        authority: None,
    };
    Assertion::ExternalSends.label_error(check_address_diagram(release, "works once 3 names resolve"))?;
    // Without hosts entries or a merged Corefile, the brokers' names do not resolve, so the clients must fail.
    let unconfigured = clients("", "bare");
    let rejections = parallel::try_map(CLIENT_LOCATIONS, |location| unconfigured.expect_failure("go", location));
    Assertion::DnsName.label_error(rejections)?;
    let hosts = run_rmq(release, "hosts", &[], "")?;
    let before = current_corefile(release)?;
    merge_and_load_corefile(release, &before, &["--strategy", "hosts"])?;
    run_all_clients(&clients(&hosts, "first"))?;
    let pod = faults::kill_master(release, BROKER_GROUP)?;
    run_all_clients(&clients(&hosts, "second"))?;
    pod.allow_restart();
    faults::await_full_group(release)?;
    check_wrong_port_fails(&clients(&hosts, "wrong-port"))?;
    let merged = current_corefile(release)?;
    let after = merge_and_load_corefile(release, &merged, &["--remove"])?;
    Assertion::Unchanged.check(after == before, || "the Corefile is not what it was".to_owned())
}

/// Runs the sample clients against brokers that advertise node addresses, before and after a failover.
fn run_with_node_addresses(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = harness.install_dedicated_cluster("mq", &["-f", "examples/by-address.yaml"], measured)?;
    let clients = |run_name| SampleClientRun {
        release: &release,
        example: "by-address",
        hosts: String::new(),
        run_name,
        credentials: None,
        authority: None,
    };
    Assertion::ExternalSends.label_error(check_address_diagram(&release, "works;"))?;
    run_all_clients(&clients("first"))?;
    let pod = faults::kill_master(&release, BROKER_GROUP)?;
    run_all_clients(&clients("second"))?;
    pod.allow_restart();
    harness.delete_release(&release)
}

/// Installs RocketMQ 5.5.0 in each mode, and checks the smoke test, the toolbox and the sample clients.
fn run_in_each_mode(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    for (mode, broker_count) in BROKERS_PER_MODE {
        let setting = format!("mode={mode},version=5.5.0,metrics.exporter=null,acl=null");
        let arguments = [THREE_NODES_ARGS, &["--set", &setting]].concat();
        let release = Assertion::ApiServer.label_error(Release::install(&harness.testbed, "mq", &arguments))?;
        await_groups(&release, &[BROKER_GROUP], broker_count, measured)?;
        check_smoke_test(&release)?;
        let toolbox = release.pods("toolbox");
        Assertion::Ready
            .check(toolbox.iter().any(|pod| pod.snapshot().is_ready), || "no toolbox is ready".to_owned())?;
        let hosts = run_rmq(&release, "hosts", &[], "")?;
        let before = current_corefile(&release)?;
        let merged = merge_and_load_corefile(&release, &before, &["--strategy", "hosts"])?;
        run_all_clients(&SampleClientRun {
            release: &release,
            example: &format!("three-nodes-{mode}"),
            hosts,
            run_name: mode,
            credentials: None,
            authority: None,
        })?;
        merge_and_load_corefile(&release, &merged, &["--remove"])?;
        log_progress(&format!("{mode}: everything leads into it"));
        harness.delete_release(&release)?;
    }
    Ok(())
}

/// Fails unless the diagram of `rmq addresses` shows `expected_status` for external clients and other namespaces.
fn check_address_diagram(release: &Release, expected_status: &str) -> Result<()> {
    let svg = run_rmq(release, "addresses", &["-o", "svg"], "")?;
    for location in ["Outside Kubernetes", "In other namespaces"] {
        // The SVG's description separates the verdicts with semicolons, but the last verdict ends at `</desc>`.
        let is_shown = svg.replace("</desc>", ";").contains(&format!("{location}: {expected_status}"));
        ensure!(is_shown, "the map does not say \"{location}: {expected_status}\"");
    }
    Ok(())
}

/// Runs an `rmq` command with the release's values, and returns its stdout.
fn run_rmq(release: &Release, command: &str, extra_args: &[&str], stdin: &str) -> Result<String> {
    let args = command.split(' ').chain(["-n", &release.namespace]);
    let values = release.render_arguments().iter().map(String::as_str);
    let args: Vec<&str> = args.chain(values).chain(extra_args.iter().copied()).collect();
    manifest::run_rmq(&release.testbed.tools, &args, stdin)
}

/// Returns the Corefile that the cluster DNS is running.
fn current_corefile(release: &Release) -> Result<String> {
    release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()
}

/// Runs `rmq coredns merge` on a Corefile, and loads the result into the running CoreDNS. Returns the merged Corefile.
fn merge_and_load_corefile(release: &Release, corefile: &str, extra_args: &[&str]) -> Result<String> {
    let extra_args: Vec<&str> = extra_args.iter().copied().chain(["-"]).collect();
    let merged = run_rmq(release, "coredns merge", &extra_args, corefile)?;
    let reload_result = release.testbed.dns.lock().unwrap_or_else(PoisonError::into_inner).replace_corefile(&merged);
    Assertion::DnsName.label_error(reload_result)?;
    Ok(merged)
}

/// Runs every sample client, externally and in another namespace. Each client must consume the messages it produced.
fn run_all_clients(clients: &SampleClientRun) -> Result<()> {
    let topic = create_topic(clients.release, BROKER_GROUP, TOPIC_TIMEOUT)?;
    let runs = CLIENT_LOCATIONS.into_iter().flat_map(|location| LANGUAGES.map(|language| (language, location)));
    let results = parallel::try_map(runs, |(language, location)| {
        let assertion =
            if location == Location::External { Assertion::ExternalSends } else { Assertion::InClusterSends };
        assertion.label_error(clients.expect_success(language, location, &topic))
    });
    results.map(drop)
}

/// Checks that external clients fail if the master's node port differs from the port that it advertises.
fn check_wrong_port_fails(clients: &SampleClientRun) -> Result<()> {
    let release = clients.release;
    let (_, master) = faults::await_master(release, BROKER_GROUP)?;
    let client = release.testbed.client();
    let service = client.get("v1", "Service", Some(&release.namespace), &master.name)?;
    let node_ports_patch = |offset: i64| -> Result<serde_json::Value> {
        let ports = service["spec"]["ports"].as_array().context("a Service without ports")?;
        let moved = ports.iter().map(|port| {
            let mut port = port.clone();
            port["nodePort"] = json!(port["nodePort"].as_i64().unwrap_or_default() + offset);
            port
        });
        Ok(json!({"spec": {"ports": moved.collect::<Vec<_>>()}}))
    };
    client.patch(&service, "", &node_ports_patch(1000)?)?;
    let check_result = clients.expect_failure("go", Location::External);
    // Restore the original node ports before reporting the result.
    client.patch(&service, "", &node_ports_patch(0)?)?;
    Assertion::ExternalSends.label_error(check_result)
}

/// Returns true if the client exited with code 1, as opposed to being missing or killed.
fn is_client_error(error: &anyhow::Error) -> bool {
    format!("{error:#}").contains("exit status: 1\n")
}

impl SampleClientRun<'_> {
    /// Runs a sample client, which must consume the messages that it produced.
    pub fn expect_success(&self, language: &str, location: Location, topic: &str) -> Result<()> {
        self.expect_success_on(language, location, Some(topic))
    }

    /// Like [`Self::expect_success`]. Without a `topic`, the client uses its default topic and consumer group.
    pub fn expect_success_on(&self, language: &str, location: Location, topic: Option<&str>) -> Result<()> {
        let mut attempt = 1;
        let printed = loop {
            match self.run(&format!("{}{attempt}", self.run_name), language, location, topic, TIME_LIMIT_SECONDS) {
                Err(error) if attempt < MAX_ATTEMPTS && is_client_error(&error) => {
                    log_progress(&format!("{language} {}: once more, after {error}", location.as_str()));
                }
                result => break result?,
            }
            attempt += 1;
        };
        // Each sample client sends 100 messages.
        ensure!(printed.contains("received 100"), "the {language} client {} printed:\n{printed}", location.as_str());
        log_progress(&format!("{language} {}: 100 of 100 ({})", location.as_str(), self.run_name));
        Ok(())
    }

    /// Runs a sample client on a new topic. It must exit with an error.
    fn expect_failure(&self, language: &str, location: Location) -> Result<()> {
        let topic = create_topic(self.release, BROKER_GROUP, TOPIC_TIMEOUT)?;
        self.expect_rejection_from(language, location, &topic)
    }

    /// Runs a sample client in another namespace. It must exit with an error.
    pub fn expect_rejection(&self, language: &str, topic: &str) -> Result<()> {
        self.expect_rejection_from(language, Location::OtherNamespace, topic)
    }

    /// Runs a sample client at `location`. It must exit with an error.
    pub fn expect_rejection_from(&self, language: &str, location: Location, topic: &str) -> Result<()> {
        match self.run(self.run_name, language, location, Some(topic), EXPECTED_FAILURE_TIMEOUT_SECONDS) {
            Ok(printed) => bail!("the {language} client {} must fail, and printed:\n{printed}", location.as_str()),
            Err(error) if is_client_error(&error) => Ok(()),
            Err(error) => Err(error.context("the client must fail by itself")),
        }
    }

    /// Fails unless the built client's source equals what `rmq client` prints for this release.
    fn check_source_matches_rmq(&self, language: &str, location: Location, program: &SampleClient) -> Result<()> {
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

    /// Runs a sample client in its own container, and returns its stdout.
    fn run(
        &self,
        run_name: &str,
        language: &str,
        location: Location,
        topic: Option<&str>,
        timeout_seconds: u32,
    ) -> Result<String> {
        let testbed = &self.release.testbed;
        let key = format!("{}/{}/{language}", self.example, location.as_str());
        let program = testbed.tools.clients.get(&key).with_context(|| format!("no client {key}"))?;
        self.check_source_matches_rmq(language, location, program)?;
        let name = format!("{run_name}-{language}-{}", if location == Location::External { "out" } else { "in" });
        let home = testbed.scratch.dir(&format!("clients/{name}"))?;
        chown(&home, Some(client_container::CLIENT_UID), Some(client_container::CLIENT_UID))?;
        let ca_file = home.join("authority.crt").display().to_string();
        if let Some(ca) = self.authority {
            std::fs::write(&ca_file, ca.certificate_pem()?)?;
        }
        let (netns_path, host) = match location {
            Location::External => (testbed.network.external_client().netns_path(), None),
            Location::OtherNamespace => {
                let host = testbed.network.add_pod(&name)?;
                (host.netns_path(), Some(host))
            }
        };
        let (access_key, secret_key) = self.credentials.unwrap_or(self.release.application_credentials()?.into());
        let variable = |key: &str, value: &str| (key.to_owned(), value.to_owned());
        let mut config = ClientConfig {
            netns_path: netns_path.into(),
            hosts: if location == Location::External { self.hosts.clone() } else { String::new() },
            resolv_conf: host.as_ref().map(|_| resolv_conf("elsewhere")),
            mounts: program.folders.iter().cloned().chain([home.clone()]).collect(),
            variables: vec![
                variable("RMQ_LIMIT", &timeout_seconds.to_string()),
                variable("RMQ_ACCESS_KEY", access_key),
                variable("RMQ_SECRET_KEY", secret_key),
                variable("RMQ_CA", &ca_file),
                variable("GRPC_DEFAULT_SSL_ROOTS_FILE_PATH", if self.authority.is_some() { &ca_file } else { "" }),
                variable("HOME", &home.display().to_string()),
                variable("JAVA_TOOL_OPTIONS", &format!("-Duser.home={} -XX:TieredStopAtLevel=1", home.display())),
            ],
        };
        if let Some(topic) = topic {
            // Brokers create a group with this prefix on first use.
            config
                .variables
                .extend([variable("RMQ_TOPIC", topic), variable("RMQ_GROUP", &format!("rmq-sample-{name}"))]);
        }
        let mut command =
            client_container::program_command(&testbed.tools, &testbed.scratch, &name, &config, &program.command_line)?;
        Ok(String::from_utf8_lossy(&capture_stdout(&mut command)?).into_owned())
    }
}
