//! Assesses how long brokers keep messages, and how much they delete when a volume fills up.
//!
//! The volume size and the config keys come from the manifests. Only values state the traffic.

use super::collector::EffectCollector;
use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::diff::format_change;
use super::side::{Side, label};
use super::verdict::{Verdict, harmful, unknown};
use super::{Effect, Severity};
use crate::cluster::retention::{
    BATCH_KEY, DEFAULT_FILE_BYTES, LONGEST_RETRY_SECONDS, RESERVED_HOURS_KEY, Retention, approximate_duration,
};
use crate::cluster::store_size::StoreLayout;
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::{Message, msg};
use crate::discovery::{Image, config_entries};
use crate::k8s::documents::Identity;
use crate::rocketmq::Version;

/// The largest deletion batch that is harmless, in percent of the volume size. `rmq` derives at most 10%.
const MAX_BATCH_PERCENT: u64 = 12;

/// The `traffic` in the values of one cluster.
#[derive(Clone, Debug)]
pub(crate) struct Traffic {
    release: String,
    namespace: String,
    per_second: u32,
    message_bytes: u64,
    /// The bytes per second that all broker groups store together.
    bytes_per_second: u64,
}

impl Traffic {
    /// Returns `None` if the values do not set `traffic.perSecond`.
    pub(crate) fn new(cluster: &Cluster) -> Option<Self> {
        let per_second = cluster.messages_per_second()?;
        Some(Self {
            release: cluster.release.name.clone(),
            namespace: cluster.release.namespace.clone(),
            per_second,
            message_bytes: cluster.message_bytes(),
            bytes_per_second: cluster
                .broker_bytes_per_second(per_second)
                .saturating_mul((*cluster.brokers.groups).into()),
        })
    }

    /// Returns the traffic of the cluster that a broker StatefulSet belongs to. If several clusters have the same
    /// release name, prefers the one in the StatefulSet's namespace.
    fn find<'a>(side: &'a Side<'_>, brokers: &Identity) -> Option<&'a Self> {
        let matching = side.traffic.iter().filter(|traffic| traffic.group_names(side).any(|name| name == brokers.name));
        matching.max_by_key(|traffic| brokers.namespace.as_ref() == Some(&traffic.namespace))
    }

    /// Returns the names of this cluster's broker StatefulSets in `side`.
    fn group_names(&self, side: &Side<'_>) -> impl Iterator<Item = String> {
        let names = (0..).map(|index| naming::broker_group(&self.release, index));
        names.take_while(|name| side.has_object("StatefulSet", name))
    }

    /// Returns the bytes per second that each broker in `side` stores.
    fn broker_bytes_per_second(&self, side: &Side<'_>) -> u64 {
        let group_count = u64::try_from(self.group_names(side).count()).unwrap_or(1);
        self.bytes_per_second.div_ceil(group_count.max(1))
    }

    /// Returns a plan line for each `traffic` field that differs from `old`.
    fn changes_from(&self, old: &Self) -> Vec<String> {
        let fields = [
            ("traffic.perSecond", [old.per_second, self.per_second].map(u64::from)),
            ("traffic.size", [old.message_bytes, self.message_bytes]),
        ];
        let changed = fields.into_iter().filter(|(_, [old, new])| old != new);
        let format = |(name, [old, new]): (&str, [u64; 2])| {
            // `Some(Some(_))` is a value that is set and may be printed.
            format_change(name, Some(Some(&old.to_string())), Some(Some(&new.to_string())))
        };
        changed.map(format).collect()
    }
}

/// The retention settings in the manifests of a broker workload.
#[derive(Clone, Copy)]
struct RetentionSettings {
    retention: Retention,
    /// `cleanFileForciblyEnable`. If false, a broker rejects messages instead of deleting unexpired ones.
    deletes_early: bool,
}

impl RetentionSettings {
    /// Returns `None` if the config file is unknown. Unset keys have RocketMQ's defaults. Only RocketMQ 5 without
    /// DLedger reads the keys for the deletion batch and the disk usage limit, which it clamps to 30-85%.
    fn read(resource: &ObjectVersion<'_>) -> Option<Self> {
        let side = resource.side;
        let component = resource.component(Role::Broker)?;
        let config = config_entries(&side.inventory, side.sources, component).ok()?;
        let number = |key| config.number(key).map(u64::from);
        let volume = side.inventory.store_volume(component).ok().and_then(|(_, volume)| volume);
        let volume_bytes = volume.and_then(|volume| volume.claim_size.as_ref()).map(|size| size.value);
        let is_v5 = component.image().and_then(Image::version).is_none_or(Version::is_v5);
        let layout = StoreLayout::from_config(is_v5, |key| config.value(key));
        let is_batch_configurable = is_v5 && !layout.is_dledger;
        let number_if_supported = |key| number(key).filter(|_| is_batch_configurable);
        let retention = Retention {
            volume_bytes: volume_bytes.unwrap_or(0),
            is_volume_size_known: volume_bytes.is_some(),
            layout,
            keeps_unconsumed: false,
            hours: number("fileReservedTime").unwrap_or(72),
            limit_percent: number_if_supported("diskSpaceCleanForciblyRatio").unwrap_or(85).clamp(30, 85),
            file_bytes: number("mappedFileSizeCommitLog").unwrap_or(DEFAULT_FILE_BYTES).max(1),
            batch_files: number_if_supported(BATCH_KEY).unwrap_or(10).max(1),
            is_batch_configurable,
        };
        let retention = number(RESERVED_HOURS_KEY).map_or(retention, |hours| retention.with_agent(hours));
        let deletes_early =
            config.value("cleanFileForciblyEnable").is_none() || config.is_on("cleanFileForciblyEnable");
        Some(Self { retention, deletes_early })
    }
}

/// Returns true if one deletion removes a single file, or at most `MAX_BATCH_PERCENT` of the volume.
fn is_batch_small(retention: Retention) -> bool {
    retention.batch_files == 1 || retention.batch_bytes() <= retention.volume_bytes / 100 * MAX_BATCH_PERCENT
}

fn unknown_volume_size() -> Verdict {
    unknown(msg!("the effect on retention depends on the volume size, which the manifests do not state"))
}

/// Returns whether the old and the new brokers have the agent's cleaner.
pub(super) fn keep_unconsumed(pair: &ObjectPair<'_>) -> [bool; 2] {
    [&pair.old, &pair.new].map(|side| RetentionSettings::read(side).is_some_and(|it| it.retention.keeps_unconsumed))
}

/// Assesses a change of the key that enables the agent's cleaner. The values are the old and the new hours.
pub(super) fn assess_reserved_hours(hours: [Option<u64>; 2]) -> Verdict {
    match hours {
        [_, None] => harmful(
            Severity::Loss,
            msg!("From now on, brokers delete unconsumed messages when they expire or the volume fills up"),
        ),
        [None, Some(_)] => Effect::new(
            Severity::Orphaned,
            msg!("From now on, brokers keep unconsumed messages, and reject new ones when their volume is full"),
        )
        .help(msg!("Delete the consumer groups that no longer run: `rmq status` lists them as RMQ808"))
        .into(),
        [Some(old), Some(new)] if new < old => {
            let message = msg!("Consumed messages can be read again for {} hours instead of {}", new, old);
            Effect::new(Severity::Unreadable, message).named("retention").into()
        }
        _ => Verdict::Harmless("consumed messages are kept longer, if the volume has room"),
    }
}

/// Assesses a higher `deleteFileBatchMax`.
pub(super) fn assess_larger_batch(pair: &ObjectPair<'_>) -> Verdict {
    let Some(RetentionSettings { retention, deletes_early }) = RetentionSettings::read(&pair.new) else {
        return unknown_volume_size();
    };
    if !retention.is_batch_configurable {
        return Verdict::Harmless("these brokers ignore the key");
    }
    if !deletes_early {
        return Verdict::Harmless("these brokers delete only expired files");
    }
    if !retention.is_volume_size_known {
        return unknown_volume_size();
    }
    if is_batch_small(retention) {
        return Verdict::Harmless("one deletion removes at most about a tenth of the volume");
    }
    let message = msg!(
        "At {}% disk usage, a broker deletes {}% of its messages at once, even unconsumed ones",
        retention.limit_percent,
        retention.batch_percent()
    );
    harmful(Severity::Loss, message)
}

/// Returns a warning if the new deletion batch is sized for a larger volume, and is too large for the old one. The
/// brokers keep the old volume, because their StatefulSet is rejected.
pub(super) fn unexpanded_volume_warning(pair: &ObjectPair<'_>) -> Option<Message> {
    let old = RetentionSettings::read(&pair.old)?.retention;
    let new = RetentionSettings::read(&pair.new)?.retention;
    let batch_grows_with_volume = new.volume_bytes > old.volume_bytes && new.batch_files > old.batch_files;
    let suits_old_volume = is_batch_small(Retention { volume_bytes: old.volume_bytes, ..new });
    (batch_grows_with_volume && !suits_old_volume).then(|| {
        msg!("The ConfigMap is still applied, and its `deleteFileBatchMax` assumes the new size: expand the PVCs first")
    })
}

/// Assesses a higher `fileReservedTime`.
pub(super) fn assess_longer_retention(pair: &ObjectPair<'_>) -> Verdict {
    let Some(traffic) = Traffic::find(pair.new.side, &pair.new.object.identity) else {
        if RetentionSettings::read(&pair.new).is_some_and(|store| !store.deletes_early) {
            return unknown(msg!("these brokers reject messages if the volume fills up, which depends on `traffic`"));
        }
        return Verdict::Harmless("messages are kept longer, provided that the volume holds them");
    };
    let Some(store) = RetentionSettings::read(&pair.new).filter(|store| store.retention.is_volume_size_known) else {
        return unknown_volume_size();
    };
    let retention = store.retention;
    let bytes_per_second = traffic.broker_bytes_per_second(pair.new.side);
    let Some(seconds) = retention.seconds_kept_if_full(bytes_per_second) else {
        return Verdict::Harmless("the volume holds the longer retention at the stated traffic");
    };
    let message = msg!(
        "A retention of {} hours is not reached: at this traffic, the volume holds messages for {}",
        retention.hours,
        approximate_duration(seconds)
    );
    volume_effect(Severity::Orphaned, message, retention, bytes_per_second).into()
}

/// Returns an effect that recommends a volume size.
fn volume_effect(severity: Severity, message: Message, retention: Retention, bytes_per_second: u64) -> Effect {
    let help = msg!(
        "To keep messages for {} hours, expand each volume to {}Gi, or add broker groups",
        retention.hours,
        retention.recommended_gibibytes(bytes_per_second)
    );
    Effect::new(severity, message).help(help).with_guide("grow-volume.md")
}

/// Reports each cluster whose volumes hold its `traffic` for less time than before, even if no manifest changes.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    for traffic in &comparison.new.traffic {
        // All broker groups of a cluster have the same volume size and config.
        let first_groups = comparison.new.objects_named("StatefulSet", &naming::broker_group(&traffic.release, 0));
        // If several namespaces have this release, prefer the cluster's own namespace.
        let new = first_groups.max_by_key(|object| object.identity.namespace.as_ref() == Some(&traffic.namespace));
        let Some(new) = new else { continue };
        let Some(old) = comparison.old.find_matching_object(&new.identity) else { continue };
        // If the old input does not state the traffic, the traffic is assumed not to change.
        let old_traffic = Traffic::find(comparison.old, &old.identity).unwrap_or(traffic);
        let rates =
            [old_traffic.broker_bytes_per_second(comparison.old), traffic.broker_bytes_per_second(comparison.new)];
        let pair = ObjectPair::new(comparison, old, new);
        let Some(mut verdict) = compare_effective_retention(&pair, rates) else { continue };
        if let Verdict::Harmful(effect) = &mut verdict {
            effect.changes = traffic.changes_from(old_traffic);
        }
        for name in traffic.group_names(comparison.new) {
            collector.record(&label("StatefulSet", &name), String::new(), verdict.clone());
        }
    }
}

/// Compares the effective retention at the old and the new write rate of a broker, in bytes per second. Returns `None`
/// if the retention is not worse.
fn compare_effective_retention(pair: &ObjectPair<'_>, [old_rate, new_rate]: [u64; 2]) -> Option<Verdict> {
    let read = |resource| RetentionSettings::read(resource).filter(|store| store.retention.is_volume_size_known);
    let Some((old_store, new_store)) = read(&pair.old).zip(read(&pair.new)) else {
        return (new_rate > old_rate).then(unknown_volume_size);
    };
    // Kubernetes rejects a smaller volume, so the brokers keep the old size.
    let old = old_store.retention;
    let new = Retention { volume_bytes: new_store.retention.volume_bytes.max(old.volume_bytes), ..new_store.retention };
    if new.keeps_unconsumed {
        return compare_backlog([old, new], [old_rate, new_rate]);
    }
    // `seconds_kept_if_full` is `None` if the volume holds the whole retention period.
    let new_seconds = new.seconds_kept_if_full(new_rate)?;
    let old_seconds_if_full = old.seconds_kept_if_full(old_rate);
    let was_too_small = old_seconds_if_full.is_some();
    if !new_store.deletes_early {
        let already_rejected_messages = was_too_small && !old_store.deletes_early;
        let is_worse = !already_rejected_messages || new_rate > old_rate;
        let message = msg!("At this traffic, the volumes fill up before messages expire: brokers then reject messages");
        return is_worse.then(|| volume_effect(Severity::Outage, message, new, new_rate).into());
    }
    // `rmq` derives `deleteFileBatchMax` from the volume size, in whole files. A slightly larger volume can therefore
    // delete one more file at a time, and lose about 1% of the retention. Do not report that as a regression.
    let grows_with_small_batch = new.volume_bytes > old.volume_bytes && is_batch_small(new);
    if grows_with_small_batch && was_too_small && new_rate <= old_rate && new.limit_percent >= old.limit_percent {
        return None;
    }
    let old_seconds = match old_seconds_if_full {
        Some(seconds) if old_store.deletes_early => seconds,
        _ => old.seconds(),
    };
    if new_seconds >= old_seconds {
        return None;
    }
    let [before, after] = distinct_durations([old_seconds, new_seconds])?;
    let message = msg!(
        "The effective retention drops from {} to {}: the volumes fill up, and even unconsumed messages are deleted",
        before,
        after
    );
    Some(volume_effect(Severity::Loss, message, new, new_rate).into())
}

/// Reports a shorter backlog before the agent rejects messages, unless the volume holds the whole retention.
fn compare_backlog([old, new]: [Retention; 2], [old_rate, new_rate]: [u64; 2]) -> Option<Verdict> {
    let seconds = [old.with_agent(old.hours).backlog_seconds(old_rate), new.backlog_seconds(new_rate)];
    if seconds[1] >= seconds[0].min(new.seconds().max(LONGEST_RETRY_SECONDS)) {
        return None;
    }
    let [before, after] = distinct_durations(seconds)?;
    let message =
        msg!("The backlog that the volumes hold drops from {} to {}: brokers then reject messages", before, after);
    let severity = if seconds[1] < LONGEST_RETRY_SECONDS { Severity::Outage } else { Severity::Orphaned };
    Some(volume_effect(severity, message, new, new_rate).into())
}

/// Formats two durations so that they differ. Returns `None` if they are equal to the minute.
fn distinct_durations(seconds: [u64; 2]) -> Option<[Message; 2]> {
    let in_minutes = seconds.map(|seconds| msg!("about {} minutes", seconds / 60));
    [seconds.map(approximate_duration), in_minutes].into_iter().find(|[old, new]| old != new)
}
