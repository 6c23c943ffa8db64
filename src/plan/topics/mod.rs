//! Compares the topics and consumer groups that `rmq`'s topics Job and topic sync declare.
//!
//! A change that they do not apply is reported with the command that makes it.

mod commands;
mod declarations;
pub(super) mod transient;

use serde_json::Value;

use super::agent::command_line;
use super::collector::EffectCollector;
use super::comparison::{Comparison, ObjectPair, ObjectVersion};
use super::diff::Change;
use super::json::Lookup;
use super::side::Object;
use super::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if};
use super::{Effect, Severity};
use crate::cluster::naming::{IMAGE_CHECK_CONTAINER, NAMESPACE_CHECK_CONTAINER, TOPIC_SYNC};
use crate::cluster::scripts;
use crate::diagnostic::{Message, msg};
use crate::discovery::agent;
use commands::Commands;
use declarations::{Declaration, Declarations, container, lines, release};
use transient::Policies;

pub(super) const ONLY_APPLIES_DECLARATIONS: &str = "the Job only applies the declared topics and groups";

/// Returns true if the container runs this command of `rmq`'s Java agent.
pub(super) fn runs_agent(container: &Value, command: &str) -> bool {
    agent::arguments(command_line(container)).is_some_and(|mut arguments| arguments.next() == Some(command))
}

/// Returns true if a Job runs only the `topics` command of `rmq`'s agent, or its script.
/// Such a Job may have only the init containers that `rmq` renders.
pub(super) fn runs_known_script(job: &Value) -> bool {
    let pod = job.pod_spec();
    let [container] = pod.items("containers") else { return false };
    let runs_script =
        container.items("command") == ["bash", "-c"] && command_line(container).nth(2) == Some(scripts::TOPICS);
    (runs_agent(container, "topics") || runs_script) && has_only_rendered_init_containers(pod)
}

pub(super) fn has_only_rendered_init_containers(pod: &Value) -> bool {
    let mut names = pod.items("initContainers").iter().map(|container| container.text("name"));
    names.all(|name| matches!(name, Some("credentials" | IMAGE_CHECK_CONTAINER | NAMESPACE_CHECK_CONTAINER)))
}

/// Returns true for the Deployment that applies each change of the topics and groups.
pub(super) fn is_sync(object: &ObjectVersion<'_>) -> bool {
    object.kind() == "Deployment" && object.component_label() == Some(TOPIC_SYNC)
}

/// Returns the release's topics Job, if the sync runs and applies exactly what that Job declares.
fn matching_job(sync: &ObjectVersion<'_>) -> Option<Value> {
    let pod = sync.value.pod_spec();
    let is_intact = pod.items("containers").len() == 1
        && runs_agent(container(&sync.value), TOPIC_SYNC)
        && has_only_rendered_init_containers(pod)
        && sync.value.at("spec.replicas") == 1;
    let mut jobs =
        sync.side.objects.iter().filter(|object| is_intact && object.identity.kind == "Job").map(Object::value);
    jobs.find(|job| {
        sync.side.component_label(job) == Some("topics")
            && release(job) == release(&sync.value)
            && lines(job) == lines(&sync.value)
    })
}

pub(super) fn assess_added_sync(sync: &ObjectVersion<'_>) -> Verdict {
    harmless_if(matching_job(sync).is_some(), ONLY_APPLIES_DECLARATIONS)
}

/// Records the changes of the sync's Pod template, which are harmless if the Job has them too. Returns all others.
pub(super) fn record_sync_changes<'a, 'b>(
    pair: &ObjectPair<'_>,
    changes: Vec<&'a Change<'b>>,
    collector: &mut EffectCollector,
) -> Vec<&'a Change<'b>> {
    if !is_sync(&pair.new) {
        return changes;
    }
    let (sync, job, label) = (&pair.new.value, matching_job(&pair.new), pair.new.object.label());
    let is_as_in_job = |path: &[&str]| {
        job.as_ref().is_some_and(|job| match path {
            ["spec", "containers", _, "args", ..] => true,
            ["spec", "containers", _, key, ..] => container(job).field(key) == container(sync).field(key),
            ["spec", key, ..] => job.pod_spec().field(key) == sync.pod_spec().field(key),
            _ => {
                let at =
                    |workload: &Value| path.iter().fold(workload.at("spec.template"), |it, key| it.field(key)).clone();
                at(job) == at(sync)
            }
        })
    };
    let (in_template, others): (Vec<_>, _) =
        changes.into_iter().partition(|change| change.path().starts_with(&["spec", "template"]));
    let (known, unknown): (Vec<_>, Vec<_>) =
        in_template.into_iter().partition(|change| is_as_in_job(change.path().get(2..).unwrap_or_default()));
    if !known.is_empty() {
        collector.record(&label, String::new(), Verdict::Harmless(ONLY_APPLIES_DECLARATIONS));
    }
    for change in unknown {
        collector.record(&label, change.text(), NOT_ASSESSED);
    }
    others
}

/// Records a verdict on each topic and consumer group that is added, changed, deleted or omitted.
pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let (old, new, nothing) =
        (declarations::read(comparison.old), declarations::read(comparison.new), Declarations::default());
    let (policies, no_cleaner) = (Policies::read(comparison), Policies::default());
    for (release, policies) in &policies {
        policies.record_changes(new.get(release).unwrap_or(&nothing), collector);
    }
    for release in new.keys().chain(old.keys().filter(|release| !new.contains_key(*release))) {
        let [old, new] = [&old, &new].map(|side| side.get(release).unwrap_or(&nothing));
        let job = if new.source.is_null() { &old.source } else { &new.source };
        let policies = policies.get(release).unwrap_or(&no_cleaner);
        let mut change = ReleaseChange { old, new, policies, commands: Commands::new(comparison.new, job), collector };
        change.record_entries();
        change.record_finished_job(comparison);
    }
}

/// Returns true if a new broker group would add queues to a topic that can hold ordered messages. Live objects may lack
/// the finished Job.
pub(super) fn has_fifo_topic(comparison: &Comparison<'_>) -> bool {
    let (old, new) = (declarations::read(comparison.old), declarations::read(comparison.new));
    new.iter().any(|(release, new)| {
        let mut existing = old.get(release).unwrap_or(new).entries.iter();
        existing.any(|(subject, topic)| {
            matches!(topic.kind.as_str(), "fifo" | "mixed")
                && new.entries.get(subject).is_some_and(|topic| !topic.is_pinned && !topic.is_absent)
        })
    })
}

/// The old and the new declarations of one release.
struct ReleaseChange<'a> {
    old: &'a Declarations,
    new: &'a Declarations,
    policies: &'a Policies,
    commands: Commands,
    collector: &'a mut EffectCollector,
}

impl ReleaseChange<'_> {
    fn record_entries(&mut self) {
        let (old_entries, new_entries) = (&self.old.entries, &self.new.entries);
        for (subject, new) in new_entries {
            let old = old_entries.get(subject);
            if old == Some(new) {
                continue;
            }
            match old.filter(|old| !old.is_absent) {
                _ if new.is_absent => {
                    self.collector.record(subject, "absent: true".to_owned(), assess_deletion(subject));
                }
                None => self.collector.record(subject, format!("+ {subject}"), assess_addition(new)),
                Some(old) if subject.starts_with("topic ") => self.record_topic(subject, old, new),
                Some(old) => self.record_group(subject, old, new),
            }
        }
        for (subject, old) in old_entries.iter().filter(|(subject, _)| !new_entries.contains_key(*subject)) {
            let verdict =
                if old.is_absent { Verdict::Harmless("it is already deleted") } else { self.assess_omission(subject) };
            self.collector.record(subject, String::new(), verdict);
        }
    }

    /// Without the sync, a revert runs nothing while the finished Job of those values exists.
    fn record_finished_job(&mut self, comparison: &Comparison<'_>) {
        let Some(name) = self.new.source.text("metadata.name").filter(|_| !self.new.has_sync) else { return };
        if comparison.old.has_object("Job", name) && self.old.entries != self.new.entries {
            let message = msg!("The topics Job of these values has already run, so applying them changes no topic");
            let help = msg!("Run `{}` before you apply them", self.commands.delete_job(name));
            let effect = Effect::new(Severity::Orphaned, message).help(help);
            self.collector.record(&format!("Job {name}"), String::new(), effect.into());
        }
    }

    fn assess_omission(&self, subject: &str) -> Verdict {
        let name = name_of(subject);
        let (message, command) = if subject.starts_with("topic ") {
            (msg!("Topic `{}` remains on the brokers: omission never deletes", name), self.commands.delete_topic(name))
        } else if let Some(verdict) = self.policies.assess_omission(name) {
            return verdict;
        } else {
            let message = msg!("Consumer group `{}` remains on the brokers: omission never deletes", name);
            (message, self.commands.delete_group(name))
        };
        let help = if self.old.has_sync {
            msg!("To delete it, keep its entry with `absent: true`, or run `{}`", command)
        } else {
            msg!("To delete it, run `{}`", command)
        };
        self.with_steps(message, vec![help]).into()
    }

    fn with_steps(&self, message: Message, steps: Vec<Message>) -> Effect {
        self.commands
            .prerequisite()
            .into_iter()
            .chain(steps)
            .fold(Effect::new(Severity::Orphaned, message), Effect::help)
    }

    /// Records each verdict on a changed setting. Those without a verdict share one effect, which has the commands.
    fn record_settings<const N: usize>(
        &mut self,
        subject: &str,
        settings: [(&str, [&str; 2], Option<Verdict>); N],
        manual: impl FnOnce(&Self) -> Effect,
    ) {
        let mut ignored = Vec::new();
        for (field, values, verdict) in settings.into_iter().filter(|(_, [old, new], _)| old != new) {
            let [old, new] = values.map(|value| if value.is_empty() { "\"\"" } else { value });
            let line = format!("{field}: {old} → {new}");
            match verdict {
                Some(verdict) => self.collector.record(subject, line, verdict),
                None => ignored.push(line),
            }
        }
        if !ignored.is_empty() {
            let effect = manual(self).with_changes(ignored);
            self.collector.record(subject, String::new(), effect.into());
        }
    }

    fn record_topic(&mut self, subject: &str, old: &Declaration, new: &Declaration) {
        let name = name_of(subject);
        let was_on_one_group = old.is_pinned || self.old.broker_groups <= 1;
        let settings = [
            ("queues", [old.queues.as_str(), &new.queues], assess_queues(old, new)),
            ("type", [old.kind.as_str(), &new.kind], assess_type(old, new)),
            ("allow", [old.allow, new.allow], assess_permission(old, new)),
        ];
        self.record_settings(subject, settings, |this| {
            let steps = this.commands.update_topic(name, [old, new], was_on_one_group && new.is_pinned);
            this.with_steps(msg!("Applying the values has no effect on these settings of topic `{}`", name), steps)
        });
        if new.is_pinned && !was_on_one_group {
            let message = msg!(
                "FIFO topic `{}` stays on several broker groups, so a failure of one can reorder its messages",
                name
            );
            let help = msg!(
                "To move it to one group, stop its producers until it is consumed. Then apply `absent: true` once, or \
                 run `{}` before you apply",
                self.commands.delete_topic(name)
            );
            let effect = self.with_steps(message, vec![help, msg!("To accept reordering, set `type: mixed`")]);
            self.collector.record(subject, String::new(), effect.into());
        } else if old.is_pinned && !new.is_pinned && self.new.broker_groups > 1 {
            let message = msg!("A FIFO topic is added to every broker group, so its messages can be reordered");
            self.collector.record(subject, String::new(), harmful(Severity::Clients, message));
        }
    }

    fn record_group(&mut self, subject: &str, old: &Declaration, new: &Declaration) {
        // The agent resets a setting only if it has marked the setting as declared.
        let is_reset = self.old.has_sync && self.new.has_sync;
        let order = if new.is_ordered {
            msg!(
                "The consumer group becomes ordered: its gRPC consumers receive one message at a time per message group"
            )
        } else {
            msg!("The consumer group is no longer ordered: its gRPC consumers keep the order only for `fifo` topics")
        };
        let retries =
            msg!("The retry limit of gRPC consumers changes; a message that exceeds it becomes a dead letter");
        let settings = [
            (
                "ordered",
                [old, new].map(|group| if group.is_ordered { "true" } else { "false" }),
                (new.is_ordered || is_reset).then(|| harmful(Severity::Clients, order)),
            ),
            (
                "retryMaxTimes",
                [old.retries.as_str(), &new.retries],
                (!new.retries.is_empty() || is_reset).then(|| harmful(Severity::Minor, retries)),
            ),
        ];
        self.record_settings(subject, settings, |this| {
            let name = name_of(subject);
            let steps = vec![
                msg!("After you apply the values, run `{}`", this.commands.update_group(name, new)),
                msg!("The command also resets the settings that you changed by hand"),
            ];
            this.with_steps(
                msg!("Applying the values has no effect on these settings of consumer group `{}`", name),
                steps,
            )
        });
    }
}

/// Returns the name in `topic NAME` or `group NAME`.
fn name_of(subject: &str) -> &str {
    subject.split_once(' ').map_or(subject, |(_, name)| name)
}

/// The message has the name, so that each deletion is an effect of its own.
fn assess_deletion(subject: &str) -> Verdict {
    let message = if subject.starts_with("topic ") {
        msg!("Topic `{}` is deleted with all its messages", name_of(subject))
    } else {
        msg!("Consumer group `{}` is deleted with its offsets, retries and dead letters", name_of(subject))
    };
    harmful(Severity::Loss, message)
}

/// Assesses a newly declared topic or consumer group.
fn assess_addition(new: &Declaration) -> Verdict {
    if matches!(new.allow, "pub" | "sub") {
        harmful(Severity::Clients, restricted_permission_message())
    } else {
        Verdict::Harmless("the Job creates it if it is missing")
    }
}

fn restricted_permission_message() -> Message {
    msg!("The topic permission blocks either producers or consumers")
}

fn queue_counts(old: &Declaration, new: &Declaration) -> Option<[u32; 2]> {
    Some([old.queues.parse().ok()?, new.queues.parse().ok()?])
}

fn has_fewer_queues(old: &Declaration, new: &Declaration) -> bool {
    queue_counts(old, new).is_some_and(|[old, new]| new < old)
}

/// Like the next two functions, returns `None` for a change that is not applied.
fn assess_queues(old: &Declaration, new: &Declaration) -> Option<Verdict> {
    match queue_counts(old, new) {
        None => Some(NOT_ASSESSED),
        Some([old, new]) if new < old => None,
        Some(_) if old.kind == "fifo" => Some(harmful(
            Severity::Clients,
            msg!(
                "Queues are added to a FIFO topic: message groups move to other queues, which temporarily breaks their order"
            ),
        )),
        Some(_) => Some(harmful(
            Severity::Minor,
            msg!("Queues are added; producers that select a queue by key then select different queues"),
        )),
    }
}

/// A type is unset on RocketMQ 4, which has no topic types.
fn assess_type(old: &Declaration, new: &Declaration) -> Option<Verdict> {
    (old.kind.is_empty() || matches!(new.kind.as_str(), "" | "mixed"))
        .then_some(Verdict::Harmless("no permission is removed"))
}

fn assess_permission(old: &Declaration, new: &Declaration) -> Option<Verdict> {
    match (old.allow, new.allow) {
        (_, "pub" | "sub") => Some(harmful(Severity::Outage, restricted_permission_message())),
        ("pub" | "sub", "") => None,
        _ => Some(Verdict::Harmless("no permission is removed")),
    }
}
