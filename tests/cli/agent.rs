//! `agent.enabled`, `agent.embed`, and patches that remove a jar.

use support::{CommandOutput, TempDir};

use crate::rmq;

const COMPONENTS: &str = "topics: [{name: a}]\nbroker: {groups: 2}\n";
const ACL: &str = "acl: {enabled: true, adminSecret: admin}\n";
const DISABLED: &str = "agent: {enabled: false}\n";
/// The ACL settings that work with and without the agent.
const STATIC_ACL: &str = "acl: {adminSecret: admin, sync: create}\n";
const OPEN: &str = "acl: {enabled: false}\n";
const SEPARATE: &str = "agent: {embed: false}\n";
const NO_FORWARD: &str = "broker: {rollout: {forward: false}}\n";
const MODES: [&str; 6] = [
    "proxy: {enabled: true}\n",
    "external: {type: nodePort}\nnodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, \
     {name: c, address: 10.0.0.3}]\n",
    "namesrv: {join: ['old.example:9876']}\n",
    "mode: replicated\n",
    "mode: standalone\n",
    "mode: dledger\n",
];

fn run(args: &[&str], values: &str) -> CommandOutput {
    let dir = TempDir::new().with_file("values.yaml", values);
    rmq(args.iter().chain(&["-f", "values.yaml"])).current_dir(dir.path()).run()
}

fn plan(old: &str, new: &str) -> CommandOutput {
    let dir = TempDir::new().with_file("old.yaml", old).with_file("new.yaml", new);
    rmq(["plan", "--fail-on-unknown", "old.yaml", "new.yaml"]).current_dir(dir.path()).run()
}

/// Returns the manifests as an API server would.
fn live(args: &[&str], values: &str) -> String {
    run(args, values).stdout.replace("\nmetadata:\n", "\nmetadata:\n  resourceVersion: \"1\"\n")
}

#[test]
fn no_mode_has_a_trace_of_a_disabled_agent() {
    for mode in MODES {
        let output = run(&["render"], &[mode, COMPONENTS, OPEN, DISABLED].concat());
        assert!(output.stdout.contains("kind: Job"), "{mode}{}", output.stderr);
        for trace in ["rmq-agent", "-javaagent", "binaryData", "name: coordinator", "probe.sh"] {
            assert!(!output.stdout.contains(trace), "{mode}has {trace}");
        }
        assert_eq!(output.stderr.matches("[RMQ417]").count(), 1, "{mode}");
    }
}

#[test]
fn the_acl_provider_does_not_depend_on_the_agent() {
    let values = [ACL, DISABLED].concat();
    assert!(run(&["render"], &values).stderr.contains("or set `acl.sync: create`"));
    let manifests = run(&["render", "--set", "acl.sync=create"], &values).stdout;
    assert!(manifests.contains("  rmq-acl.jar: ") && !manifests.contains("rmq-agent"));
}

#[test]
fn survives_and_plan_agree_with_the_finding() {
    let values = [STATIC_ACL, DISABLED].concat();
    for input in [run(&["render"], &values).stdout, values] {
        assert!(run(&["survives"], &input).stdout.contains("message loss cannot be ruled out (RMQ417)"));
    }
    for (settings, loses_messages, loses_offsets) in
        [("", true, true), ("version: 5.5.1\n", true, false), ("mode: replicated\n", false, true)]
    {
        let old = [settings, COMPONENTS, STATIC_ACL].concat();
        let new = [&old, DISABLED].concat();
        for text in [run(&["render"], &new).stderr, plan(&old, &new).stdout] {
            assert_eq!(text.contains("can lose acknowledged messages"), loses_messages, "{text}");
            assert_eq!(text.contains("no consumer offsets"), loses_offsets, "{text}");
        }
    }
}

#[test]
fn plan_assesses_the_switch_in_both_directions() {
    for mode in MODES {
        let on = [mode, COMPONENTS, OPEN].concat();
        let off = [&on, DISABLED].concat();
        for output in [plan(&on, &off), plan(&off, &on)] {
            assert!(output.stdout.contains("Harmless changes"), "{mode}{}", output.stderr);
            assert!(!output.stdout.to_lowercase().contains("not assessed"), "{mode}{}", output.stdout);
        }
    }
}

#[test]
fn separate_jars_are_named_and_change_no_other_object() {
    let separate = run(&["render"], &[ACL, SEPARATE].concat());
    let embedded = run(&["render"], ACL).stdout;
    let without_jars: String = embedded.split_inclusive("---\n").filter(|text| !text.contains("binaryData")).collect();
    assert_eq!(separate.stdout, without_jars);
    let jars = run(&["render", "--only", "agent", "-o", "name"], &[ACL, SEPARATE].concat()).stdout;
    assert_eq!(jars.lines().count(), 3);
    for line in jars.lines() {
        assert!(separate.stderr.contains(line.strip_prefix("configmap/").unwrap()), "{}", separate.stderr);
    }
}

#[test]
fn plan_reports_a_missing_or_pruned_jar() {
    let (cluster, jar) = (live(&["render"], SEPARATE), live(&["render", "--only", "agent"], SEPARATE));
    let complete = cluster.clone() + &jar;
    assert!(plan(&complete, SEPARATE).stdout.starts_with("No changes"));

    let older = complete.replace("rocketmq-agent-", "rocketmq-agent-old").replace("-secrets-", "-secrets-old");
    let older = older.replace("rocketmq-topics-", "rocketmq-topics-old");
    let without_second: String =
        complete.split_inclusive("---\n").filter(|text| !text.contains("rmq-agent-2.jar")).collect();
    for old in [&cluster, &older, &without_second] {
        assert!(plan(old, SEPARATE).stdout.starts_with("New Pods cannot start without this ConfigMap"));
    }
    assert!(plan(&(older + &jar), SEPARATE).stdout.starts_with("Brokers restart"));
    assert!(
        plan(&live(&["render"], "{}"), SEPARATE).stdout.starts_with("Pods cannot restart if this object is pruned")
    );
}

#[test]
fn only_names_the_shared_objects_that_it_adds() {
    assert!(run(&["render", "--only", "broker"], "{}").stderr.contains("components share: rocketmq-agent-"));
    assert_eq!(run(&["render", "--only", "broker,agent"], "{}").stderr, "");
    assert_eq!(run(&["render", "--only", "smoke-test"], "{}").stderr, "");
}

#[test]
fn no_patch_removes_a_jar_silently() {
    let jar = run(&["render", "--only", "agent", "-o", "name"], "{}").stdout;
    let jar = jar.lines().next().unwrap().replace("configmap/", "name: ");
    let broker = "kind: StatefulSet, component: broker";
    let container =
        |fields| format!("strategic: {{spec: {{template: {{spec: {{containers: [{{name: broker, {fields}}}]}}}}}}}}");
    let drop_second_jar = "strategic: {spec: {template: {spec: {volumes: [{name: rmq-agent, projected: {sources: [{configMap: {name: a}}]}}]}}}}";
    for (target, patch, expected) in [
        (broker, container("args: [Main]"), "warning[RMQ068]: `rmq` restores"),
        (broker, container("command: [sh], args: [mqbroker]"), "warning[RMQ068]: Pods cannot work"),
        (broker, drop_second_jar.to_owned(), "volumes[rmq-agent]"),
        (&jar, "merge: {binaryData: null}".to_owned(), "binaryData[rmq-agent.jar]"),
        ("kind: ConfigMap", "merge: {binaryData: null}".to_owned(), "applies only to the metadata"),
    ] {
        let stderr = run(&["render"], &format!("patches:\n- target: {{{target}}}\n  {patch}\n")).stderr;
        assert!(stderr.contains(expected), "{patch}\n{stderr}");
    }
}

#[test]
fn forwarding_is_rendered_wherever_it_helps() {
    for (values, forwards) in [
        ("{}", true),
        ("broker: {replicas: 2, acknowledge: oneCopy}", true),
        (NO_FORWARD, false),
        ("broker: {replicas: 2}", false),
        ("version: 5.3.1", false),
    ] {
        let output = run(&["render"], values);
        let manifests = output.stdout;
        assert!(!output.stderr.contains("RMQ418"), "{values}");
        assert!(manifests.contains("rmq-agent.jar=broker,election"), "{values}");
        assert_eq!(manifests.contains("=broker,election,forward"), forwards, "{values}");
    }
}

#[test]
fn plan_judges_a_restart_by_the_pods_that_stop() {
    let [changed, changed_forward] = [", rollout: {forward: false}", ""]
        .map(|rest| format!("broker: {{config: {{enablePropertyFilter: true}}{rest}}}"));
    for (old, new, clients, minutes) in [
        (NO_FORWARD, changed.as_str(), "see `broker.rollout.forward`", 2),
        (NO_FORWARD, "{}", "forwarding protects only later restarts", 2),
        ("{}", changed_forward.as_str(), "their sends succeed", 4),
        ("{}", NO_FORWARD, "Forwarding ends", 4),
    ] {
        let text = plan(old, new).stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(clients) && text.contains(&format!("about {minutes} min")), "{text}");
        assert!(!text.contains("not assessed"), "{text}");
    }
}

#[test]
fn with_the_jars_in_the_image_every_pod_that_needs_them_checks_it() {
    for mode in MODES {
        for acl in ["", ACL] {
            let values = format!("{mode}{acl}topics: [{{name: a}}]\n");
            let mounted = run(&["render"], &values);
            if mounted.code != 0 {
                continue;
            }

            let values = format!("{values}agent: {{inImage: true}}\n");
            let in_image = run(&["render"], &values).success();
            let mounts_jar = |text: &&str| text.contains("name: rmq-agent") || text.contains("name: rmq-acl");
            assert!(!in_image.contains("binaryData") && !mounts_jar(&in_image.as_str()), "{values}");
            let pods = mounted.stdout.split("\n---\n").filter(mounts_jar);
            assert_eq!(in_image.matches("name: check-image").count(), pods.count(), "{values}");
            assert_eq!(in_image.matches("-javaagent:").count(), mounted.stdout.matches("-javaagent:").count());

            let findings = rmq(["lint", "-"]).stdin(&*in_image).run().stdout;
            let expected = rmq(["lint", "-"]).stdin(&*mounted.stdout).run().stdout;
            assert_eq!(findings.lines().last(), expected.lines().last(), "{values}{findings}");
        }
    }

    let hidden = "agent: {inImage: true}\nbroker:\n  extraVolumes: [{name: a, emptyDir: {}}]\n  \
                  extraVolumeMounts: [{name: a, mountPath: /opt}]\n";
    assert!(run(&["render"], hidden).stderr.contains("hides `/opt/rmq-agent` in the image"));
}
