//! Runs the unmodified sample clients of `rmq client`, inside and outside the cluster.

use std::os::unix::fs::chown;
use std::sync::PoisonError;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::json;

use super::authority::Authority;
use super::faults;
use super::stage::{GROUP, Stage, THREE_NODES, boot_groups, message_is_read};
use super::traffic::create_topic;
use super::{Extent, FIVE, Scenario};
use crate::kubelet::client_container::{self, Place};
use crate::manifest;
use crate::network::dns::resolv_conf;
use crate::process::output;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::together;
use crate::tools::{Program, Tool};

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
    tools: &[FIVE, Tool::Clients],
    run: by_address,
};

pub const TOUR: Scenario = Scenario {
    name: "tour",
    about: "each mode on 5.5.0: the smoke test, the toolbox, and the sample clients with hosts entries and a merged \
            Corefile",
    extent: Extent::All,
    tools: &[FIVE, Tool::Clients],
    run: tour,
};

/// Each RocketMQ 5 mode with its number of brokers per group.
const MODES: [(&str, usize); 3] = [("controller", 3), ("replicated", 3), ("standalone", 1)];

const LANGUAGES: [&str; 3] = ["java", "spring", "go"];
pub(super) const POSITIONS: [From; 2] = [From::OtherNamespace, From::Outside];
pub(super) const TOPIC_KNOWN: Duration = Duration::from_mins(1);
/// The time limit of a sample client in seconds. A client that is expected to fail gets less.
const PATIENCE: u32 = 90;
const IMPATIENCE: u32 = 8;
/// The number of attempts for a client that must succeed. On a busy machine, a first request can exceed the 3 s timeout
/// of RocketMQ's client. A wrong address fails on every attempt.
const TRIES: usize = 5;

/// Where a sample client runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum From {
    /// In a Pod of an unrelated namespace.
    OtherNamespace,
    /// On the external network.
    Outside,
}

impl From {
    fn word(self) -> &'static str {
        match self {
            Self::OtherNamespace => "other-namespace",
            Self::Outside => "outside",
        }
    }
}

/// One run of the sample clients for an example.
pub(super) struct Printed<'a> {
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

fn by_name(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let release = stage.three_nodes(measured)?;
    let printed = |hosts: &str, run| Printed {
        release,
        example: "three-nodes",
        hosts: hosts.to_owned(),
        run,
        account: None,
        authority: None,
    };
    Assertion::OutsideSends.holds_if(on_the_map(release, "works once 3 names resolve"))?;
    let bare = printed("", "bare");
    let failed = together::each(POSITIONS, |from| bare.fails("go", from));
    Assertion::DnsName.holds_if(failed)?;
    let hosts = told(release, "hosts", &[], "")?;
    let before = release.world.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
    merge(release, &before, &["--strategy", "hosts"])?;
    all_arrive(&printed(&hosts, "first"))?;
    let (leader, pod) = faults::leader(release, GROUP)?;
    say(&format!("kill -9 {}", pod.name));
    pod.hold();
    pod.kill();
    faults::other_leader(release, GROUP, &leader)?;
    all_arrive(&printed(&hosts, "second"))?;
    pod.release();
    faults::whole(release, GROUP, 3)?;
    wrong_port(&printed(&hosts, "wrong-port"))?;
    let merged = release.world.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
    let after = merge(release, &merged, &["--remove"])?;
    Assertion::Unchanged.check(after == before, || "the Corefile is not what it was".to_owned())
}

fn by_address(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    // This example uses the same node ports as the shared cluster.
    let release = stage.own("mq", &["-f", "examples/by-address.yaml"], measured)?;
    let printed = |run| Printed {
        release: &release,
        example: "by-address",
        hosts: String::new(),
        run,
        account: None,
        authority: None,
    };
    Assertion::OutsideSends.holds_if(on_the_map(&release, "works;"))?;
    all_arrive(&printed("first"))?;
    let pod = faults::kill_leader(&release, GROUP)?;
    all_arrive(&printed("second"))?;
    pod.release();
    stage.end(&release)
}

fn tour(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    for (mode, members) in MODES {
        let setting = format!("mode={mode},version=5.5.0,metrics.exporter=null");
        let arguments = [THREE_NODES, &["--set", &setting]].concat();
        let release = Assertion::ApiServer.holds_if(Release::install(&stage.world, "mq", &arguments))?;
        boot_groups(&release, &[GROUP], members, measured)?;
        message_is_read(&release)?;
        let toolbox = release.pods("toolbox");
        Assertion::Ready.check(toolbox.iter().any(|pod| pod.view().is_ready), || "no toolbox is ready".to_owned())?;
        let hosts = told(&release, "hosts", &[], "")?;
        let before = release.world.dns.lock().unwrap_or_else(PoisonError::into_inner).corefile()?;
        let merged = merge(&release, &before, &["--strategy", "hosts"])?;
        all_arrive(&Printed {
            release: &release,
            example: &format!("three-nodes-{mode}"),
            hosts,
            run: mode,
            account: None,
            authority: None,
        })?;
        merge(&release, &merged, &["--remove"])?;
        say(&format!("{mode}: everything leads into it"));
        stage.end(&release)?;
    }
    Ok(())
}

/// Fails unless the diagram of `rmq addresses` gives this verdict for both client locations.
fn on_the_map(release: &Release, verdict: &str) -> Result<()> {
    let map = told(release, "addresses", &["-o", "svg"], "")?;
    for place in ["Outside Kubernetes", "In other namespaces"] {
        // The last verdict ends at `</desc>` instead of a semicolon.
        let is_said = map.replace("</desc>", ";").contains(&format!("{place}: {verdict}"));
        ensure!(is_said, "the map does not say \"{place}: {verdict}\"");
    }
    Ok(())
}

/// Runs an `rmq` command with the release's values, and returns its stdout.
fn told(release: &Release, command: &str, more: &[&str], stdin: &str) -> Result<String> {
    let words = command.split(' ').chain(["-n", &release.namespace]);
    let values = release.arguments().iter().map(String::as_str);
    let words: Vec<&str> = words.chain(values).chain(more.iter().copied()).collect();
    manifest::print(&release.world.tools, &words, stdin)
}

/// Runs `rmq coredns merge` on a Corefile, loads the result into the running CoreDNS, and returns it.
fn merge(release: &Release, corefile: &str, more: &[&str]) -> Result<String> {
    let more: Vec<&str> = more.iter().copied().chain(["-"]).collect();
    let merged = told(release, "coredns merge", &more, corefile)?;
    Assertion::DnsName.holds_if(release.world.dns.lock().unwrap_or_else(PoisonError::into_inner).replace(&merged))?;
    Ok(merged)
}

/// Runs every sample client in every location. Each must consume the messages that it produced.
fn all_arrive(printed: &Printed) -> Result<()> {
    let topic = create_topic(printed.release, GROUP, TOPIC_KNOWN)?;
    let runs = POSITIONS.into_iter().flat_map(|from| LANGUAGES.map(|language| (language, from)));
    let arrived = together::each(runs, |(language, from)| {
        let sends = if from == From::Outside { Assertion::OutsideSends } else { Assertion::InsideSends };
        sends.holds_if(printed.arrives(language, from, &topic))
    });
    arrived.map(drop)
}

/// Checks that external clients fail if the master's node port differs from the port that it advertises.
fn wrong_port(printed: &Printed) -> Result<()> {
    let release = printed.release;
    let (_, leader) = faults::leader(release, GROUP)?;
    let client = release.world.client();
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
    let failed = printed.fails("go", From::Outside);
    client.patch(&service, "", &ports(0)?)?;
    Assertion::OutsideSends.holds_if(failed)
}

/// Returns true for exit code 1, as opposed to a missing or killed program.
fn has_failed_by_itself(error: &anyhow::Error) -> bool {
    format!("{error:#}").contains("exit status: 1\n")
}

impl Printed<'_> {
    /// Runs a sample client, which must consume the messages that it produced.
    pub(super) fn arrives(&self, language: &str, from: From, topic: &str) -> Result<()> {
        let mut number = 1;
        let printed = loop {
            match self.run(&format!("{}{number}", self.run), language, from, topic, PATIENCE) {
                Err(error) if number < TRIES && has_failed_by_itself(&error) => {
                    say(&format!("{language} {}: once more, after {error}", from.word()));
                }
                ended => break ended?,
            }
            number += 1;
        };
        ensure!(printed.contains("received 100"), "the {language} client {} printed:\n{printed}", from.word());
        say(&format!("{language} {}: 100 of 100 ({})", from.word(), self.run));
        Ok(())
    }

    /// Runs a sample client on a new topic. It must exit with an error.
    fn fails(&self, language: &str, from: From) -> Result<()> {
        let topic = create_topic(self.release, GROUP, TOPIC_KNOWN)?;
        self.is_refused_at(language, from, &topic)
    }

    /// Runs a sample client in another namespace. It must exit with an error.
    pub(super) fn is_refused(&self, language: &str, topic: &str) -> Result<()> {
        self.is_refused_at(language, From::OtherNamespace, topic)
    }

    pub(super) fn is_refused_at(&self, language: &str, from: From, topic: &str) -> Result<()> {
        match self.run(self.run, language, from, topic, IMPATIENCE) {
            Ok(printed) => bail!("the {language} client {} must fail, and printed:\n{printed}", from.word()),
            Err(error) if has_failed_by_itself(&error) => Ok(()),
            Err(error) => Err(error.context("the client must fail by itself")),
        }
    }

    /// Fails unless the built client's source equals what `rmq client` prints for this release.
    fn is_for_this_cluster(&self, language: &str, from: From, program: &Program) -> Result<()> {
        let folder = program.folders.first().context("a program without a folder")?;
        let file = match language {
            "java" | "java-grpc" => "Client.java",
            "spring" => "application.yml",
            "python" => "client.py",
            "node" => "client.js",
            _ => "main.go",
        };
        let printed = told(self.release, "client", &["--lang", language, "--from", from.word(), "--file", file], "")?;
        let built = std::fs::read_to_string(folder.join(file))?;
        ensure!(printed == built, "{file} was built for another cluster");
        Ok(())
    }

    fn run(&self, run: &str, language: &str, from: From, topic: &str, limit: u32) -> Result<String> {
        let world = &self.release.world;
        let key = format!("{}/{}/{language}", self.example, from.word());
        let program = world.tools.clients.get(&key).with_context(|| format!("no client {key}"))?;
        self.is_for_this_cluster(language, from, program)?;
        let name = format!("{run}-{language}-{}", if from == From::Outside { "out" } else { "in" });
        let home = world.scratch.folder(&format!("clients/{name}"))?;
        chown(&home, Some(client_container::USER), Some(client_container::USER))?;
        let authority = home.join("authority.crt").display().to_string();
        if let Some(known) = self.authority {
            std::fs::write(&authority, known.text()?)?;
        }
        let (namespace, host) = match from {
            From::Outside => (world.network.outside().namespace(), None),
            From::OtherNamespace => {
                let host = world.network.add_pod(&name)?;
                (host.namespace(), Some(host))
            }
        };
        let variable = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let place = Place {
            namespace: namespace.into(),
            hosts: if from == From::Outside { self.hosts.clone() } else { String::new() },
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
            client_container::program(&world.tools, &world.scratch, &name, &place, &program.command_line)?;
        Ok(String::from_utf8_lossy(&output(&mut command)?).into_owned())
    }
}
