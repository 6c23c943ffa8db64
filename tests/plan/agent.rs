//! `rmq plan` for upgrades from the shell scripts of older releases to the Java agent, and between agent builds.

use rmq::plan::{Plan, Severity};

use super::{apply_replacements, assess, plan_text, read, render, try_render, worst_severity};

/// Values with two broker groups, a proxy and a topics Job.
const ALL_COMPONENTS_VALUES: &str = "broker: {groups: 2}\nproxy: {enabled: true}\ntopics: [{name: orders}]\n";

/// Asserts that every change is assessed, that the worst effect is a restart, and that the printed plan is short.
fn assert_only_restarts(assessment: &Plan) {
    let printed = plan_text(assessment);
    assert!(assessment.not_assessed.is_empty() && assessment.unrelated == 0, "{printed}");
    assert_eq!(worst_severity(assessment), Some(Severity::Restart), "{printed}");
    assert!(printed.len() < 4000, "{printed}");
}

/// Simulates a different agent build by changing the jar and the object names that contain its hash.
fn with_other_agent_build(manifests: &str) -> String {
    let jar = "rmq-agent.jar: \"";
    apply_replacements(
        &manifests.replace("rocketmq-secrets-", "rocketmq-secrets-1"),
        &[
            ("rocketmq-agent-", "rocketmq-agent-1"),
            ("rocketmq-topics-", "rocketmq-topics-1"),
            (jar, &format!("{jar}AAAA")),
        ],
    )
}

#[test]
fn an_upgrade_from_the_shell_scripts_is_not_called_harmless() {
    let values = read("tests/e2e/values/small.yaml") + "protectClaims: false\nacl: {enabled: false}\n";
    let (old, new) = (read("tests/e2e/released/controller.yaml"), render(&values));
    let new = new.replace("namespace: default", "namespace: upgraded").replace(".default.svc", ".upgraded.svc");
    let plan = assess(&old, &new);
    assert!(plan.not_assessed.iter().any(|note| note.change.contains("broker.sh")), "{}", plan_text(&plan));
}

#[test]
fn the_upgrade_from_15b44d42_is_rejected_without_the_pin_and_only_restarts_with_it() {
    let old = read("tests/e2e/released/controller-15b44d42.yaml");
    let values = read("tests/e2e/values/small.yaml")
        .replace("namesrv:\n", "console: {enabled: false}\nnamesrv:\n  replicas: 1\n")
        .replace("controller:\n", "controller:\n  replicas: 1\n");
    let old = old.replace("namespace: mq", "namespace: default").replace(".mq.svc", ".default.svc");
    let unpinned = assess(&old, &render(&values));
    assert_eq!(worst_severity(&unpinned), Some(Severity::Rejected), "{}", plan_text(&unpinned));
    assert!(plan_text(&unpinned).contains("`protectClaims: false`"), "{}", plan_text(&unpinned));

    let careless = plan_text(&assess(&old, &render(&format!("{values}protectClaims: false\n"))));
    for text in ["The rollout stops", "`acl.enabled: false`", "`acl.enforce: false`"] {
        assert!(careless.contains(text), "{careless}");
    }

    let prepared = render(&format!("{values}protectClaims: false\nacl: {{enforce: false}}\n"));
    let enforced = render(&format!("{values}protectClaims: false\n"));
    for (step, rejects_clients) in [(assess(&old, &prepared), false), (assess(&prepared, &enforced), true)] {
        let text = plan_text(&step);
        assert!(step.not_assessed.is_empty() && !text.contains("The rollout stops"), "{text}");
        assert_eq!(text.contains("Clients without ACL credentials"), rejects_clients, "{text}");
    }

    let pinned = assess(&old, &render(&format!("{values}protectClaims: false\nacl: {{enabled: false}}\n")));
    assert!(pinned.not_assessed.is_empty(), "{}", plan_text(&pinned));
    assert!(worst_severity(&pinned) < Some(Severity::Rejected), "{}", plan_text(&pinned));
}

#[test]
fn the_upgrade_from_15b44d42_assesses_the_proxies() {
    let old = read("tests/e2e/released/chaos-15b44d42.yaml");
    let old = old.replace("namespace: chaos", "namespace: default").replace(".chaos.svc", ".default.svc");
    let settings = "proxy.enabled=true,proxy.replicas=1,console.enabled=false,protectClaims=false,acl.enabled=false,\
         broker.jvm.direct=null,broker.jvm.heap=\"384Mi\",broker.resources.limits.memory=\"8Gi\",\
         broker.config.mappedFileSizeCommitLog=1048576";
    let new = try_render(&read("tests/e2e/values/small.yaml"), Some(settings)).unwrap();
    let assessment = assess(&old, &new);
    assert!(assessment.not_assessed.is_empty(), "{}", plan_text(&assessment));
    assert!(format!("{:?}", assessment.harmless).contains("defaultInvisibleTimeMills"), "{}", plan_text(&assessment));
}

#[test]
fn the_upgrade_from_15b44d42_assesses_acl() {
    let old = read("tests/e2e/released/acl-provider.yaml");
    let old = old.replace("namespace: synced", "namespace: default").replace(".synced.svc", ".default.svc");
    let values = read("tests/e2e/values/acl-replicated.yaml").replace("proxy: {enabled: true, replicas: 1}\n", "")
        + &read("tests/e2e/values/small.yaml").replace("\nproxy:\n", "\nproxy:\n  enabled: true\n  replicas: 1\n");
    for (mode, removes_rules) in [("managed", true), ("create", false)] {
        let new = try_render(&values, Some(&format!("protectClaims=false,acl.sync=\"{mode}\""))).unwrap();
        let assessment = assess(&old, &new);
        assert!(assessment.not_assessed.is_empty(), "{}", plan_text(&assessment));
        assert_eq!(plan_text(&assessment).contains("lose the rules that were added by hand"), removes_rules);
    }
}

/// An init container gets the Job's service account token too.
#[test]
fn a_secrets_job_with_an_added_init_container_is_not_assessed() {
    let old = render("acl: {adminSecret: rocketmq-admin}");
    let patch = "patches:\n- target: {kind: Job}\n  merge: {spec: {template: {spec: {initContainers: \
                 [{name: extra, image: 'busybox:1'}]}}}}";
    for (patches, is_assessed) in [("", true), (patch, false)] {
        let assessment = assess(&old, &render(&format!("acl: {{users: []}}\n{patches}")));
        assert_eq!(assessment.not_assessed.is_empty(), is_assessed, "{}", plan_text(&assessment));
    }
}

#[test]
fn controllers_that_lose_the_agent_can_lose_elections() {
    for values in ["{}", "controller: {placement: namesrv}"] {
        let with_agent = render(values);
        let option = "        - \"-javaagent:/opt/rmq-agent/rmq-agent.jar=controller\"\n";
        let without = apply_replacements(&with_agent, &[(option, "")]);
        assert_only_restarts(&assess(&without, &with_agent));
        let removal = assess(&with_agent, &without);
        assert_eq!(worst_severity(&removal), Some(Severity::Loss), "{}", plan_text(&removal));
    }
}

#[test]
fn a_new_agent_build_only_restarts_pods() {
    for values in [ALL_COMPONENTS_VALUES, "mode: dledger\nacl: {enabled: false}\n"] {
        let old = render(&format!("{values}groups: [{{name: billing}}]\n"));
        let assessment = assess(&old, &with_other_agent_build(&old));
        assert_only_restarts(&assessment);
        assert!(assessment.harmless.iter().any(|change| change.object.starts_with("Job rocketmq-topics-1")));
    }
}

#[test]
fn a_volume_with_half_of_the_agent_is_reported_as_unassessed() {
    let old = render("");
    let first = old.lines().find(|line| line.contains("   name: rocketmq-agent-")).unwrap();
    let item = old.lines().find(|line| line.ends_with("- configMap:")).unwrap();
    for suffix in ["", "-2"] {
        let new = apply_replacements(&old, &[(&format!("{item}\n{first}{suffix}\n"), "")]);
        assert!(!assess(&old, &new).not_assessed.is_empty(), "{suffix}");
    }
}

/// Each edit is an `(old, new)` text replacement in the default manifests.
#[test]
fn edits_that_break_the_agent_are_reported_as_unassessed() {
    let old = render("");
    for edit in [
        ("        - \"-javaagent:/opt/rmq-agent/rmq-agent.jar=broker,election\"\n", ""),
        ("=broker,election", "=broker"),
        ("        - \"--copy-offsets\"\n", ""),
        ("- in-sync", "- alive"),
        ("          name: rocketmq-agent-", "          name: missing-"),
    ] {
        assert!(!assess(&old, &apply_replacements(&old, &[edit])).not_assessed.is_empty(), "{edit:?}");
    }
}

#[test]
fn a_rebuild_names_its_survivor_and_its_removal_warns_of_old_volumes() {
    let plain = render("{}");
    let [first, second] = [(2, "first"), (0, "second")]
        .map(|(pod, id)| render(&format!("broker: {{rebuild: [{{from: rocketmq-broker-{pod}, id: {id}}}]}}")));
    for old in [&plain, &first] {
        let assessment = assess(old, &second);
        let printed = plan_text(&assessment);
        assert_eq!(worst_severity(&assessment), Some(Severity::Unreadable), "{printed}");
        assert!(assessment.not_assessed.is_empty() && printed.contains("`rocketmq-broker-0`"), "{printed}");
    }

    let printed = plan_text(&assess(&first, &plain));
    assert!(printed.contains("until every old volume"), "{printed}");
}

#[test]
fn a_new_group_with_a_rebuild_is_not_assessed() {
    let new = render("broker: {groups: 2, rebuild: [{from: rocketmq-broker-g1-0, id: first}]}");
    let assessment = assess(&render("{}"), &new);
    let printed = plan_text(&assessment);
    assert!(!assessment.not_assessed.is_empty() && printed.contains("has a restored store"), "{printed}");
}

/// Returns the value of the first environment variable with this name.
fn variable<'a>(manifests: &'a str, name: &str) -> &'a str {
    let (_, rest) = manifests.split_once(&format!("name: {name}\n")).unwrap();
    rest.lines().next().unwrap().trim().trim_start_matches("value: ").trim_matches('"')
}

fn current_agent_version() -> String {
    variable(&render("agent: {inImage: true}"), "RMQ_AGENT_VERSION").to_owned()
}

fn in_image(tag: &str) -> String {
    format!("agent: {{inImage: true}}\nimage: {{tag: {tag}}}\n")
}

#[test]
fn moving_the_jars_into_the_image_and_upgrading_them_only_restarts() {
    let version = current_agent_version();
    let mounted = format!("{ALL_COMPONENTS_VALUES}acl: {{enabled: true, adminSecret: a, sync: update}}\n");
    let current = render(&format!("{mounted}{}", in_image(&format!("5.5.0-rmq-{version}"))));
    assert_only_restarts(&assess(&render(&mounted), &current));
    assert_only_restarts(&assess(&current, &render(&mounted)));

    let jar_hash = (variable(&current, "RMQ_AGENT_SHA256"), "earlier");
    let earlier = apply_replacements(
        &current,
        &[(&version, "abcdefabcd"), jar_hash, ("sha256sum", "cksum"), ("-topics-", "-topics-1")],
    );
    assert_only_restarts(&assess(&earlier, &current));

    for edit in [jar_hash, ("sha256sum", "cksum")] {
        assert!(!assess(&current, &apply_replacements(&current, &[edit])).not_assessed.is_empty(), "{edit:?}");
    }
}

#[test]
fn only_the_tag_shows_that_an_image_has_the_agent() {
    let version = current_agent_version();
    let built = in_image(&format!("5.5.0-rmq-{version}"));
    assert_only_restarts(&assess(&built, &in_image(&format!("5.5.0-rmq-{version}-2"))));

    for old in ["{}", &built] {
        for new in ["agent: {inImage: true}\nimage: {registry: mirror.example}\n", &in_image("5.5.0-rmq-latest")] {
            let assessment = assess(&render(old), &render(new));
            let printed = plan_text(&assessment);
            assert!(!assessment.not_assessed.is_empty() && printed.contains(&format!("`-rmq-{version}`")), "{printed}");
        }

        for new in [&in_image("5.5.0-rmq-0123456789"), "agent: {inImage: true}\nversion: 5.5.1\n"] {
            let unfit = assess(old, new);
            assert_eq!(worst_severity(&unfit), Some(Severity::Outage), "{}", plan_text(&unfit));
        }
    }
}

#[test]
fn a_new_agent_with_the_old_image_is_an_outage() {
    let version = current_agent_version();
    for tag in ["5.5.0-rmq-abcdefabcd", "5.5.0-custom"] {
        let current = render(&in_image(tag));
        let older = [(version.as_str(), "abcdefabcd"), ("-secrets-", "-secrets-1"), ("-topics-", "-topics-1")];
        let forgotten = assess(&apply_replacements(&current, &older), &current);
        assert_eq!(worst_severity(&forgotten), Some(Severity::Outage), "{}", plan_text(&forgotten));
    }
}

#[test]
fn guests_and_the_dashboards_address_are_assessed() {
    let guests = |list: &str| render(&format!("acl: {{enabled: true, adminSecret: a}}\nnamesrv: {{guests: [{list}]}}"));
    assert_only_restarts(&assess(&guests(""), &guests("a.example")));
    assert_only_restarts(&assess(&guests("a.example"), &guests("b.example, a.example")));
    for kept in ["", "b.example", "aa.example"] {
        let removal = assess(&guests("a.example, b.example"), &guests(kept));
        assert_eq!(worst_severity(&removal), Some(Severity::Outage), "{}", plan_text(&removal));
    }

    let without_agent = render("acl: {enabled: true, adminSecret: a, sync: create}\nagent: {enabled: false}");
    let reopened = assess(&guests(""), &without_agent);
    assert!(plan_text(&reopened).contains("Any Pod can now change routes"), "{}", plan_text(&reopened));

    let (closed, open) =
        (render("acl: {enabled: false}"), render("acl: {enabled: false}\nconsole: {auth: {open: true}}"));
    assert_eq!(worst_severity(&assess(&closed, &open)), Some(Severity::Outage));
    assert!(plan_text(&assess(&open, &closed)).contains("only with `kubectl port-forward`"));
}
