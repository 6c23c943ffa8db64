//! `rmq plan` on declared and transient consumer groups.

use rmq::plan::Plan;
use rmq::plan::Severity::{self, Loss, Outage};

use crate::live::render_as_live;
use crate::{apply_replacements, assess, plan_text, render};

const GROUP: &str = "groups: {cache-a: {}}\n";
const RULE: &str = "acl: {users: {u: {rules: [{topic: t}, {group: cache-a}, {group: cache-*}]}}}\n";
const WILDCARD: &str = "acl: {users: {u: {rules: [{topic: t}, {group: cache-*}]}}}\n";
const PREFIX: &str = "transientGroups: [cache-*]\n";
const EXACT: &str = "transientGroups: [cache-a]\n";
const AUTO_CREATE: &str = "broker: {config: {autoCreateSubscriptionGroup: true}}\n";
const DELETING: &str = "broker: {deleteUnconsumed: true}\n";

/// Returns the severity and the `--accept` names of each effect that fails `--fail-on outage`.
fn failing(plan: &Plan) -> Vec<(Severity, String)> {
    let effects = plan.effects.iter().filter(|effect| effect.severity >= Outage);
    effects.map(|effect| (effect.severity, effect.accept.join(" "))).collect()
}

#[test]
fn each_change_of_a_group_has_its_verdict_and_restarts_no_server() {
    type Case<'a> = (&'a [&'a str], &'a [&'a str], &'a [(Severity, &'a str)]);
    let cases: [Case<'_>; 22] = [
        (&[], &[PREFIX], &[(Loss, "transient/cache-")]),
        (&[], &["transientGroups: ['*', b]"], &[(Loss, "transient"), (Loss, "group/b")]),
        (&[GROUP], &[GROUP, PREFIX], &[(Loss, "transient/cache-")]),
        (&[PREFIX], &["transientGroups: [cache-*, cache-b*, cache-c]"], &[]),
        (&[PREFIX], &[], &[(Outage, "transient/cache-")]),
        (&[PREFIX, AUTO_CREATE], &[AUTO_CREATE], &[(Outage, "transient/cache-")]),
        (&[EXACT], &[], &[(Outage, "group/cache-a")]),
        (&[EXACT], &[GROUP], &[]),
        (&[EXACT], &["groups: {cache-a: {absent: true}}"], &[(Loss, "group/cache-a")]),
        (&[EXACT], &[PREFIX], &[(Loss, "transient/cache-")]),
        (&[PREFIX], &[PREFIX, GROUP], &[]),
        // A declared group becomes transient.
        (&[GROUP], &[EXACT], &[(Loss, "group/cache-a")]),
        (&[RULE], &[RULE, EXACT], &[(Loss, "group/cache-a")]),
        (&[GROUP, PREFIX], &[PREFIX], &[(Loss, "group/cache-a")]),
        (&[GROUP], &[PREFIX], &[(Loss, "transient/cache-"), (Loss, "group/cache-a")]),
        // A declared group is omitted, deleted, or declared in the other way.
        (&[GROUP], &[], &[(Outage, "group/cache-a")]),
        (&[RULE], &[WILDCARD], &[(Outage, "group/cache-a")]),
        (&[GROUP, PREFIX], &["groups: {cache-a: {absent: true}}\n", PREFIX], &[(Loss, "group/cache-a")]),
        (&[GROUP, RULE], &[RULE], &[]),
        (&[RULE], &[GROUP, WILDCARD], &[]),
        // Without the cleaner, no group holds messages.
        (&[GROUP, DELETING], &[DELETING], &[]),
        (&[DELETING], &[PREFIX, DELETING], &[]),
    ];
    for (index, (old, new, expected)) in cases.into_iter().enumerate() {
        let [old, new] = [old, new].map(|parts| format!("version: 5.5.0\n{}", parts.concat()));
        let expected: Vec<_> = expected.iter().map(|(severity, name)| (*severity, (*name).to_owned())).collect();
        let plan = if index % 2 == 0 { assess(&render_as_live(&old, ""), &new) } else { assess(&old, &new) };
        let text = plan_text(&plan);
        assert_eq!(failing(&plan), expected, "{old}{new}{text}");
        assert!(plan.not_assessed.is_empty() && plan.restarts.is_empty(), "{old}{new}{text}");
    }
}

/// Returns the manifests of brokers that have the cleaner, but know no transient groups.
fn without_transient_groups(manifests: &str) -> String {
    let is_kept = |line: &&str| {
        ["autoCreateSubscriptionGroup=", "rmqConsumerGroups=", "consumer-groups:"].iter().all(|it| !line.contains(it))
    };
    manifests.split_inclusive('\n').filter(is_kept).collect()
}

#[test]
fn the_end_of_automatic_creation_is_a_lockout_with_three_ways_out() {
    let lockout = || (Outage, "groups/auto-create".to_owned());
    for old in [render("{}"), render_as_live("{}", "")].map(|manifests| without_transient_groups(&manifests)) {
        let plan = assess(&old, "{}");
        let text = plan_text(&plan);
        assert_eq!(failing(&plan), [lockout()], "{text}");
        let parts = ["Existing groups keep working", "`groups: ", "`transientGroups: ", "SubscriptionGroup: true}"];
        assert!(plan.not_assessed.is_empty() && parts.iter().all(|part| text.contains(part)), "{text}");

        assert_eq!(failing(&assess(&old, AUTO_CREATE)), []);
        assert_eq!(failing(&assess(&old, PREFIX)), [(Loss, "transient/cache-".to_owned()), lockout()]);
        assert_eq!(failing(&assess(&old, "transientGroups: ['*']")), [(Loss, "transient".to_owned())]);
    }
    assert_eq!(failing(&assess(DELETING, PREFIX)), [lockout()]);
    assert_eq!(failing(&assess("{}", AUTO_CREATE)), [lockout()]);
}

#[test]
fn an_edited_file_is_compared_line_by_line_or_not_assessed() {
    let values = format!("{GROUP}{PREFIX}");
    let edited = |from, to| assess(&values, &apply_replacements(&render(&values), &[(from, to)]));
    assert_eq!(failing(&edited("    held cache-a\n", "")), [(Loss, "group/cache-a".to_owned())]);
    assert_eq!(edited("held cache-a", "keep cache-a").not_assessed.len(), 1);
    assert_eq!(edited("=/etc/rocketmq/consumer-groups", "=/other").not_assessed.len(), 1);

    let without_brokers = |values: &str| {
        let manifests = render(values);
        let is_kept = |object: &&str| !object.contains("kind: StatefulSet") || !object.contains("BrokerStartup");
        manifests.split("---\n").filter(is_kept).collect::<Vec<_>>().join("---\n")
    };
    assert_eq!(assess(&without_brokers("{}"), &without_brokers(PREFIX)).not_assessed.len(), 1);
}
