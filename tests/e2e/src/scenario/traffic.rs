//! A client that produces and consumes while faults are injected.

use std::os::unix::fs::chown;
use std::path::{Path, PathBuf};
use std::slice;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};

use crate::kubelet::client_container;
use crate::network::Host;
use crate::process::wait_for;
use crate::progress::say;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::{FaultMeasured, Measured, Seconds};
use crate::rocketmq::audit::audit;
use crate::rocketmq::driver::replies::Sent;
use crate::rocketmq::driver::{Driver, Options};
use crate::rocketmq::ledger::gaps::{Fault, gaps, longest};
use crate::rocketmq::ledger::{self};
use crate::rocketmq::topics::{self, New};

/// The minimum number of acknowledged messages before and after each fault.
pub const ENOUGH: u64 = 500;

/// The longest allowed interval without an acknowledgement.
pub const LONGEST_GAP: Duration = Duration::from_mins(1);

/// The limit for an external client when the master's node fails. The gap is usually 12 s, but has reached 59 s.
pub const LONGEST_GAP_OUTSIDE: Duration = Duration::from_secs(90);

/// The time for [`MIN_MESSAGES`]: eight messages per second. Starting servers use most of the two cores.
const SLOWEST: Duration = Duration::from_mins(1);

/// About 150 messages per second: enough to detect a loss, and light enough for two cores.
const PAUSE: Duration = Duration::from_millis(5);

/// The route refresh interval of the sample clients. The library's default of 30 s makes gaps up to 29 s longer.
const POLL: Duration = Duration::from_secs(1);
const POLL_OF_LIBRARY: Duration = Duration::from_secs(30);

const TOPIC_KNOWN: Duration = Duration::from_mins(1);
/// A new master may still be rebuilding its consume queues, and consumers refresh routes only periodically.
const PATIENCE: Duration = Duration::from_mins(1);

/// A master that accepts messages makes them readable within this time.
const DISPATCHED: Duration = Duration::from_secs(10);

/// The network location and settings of a client.
#[derive(Clone, Debug)]
pub enum From {
    /// A Pod in the release's namespace.
    Inside,
    /// An existing in-cluster application with the library's default settings.
    Old {
        /// `host:port;host:port`.
        name_servers: String,
        /// The ACL user name and password. An empty name disables authentication.
        account: [&'static str; 2],
    },
    /// A Pod in the release's namespace, with ACL and TLS.
    Signed {
        /// The ACL user name and password.
        account: [&'static str; 2],
        /// The trusted CA certificates.
        authorities: String,
    },
    /// A client on the external network.
    Outside {
        /// `host:port;host:port`.
        name_servers: String,
        /// Lines for /etc/hosts.
        hosts: String,
    },
}

impl From {
    /// Returns a client Pod with the library's default settings that uses the cluster's name servers.
    pub fn with_defaults(release: &Release) -> Self {
        Self::Old { name_servers: name_servers_inside(release), account: ["", ""] }
    }
}

/// A running test client with its topic.
pub struct Traffic<'a> {
    release: &'a Release,
    driver: Driver,
    topic: String,
    /// The longest allowed interval without an acknowledgement.
    pub longest_gap: Duration,
    /// How many acknowledged messages may be lost.
    pub may_lose: usize,
    faults: Vec<Fault>,
    /// A broker group and a consumer offset that it must still have at the end.
    kept: Option<(String, New)>,
    /// The network endpoint of an in-cluster client.
    host: Option<Arc<Host>>,
}

impl<'a> Traffic<'a> {
    /// Creates a topic on a broker group, and starts producing and consuming.
    pub fn start(release: &'a Release, group: &str, from: &From) -> Result<Self> {
        Self::connect(release, group, from)?.begin()
    }

    /// Starts producing and consuming.
    pub fn begin(self) -> Result<Self> {
        self.driver.consume(&self.topic, &readers(&self.topic))?;
        self.driver.produce(&self.topic, PAUSE, None)?;
        Ok(self)
    }

    /// Creates a topic and starts an idle client.
    pub fn connect(release: &'a Release, group: &str, from: &From) -> Result<Self> {
        Self::join(release, &create_topic(release, group, TOPIC_KNOWN)?, from)
    }

    /// Starts an idle client for an existing topic.
    pub fn join(release: &'a Release, topic: &str, from: &From) -> Result<Self> {
        let (driver, host) = start_driver(release, from, &unused("client"))?;
        Ok(Self {
            release,
            driver,
            topic: topic.to_owned(),
            longest_gap: LONGEST_GAP,
            may_lose: 0,
            faults: Vec::new(),
            kept: None,
            host,
        })
    }

    pub fn driver(&self) -> &Driver {
        &self.driver
    }

    /// Returns the network of a client inside the cluster.
    pub fn host(&self) -> Result<Arc<Host>> {
        self.host.clone().context("an external client has no Pod")
    }

    pub fn topic(&self) -> &str {
        &self.topic
    }

    /// Sends until one message is acknowledged. On a busy machine, a client's first send can outlast its timeout.
    pub fn await_first_message(&self) -> Result<()> {
        wait_for("first message", PATIENCE, || {
            Ok((self.driver.send(&self.topic, 1, Duration::ZERO, PATIENCE)?.acknowledged > 0).then_some(()))
        })
    }

    /// Waits until [`MIN_MESSAGES`] more messages are acknowledged.
    pub fn flows(&self) -> Result<()> {
        self.flows_within(self.longest_gap)
    }

    /// Like [`Self::await_progress`], but the first acknowledgement must arrive within `limit`.
    pub fn flows_within(&self, limit: Duration) -> Result<()> {
        let now = SystemTime::now();
        let first = self.driver.wait_for_acknowledged(&self.topic, now, 1, limit);
        Assertion::Gap.holds_if(first)?;
        let all = self.driver.wait_for_acknowledged(&self.topic, now, ENOUGH, SLOWEST);
        Assertion::Rate.holds_if(all).map(drop)
    }

    /// Waits until every broker of the group has the topic and the committed offset, even after losing its store.
    pub fn topic_is_known(&self, group: &str) -> Result<()> {
        if let Some((_, position)) = &self.kept {
            let new = slice::from_ref(position);
            let known = self.release.cluster(|cluster| topics::create(cluster, group, new, TOPIC_KNOWN));
            Assertion::PositionsKept.holds_if(known)?;
        }
        make_known(self.release, group, slice::from_ref(&self.topic), TOPIC_KNOWN)
    }

    /// Commits an offset for an idle consumer group, and waits until it is replicated to every broker.
    ///
    /// Another consumer must be running: RocketMQ 5.5.0 replicates offsets itself until the first consumer pulls.
    pub fn position_is_left(&mut self, group: &str) -> Result<()> {
        let consumers = format!("{}-resting", self.topic);
        let position = New::position(&self.topic, &consumers);
        let new = [New::consumers(&consumers), position.clone()];
        let known = self.release.cluster(|cluster| topics::create(cluster, group, &new, TOPIC_KNOWN));
        self.kept = Some((group.to_owned(), position));
        Assertion::PositionsKept.holds_if(known)
    }

    /// Starts a consumer and waits until it has received `count` messages.
    pub fn reads(&self, count: u32) -> Result<()> {
        let group = readers(&self.topic);
        self.driver.consume(&self.topic, &group)?;
        Assertion::NothingLost.holds_if(self.driver.wait_for_received(&self.topic, &group, count.into(), PATIENCE))
    }

    /// Sleeps, and returns how many messages were acknowledged meanwhile.
    pub fn rests(&self, time: Duration) -> Result<u64> {
        let now = SystemTime::now();
        std::thread::sleep(time);
        Ok(self.driver.acknowledged_since(&self.topic, now)?.acknowledged)
    }

    /// Stops producing for some time, and then resumes.
    pub fn pause(&self, time: Duration) -> Result<()> {
        self.driver.stop_producing(&self.topic)?;
        std::thread::sleep(time);
        self.driver.produce(&self.topic, PAUSE, None).map(drop)
    }

    /// Describes the failed sends so far.
    pub fn errors(&self) -> Result<String> {
        let sent = self.driver.status()?.producing.remove(&self.topic);
        Ok(sent.context("nobody sends")?.errors_text())
    }

    /// Starts `senders` producers at full speed, each on a new topic, and returns the topics.
    pub fn load(&self, group: &str, senders: usize) -> Result<Vec<String>> {
        let topics: Vec<String> = (0..senders).map(|_| unused("e2e-topic")).collect();
        make_known(self.release, group, &topics, TOPIC_KNOWN)?;
        for topic in &topics {
            self.driver.produce(topic, Duration::ZERO, None)?;
        }
        Ok(topics)
    }

    /// Stops the load, checks that no acknowledged message is lost, and returns their number.
    ///
    /// The group must be accepting messages.
    pub fn end_load(&self, topics: &[String]) -> Result<u64> {
        let sent: Vec<Sent> = topics.iter().map(|topic| self.driver.stop_producing(topic)).collect::<Result<_>>()?;
        let mut lost = Vec::new();
        for (topic, sent) in topics.iter().zip(&sent) {
            let account = audit(&self.driver, topic, slice::from_ref(&sent.file), DISPATCHED)?.account;
            lost.extend((!account.lost.is_empty()).then(|| account.lost_text()));
        }
        Assertion::NothingLost.check(lost.is_empty(), || lost.join("\n"))?;
        Ok(sent.iter().map(|sent| sent.acknowledged).sum())
    }

    /// Records that a fault is being injected now.
    pub fn fault(&mut self, name: &str) -> Result<()> {
        say(name);
        self.faults.push(Fault { name: name.to_owned(), at: milliseconds(SystemTime::now())? });
        Ok(())
    }

    /// Stops producing, records the gaps, and verifies that all acknowledged messages can be read.
    pub fn settle(self, measured: &mut Measured) -> Result<()> {
        let sent = self.driver.stop_producing(&self.topic)?;
        measured.rate = Some(sent.rate());
        let acknowledged: Vec<u64> = ledger::acknowledged(&sent.file)?.iter().map(|message| message.at).collect();
        let gap = longest(&acknowledged, sent.started_ms, sent.ended_ms).length();
        measured.longest_gap = Some(Seconds::from(gap));
        for (fault, gap) in self.faults.iter().zip(gaps(&acknowledged, sent.started_ms, sent.ended_ms, &self.faults)) {
            let gap = Seconds::from(gap.length());
            measured.faults.push(FaultMeasured { name: fault.name.clone(), gap });
        }
        self.account_for(&sent, measured)?;
        if let Some((group, position)) = &self.kept {
            let is_there = self.release.cluster(|cluster| position.is_there(cluster, group));
            let lost = || "consumers that rested would begin anew".to_owned();
            Assertion::PositionsKept.holds_if(is_there).and_then(|is| Assertion::PositionsKept.check(is, lost))?;
        }
        Assertion::Gap.check(gap <= self.longest_gap, || format!("nothing was acknowledged for {gap:.1?}"))?;
        self.release.world.kubelet.check()?;
        self.driver.quit()
    }

    /// Compares the acknowledged messages with the topic's content and with what the consumer received.
    fn account_for(&self, sent: &Sent, measured: &mut Measured) -> Result<()> {
        let audit = audit(&self.driver, &self.topic, slice::from_ref(&sent.file), PATIENCE)?;
        measured.note_account(&audit.account);
        Assertion::NothingLost.check(audit.account.lost.len() <= self.may_lose, || audit.account.lost_text())?;
        let damaged = audit.damaged;
        Assertion::NothingLost.check(damaged == 0, || format!("{damaged} messages have another body than was sent"))?;
        let once = audit.account.positions_twice.len() <= self.may_lose && audit.account.elsewhere.is_empty();
        Assertion::PositionsOnce.check(once, || audit.account.positions_text())?;
        let acknowledged = ledger::acknowledged(&sent.file)?;
        let count = u64::try_from(acknowledged.len().saturating_sub(self.may_lose))?;
        let given = self.driver.wait_for_received(&self.topic, &readers(&self.topic), count, PATIENCE);
        Assertion::NothingLost.holds_if(given)?;
        let received = self.driver.stop_consuming(&self.topic, &readers(&self.topic))?;
        measured.given_again = Some(received.all.saturating_sub(received.distinct));
        let missing = ledger::never_received(&acknowledged, &received.file)?;
        Assertion::NothingLost.check(missing.len() <= self.may_lose, || {
            let examples = missing.iter().take(5).map(String::as_str).collect::<Vec<_>>().join(", ");
            format!("the consumer was never given {} messages: {examples}, …", missing.len())
        })?;
        let damaged = received.damaged;
        Assertion::NothingLost.check(damaged == 0, || format!("the consumer was given {damaged} damaged messages"))
    }
}

/// Creates a topic and a consumer group, and waits until every broker of the group has both.
pub fn create_topic(release: &Release, group: &str, limit: Duration) -> Result<String> {
    let topic = unused("e2e-topic");
    make_known(release, group, slice::from_ref(&topic), limit)?;
    Ok(topic)
}

fn make_known(release: &Release, group: &str, topics: &[String], limit: Duration) -> Result<()> {
    let new: Vec<New> =
        topics.iter().flat_map(|topic| [New::topic(topic, 4), New::consumers(&readers(topic))]).collect();
    Assertion::TopicSynced.holds_if(release.cluster(|cluster| topics::create(cluster, group, &new, limit)))
}

/// Returns a topic's consumer group. All consumers of a group must subscribe to the same topics, so each topic has its
/// own.
fn readers(topic: &str) -> String {
    format!("{topic}-readers")
}

fn unused(kind: &str) -> String {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    format!("{kind}{}", NEXT.fetch_add(1, Ordering::Relaxed))
}

fn start_driver(release: &Release, from: &From, name: &str) -> Result<(Driver, Option<Arc<Host>>)> {
    let world = &release.world;
    let version = release.version();
    let (jars, classes) = (tool(&world.tools.rocketmq, version)?, tool(&world.tools.driver, version)?);
    let folder = world.scratch.folder(&format!("clients/{name}"))?;
    chown(&folder, Some(client_container::USER), Some(client_container::USER))?;
    let (namespace, host, name_servers, hosts) = match from {
        From::Inside | From::Old { .. } | From::Signed { .. } => {
            let host = Arc::new(world.network.add_pod(name)?);
            let known = match from {
                From::Old { name_servers, .. } => name_servers.clone(),
                _ => name_servers_inside(release),
            };
            (host.namespace(), Some(host), known, String::new())
        }
        From::Outside { name_servers, hosts } => {
            (world.network.outside().namespace(), None, name_servers.clone(), hosts.clone())
        }
    };
    let place = client_container::Place {
        namespace: namespace.into(),
        hosts,
        resolv_conf: host.as_ref().map(|_| crate::network::dns::resolv_conf(&release.namespace)),
        mounts: vec![jars.clone(), classes.clone(), folder.clone()],
        variables: match from {
            From::Signed { authorities, .. } => vec![over_tls(&folder, authorities)?],
            _ => Vec::new(),
        },
    };
    let command = client_container::java(&world.tools, &world.scratch, name, &place)?;
    let (poll, account) = match from {
        From::Old { account, .. } => (POLL_OF_LIBRARY, *account),
        From::Signed { account, .. } => (POLL, *account),
        _ => (POLL, ["", ""]),
    };
    let name_servers = &name_servers;
    let options = Options { classes: &classes, jars: &jars, name_servers, folder: &folder, name, poll, account };
    Ok((Driver::start(command, &options)?, host))
}

/// Returns the environment variable that makes a Java client use TLS and trust only these CAs.
fn over_tls(folder: &Path, authorities: &str) -> Result<(String, String)> {
    let file = folder.join("authorities.crt");
    std::fs::write(&file, authorities)?;
    let options = ["enable=true", "test.mode.enable=false", "client.authServer=true", "client.trustCertPath="];
    let options = options.map(|option| format!("-Dtls.{option}")).join(" ");
    Ok(("JAVA_TOOL_OPTIONS".to_owned(), format!("{options}{}", file.display())))
}

/// Picks the client that matches the brokers' version. Older clients wait 3 s if a broker exits during a send.
fn tool(by_version: &std::collections::BTreeMap<String, PathBuf>, version: &str) -> Result<PathBuf> {
    by_version.get(version).cloned().with_context(|| format!("no client of RocketMQ {version}"))
}

fn name_servers_inside(release: &Release) -> String {
    let names = release
        .pods("namesrv")
        .iter()
        .map(|pod| format!("{}.rocketmq-namesrv-headless:9876", pod.name))
        .collect::<Vec<_>>();
    names.join(";")
}

/// Converts a time to Unix milliseconds.
pub fn milliseconds(instant: SystemTime) -> Result<u64> {
    Ok(u64::try_from(instant.duration_since(SystemTime::UNIX_EPOCH)?.as_millis())?)
}
