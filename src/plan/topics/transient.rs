//! Compares which consumer groups brokers create on first use, and which of them hold messages.

use std::collections::BTreeMap;

use super::declarations::{Declaration, Declarations, release};
use crate::cluster::Role;
use crate::cluster::consumer_groups::{
    AUTO_CREATE_KEY, GROUPS_FILE, GROUPS_FILE_KEY, TransientGroups, groups_file_path,
};
use crate::cluster::retention::RESERVED_HOURS_KEY;
use crate::diagnostic::msg;
use crate::discovery::Workload;
use crate::discovery::volume::Volume;
use crate::plan::collector::EffectCollector;
use crate::plan::comparison::{Comparison, ObjectPair};
use crate::plan::diff::Change;
use crate::plan::side::{Side, label};
use crate::plan::verdict::{Verdict, harmless_if, reported_elsewhere_if};
use crate::plan::workload::Context;
use crate::plan::{Effect, Severity, accept};

/// How the brokers of one workload treat consumer groups. Only brokers with the agent's cleaner have one.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Policy {
    pub(super) transient: TransientGroups,
    creates_any_group: bool,
}

impl Policy {
    /// Also returns the name of the ConfigMap. A file that cannot be parsed counts as empty, and is not assessed.
    fn read<'a>(side: &'a Side<'_>, workload: &'a Workload) -> Option<(&'a str, Self)> {
        let sources = workload.volumes.iter().flat_map(Volume::config_maps);
        sources.filter_map(|source| side.inventory.config_map(workload, &source.name)).find_map(|map| {
            let config =
                map.entries.iter().find(|file| file.key.strip_suffix("-0.conf") == Some(&workload.identity.name))?;
            config.get(RESERVED_HOURS_KEY)?;
            let is_read = config.get(GROUPS_FILE_KEY) == Some(groups_file_path());
            let file = map.entries.iter().find(|file| is_read && file.key == GROUPS_FILE);
            let policy = Self {
                transient: file.and_then(|file| TransientGroups::from_file(&file.text)).unwrap_or_default(),
                creates_any_group: config.get(AUTO_CREATE_KEY).is_none_or(|value| value.eq_ignore_ascii_case("true")),
            };
            Some((map.identity.name.as_str(), policy))
        })
    }
}

/// The distinct policies of one release's brokers. They differ only through patches.
#[derive(Default)]
pub(super) struct Policies {
    /// The old and the new policy of each workload, with the label of a ConfigMap that has the new one.
    pairs: BTreeMap<(Option<Policy>, Policy), String>,
}

impl Policies {
    /// Returns the policies of the brokers that exist on both sides and keep the cleaner, by release.
    pub(super) fn read(comparison: &Comparison<'_>) -> BTreeMap<String, Self> {
        let mut releases: BTreeMap<String, Self> = BTreeMap::new();
        for (workload, _) in comparison.new.workloads_with_role(Role::Broker) {
            let Some(old) = comparison.old.find_matching_object(&workload.identity) else { continue };
            let Some((config_map, new)) = Policy::read(comparison.new, workload) else { continue };
            let old_policy = comparison.old.workload(old).and_then(|old| Policy::read(comparison.old, old));
            let policies = releases.entry(release(&old.value()).to_owned()).or_default();
            let key = (old_policy.map(|(_, policy)| policy), new);
            policies.pairs.entry(key).or_insert_with(|| label("ConfigMap", config_map));
        }
        releases
    }

    /// Returns the verdict on a consumer group that is no longer declared; `None` if no broker has the cleaner.
    pub(super) fn assess_omission(&self, group: &str) -> Option<Verdict> {
        let held = |old: &Option<Policy>| old.as_ref().is_some_and(|old| !old.transient.is_transient(group));
        let mut pairs = self.pairs.keys().peekable();
        pairs.peek()?;
        Some(if pairs.clone().any(|(old, new)| held(old) && new.transient.is_transient(group)) {
            becomes_transient(group).into()
        } else if pairs.any(|(_, new)| !new.transient.is_transient(group)) {
            let message = msg!(
                "Consumer group `{}` is no longer declared, but remains on the brokers. Without a consumer, it holds \
                 messages until brokers reject new ones",
                group
            );
            Effect::new(Severity::Outage, message)
                .help(msg!("To delete it, list it in `groups` with `absent: true`"))
                .help(msg!("If an application still uses it, list it in `groups`"))
                .into()
        } else {
            Verdict::Harmless("brokers remove a transient group when it is unused")
        })
    }

    /// Records a verdict on each pattern and each held group that is added or removed.
    pub(super) fn record_changes(&self, declared: &Declarations, collector: &mut EffectCollector) {
        let declaration = |name: &str| declared.entries.get(&format!("group {name}"));
        for ((old, new), object) in &self.pairs {
            // Without the cleaner, no group held messages.
            let Some(Policy { transient: old, .. }) = old else { continue };
            let mut record = |sign: char, pattern: &str, verdict| {
                collector.record(object, format!("{sign} transientGroups: {pattern}"), verdict);
            };
            for pattern in new.transient.patterns.difference(&old.patterns) {
                record('+', pattern, assess_added_pattern(pattern, old));
            }
            for pattern in old.patterns.difference(&new.transient.patterns) {
                record('-', pattern, assess_removed_pattern(pattern, new, declaration(pattern)));
            }
            for group in old.held.symmetric_difference(&new.transient.held) {
                let verdict = match [old, &new.transient].map(|groups| groups.is_transient(group)) {
                    _ if declaration(group).is_some_and(|it| it.is_absent) => Verdict::Covered,
                    [false, true] => becomes_transient(group).into(),
                    _ => Verdict::Harmless("the consumer group holds its unread messages"),
                };
                collector.record(&format!("group {group}"), String::new(), verdict);
            }
        }
    }
}

fn becomes_transient(group: &str) -> Effect {
    let message = msg!("Consumer group `{}` becomes transient: brokers can delete its unread messages", group);
    Effect::new(Severity::Loss, message).named(&accept_name(group))
}

fn assess_added_pattern(pattern: &str, old: &TransientGroups) -> Verdict {
    if old.covers(pattern) && !old.held.contains(pattern) {
        return Verdict::Harmless("these consumer groups are already transient");
    }
    if !pattern.ends_with('*') {
        return becomes_transient(pattern).into();
    }
    let message = msg!(
        "Undeclared consumer groups that match `{}` become transient: brokers can delete their unread messages",
        pattern
    );
    let help = msg!("List each matching group that needs its backlog in `groups`");
    Effect::new(Severity::Loss, message).help(help).named(&accept_name(pattern)).into()
}

fn assess_removed_pattern(pattern: &str, new: &Policy, declaration: Option<&Declaration>) -> Verdict {
    match declaration {
        Some(group) if group.is_absent => return Verdict::Harmless("the consumer group is deleted"),
        Some(_) => return Verdict::Harmless("the consumer group holds its unread messages"),
        None => {}
    }
    if new.transient.covers(pattern) {
        return Verdict::Harmless("these consumer groups stay transient");
    }
    let message = if new.creates_any_group {
        msg!("Consumer groups that match `{}` hold messages from now on, even without a consumer", pattern)
    } else {
        msg!(
            "New consumer groups that match `{}` are locked out. Existing ones hold messages from now on, even without \
             a consumer",
            pattern
        )
    };
    let help = msg!("Delete the unused ones with `absent: true` in `groups`, and list the others there");
    Effect::new(Severity::Outage, message).help(help).named(&accept_name(pattern)).into()
}

/// Returns `group/NAME`, or `transient/PREFIX` without the `*`, which a shell would expand.
fn accept_name(pattern: &str) -> String {
    match pattern.strip_suffix('*') {
        Some("") => "transient".to_owned(),
        Some(prefix) => format!("transient/{}", accept::part(prefix)),
        None => format!("group/{}", accept::part(pattern)),
    }
}

/// Assesses a changed file in a ConfigMap. Returns `None` unless it is the list of transient groups.
pub(in crate::plan) fn assess_file(pair: &ObjectPair<'_>, name: &str, change: &Change<'_>) -> Option<Verdict> {
    let is_valid =
        |file: &serde_json::Value| file.is_null() || file.as_str().and_then(TransientGroups::from_file).is_some();
    // `Policies` reads the file through the workload that mounts it.
    let is_mounted =
        || [&pair.old, &pair.new].iter().all(|map| map.side.references().objects.contains(&map.object.label()));
    (name == GROUPS_FILE && pair.is_rendered_by_rmq())
        .then(|| reported_elsewhere_if(is_valid(change.old) && is_valid(change.new) && is_mounted()))
}

/// Assesses a changed key of broker.conf, with its old and new value. Returns `None` for other keys.
pub(in crate::plan) fn assess_key(context: &Context<'_>, key: &str, values: &[Option<String>; 2]) -> Option<Verdict> {
    if key == GROUPS_FILE_KEY {
        let is_known = values.iter().flatten().all(|path| *path == groups_file_path());
        return Some(harmless_if(is_known, "it only tells the agent where the list of transient groups is"));
    }
    let [was_on, is_on] =
        values.each_ref().map(|value| value.as_ref().is_none_or(|it| it.eq_ignore_ascii_case("true")));
    if key != AUTO_CREATE_KEY || was_on == is_on {
        return None;
    }
    let (_, new) = Policy::read(context.pair.new.side, context.new)?;
    let effect = if new.transient.covers("*") {
        return Some(Verdict::Harmless("every undeclared consumer group is transient"));
    } else if is_on {
        let message =
            msg!("From now on, any consumer can create a group that holds messages until brokers reject new ones");
        Effect::new(Severity::Outage, message)
    } else {
        let message = msg!(
            "New consumer groups are locked out unless they are declared or transient. Existing groups keep working"
        );
        Effect::new(Severity::Outage, message)
            .help(msg!("An application that invents group names fails at its next start. Choose one of these lines"))
            .help(msg!("For a group that needs its backlog: `{}`", "groups: [{name: NAME}]"))
            .help(msg!("For names that change, and that need no backlog: `{}`", "transientGroups: [PREFIX*]"))
            .help(msg!("To keep creating every group: `{}`", "broker: {config: {autoCreateSubscriptionGroup: true}}"))
    };
    Some(effect.named("groups/auto-create").into())
}
