//! What becomes of messages, and of sending.

use super::kubernetes::called;
use super::side::{Comparison, Object, Pair, Side};
use super::{Effect, Severity};
use crate::cluster::survival::{Messages, Sending};
use crate::diagnostic::say;
use crate::foreign::{ELECTING, Membership, Part, Workload};

const BROKERS: &str = "Brokers restart one after another; sending pauses for about 2 s each time";
const UNREAD: &str = "Messages that nobody has read yet stay on the disks of brokers that leave, and nobody gets them";

/// Returns true for brokers that controllers know by other names: they are not taken in again.
fn is_renamed(sides: &Comparison<'_>, old: &Workload, new: &Workload) -> bool {
    const NAMES: [(&str, &str); 2] = [("brokerClusterName", "DefaultCluster"), ("brokerName", "")];
    let settings = |side: &Side<'_>, workload: &Workload| side.settings(side.broker(workload)?);
    let (Some(before), Some(after)) = (settings(sides.old, old), settings(sides.new, new)) else { return false };
    let is_other = |(key, usual): &(&str, &str)| before.says(key).unwrap_or(usual) != after.says(key).unwrap_or(usual);
    [&before, &after].iter().all(|settings| settings.is_on("enableControllerMode")) && NAMES.iter().any(is_other)
}

/// Returns what comes of new Pods for brokers.
pub(super) fn restart(sides: &Comparison<'_>, old: &Workload, new: &Workload) -> (Severity, &'static str) {
    if old.loss.is_some() {
        return (Severity::Loss, "Messages are lost: these brokers restart, and nothing keeps their store");
    }
    if is_renamed(sides, old, new) {
        let message = "The first broker that restarts does not come back, and the rollout stops there: controllers refuse it under another name of the cluster";
        return (Severity::Stop, message);
    }
    let is_at_once = new.identity.kind == "Deployment";
    match sides.during_restart() {
        Some(outcome) if outcome.sending == Sending::Stops => {
            (Severity::Stop, "Sending stops while brokers restart; no message is lost")
        }
        Some(outcome) if outcome.messages != Messages::Kept => (
            Severity::Restart,
            "Brokers restart one after another; what one of them holds waits until it is back, and clients send to the others",
        ),
        Some(_) if !is_at_once => (Severity::Restart, BROKERS),
        _ => (Severity::Restart, "Brokers restart; these files do not say whether others take over meanwhile"),
    }
}

/// Returns what comes of brokers that appear, leave, shrink, or look elsewhere for their messages.
pub(super) fn effects(sides: &Comparison<'_>) -> Vec<Effect> {
    let mut effects: Vec<Effect> = sides.gone.iter().filter_map(|object| leaving(sides, object)).collect();
    for (old, new, pair) in sides.workloads() {
        if let (Some(one), Some(other)) = (sides.old.broker(old), sides.new.broker(new)) {
            // Where Pods restart, it is said in place of the restart.
            effects.extend(if pair.is_restarted() { None } else { moved(sides, old, new) });
            effects.extend(fewer(sides, pair, (old, one), new));
            effects.extend(deleted_sooner(sides, one, other, new));
        }
    }
    let is_new =
        |object: &&&Object| sides.new.workload(&object.place).is_some_and(|own| sides.new.broker(own).is_some());
    effects.extend(sides.added.iter().filter(is_new).map(|object| {
        let message = "New brokers join. They get messages of the topics that are declared, and of others when these are made on them";
        Effect::new(Severity::Small, message, called(&object.identity)).guide("groups.md")
    }));
    // Jobs go by themselves when they are done.
    let is_left = |object: &&&Object| {
        object.identity.kind != "Job"
            && sides.old.workload(&object.place).is_none_or(|own| sides.old.broker(own).is_none())
    };
    effects.extend(sides.gone.iter().filter(is_left).map(|object| {
        let message = "These objects are no longer wanted. Helm, and Argo CD with prune, delete them; `kubectl apply` leaves them";
        Effect::new(Severity::Behind, message, called(&object.identity))
    }));
    effects
}

fn leaving(sides: &Comparison<'_>, object: &Object) -> Option<Effect> {
    let workload = sides.old.workload(&object.place)?;
    sides.old.broker(workload)?;
    let object = called(&object.identity);
    if workload.loss.is_some() {
        let message = "Messages are lost: they are deleted with these brokers";
        return Some(Effect::new(Severity::Loss, message, object).guide("groups.md"));
    }
    Some(Effect::new(Severity::Unread, UNREAD, object).guide("groups.md"))
}

/// Brokers that start with another store, or read the old one in another way.
pub(super) fn moved(sides: &Comparison<'_>, old: &Workload, new: &Workload) -> Option<Effect> {
    let (one, other) = (sides.old.broker(old)?, sides.new.broker(new)?);
    let lost = |message: &str, help: &str| Effect::new(Severity::Loss, message, called(&new.identity)).help(help);
    match (sides.old.settings(one), sides.new.settings(other)) {
        (Some(before), Some(after)) if ELECTING.iter().any(|key| before.is_on(key) != after.is_on(key)) => {
            let message =
                "Messages are lost: brokers of another mode do not read what those of the old one have stored";
            let help = "make a new cluster beside the old one, and let your applications move over";
            return Some(lost(message, help).guide("move.md"));
        }
        (Some(_), Some(_)) | (None, None) => {}
        // The file that is not known can name the very folder that the other one names.
        _ => return None,
    }
    let (_, after) = (0..old.pods().min(new.pods()))
        .map(|pod| (sides.old.found.kept_folders(one, pod), sides.new.found.kept_folders(other, pod)))
        .find(|(before, after)| before.iter().any(|folder| !after.contains(folder)))?;
    if new.loss.is_some() && (old.loss.is_none() || after.is_empty()) {
        return Some(lost(
            "Messages are lost: the store no longer lies in a volume that stays",
            "keep the volume of the store",
        ));
    }
    Some(lost(
        "Messages are lost: these brokers start with an empty store, and leave the old one where it was",
        "keep the path of the store and its volume as they are",
    ))
}

/// Messages are deleted by their age, whether somebody has read them or not.
fn deleted_sooner(sides: &Comparison<'_>, old: &Part, new: &Part, workload: &Workload) -> Option<Effect> {
    const USUAL: u32 = 72;
    let hours = |side: &Side<'_>, part: &Part| Some(side.settings(part)?.number("fileReservedTime").unwrap_or(USUAL));
    let (before, after) = (hours(sides.old, old)?, hours(sides.new, new)?);
    let message =
        say!("Messages are deleted after {} hours instead of {}, those that nobody has read too", after, before);
    (after < before).then(|| Effect::new(Severity::Loss, message, called(&workload.identity)))
}

/// Returns true when each Pod that leaves has another one of its group among those that stay.
fn are_copied(names: &[Option<String>], after: u32) -> bool {
    let (stay, leave) = names.split_at_checked(usize::try_from(after).unwrap_or(usize::MAX)).unwrap_or((names, &[]));
    leave.iter().all(|name| name.is_some() && stay.contains(name))
}

/// Fewer Pods for brokers: fewer copies, or messages that nobody reaches.
fn fewer(sides: &Comparison<'_>, pair: &Pair<'_>, old: (&Workload, &Part), new: &Workload) -> Option<Effect> {
    let (before, after) = (old.0.count(), new.count());
    let object = called(&new.identity);
    let changes: Vec<String> =
        pair.changes.iter().filter(|change| change.path == "spec.replicas").map(super::change::Change::text).collect();
    if after >= before {
        return None;
    }
    if after == 0 {
        let message = "Sending to these brokers stops, and nobody reads their messages until they are back";
        return Some(Effect::new(Severity::Stop, message, object).because(changes));
    }
    let membership = match sides.old.found.membership(old.1, old.0) {
        Membership::Each(names) if are_copied(&names, after) => Membership::Together(String::new()),
        other => other,
    };
    let message = match membership {
        Membership::Together(_) if after == 1 => {
            "Only one copy of each message is left: when its broker dies, sending stops, and when its disk dies, messages are lost"
        }
        Membership::Together(_) => {
            "Fewer copies of each message are left; if a master is among those that leave, sending pauses for about 2 s"
        }
        Membership::Each(_) => {
            return Some(Effect::new(Severity::Unread, UNREAD, object).guide("groups.md").because(changes));
        }
        Membership::Unknown(_) => return None,
    };
    Some(Effect::new(Severity::Restart, message, object).because(changes))
}
