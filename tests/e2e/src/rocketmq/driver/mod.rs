//! Controls the Java test client in tests/e2e/java, called the driver, through its stdin and stdout.
//!
//! One driver runs for a whole scenario, so its producers and consumers outlive broker restarts.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result, anyhow, bail, ensure};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::history::{History, TopicStats, mixture_group};
use crate::deadline::Deadline;
pub use replies::ProducerStats;
use replies::{AcknowledgedSince, ConsumerStats, LoadRates, Status, TopicContents};

pub mod replies;

const LOGBACK_CONFIG: &str = include_str!("../../../java/logback.xml");

/// JVM options for a small client on any supported JDK.
const JVM_OPTIONS: [&str; 7] = [
    "-Xms32m",
    "-Xmx192m",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:-UsePerfData",
    "--add-opens=java.base/java.nio=ALL-UNNAMED",
    "--add-opens=java.base/java.lang=ALL-UNNAMED",
];

const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The timeout for the first response of a JVM on a busy machine.
const START_TIMEOUT: Duration = Duration::from_mins(1);

/// The timeout for commands that do not contact the cluster.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(10);

/// The timeout for stopping a producer or consumer, and also for starting a consumer.
/// A stopping producer first finishes its current send, and a stopping consumer first unregisters from its brokers.
const STOP_TIMEOUT: Duration = Duration::from_secs(30);

/// The settings of a driver, the Java test client.
#[derive(Clone, Debug)]
pub struct DriverOptions<'a> {
    /// The directory with the compiled classes of the Java test client.
    pub classes: &'a Path,
    /// The RocketMQ jars that provide the client library.
    pub jars: &'a Path,
    /// The name server addresses, as `host:port;host:port`.
    pub name_servers: &'a str,
    /// The directory for the client's logs and its journals, which list the acknowledged messages.
    pub dir: &'a Path,
    /// The client's name. It is part of every message ID, so it must be unique within a scenario.
    pub name: &'a str,
    /// The route refresh interval. The library's default is 30 s.
    pub route_refresh: Duration,
    /// The ACL user name and password. An empty name disables authentication.
    pub credentials: [&'a str; 2],
}

/// A running Java test client that produces and consumes messages on command. Dropping it kills the process.
pub struct Driver {
    child: Child,
    /// The ID of the last command, and the pipe to which commands are written.
    input: Mutex<(u64, ChildStdin)>,
    reply_channels: ReplyChannels,
    dir: PathBuf,
    create_groups: GroupCreator,
}

/// Creates consumer groups before the driver's consumers use them.
pub type GroupCreator = Box<dyn Fn(&[String]) -> Result<()> + Send + Sync>;

/// The reply channel of each pending command, by command ID. `None` after the driver has exited.
type ReplyChannels = Arc<Mutex<Option<BTreeMap<u64, Sender<Value>>>>>;

/// A command that was sent to the Java test client and awaits its reply.
struct PendingReply<'a> {
    driver: &'a Driver,
    command: String,
    reply: Receiver<Value>,
}

impl Driver {
    /// Starts a driver and waits until it responds.
    ///
    /// `command` must run `java` in the client's container. The driver's arguments are appended to it.
    pub fn start(mut command: Command, options: &DriverOptions, create_groups: GroupCreator) -> Result<Self> {
        std::fs::create_dir_all(options.dir)?;
        std::fs::write(options.dir.join("logback.xml"), LOGBACK_CONFIG)?;
        command.args(java_arguments(options)?).stdin(Stdio::piped()).stdout(Stdio::piped());
        command.stderr(File::create(options.dir.join("stderr.log"))?);
        let mut child = command.spawn().with_context(|| format!("cannot start the driver by {command:?}"))?;
        let input = child.stdin.take().context("the driver has no stdin")?;
        let output = child.stdout.take().context("the driver has no stdout")?;
        let reply_channels: ReplyChannels = Arc::new(Mutex::new(Some(BTreeMap::new())));
        let dispatcher_channels = Arc::clone(&reply_channels);
        thread::spawn(move || dispatch_replies(BufReader::new(output), &dispatcher_channels));
        let driver =
            Self { child, input: Mutex::new((0, input)), reply_channels, dir: options.dir.to_owned(), create_groups };
        driver.run_command::<Status>("status", START_TIMEOUT).context("the driver does not start")?;
        Ok(driver)
    }

    /// Sends `count` messages sequentially. The timeout covers all of them.
    pub fn send(&self, topic: &str, count: u32, send_interval: Duration, timeout: Duration) -> Result<ProducerStats> {
        self.run_command(&format!("send {topic} {count} {}", send_interval.as_millis()), timeout)
    }

    /// Starts sending continuously. `route_refresh` overrides the producer's route refresh interval.
    pub fn start_producing(
        &self,
        topic: &str,
        send_interval: Duration,
        route_refresh: Option<Duration>,
    ) -> Result<ProducerStats> {
        let refresh_arg = route_refresh.map_or_else(String::new, |interval| format!(" {}", interval.as_millis()));
        // Use the long startup timeout, because the first producer has to load the client library.
        self.run_command(&format!("produce {topic} start {}{refresh_arg}", send_interval.as_millis()), START_TIMEOUT)
    }

    /// Starts sending incompressible messages of `bytes` bytes at a fixed rate.
    pub fn start_producing_at_rate(&self, topic: &str, per_second: u32, bytes: u32) -> Result<ProducerStats> {
        self.run_command(&format!("pace {topic} {per_second} {bytes}"), START_TIMEOUT)
    }

    /// Stops the topic's continuous producer.
    pub fn stop_producing(&self, topic: &str) -> Result<ProducerStats> {
        self.run_command(&format!("produce {topic} stop"), STOP_TIMEOUT)
    }

    /// Counts the messages that were acknowledged at or after an instant.
    pub fn acknowledged_since(&self, topic: &str, since: SystemTime) -> Result<AcknowledgedSince> {
        self.run_command(&format!("acknowledged {topic} {}", unix_millis(since)?), COMMAND_TIMEOUT)
    }

    /// Waits until `count` messages have been acknowledged since an instant.
    ///
    /// On timeout, the error lists the producer's failures.
    pub fn wait_for_acknowledged(
        &self,
        topic: &str,
        since: SystemTime,
        count: u64,
        timeout: Duration,
    ) -> Result<AcknowledgedSince> {
        let mut deadline = Deadline::new(timeout);
        loop {
            let progress = self.acknowledged_since(topic, since)?;
            if progress.acknowledged >= count {
                return Ok(progress);
            }
            if deadline.has_expired() {
                let producer = self.status()?.producing.remove(topic);
                let summary = producer.map_or_else(|| "there is none".to_owned(), |stats| stats.summary());
                bail!(
                    "{} messages of {count} on {topic} were acknowledged within {timeout:?}; the producer: {summary}",
                    progress.acknowledged
                );
            }
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Starts a consumer in this consumer group.
    pub fn start_consuming(&self, topic: &str, group: &str) -> Result<ConsumerStats> {
        self.start_consuming_as(topic, group, "start")
    }

    /// Starts a consumer with one of the behaviours of tests/e2e/java/Consumption.java.
    pub fn start_consuming_as(&self, topic: &str, group: &str, behaviour: &str) -> Result<ConsumerStats> {
        (self.create_groups)(&[group.to_owned()])?;
        self.start_undeclared_consumer(topic, group, behaviour)
    }

    /// Starts a consumer without creating its group.
    pub fn start_undeclared_consumer(&self, topic: &str, group: &str, behaviour: &str) -> Result<ConsumerStats> {
        let start = || self.run_command(&format!("consume {topic} {group} {behaviour}"), STOP_TIMEOUT);
        // On a busy machine, loading the library can exceed the 3 s timeout of the first request, so retry once.
        start().or_else(|_| start())
    }

    /// Starts a consumer that hangs after its first messages.
    pub fn consume_and_hang(&self, topic: &str, group: &str) -> Result<ConsumerStats> {
        self.start_consuming_as(topic, group, "hang")
    }

    /// Starts a consumer whose client ID is the same in every driver.
    pub fn consume_with_fixed_id(&self, topic: &str, group: &str) -> Result<()> {
        (self.create_groups)(&[group.to_owned()])?;
        self.run_command::<Value>(&format!("consume-fixed-id {topic} {group}"), START_TIMEOUT).map(drop)
    }

    /// Waits until a consumer has received `count` distinct messages.
    pub fn wait_for_received(&self, topic: &str, group: &str, count: u64, timeout: Duration) -> Result<()> {
        let mut deadline = Deadline::new(timeout);
        loop {
            let consumer = self.status()?.consuming.remove(&format!("{topic} {group}"));
            let received = consumer.with_context(|| format!("group {group} has no consumer of {topic}"))?.distinct;
            if received >= count {
                return Ok(());
            }
            ensure!(!deadline.has_expired(), "{group} was given {received} messages of {count} within {timeout:?}");
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Stops the consumer that [`Self::start_consuming`] started. The driver then writes the received IDs to a file.
    pub fn stop_consuming(&self, topic: &str, group: &str) -> Result<ConsumerStats> {
        self.run_command(&format!("consume {topic} {group} stop"), STOP_TIMEOUT)
    }

    /// Reads every queue of a topic from start to end. A failing broker is retried until `timeout`.
    pub fn read_whole_topic(&self, topic: &str, timeout: Duration) -> Result<TopicContents> {
        self.run_command(&format!("drain {topic} {}", timeout.as_secs()), timeout + Duration::from_mins(1))
    }

    /// Sends at the highest rate. The topic's name is the kind of load: `plain`, `failing` or `due`.
    pub fn run_load(&self, topic: &str, duration: Duration) -> Result<LoadRates> {
        if topic != "plain" {
            (self.create_groups)(&[format!("load-{topic}")])?;
        }
        self.run_command(&format!("load {topic} {}", duration.as_secs()), duration + START_TIMEOUT)
    }

    /// Starts a producer and a consumer for each message type. Each type uses a topic that is named after it.
    pub fn start_mixed_workload(&self, message_types: &[&str]) -> Result<()> {
        self.start_paced_workload(&message_types.join(","), Duration::from_millis(50))
    }

    /// Adds comma-separated message types to the mixed workload, with this pause between two sends.
    pub fn start_paced_workload(&self, message_types: &str, pause: Duration) -> Result<()> {
        (self.create_groups)(&message_types.split(',').map(mixture_group).collect::<Vec<_>>())?;
        self.run_mixture_command(&format!("start {message_types} {}", pause.as_millis()))
    }

    /// Records the dead letters of a topic in the mixed workload's history.
    pub fn read_dead_letters(&self, topic: &str) -> Result<()> {
        (self.create_groups)(&[format!("{}-reader", mixture_group(topic))])?;
        self.run_mixture_command(&format!("dead-letters {topic}"))
    }

    /// Lets the consumers of the kind `failing` succeed.
    pub fn repair_mixed_consumers(&self) -> Result<()> {
        self.run_mixture_command("repair")
    }

    /// Stops the consumers of the mixed workload.
    pub fn stop_mixed_consumers(&self) -> Result<()> {
        self.run_mixture_command("close")
    }

    /// Stops the producers of the mixed workload. Its consumers continue.
    pub fn stop_mixed_producers(&self) -> Result<()> {
        self.run_mixture_command("stop")
    }

    /// Stops producing the mixed message types, and waits until all messages are consumed or `timeout` expires.
    pub fn stop_mixed_workload(&self, timeout: Duration) -> Result<BTreeMap<String, TopicStats>> {
        self.stop_mixed_producers()?;
        let mut history = History::default();
        history.follow(&self.history_file())?;
        let stats = history.await_delivery(timeout)?;
        self.stop_mixed_consumers()?;
        Ok(stats)
    }

    /// Returns the process that started the client's container.
    pub fn container_parent(&self) -> u32 {
        self.child.id()
    }

    /// Returns the file in which the mixed workload records its history.
    pub fn history_file(&self) -> PathBuf {
        self.dir.join("history.tsv")
    }

    fn run_mixture_command(&self, arguments: &str) -> Result<()> {
        let run = || self.run_command::<Value>(&format!("mixture {arguments}"), START_TIMEOUT);
        // On a busy machine, a new consumer's first request can time out.
        run().or_else(|_| run()).map(drop)
    }

    /// Returns the state of the running producers and consumers.
    pub fn status(&self) -> Result<Status> {
        self.run_command("status", COMMAND_TIMEOUT)
    }

    /// Shuts the driver down gracefully.
    pub fn quit(mut self) -> Result<()> {
        self.run_command::<Value>("quit", STOP_TIMEOUT)?;
        let status = self.child.wait()?;
        ensure!(status.success(), "the driver ended with {status}");
        Ok(())
    }

    fn run_command<T: DeserializeOwned>(&self, command: &str, timeout: Duration) -> Result<T> {
        self.send_command(command)?.wait(timeout)
    }

    /// Sends a command without waiting for its reply.
    fn send_command(&self, command: &str) -> Result<PendingReply<'_>> {
        let (sender, reply) = mpsc::channel();
        let mut input = lock(&self.input);
        let (last_id, stdin) = &mut *input;
        *last_id += 1;
        let id = *last_id;
        if let Some(reply_channels) = lock(&self.reply_channels).as_mut() {
            reply_channels.insert(id, sender);
        }
        writeln!(stdin, "{id} {command}").with_context(|| self.exit_message(command))?;
        Ok(PendingReply { driver: self, command: command.to_owned(), reply })
    }

    /// Returns the error message for a driver that exited before it replied to `command`, with the tail of its stderr.
    fn exit_message(&self, command: &str) -> String {
        let log = std::fs::read_to_string(self.dir.join("stderr.log")).unwrap_or_default();
        let lines: Vec<&str> = log.lines().collect();
        let last = lines.get(lines.len().saturating_sub(10)..).unwrap_or_default().join("\n");
        format!("the driver ended before it answered `{command}`; its last words:\n{last}")
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // `kill` and `wait` fail only if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl PendingReply<'_> {
    /// Waits for the reply.
    fn wait<T: DeserializeOwned>(self, timeout: Duration) -> Result<T> {
        let Self { driver, command, reply: receiver } = self;
        let reply = match receiver.recv_timeout(timeout) {
            Ok(reply) => reply,
            Err(RecvTimeoutError::Timeout) => bail!("the driver has not answered `{command}` within {timeout:?}"),
            Err(RecvTimeoutError::Disconnected) => return Err(anyhow!(driver.exit_message(&command))),
        };
        if reply["ok"] != Value::Bool(true) {
            let error = reply["error"].as_str().unwrap_or("it does not say why");
            bail!("the driver failed at `{command}`: {error}");
        }
        serde_json::from_value(reply).with_context(|| format!("the answer to `{command}`"))
    }
}

/// Dispatches each reply to its waiting caller, until the driver closes its stdout.
fn dispatch_replies(output: impl BufRead, reply_channels: &ReplyChannels) {
    for line in output.lines().map_while(Result::ok) {
        // A line that is not JSON is not a reply.
        let Ok(reply) = serde_json::from_str::<Value>(&line) else { continue };
        let Some(id) = reply["id"].as_str().and_then(|id| id.parse::<u64>().ok()) else { continue };
        let sender = lock(reply_channels).as_mut().and_then(|senders| senders.remove(&id));
        if let Some(sender) = sender {
            // Ignore errors: the caller may have timed out and dropped its receiver.
            let _ = sender.send(reply);
        }
    }
    // Drop all senders, so that waiting callers learn that the driver has exited.
    *lock(reply_channels) = None;
}

fn java_arguments(options: &DriverOptions) -> Result<Vec<OsString>> {
    let logback = options.dir.join("logback.xml");
    let property = |name: &str, value: &Path| {
        let mut argument = OsString::from(format!("-D{name}="));
        argument.push(value);
        argument
    };
    let mut arguments: Vec<OsString> = JVM_OPTIONS.map(OsString::from).to_vec();
    arguments.extend([
        property("driver.folder", options.dir),
        property("user.home", options.dir),
        // The first two logging properties are for RocketMQ 4.9.x, and the third is for 5.x.
        "-Drocketmq.client.logUseSlf4j=true".into(),
        property("logback.configurationFile", &logback),
        property("rmq.logback.configurationFile", &logback),
        "-cp".into(),
        std::env::join_paths([options.classes, &options.jars.join("*")]).context("a folder's name has a colon")?,
        "Driver".into(),
        "--name-servers".into(),
        options.name_servers.into(),
        "--folder".into(),
        options.dir.into(),
        "--name".into(),
        options.name.into(),
        "--poll-ms".into(),
        options.route_refresh.as_millis().to_string().into(),
    ]);
    let [user, password] = options.credentials;
    if !user.is_empty() {
        arguments.extend(["--account", user, "--password", password].map(OsString::from));
    }
    Ok(arguments)
}

fn unix_millis(instant: SystemTime) -> Result<u64> {
    Ok(u64::try_from(instant.duration_since(SystemTime::UNIX_EPOCH)?.as_millis())?)
}

/// Locks a mutex and ignores poisoning: a panic in another thread leaves the driver's guarded state consistent.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
