//! `rmq plan` on changes to the effective retention and the deletion batch.

use rmq::plan::Severity;

use crate::live::render_as_live;
use crate::{apply_replacements, assess, plan_text, render, worst_severity};

/// The start of the plan's message about a shorter effective retention.
const RETENTION_DROP_PHRASE: &str = "The effective retention drops from";

const DELETING: &str = "broker: {deleteUnconsumed: true}";

/// Returns values for RocketMQ's cleaner, with this many messages per second and these other fields of `broker`.
fn traffic_values(per_second: u32, broker: &str) -> String {
    format!("{{traffic: {{perSecond: {per_second}}}, broker: {{deleteUnconsumed: true, {broker}}}}}")
}

#[test]
fn losing_the_agents_cleaner_is_a_loss_in_every_mode() {
    for mode in ["controller", "replicated", "standalone", "dledger"] {
        let keeping = format!("mode: {mode}\nacl: {{enabled: false}}\n");
        for deleting in [DELETING, "agent: {enabled: false}"].map(|choice| format!("{keeping}{choice}")) {
            let result = assess(&keeping, &deleting);
            let text = plan_text(&result);
            assert!(text.contains("brokers delete unconsumed messages when they expire"), "{deleting}: {text}");
            assert_eq!(worst_severity(&result), Some(Severity::Loss), "{deleting}");
        }

        let result = assess(&format!("{keeping}{DELETING}"), &keeping);
        let text = plan_text(&result);
        assert!(result.not_assessed.is_empty() && text.contains("Delete the consumer groups"), "{mode}: {text}");
        assert!(worst_severity(&result) < Some(Severity::Rejected), "{mode}: {text}");
    }
}

#[test]
fn with_the_agents_cleaner_neither_traffic_nor_retention_is_a_loss() {
    for (new, severity, expected) in [
        ("broker: {config: {fileReservedTime: 1}}", Severity::Unreadable, "read again for 1 hours instead of 72"),
        ("traffic: {perSecond: 1000}", Severity::Orphaned, "drops from about 375 hours to about 4 hours"),
        ("traffic: {perSecond: 5000}", Severity::Outage, "drops from about 375 hours to about 45 minutes"),
    ] {
        let result = assess("traffic: {perSecond: 10}", new);
        let text = plan_text(&result);
        assert!(result.not_assessed.is_empty() && text.contains(expected), "{new}: {text}");
        assert_eq!(worst_severity(&result), Some(severity), "{new}: {text}");
    }
}

/// A 20Gi volume keeps 14.9 GiB after a deletion, and a message of 1 KiB takes 1255 bytes: 35 hours at 100 per second.
#[test]
fn a_shorter_effective_retention_is_reported_with_both_durations() {
    let base = traffic_values(100, "");
    let document = |per_second: u32| {
        let spec = traffic_values(per_second, "");
        format!("apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {{name: mq}}\nspec: {spec}\n")
    };
    for (old, new, expected) in [
        (traffic_values(10, ""), base.clone(), "about 72 hours to about 35 hours"),
        (document(10), document(100), "about 72 hours to about 35 hours"),
        (base.clone(), traffic_values(200, ""), "about 35 hours to about 17 hours"),
        (traffic_values(101, ""), traffic_values(102, ""), "about 2088 minutes to about 2068 minutes"),
        (
            base.clone(),
            format!("traffic: {{perSecond: 100, size: 4Ki}}\n{DELETING}"),
            "about 35 hours to about 10 hours",
        ),
        (traffic_values(200, "groups: 2"), traffic_values(200, ""), "about 35 hours to about 17 hours"),
        (
            render("broker: {deleteUnconsumed: true, groups: 2}"),
            traffic_values(200, ""),
            "about 35 hours to about 17 hours",
        ),
        (
            base.clone(),
            traffic_values(100, "config: {diskSpaceCleanForciblyRatio: 50}"),
            "about 35 hours to about 18 hours",
        ),
        (
            render_as_live(DELETING, ""),
            traffic_values(100, "config: {deleteFileBatchMax: 10}"),
            "about 35 hours to about 16 hours",
        ),
    ] {
        let result = assess(&old, &new);
        let text = plan_text(&result);
        assert!(text.contains(&format!("{RETENTION_DROP_PHRASE} {expected}")), "{new}: {text}");
        assert_eq!(worst_severity(&result), Some(Severity::Loss));
    }
}

#[test]
fn an_equal_or_longer_effective_retention_is_not_reported() {
    let overloaded = traffic_values(1000, "");
    for (old, new) in [
        (traffic_values(10, ""), traffic_values(20, "")),
        (overloaded.clone(), traffic_values(500, "")),
        (render_as_live(DELETING, ""), overloaded.clone()),
    ] {
        assert_eq!(plan_text(&assess(&old, &new)), "No changes.\n", "{new}");
    }
    // Stating the traffic changes no object. It only shows that the volumes were too small all along.
    let stated = assess(DELETING, &overloaded);
    assert!(
        plan_text(&stated).starts_with("New lint warning RMQ608") && worst_severity(&stated) < Some(Severity::Outage)
    );
    // From 19Gi to 20Gi, the derived deletion batch grows from one file to two. From 50Gi, the volume shrinks.
    // Kubernetes rejects both changes, so neither may be reported as a loss of messages.
    for (old_size, new_size) in [("19Gi", "20Gi"), ("50Gi", "20Gi")] {
        let [old, new] =
            [old_size, new_size].map(|size| traffic_values(1000, &format!("persistence: {{size: {size}}}")));
        assert_eq!(worst_severity(&assess(&old, &new)), Some(Severity::Rejected), "{new}");
    }
}

#[test]
fn more_traffic_on_a_volume_of_unknown_size_is_not_assessed() {
    let [old, new] = [10, 1000].map(|rate| {
        traffic_values(rate, "persistence: {type: emptyDir}").replacen('{', "{acceptKnownDataLoss: true, ", 1)
    });
    let text = plan_text(&assess(&old, &new));
    assert!(text.starts_with("1 change is not assessed") && text.contains("depends on the volume size"), "{text}");
}

#[test]
fn a_longer_retention_is_harmless_only_if_the_volume_holds_it() {
    for (per_second, fits_volume) in [(10, true), (40, false), (1000, false)] {
        let result =
            assess(&traffic_values(per_second, ""), &traffic_values(per_second, "config: {fileReservedTime: 168}"));
        let text = plan_text(&result);
        assert_eq!(result.harmless.iter().any(|note| note.change.starts_with("fileReservedTime")), fits_volume);
        assert_eq!(text.lines().next().unwrap().contains("168 hours is not reached"), !fits_volume, "{text}");
        assert!(!text.contains(RETENTION_DROP_PHRASE), "{text}");
    }
}

/// Each row is `(messages per second, old broker fields, new broker fields, worst severity, text in the first line)`.
/// `Severity::Outage` is an outage.
#[test]
fn the_deletion_keys_are_assessed() {
    let (no_forced_deletion, batch) = ("config: {cleanFileForciblyEnable: false}", "config: {deleteFileBatchMax: 1}");
    for (per_second, old, new, severity, expected) in [
        (1, "", batch, Severity::Restart, "Brokers restart"),
        (1, batch, "", Severity::Restart, "Brokers restart"),
        (1, "", "config: {deleteFileBatchMax: 10}", Severity::Loss, "deletes 59% of its messages at once"),
        (1, "", no_forced_deletion, Severity::Restart, "rejects new messages until old ones expire"),
        (1000, "", no_forced_deletion, Severity::Outage, "brokers then reject messages"),
        (1, no_forced_deletion, "", Severity::Loss, "deletes its oldest messages"),
    ] {
        let result = assess(&traffic_values(per_second, old), &traffic_values(per_second, new));
        let text = plan_text(&result);
        assert!(result.not_assessed.is_empty() && text.lines().next().unwrap().contains(expected), "{new}: {text}");
        assert_eq!(worst_severity(&result), Some(severity), "{new}: {text}");
    }
}

/// `rmq` derives `deleteFileBatchMax` from the volume size. Manifests of older versions lack it, so RocketMQ uses 10.
#[test]
fn adding_the_derived_deletion_batch_size_restarts_no_broker() {
    let old = apply_replacements(&render(DELETING), &[("    deleteFileBatchMax=2\n", "")]);
    let result = assess(&old, DELETING);
    let text = plan_text(&result);
    assert!(result.restarts.is_empty() && result.not_assessed.is_empty() && result.effects.len() == 1, "{text}");
    assert!(text.contains("takes effect only at their next restart") && text.contains("10 → 2"), "{text}");
    let result = assess(&old, "broker: {deleteUnconsumed: true, config: {enablePropertyFilter: true}}");
    assert!(result.not_assessed.is_empty() && result.effects.len() == 1, "{}", plan_text(&result));
    assert_eq!(result.restarts, ["StatefulSet rocketmq-broker"]);
}

#[test]
fn a_larger_volume_size_is_rejected_with_a_link_to_the_guide() {
    for size in ["50Gi", "200Gi"] {
        let result =
            assess(&traffic_values(1000, ""), &traffic_values(1000, &format!("persistence: {{size: {size}}}")));
        let text = plan_text(&result);
        let effects: Vec<_> = result.effects.iter().map(|effect| (effect.severity, effect.guide)).collect();
        assert_eq!(effects, [(Severity::Rejected, Some("grow-volume.md"))], "{text}");
        assert!(result.restarts.is_empty() && result.not_assessed.is_empty(), "{text}");
        assert!(text.contains("expand the PVCs first"), "{text}");
    }
}
