//! Injects and heals the faults of one episode.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result};

use super::plan::{Action, Card, Fault, Target};
use crate::control_plane::disk::Disk;
use crate::kubelet::pods::PodHandle;
use crate::kubelet::volumes::node_disk_path;
use crate::process::wait_for;
use crate::progress::log_progress;
use crate::release::Release;
use crate::rocketmq::history::clock_time;
use crate::scenario::aging::store_of;
use crate::scenario::durability::controllers::leader_controller;
use crate::scenario::durability::store_emptied::empty_directory;
use crate::scenario::faults;
use crate::scenario::traffic::unix_millis;
use crate::testbed::{NODES, Testbed};

/// The disk of each node, by node name.
pub struct Disks(BTreeMap<&'static str, Disk>);

impl Disks {
    /// Mounts the disks where the nodes' volumes will be provisioned. The images are stored in `image_dir`.
    pub fn mount(testbed: &Testbed, image_dir: &Path) -> Result<Self> {
        let mut disks = BTreeMap::new();
        for (node, _) in NODES {
            let volumes = node_disk_path(&testbed.scratch, node, "/var/lib/volumes");
            disks.insert(node, Disk::mount_at(&volumes, image_dir)?);
        }
        Ok(Self(disks))
    }

    /// Leaves the brokers so little room that they delete each log file as soon as nothing holds it.
    pub fn crowd(&self) -> Result<()> {
        self.0.values().try_for_each(|disk| disk.occupy("filler", 76).map(drop))
    }

    /// Fills the crowded disks to 87% while `action` runs, so that the brokers reject sends.
    pub fn while_full(&self, action: impl FnOnce() -> Result<()>) -> Result<()> {
        let files = self.0.values().map(|disk| disk.occupy("second-filler", 46)).collect::<Result<Vec<_>>>()?;
        let result = action();
        files.iter().try_for_each(std::fs::remove_file)?;
        result
    }

    /// Waits until a node that was powered off has stopped, and resets its stores to what its disk has.
    pub fn discard_unflushed_writes(&self, testbed: &Testbed, node: &str) -> Result<()> {
        let pods = testbed.kubelet.pods_on(node);
        wait_for("end of the node's Pods", Duration::from_secs(20), || {
            Ok(pods.iter().all(|pod| !pod.snapshot().is_running).then_some(()))
        })?;
        let stores: BTreeSet<_> = pods.iter().filter_map(|pod| pod.snapshot().volumes.remove("store")).collect();
        self.0.get(node).context("a node without a disk")?.lose_power(&stores)
    }

    /// Copies a volume as a block-level snapshot has it: without its unflushed writes.
    pub fn copy_flushed(&self, node: &str, volume: &Path, target: &Path) -> Result<()> {
        self.0.get(node).context("a node without a disk")?.copy_flushed(&[(volume, target)])
    }
}

/// Runs episodes on one cluster.
pub struct Injector<'a> {
    pub release: &'a Release,
    pub disks: &'a Disks,
    /// The names of the broker groups.
    pub groups: &'a [&'a str],
    /// The current value of `broker.rollout.forward`.
    pub forwards: bool,
}

/// What happened in an episode.
#[derive(Default)]
pub struct Outcome {
    /// The faults that could not overlap with the first one.
    pub postponed: Vec<Fault>,
    /// When two brokers of the only group were certainly down, in Unix milliseconds.
    pub outage_ms: Option<Range<u64>>,
    pub has_proxy_lost_power: bool,
    /// The name of a broker that has returned with an empty volume.
    pub emptied: Option<String>,
}

/// A fault and the Pods that it hits.
struct Strike {
    fault: Fault,
    victims: Vec<Arc<PodHandle>>,
}

impl Strike {
    fn action(&self) -> Action {
        self.fault.card.0
    }

    fn hits_nodes(&self) -> bool {
        self.action() == Action::PowerLoss || self.action() == Action::Cut && self.fault.is_wide
    }

    fn hits(&self, pod: &PodHandle) -> bool {
        self.victims.iter().any(|victim| victim.uid == pod.uid || self.hits_nodes() && victim.node == pod.node)
    }

    /// Returns true if this strike may begin while `first` lasts.
    ///
    /// They must hit different Pods. A strike that discards data must also spare a broker that is certainly in sync, in
    /// each group.
    fn may_overlap(&self, first: &Self, groups: &[Vec<Arc<PodHandle>>], master: &PodHandle) -> bool {
        let shares_pods =
            self.victims.iter().any(|pod| first.hits(pod)) || first.victims.iter().any(|pod| self.hits(pod));
        let discards_data = matches!(self.action(), Action::PowerLoss | Action::Empty);
        let spares_brokers = groups.iter().all(|brokers| brokers.iter().any(|pod| !first.hits(pod) && !self.hits(pod)));
        // A replica that was just elected is its group's only in-sync broker, so losing its volume needs a rebuild.
        let needs_rebuild = self.action() == Action::Empty && first.hits(master);
        !shares_pods && !needs_rebuild && (!discards_data || spares_brokers)
    }
}

impl Injector<'_> {
    /// Runs the faults on a healthy cluster.
    pub fn run(&mut self, episode: &[Fault]) -> Result<Outcome> {
        let groups: Vec<_> = self.groups.iter().map(|group| self.brokers(group)).collect();
        let mut strikes: Vec<Strike> = Vec::new();
        let mut outcome = Outcome::default();
        for &fault in episode {
            let group = self.groups[fault.choice % self.groups.len()];
            let (_, master) = faults::await_master(self.release, group)?;
            let mut candidates = self.candidates(fault.card, group, Arc::clone(&master))?;
            let rotation = fault.choice / self.groups.len() % candidates.len();
            candidates.rotate_left(rotation);
            let mut options = candidates.into_iter().map(|victims| Strike { fault, victims });
            match options.find(|option| strikes.iter().all(|earlier| option.may_overlap(earlier, &groups, &master))) {
                Some(strike) => strikes.push(strike),
                None => outcome.postponed.push(Fault { start: Duration::ZERO, ..fault }),
            }
        }

        let mut steps = Vec::new();
        for strike in &strikes {
            steps.push((strike.fault.start, true, strike));
            steps.push((strike.fault.start + strike.fault.duration, false, strike));
        }
        steps.sort_by_key(|(time, ..)| *time);
        let begin = Instant::now();
        for (time, is_start, strike) in steps {
            sleep(time.saturating_sub(begin.elapsed()));
            self.run_step(strike, is_start, &mut outcome)?;
        }
        Ok(outcome)
    }

    fn run_step(&mut self, strike: &Strike, is_start: bool, outcome: &mut Outcome) -> Result<()> {
        let victims: Vec<String> = strike.victims.iter().map(|pod| format!("{} on {}", pod.name, pod.node)).collect();
        let now_ms = unix_millis(SystemTime::now())?;
        let step = if is_start { "start" } else { "end" };
        log_progress(&format!("{} {step} of {}: {}", clock_time(now_ms), strike.fault, victims.join(", ")));

        let stops_replicas = matches!(strike.fault.card, Card(Action::Kill | Action::PowerLoss, Target::BothReplicas));
        let is_outage = stops_replicas && self.groups.len() == 1;
        if !is_start {
            if is_outage && let Some(outage_ms) = &mut outcome.outage_ms {
                outage_ms.end = now_ms;
            }
            return self.heal(strike);
        }

        if strike.action() == Action::PowerLoss {
            outcome.has_proxy_lost_power |= self.release.pods("proxy").iter().any(|pod| strike.hits(pod));
        }
        if strike.action() == Action::Empty {
            outcome.emptied = strike.victims.first().map(|pod| pod.name.clone());
        }
        self.inject(strike)?;
        if is_outage {
            let down_ms = unix_millis(SystemTime::now())?;
            outcome.outage_ms = Some(down_ms..down_ms);
        }
        Ok(())
    }

    fn brokers(&self, group: &str) -> Vec<Arc<PodHandle>> {
        let mut brokers = self.release.pods("broker");
        brokers.retain(|pod| pod.name.rsplit_once('-').is_some_and(|(stateful_set, _)| stateful_set == group));
        brokers
    }

    /// Returns the possible sets of victims.
    fn candidates(
        &self,
        Card(action, target): Card,
        group: &str,
        master: Arc<PodHandle>,
    ) -> Result<Vec<Vec<Arc<PodHandle>>>> {
        let mut replicas = self.brokers(group);
        replicas.retain(|pod| pod.uid != master.uid);
        let mut proxies = self.release.pods("proxy");
        proxies.retain(|pod| !pod.is_deleted());
        let each_alone = |pods: Vec<Arc<PodHandle>>| pods.into_iter().map(|pod| vec![pod]).collect();
        Ok(match target {
            _ if action == Action::Rollout => vec![self.release.pods("broker")],
            _ if matches!(action, Action::Replace | Action::ScaleDown) => vec![proxies],
            Target::Master => vec![vec![master]],
            Target::Replica => each_alone(replicas),
            Target::BothReplicas => vec![replicas],
            Target::All => vec![self.brokers(group)],
            Target::NameServer => each_alone(self.release.pods("namesrv")),
            Target::Proxy => each_alone(proxies),
            Target::Controller => {
                // The leader is listed twice, which makes it the victim half of the time.
                let mut controllers = vec![leader_controller(self.release)?.1];
                controllers.extend(self.release.pods("controller"));
                each_alone(controllers)
            }
        })
    }

    fn inject(&mut self, strike: &Strike) -> Result<()> {
        let testbed = &self.release.testbed;
        match strike.action() {
            Action::Rollout => {
                self.forwards = !self.forwards;
                return self
                    .release
                    .upgrade(&["--set", &format!("broker.rollout.forward={}", self.forwards)])
                    .map(drop);
            }
            Action::Replace => return faults::restart_proxies(self.release),
            Action::ScaleDown => return faults::scale_proxies(self.release, 1),
            _ => {}
        }
        for pod in &strike.victims {
            match strike.action() {
                Action::PowerLoss => testbed.power_off_node(&pod.node)?,
                Action::Cut if strike.hits_nodes() => testbed.disconnect_node(&pod.node)?,
                Action::Cut => pod.host()?.disconnect()?,
                Action::Freeze => pod.set_frozen(true),
                _ => {
                    pod.block_restart();
                    pod.kill();
                }
            }
        }
        for pod in &strike.victims {
            match strike.action() {
                Action::PowerLoss => self.disks.discard_unflushed_writes(testbed, &pod.node)?,
                Action::Freeze if strike.fault.is_wide => {
                    // The kubelet sends the signal at its next poll. Until the cut, requests queue up in the sockets.
                    sleep(Duration::from_millis(300));
                    pod.host()?.disconnect()?;
                }
                Action::Kill => pod.keep_down()?,
                Action::Empty => {
                    pod.keep_down()?;
                    empty_directory(&store_of(pod)?)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn heal(&self, strike: &Strike) -> Result<()> {
        if strike.action() == Action::ScaleDown {
            return faults::scale_proxies(self.release, strike.victims.len());
        }
        let testbed = &self.release.testbed;
        for pod in &strike.victims {
            match strike.action() {
                Action::PowerLoss => testbed.power_on_node(&pod.node)?,
                Action::Cut if strike.hits_nodes() => testbed.reconnect_node(&pod.node)?,
                Action::Cut | Action::Freeze => {
                    pod.host()?.reconnect()?;
                    pod.set_frozen(false);
                }
                Action::Kill | Action::Empty => pod.allow_restart(),
                Action::Rollout | Action::Replace | Action::ScaleDown => {}
            }
        }
        Ok(())
    }
}
