//! Topics and consumer groups: what the values render, and what `rmq plan` says about each change.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::plan::Severity::{self, Clients, Loss, Minor, Orphaned};
use rmq::values::Input;

use crate::live::render_as_live;
use crate::{apply_replacements, assess, plan_text, render, worst_severity};

const MQADMIN: &str = "kubectl -n default exec deploy/rocketmq-toolbox -- sh mqadmin";
const NO_AGENT: &str = "agent: {enabled: false}\nacl: {enabled: false}\n";
const TWO_GROUPS: &str = "broker: {groups: 2}\n";

/// The values of both sides, those before, those after, the worst severity, and the arguments of each `mqadmin`.
type Case<'a> = (&'a str, &'a str, &'a str, Option<Severity>, &'a [&'a str]);

fn topic(fields: &str) -> String {
    format!("topics: [{{name: t, {fields}}}]\n")
}

fn group(fields: &str) -> String {
    format!("groups: [{{name: g, {fields}}}]\n")
}

#[test]
fn each_change_is_applied_or_has_its_command() {
    let fifo = topic("type: fifo");
    let cases: [Case<'_>; 20] = [
        ("", &topic(""), &(topic("") + &group("retryMaxTimes: 3")), None, &[]),
        ("", &topic(""), &topic("queues: 16"), Some(Minor), &[]),
        ("", &group(""), &group("retryMaxTimes: 3"), Some(Minor), &[]),
        ("", &group("retryMaxTimes: 3"), &group(""), Some(Minor), &[]),
        ("", &group("ordered: true"), &group(""), Some(Clients), &[]),
        ("", &topic(""), &topic("absent: true"), Some(Loss), &[]),
        ("", "{}", &group("absent: true"), Some(Loss), &[]),
        ("", &topic("absent: true"), &topic(""), None, &[]),
        ("", &(topic("absent: true") + &group("")), &group(""), None, &[]),
        ("", &topic("absent: true"), &(topic("absent: true") + &group("")), None, &[]),
        (
            "",
            &topic("queues: 16"),
            &topic("queues: 4, allow: pubSub"),
            Some(Orphaned),
            &[
                "topicRoute -t t",
                "updateTopic -c DefaultCluster -t t -r 16 -w 4 -p 6",
                "updateTopic -c DefaultCluster -t t -r 4 -w 4 -p 6",
            ],
        ),
        (
            "clusterName: Shop\n",
            &topic("allow: sub"),
            &topic("allow: sub, type: fifo"),
            Some(Orphaned),
            &["topicRoute -t t", "updateTopic -c Shop -t t -r 8 -w 8 -p 4 -a +message.type=FIFO"],
        ),
        (
            "",
            &topic("allow: pub"),
            &topic(""),
            Some(Orphaned),
            &["topicRoute -t t", "updateTopic -c DefaultCluster -t t -r 8 -w 8 -p 6"],
        ),
        (
            "",
            "topics: [{name: -a}, {name: b}]",
            "{}",
            Some(Orphaned),
            &["deleteTopic -c DefaultCluster --topic=-a", "deleteTopic -c DefaultCluster -t b"],
        ),
        (
            "broker: {deleteUnconsumed: true}\n",
            &(topic("") + &group("")),
            &topic(""),
            Some(Orphaned),
            &["deleteSubGroup -c DefaultCluster -g g -r true"],
        ),
        (
            NO_AGENT,
            &group("ordered: true, retryMaxTimes: 3"),
            &group("retryMaxTimes: 3"),
            Some(Orphaned),
            &["updateSubGroup -c DefaultCluster -g g -o false -r 3 -m true -d true"],
        ),
        (
            TWO_GROUPS,
            &fifo,
            &topic("type: fifo, queues: 4"),
            Some(Orphaned),
            &[
                "topicRoute -t t",
                "clusterList | awk '$2 == \"rocketmq-broker\" && $3 == 0 { print $4 }')",
                "updateTopic -b \"$MASTER\" -t t -r 8 -w 4 -p 6",
                "updateTopic -b \"$MASTER\" -t t -r 4 -w 4 -p 6",
            ],
        ),
        (
            TWO_GROUPS,
            &topic(""),
            &fifo,
            Some(Orphaned),
            &[
                "topicRoute -t t",
                "updateTopic -c DefaultCluster -t t -r 8 -w 8 -p 6 -a +message.type=FIFO",
                "deleteTopic -c DefaultCluster -t t",
            ],
        ),
        (TWO_GROUPS, &group(""), &(group("") + &fifo), None, &[]),
        ("", &fifo, &(fifo.clone() + TWO_GROUPS), Some(Minor), &[]),
    ];
    for (base, old, new, severity, commands) in cases {
        let plan = assess(&format!("{base}{old}"), &format!("{base}{new}"));
        let text = plan_text(&plan);
        let printed: Vec<&str> = text.split('`').filter_map(|part| Some(part.split_once(MQADMIN)?.1.trim())).collect();
        assert_eq!((worst_severity(&plan), printed.as_slice()), (severity, commands), "{old}{new}{text}");
        assert!(plan.not_assessed.is_empty(), "{old}{new}{text}");
    }
}

#[test]
fn each_deletion_is_an_effect_of_its_own() {
    let new = "topics: [{name: a, absent: true}, {name: b, absent: true}]\ngroups: [{name: a, absent: true}]";
    let effects = assess("{}", new).effects;
    let subjects: Vec<String> = effects.iter().map(|effect| effect.objects.join(", ")).collect();
    assert_eq!(subjects, ["group a", "topic a", "topic b"]);
}

#[test]
fn an_upgrade_reports_a_fifo_topic_that_is_on_several_broker_groups() {
    let values = topic("type: fifo") + TWO_GROUPS;
    let old = apply_replacements(&render(&values), &[(" pinned", ""), ("rocketmq-topics-", "rocketmq-topics-0")]);
    assert!(plan_text(&assess(&old, &values)).contains("FIFO topic `t` stays on several broker groups"));
    let text = plan_text(&assess(&values, &(topic("type: mixed") + TWO_GROUPS)));
    assert!(text.contains("its messages can be reordered"), "{text}");
}

/// kubectl keeps the finished Job of the first values.
#[test]
fn a_revert_is_compared_with_what_was_applied_last() {
    for (base, expected) in [("", "retryMaxTimes: 5 → 3"), (NO_AGENT, "kubectl -n default delete job rocketmq-topics-")]
    {
        let [first, second] = [3, 5].map(|limit| format!("{base}{}", group(&format!("retryMaxTimes: {limit}"))));
        let finished =
            render(&first).split("---\n").find(|it| it.contains("name: rocketmq-topics-")).unwrap().to_owned();
        let later = render_as_live(&second, "").replace(
            "  name: rocketmq-topics-",
            "  creationTimestamp: \"2027-01-01T00:00:00Z\"\n  name: rocketmq-topics-",
        );
        let text = plan_text(&assess(&format!("{later}---\n{finished}"), &first));
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_sync_that_differs_from_its_job_is_not_assessed() {
    let values = topic("");
    let deletes =
        apply_replacements(&render(&values), &[("- topic-sync\n", "- topic-sync\n        - absent topic u\n")]);
    assert_eq!(assess(&values, &deletes).not_assessed.first().unwrap().object, "Deployment rocketmq-topic-sync");
}

#[test]
fn the_job_and_the_sync_get_each_declaration() {
    let open_v4 = "version: 4.9.7\nmode: replicated\nacl: {enabled: false}\n";
    for (values, argument, count) in [
        (topic("type: fifo"), "topic t 8 FIFO", 2),
        (topic("type: fifo, allow: sub") + TWO_GROUPS, "topic t 8 FIFO 4 pinned", 2),
        (topic("type: fifo") + TWO_GROUPS + open_v4, "topic t 8 pinned", 2),
        (topic("type: mixed") + TWO_GROUPS, "topic t 8 MIXED", 2),
        (topic("queues: 4, absent: true"), "absent topic t", 2),
        (group("ordered: true, retryMaxTimes: 0"), "group g ordered retries=0", 2),
        (group("retryMaxTimes: 3") + NO_AGENT, "group g retries=3", 1),
    ] {
        let manifests = render(&values);
        let arguments = manifests.lines().filter(|line| line.trim_matches([' ', '-', '"']) == argument);
        assert_eq!(arguments.count(), count, "{values}");
    }
}

#[test]
fn unsafe_or_useless_declarations_are_reported() {
    let rule = |rule: &str| format!("acl: {{users: [{{name: u, rules: [{rule}]}}]}}\n");
    let grpc = topic("type: fifo") + "proxy: {enabled: true}\n";
    let declared_only = "broker: {config: {autoCreateSubscriptionGroup: false}}\n";
    let switch = "namesrv: {config: {orderMessageEnable: true}, persistence: {enabled: true}}\n";
    for (values, finding, is_reported) in [
        (topic("absent: true") + &rule("{topic: t}"), "refers to topic `t`, which is absent", true),
        (group("absent: true") + &rule("{group: g}"), "group `g`, which is absent", true),
        (group("absent: true") + &rule("{topic: '%DLQ%g'}"), "group `g`, which is absent", true),
        (topic("absent: true") + &rule("{topic: other}, {topic: 't*'}, {group: t}"), "ACL rule", false),
        (topic("absent: true") + NO_AGENT, "`absent: true` needs the agent", true),
        ("groups: [{name: CID_RMQ_SYS_TRANS, absent: true}]".to_owned(), "need the consumer group", true),
        (grpc.clone() + NO_AGENT, "to accept reordering, set `type: mixed`", true),
        (grpc.clone() + NO_AGENT + declared_only, "out of order", false),
        (grpc + TWO_GROUPS, "order", false),
        (topic("type: fifo") + switch, "`orderMessageEnable` has no effect", true),
        (topic("") + switch, "orderMessageEnable", false),
    ] {
        let mut sources = Sources::new();
        let inputs = [Input::File(sources.add("values.yaml", values.as_str()))];
        let report = rmq::pipeline::render(&sources, &inputs, &RequestedRelease::default(), &[]);
        let text = format!("{:?}", report.diagnostics);
        assert_eq!(text.contains(finding), is_reported, "{values}{text}");
    }
}

#[test]
fn dead_letters_have_an_alert_and_a_panel_with_and_without_the_cleaner() {
    let metrics = "metrics: {podMonitor: {enabled: true}, alerts: {enabled: true}, dashboard: {enabled: true}}\n";
    for (base, metric) in [("", "rmq_dead_letters"), (NO_AGENT, "rocketmq_send_to_dlq_messages_total")] {
        let manifests = render(&format!("{base}{metrics}"));
        assert_eq!(manifests.matches("alert: RocketMQDeadLetters").count(), 1);
        assert_eq!(manifests.split("---\n").filter(|object| object.contains(metric)).count(), 2, "{metric}");
    }
}
