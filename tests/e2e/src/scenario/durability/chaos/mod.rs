//! Injects seeded random faults while every client sends every kind of message, and checks the recorded history.

mod episode;
mod plan;
pub mod profiles;
pub mod recovery_cost;

use std::collections::{BTreeMap, VecDeque};
use std::fs::read_to_string;
use std::ops::Range;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};
use fastrand::Rng;

use crate::helm::parse_objects;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::rocketmq::history::STALL_LIMIT;
use crate::scenario::aging::{self, IdleTopics};
use crate::scenario::applications::Applications;
use crate::scenario::durability::controllers::elect;
use crate::scenario::harness::{Harness, OPEN, await_groups, log_note};
use crate::scenario::storage::retention::report::{self, Report};
use crate::scenario::traffic::{ClientKind, unix_millis};
use crate::scenario::{faults, processes};
use crate::testbed::BROKERS_PER_GROUP;
pub use episode::Disks;
use episode::{Injector, Outcome};
use plan::{Card, Fault, Target};
use profiles::Profile;

/// What rmq 15b44d42 rendered for the chaos scenarios. Do not edit the manifests: they represent a live cluster.
const RELEASED_MANIFESTS: &str = "tests/e2e/released/chaos-15b44d42.yaml";

const UPGRADE_TIMEOUT: Duration = Duration::from_mins(7);

/// The time for every producer to resume once the servers are healthy. Clients cache routes and addresses for 30 s.
const RECOVERY_TIMEOUT: Duration = Duration::from_mins(3);

/// A broker can list a consumer twice until its old connection expires. Retries then take another 40 s.
const DELIVERY_TIMEOUT: Duration = Duration::from_mins(3);

/// After each new volume, the next of these topics gets a few messages. Their consumers run only for those.
const IDLE_TOPICS: [&str; 2] = ["idle-a", "idle-b"];

/// Before an upgrade, this topic's group loses messages to RocketMQ's own cleaner. It is released when the disk is full.
const ABANDONED_TOPIC: &str = "abandoned";

/// The cleaner looks at the disk every second, and at the consumer groups every ten.
const CLEANING_TIME: Duration = Duration::from_secs(20);

const WAKING_COUNT: u32 = 10;

fn run(harness: &mut Harness, profile: &Profile, measured: &mut Measurements) -> Result<()> {
    harness.with_default_dns_cache(|harness| run_with_dns(harness, profile, measured))
}

fn run_with_dns(harness: &Harness, profile: &Profile, measured: &mut Measurements) -> Result<()> {
    let seed = match harness.inputs.seed {
        Some(seed) => seed,
        None if profile.soak.is_some() => unix_millis(SystemTime::now())?,
        None => 1,
    };
    log_note(measured, format!("--seed {seed}"));

    let testbed = &harness.testbed;
    let image_dir =
        if profile.soak.is_some() { testbed.tools.project.join("target/e2e") } else { testbed.scratch.path("") };
    let disks = Disks::mount(testbed, &image_dir)?;
    let release = prepare(harness, profile)?;
    let released = profile.is_upgraded.then(|| released_cluster(&release)).transpose()?;
    let initial = released.as_ref().unwrap_or(&release);
    install(initial, profile, measured)?;

    let mut idle = age(initial, profile)?;
    let mut applications = start_applications(initial, profile, measured)?;
    if profile.is_upgraded {
        idle.send(IDLE_TOPICS[0], WAKING_COUNT)?;
        upgrade(&release, profile, &mut applications)?;
    }
    disks.crowd()?;
    if profile.is_upgraded {
        std::thread::sleep(CLEANING_TIME);
        idle.ensure_delivered().context("the backlog from before the upgrade")?;
        release_abandoned_group(&release, &disks).inspect_err(|_| report::log_state(&release, &[]))?;
        await_recovery(&release, profile, &mut applications)?;
    }
    let mut injector = Injector { release: &release, disks: &disks, groups: profile.groups, forwards: true };
    let injected = inject_all(&mut injector, &mut applications, &mut idle, profile, seed, measured);

    // The history also helps to explain a cluster that has not recovered.
    let verified = applications.verify(DELIVERY_TIMEOUT, measured).map(drop);
    combine_checks([
        injected,
        verified,
        IDLE_TOPICS.iter().try_for_each(|topic| idle.send(topic, WAKING_COUNT)).and_then(|()| idle.ensure_delivered()),
        profile.groups.iter().try_for_each(|group| aging::ensure_equal_offsets(&release, group)),
        check_consume_queues(&release),
        check_receipts(&release),
        ensure_no_spinning(&release, measured),
    ])?;
    drop(idle);
    harness.delete_release(&release)?;
    harness.testbed.restore_nodes()
}

fn age<'a>(release: &'a Release, profile: &Profile) -> Result<IdleTopics<'a>> {
    let abandons = profile.is_upgraded;
    let topics: Vec<_> = IDLE_TOPICS.into_iter().chain(abandons.then_some(ABANDONED_TOPIC)).collect();
    let mut idle = IdleTopics::create(release, &ClientKind::with_defaults(release)?, &topics)?;
    if abandons {
        idle.send(ABANDONED_TOPIC, WAKING_COUNT)?;
    }
    idle.expire()?;
    if abandons {
        idle.send(ABANDONED_TOPIC, WAKING_COUNT)?;
        idle.abandon(ABANDONED_TOPIC);
    }
    Ok(idle)
}

/// The broker must release the group only when it would reject sends, and must log that.
fn release_abandoned_group(release: &Release, disks: &Disks) -> Result<()> {
    let group = format!("{ABANDONED_TOPIC}-readers");
    let early = Report::fetch(release)?.released(&group, "abandoned");
    Assertion::NothingLost.check(early.is_none(), || format!("{group} was released while the disk had room"))?;
    disks.while_full(|| {
        report::await_report(release, &[], "release of the abandoned group", RECOVERY_TIMEOUT, |report| {
            Ok(report.released(&group, "abandoned").map(drop))
        })
    })?;
    let log = release.pod_logs("rocketmq-broker");
    let is_logged = log.lines().any(|line| line.contains(&group) && line.to_lowercase().contains("release"));
    Assertion::Commands.check(is_logged, || format!("no broker has logged the release of {group}"))
}

/// A gap in a replica's consume queue loses messages only if that replica is elected later.
///
/// The thread `main` also logs the gaps that the agent closes before the store starts.
fn check_consume_queues(release: &Release) -> Result<()> {
    let log = release.pod_logs("rocketmq-broker");
    let gap = log.lines().find(|line| line.contains("logic queue order") && !line.contains("[main]"));
    Assertion::UniqueOffsets.check(gap.is_none(), || format!("a consume queue has a gap: {}", gap.unwrap_or_default()))
}

/// Each handle that a proxy cannot parse blocks one thread of a Python consumer. Only twenty of them cause a stall.
fn check_receipts(release: &Release) -> Result<()> {
    let count = release.pod_logs("rocketmq-proxy").matches("Parse failed, dataList size").count();
    Assertion::Stall.check(count == 0, || format!("the proxies failed to parse {count} receipt handles"))
}

/// Renders the cluster and creates its namespace.
fn prepare(harness: &Harness, profile: &Profile) -> Result<Release> {
    let declaration = profile.workload.declaration();
    let groups = format!("broker.groups={}", profile.groups.len());
    let mut arguments = vec!["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration, "--set", &groups];
    // These override small.yaml. The clients use every thread pool, and mapped files count as memory.
    arguments.extend(["--set", "broker.jvm.direct=null,broker.jvm.heap=384Mi,broker.resources.limits.memory=8Gi"]);
    let aging = aging::arguments();
    arguments.extend(aging.iter().map(String::as_str));

    if profile.is_upgraded {
        arguments.extend(["--set", crate::scenario::upgrades::upgrade::PIN, "--set", OPEN]);
    }
    if !profile.settings.is_empty() {
        arguments.extend(["--set", profile.settings]);
    }
    Release::prepare(&harness.testbed, "chaos", &arguments, |_| Ok(()))
}

/// Returns the released manifests in the namespace of `release`. Does not apply them.
fn released_cluster(release: &Release) -> Result<Release> {
    let Release { testbed, namespace, .. } = release;
    let manifests = read_to_string(testbed.tools.project.join(RELEASED_MANIFESTS))?;
    Ok(Release::from_objects(testbed, namespace, parse_objects(testbed, namespace, &manifests)?))
}

fn install(release: &Release, profile: &Profile, measured: &mut Measurements) -> Result<()> {
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    await_groups(release, profile.groups, BROKERS_PER_GROUP, measured)
}

/// Starts the clients, and reports the load once all of them send.
fn start_applications<'a>(
    release: &'a Release,
    profile: &Profile,
    measured: &mut Measurements,
) -> Result<Applications<'a>> {
    let (java, credentials) = (ClientKind::with_defaults(release)?, release.application_credentials()?);
    let mut applications =
        Applications::start_with(release, profile.workload, &java, credentials, profile.send_interval)?;
    await_recovery(release, profile, &mut applications)?;

    std::thread::sleep(profile.warm_up);
    let now_ms = unix_millis(SystemTime::now())?;
    let count = applications.history.acknowledgement_times(&(now_ms - 10_000..now_ms))?.len();
    log_note(measured, format!("{} messages per second before the first fault", count / 10));
    measured.rate = Some(f64::from(u32::try_from(count)?) / 10.0);
    Ok(applications)
}

/// Applies the current manifests, and waits until they have replaced every broker.
fn upgrade(release: &Release, profile: &Profile, applications: &mut Applications) -> Result<()> {
    let old_brokers = release.pods("broker");
    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    Assertion::Rollout.label_error(wait_for("end of the old brokers", UPGRADE_TIMEOUT, || {
        let brokers = release.pods("broker");
        Ok(old_brokers.iter().all(|old| brokers.iter().all(|broker| broker.uid != old.uid)).then_some(()))
    }))?;
    await_recovery(release, profile, applications)
}

/// Waits until all servers are ready, all brokers are in sync, and every producer sends.
fn await_recovery(release: &Release, profile: &Profile, applications: &mut Applications) -> Result<()> {
    Assertion::Rollout.label_error(faults::await_all_rollouts(release))?;
    for group in profile.groups {
        faults::await_healthy(release, group, BROKERS_PER_GROUP)?;
    }
    applications.await_acknowledgements(RECOVERY_TIMEOUT)?;
    release.testbed.ensure_healthy()
}

/// Runs the profile's episodes, and reports how often each fault occurred.
fn inject_all(
    injector: &mut Injector,
    applications: &mut Applications,
    idle: &mut IdleTopics,
    profile: &Profile,
    seed: u64,
    measured: &mut Measurements,
) -> Result<()> {
    let (mut random, begin) = (Rng::with_seed(seed), Instant::now());
    let mut episodes: VecDeque<Vec<Fault>> = profile.fixed.iter().map(|episode| episode.to_vec()).collect();
    episodes.extend(plan::deal(&profile.deck, &mut random));
    let mut counts: BTreeMap<Card, usize> = BTreeMap::new();
    let mut overlaps = 0;
    let mut checks = Vec::new();
    let mut woken = 0;
    let mut deleted = vec![aging::deleted_bytes(injector.release)?];
    while let Some(episode) = episodes.pop_front() {
        let outcome = injector.run(&episode)?;
        // An episode has at most two faults, and its first one is never postponed.
        let injected = &episode[..episode.len() - outcome.postponed.len()];
        checks.extend(recover(injector.release, profile, applications, injected, &outcome, measured)?);
        if let Some(emptied) = &outcome.emptied {
            elect(injector.release, injector.release.pod(emptied)?.as_ref())?;
            idle.send(IDLE_TOPICS[woken % IDLE_TOPICS.len()], WAKING_COUNT)?;
            woken += 1;
            await_recovery(injector.release, profile, applications)?;
            idle.ensure_delivered()?;
        }
        deleted.push(aging::deleted_bytes(injector.release)?);
        for fault in injected {
            *counts.entry(fault.card).or_default() += 1;
        }
        overlaps += injected.len() - 1;
        episodes.extend(outcome.postponed.into_iter().map(|fault| vec![fault]));
        let Some(soak) = profile.soak else { continue };
        let has_soaked = begin.elapsed() >= soak.time && counts.values().sum::<usize>() >= soak.faults;
        if has_soaked && profile.has_every_fault(&counts) {
            break;
        }
        if episodes.is_empty() {
            episodes.extend(plan::deal(&profile.deck, &mut random));
        }
    }

    let list: Vec<String> = counts.iter().map(|(card, count)| format!("{count} x {card}")).collect();
    let (total, minutes) = (counts.values().sum::<usize>(), begin.elapsed().as_secs() / 60);
    log_note(measured, format!("{total} faults in {minutes} min, {overlaps} overlaps: {}", list.join(", ")));
    let deleting = deleted.windows(2).filter(|pair| pair[0] < pair[1]).count();
    let note = format!("log files were deleted in {deleting} of {} episodes", deleted.len() - 1);
    log_note(measured, note.clone());
    checks.push(Assertion::Coverage.check(2 * deleting >= deleted.len() - 1, || note));
    let is_covered = profile.has_every_fault(&counts) && (overlaps > 0 || profile.deck.is_empty());
    checks.push(Assertion::Coverage.check(is_covered, || "a fault or an overlap is missing".to_owned()));
    combine_checks(checks)
}

/// Waits until the cluster and the clients have recovered from an episode. Returns the checks that let the run go on.
fn recover(
    release: &Release,
    profile: &Profile,
    applications: &mut Applications,
    faults: &[Fault],
    outcome: &Outcome,
    measured: &mut Measurements,
) -> Result<Vec<Result<()>>> {
    if outcome.has_proxy_lost_power {
        log_note(measured, "a proxy lost power: the gRPC clients without a keepalive are restarted".to_owned());
        applications.restart_disconnected_clients()?;
    }
    await_recovery(release, profile, applications).context("the cluster did not recover")?;

    let mut checks = Vec::new();
    if faults.iter().any(|fault| fault.card.1 == Target::Proxy) {
        checks.push(applications.await_grpc_deliveries(STALL_LIMIT).map(drop));
    }
    if let Some(outage_ms) = &outcome.outage_ms {
        let written = applications.history.topics_written_during(outage_ms)?;
        checks.push(Assertion::Quorum.check(written.is_empty(), || format!("acknowledged by one broker: {written:?}")));
        let resumed = resumption(applications, outage_ms)?;
        log_note(measured, format!("sends resumed {:.1} s after the start of both replicas", resumed.as_secs_f64()));
    }
    Ok(checks)
}

/// Returns the time from the end of an outage to the next acknowledgement.
fn resumption(applications: &mut Applications, outage_ms: &Range<u64>) -> Result<Duration> {
    let times = applications.history.acknowledgement_times(&(outage_ms.end..u64::MAX))?;
    Ok(Duration::from_millis(times.first().context("no acknowledgement after the outage")? - outage_ms.end))
}

/// The clients must have exited. RocketMQ's transaction thread would begin to spin 3 s after the last commit.
fn ensure_no_spinning(release: &Release, measured: &mut Measurements) -> Result<()> {
    let cpu = processes::measure_broker_cpu(release, Duration::from_secs(10))?;
    let result = format!("without clients, the busiest thread uses {:.2} cores: {}", cpu.thread, cpu.thread_name);
    log_note(measured, result.clone());
    Assertion::Resources.check(!cpu.is_spinning(), || result)
}
