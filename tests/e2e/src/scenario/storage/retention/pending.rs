//! Messages that wait for longer than the log lasts: dead letters, timers, an open transaction and a POP message.

use std::collections::BTreeMap;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};

use super::{TIMEOUT, change, mqadmin};
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::rocketmq::remoting::{Request, RequestCode, Response};
use crate::rocketmq::topics::MetadataEntry;
use crate::scenario::faults;
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::traffic::unix_millis;

pub const FAILING_GROUP: &str = "failing";
pub const POP_GROUP: &str = "slow";

pub const DEAD_LETTER_TOPIC: &str = "%DLQ%failing";
const TIMER_TOPIC: &str = "reminders";
pub const POP_TOPIC: &str = "reports";
const POP_BODY: &str = "unacknowledged-report";
const TRANSACTION_BODY: &str = "undecided-payment";

const COUNT: usize = 10;

/// Longer than several turnovers of the log.
const TIMER_DELAY: Duration = Duration::from_mins(5);

const INVISIBLE_MS: u64 = 3_600_000;

pub fn ask_master(release: &Release, request: &Request) -> Result<Response> {
    let (address, _) = faults::await_master(release, BROKER_GROUP)?;
    release.with_admin_client(|cluster| cluster.request(&address, request))
}

pub fn send(release: &Release, topic: &str, properties: &str, body: &str) -> Result<()> {
    ask_master(release, &message(topic, properties, body)?).map(drop)
}

/// Returns a send to queue 0. `properties` has the form `key=value;`.
pub fn message(topic: &str, properties: &str, body: &str) -> Result<Request> {
    Ok(Request::new(RequestCode::Send)
        .with_field("producerGroup", "absent")
        .with_field("topic", topic)
        .with_field("defaultTopic", "TBW102")
        .with_field("defaultTopicQueueNums", 1)
        .with_field("queueId", 0)
        .with_field("sysFlag", 0)
        .with_field("bornTimestamp", unix_millis(SystemTime::now())?)
        .with_field("flag", 0)
        .with_field("properties", format!("WAIT=true;{properties}").replace('=', "\u{1}").replace(';', "\u{2}"))
        .with_body(body.into()))
}

pub struct Pending {
    /// `None` on RocketMQ 4.9, which has no timers.
    timers_due: Option<Instant>,
}

impl Pending {
    pub fn plant(release: &Release) -> Result<Self> {
        let mut entries = Vec::from([DEAD_LETTER_TOPIC, TIMER_TOPIC, POP_TOPIC].map(|it| MetadataEntry::topic(it, 1)));
        entries.extend([FAILING_GROUP, POP_GROUP].map(MetadataEntry::consumer_group));
        release.create_missing(&entries)?;

        let has_timers = release.version().starts_with('5');
        for number in 0..COUNT {
            send(release, DEAD_LETTER_TOPIC, "", &format!("letter-{number}."))?;
            if has_timers {
                let properties = format!("TIMER_DELAY_SEC={};UNIQ_KEY=T{number};", TIMER_DELAY.as_secs());
                send(release, TIMER_TOPIC, &properties, &format!("timer-{number}."))?;
            }
        }
        send(release, TIMER_TOPIC, "TRAN_MSG=true;PGROUP=absent;UNIQ_KEY=A0;", TRANSACTION_BODY)?;
        Ok(Self { timers_due: has_timers.then(|| Instant::now() + TIMER_DELAY) })
    }

    /// A crash repeats the timers that were delivered since the last checkpoint, which would hide a repeated copy.
    pub fn await_checkpoint(&self) {
        if let Some(due) = self.timers_due.filter(|due| *due < Instant::now() + Duration::from_secs(10)) {
            std::thread::sleep((due + Duration::from_secs(30)).saturating_duration_since(Instant::now()));
        }
    }

    pub fn verify(&self, release: &Release) -> Result<()> {
        let letters = mqadmin(release, &format!("printMsg -t {DEAD_LETTER_TOPIC}"))?;
        let missing: Vec<_> = (0..COUNT).filter(|number| !letters.contains(&format!("letter-{number}."))).collect();
        Assertion::NothingLost.check(missing.is_empty(), || format!("dead letters {missing:?} are lost: {letters}"))?;
        let copies = letters.matches("letter-").count();
        Assertion::NothingLost.check(copies <= 2 * COUNT, || format!("{COUNT} dead letters have become {copies}"))?;

        let open = mqadmin(release, "printMsg -t RMQ_SYS_TRANS_HALF_TOPIC")?;
        Assertion::NothingLost.check(open.contains(TRANSACTION_BODY), || format!("no open transaction: {open}"))?;

        let Some(due) = self.timers_due else { return Ok(()) };
        std::thread::sleep(due.saturating_duration_since(Instant::now()));
        // No group reads this topic, so only its offsets remain.
        let status = mqadmin(release, &format!("topicStatus -t {TIMER_TOPIC}"))?;
        let queue = status.lines().find(|line| line.starts_with(BROKER_GROUP));
        let delivered: usize =
            queue.and_then(|line| line.split_whitespace().nth(3)).context(status.clone())?.parse()?;
        Assertion::NothingLost.check(delivered == COUNT, || format!("{delivered} of {COUNT} timers were delivered"))
    }
}

/// RocketMQ's default would give both groups the retry topic `%RETRY%audit_eu_events`.
pub fn ensure_separate_retries(release: &Release) -> Result<()> {
    let readers = [("audit", "eu_events"), ("audit_eu", "events")];
    let entries = readers.map(|(group, topic)| [MetadataEntry::consumer_group(group), MetadataEntry::topic(topic, 1)]);
    release.create_missing(&entries.concat())?;
    for (group, topic) in readers {
        send(release, topic, "UNIQ_KEY=C0;", &format!("for-{group}."))?;
    }
    let mut deliveries = [0, 0];
    wait_for("two retries of each group", TIMEOUT, || {
        for ((group, topic), count) in readers.iter().zip(&mut deliveries) {
            let Ok(response) = pop_from(release, group, topic, 1000) else { continue };
            let is_own = response.contains(&format!("for-{group}."));
            Assertion::NothingLost.check(is_own, || format!("{group} received another group's retry"))?;
            *count += 1;
        }
        Ok(deliveries.iter().all(|count| *count > 2).then_some(()))
    })?;
    readers.iter().try_for_each(|(group, _)| change(release, &format!("deleteSubGroup -c DefaultCluster -g {group}")))
}

fn pop(release: &Release) -> Result<Response> {
    pop_from(release, POP_GROUP, POP_TOPIC, INVISIBLE_MS)
}

pub fn pop_from(release: &Release, group: &str, topic: &str, invisible_ms: u64) -> Result<Response> {
    let request = Request::new(RequestCode::Pop)
        .with_field("consumerGroup", group)
        .with_field("topic", topic)
        .with_field("queueId", 0)
        .with_field("maxMsgNums", 1)
        .with_field("invisibleTime", invisible_ms)
        .with_field("pollTime", 1000)
        .with_field("bornTime", unix_millis(SystemTime::now())?)
        .with_field("initMode", 0);
    ask_master(release, &request)
}

/// Receives a message as a gRPC consumer does, and returns the fields of its receipt.
pub fn receive_without_acknowledgement(release: &Release) -> Result<BTreeMap<String, String>> {
    send(release, POP_TOPIC, "UNIQ_KEY=B0;", POP_BODY)?;
    wait_for("POP message", TIMEOUT, || Ok(pop(release).ok().filter(|it| it.contains(POP_BODY)).map(|it| it.fields)))
}

/// Ends the message's invisible time, which writes to the full log, and waits for its retry.
pub fn receive_again(release: &Release, receipt: &BTreeMap<String, String>) -> Result<()> {
    let (time, revive_queue) = (&receipt["popTime"], &receipt["reviveQid"]);
    let request = Request::new(RequestCode::ChangeInvisibleTime)
        .with_field("consumerGroup", POP_GROUP)
        .with_field("topic", POP_TOPIC)
        .with_field("queueId", 0)
        .with_field("extraInfo", format!("0 {time} {INVISIBLE_MS} {revive_queue} 0 {BROKER_GROUP} 0 0"))
        .with_field("offset", 0)
        .with_field("invisibleTime", 1000);
    ask_master(release, &request)?;
    await_retry(release)
}

pub fn await_retry(release: &Release) -> Result<()> {
    let retry = wait_for("retry", TIMEOUT, || Ok(pop(release).is_ok_and(|it| it.contains(POP_BODY)).then_some(())));
    Assertion::NothingLost.label_error(retry)
}
