//! The default ACL: generated Secrets, the user `app`, and the default `NetworkPolicies`.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use support::TempDir;

use crate::rmq;

fn objects(values: &Value) -> Vec<Value> {
    let printed = rmq(["render", "mq", "-o", "json", "-f", "-"]).stdin(values.to_string()).run().success();
    serde_json::from_str::<Value>(&printed).unwrap()["items"].as_array().unwrap().clone()
}

fn of_kind<'a>(objects: &'a [Value], kind: &'a str) -> impl Iterator<Item = &'a Value> {
    objects.iter().filter(move |object| object["kind"] == kind)
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the Secrets that the Job is told to create, in order.
fn generated_secrets(objects: &[Value]) -> Vec<&str> {
    let jobs = of_kind(objects, "Job").map(|job| &job["spec"]["template"]["spec"]["containers"][0]);
    let arguments = jobs.filter(|container| container["name"] == "secrets").flat_map(|it| &items(&it["args"])[1..]);
    arguments.map(|argument| argument.as_str().unwrap().rsplit(' ').next().unwrap()).collect()
}

#[test]
fn exactly_the_unnamed_secrets_are_generated() {
    let user_lists = [
        (Value::Null, &[][..]),
        (json!([]), &[]),
        (json!([{"name": "shop", "secret": "own"}]), &[]),
        (json!([{"name": "shop"}, {"name": "pay", "secret": "own"}]), &["mq-user-shop"]),
    ];
    for (users, of_users) in user_lists {
        for admin_secret in [None, Some("own-admin")] {
            for sync in ["managed", "create"] {
                let values = json!({"acl": {"users": users, "adminSecret": admin_secret, "sync": sync}});
                let has_app = users.is_null() && admin_secret.is_none();
                let mut expected = if has_app { vec!["mq-user-app"] } else { of_users.to_vec() };
                expected.extend(admin_secret.is_none().then_some("mq-admin"));

                let objects = objects(&values);
                assert_eq!(generated_secrets(&objects), expected, "{values}");
                assert_eq!(json!(objects).to_string().contains("mq-user-app"), has_app, "{values}");
                let job_count = usize::from(!expected.is_empty());
                for kind in ["Role", "RoleBinding", "Job"] {
                    let is_own = |it: &&Value| it["metadata"]["labels"]["app.kubernetes.io/component"] != "topics";
                    assert_eq!(of_kind(&objects, kind).filter(is_own).count(), job_count, "{kind} in {values}");
                }
                let mut pods: Vec<&Value> = objects.iter().map(|it| &it["spec"]["template"]["spec"]).collect();
                pods.retain(|pod| pod["automountServiceAccountToken"] == true);
                assert_eq!(pods.len(), job_count, "{values}");
                assert!(pods.iter().all(|pod| pod["serviceAccountName"] == "mq-secrets"), "{values}");
            }
        }
    }
}

#[test]
fn every_user_name_gets_a_valid_secret_name_of_its_own() {
    let names = ["a-b", "a_b", "a.b", "A-b", "a-", "a_", "-", "..", "_"];
    let objects = objects(&json!({"acl": {"adminSecret": "own", "users": names.map(|name| json!({"name": name}))}}));
    let secrets = BTreeSet::from_iter(generated_secrets(&objects));
    assert_eq!(secrets.len(), names.len());
    for secret in secrets {
        let is_valid = secret.chars().all(|ch| ch.is_ascii_lowercase() || ch.is_ascii_digit() || ch == '-');
        assert!(is_valid && !secret.ends_with('-'), "{secret}");
    }
}

/// Returns the components whose Pods, in `pods_of`, a policy of `policies_of` selects.
fn selected_components(policies_of: &[Value], pods_of: &[Value]) -> Vec<String> {
    let mut labels: Vec<&Value> = pods_of.iter().map(|it| &it["spec"]["template"]["metadata"]["labels"]).collect();
    labels.retain(|labels| {
        of_kind(policies_of, "NetworkPolicy").any(|policy| {
            let selector = policy["spec"]["podSelector"]["matchLabels"].as_object().unwrap();
            selector.iter().all(|(key, value)| labels[key] == *value)
        })
    });
    labels.iter().map(|labels| labels["app.kubernetes.io/component"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn default_policies_select_only_pods_that_enforce_acl() {
    let with_acl = |acl: Value| objects(&json!({"proxy": {"enabled": true}, "acl": acl}));
    let enforcing = with_acl(json!({}));
    assert_eq!(selected_components(&enforcing, &enforcing), ["namesrv", "controller", "broker", "proxy"]);
    for open in [json!({"enabled": false}), json!({"enforce": false})].map(with_acl) {
        assert_eq!(of_kind(&open, "NetworkPolicy").count(), 0);
        assert_eq!(selected_components(&enforcing, &open), [""; 0]);
    }

    let no_agent = objects(&json!({"agent": {"enabled": false}, "acl": {"adminSecret": "own", "sync": "create"}}));
    assert_eq!(selected_components(&no_agent, &no_agent), ["broker"]);
}

#[test]
fn a_client_list_holds_while_acl_is_not_enforced() {
    let listed = |enforce: bool| {
        objects(&json!({"acl": {"enforce": enforce}, "networkPolicy": {"clients": [{"namespace": "shop"}]}}))
    };
    for (policies, pods) in [(false, false), (true, false), (false, true)] {
        assert!(selected_components(&listed(policies), &listed(pods)).contains(&"broker".to_owned()));
    }
}

#[test]
fn an_open_pod_that_restarts_never_loads_the_config_with_acl() {
    for mode in ["controller", "replicated", "standalone"] {
        let [open, closed] = [false, true]
            .map(|enabled| objects(&json!({"mode": mode, "proxy": {"enabled": true}, "acl": {"enabled": enabled}})));
        let with_acl = of_kind(&closed, "ConfigMap").filter(|it| it.to_string().contains("authenticationEnabled"));
        let names: Vec<&Value> = with_acl.map(|config_map| &config_map["metadata"]["name"]).collect();
        assert!(names.len() >= 2, "{names:?}");
        assert!(open.iter().all(|object| !names.contains(&&object["metadata"]["name"])), "{mode}");
    }
}

/// A Job is immutable, so an upgrade with other post-renderer options must not reuse its name.
#[test]
fn the_jobs_name_follows_the_images_of_the_post_renderer() {
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq}\n";
    let dir = TempDir::new()
        .with_file("mirror.yaml", "images: {registry: 'mirror.example:5000'}")
        .with_file("login.yaml", "images: {pullSecrets: [login]}");
    let job_name = |command_line: &str| {
        let manifests = rmq(command_line.split(' ')).current_dir(dir.path()).stdin(cluster).run().success();
        manifests.lines().find(|line| line.starts_with("  name: mq-secrets-")).unwrap().to_owned()
    };
    let (plain, mirrored) = (job_name("post-render"), job_name("post-render --config mirror.yaml"));
    assert_eq!(plain, job_name("render mq"));
    assert_eq!(mirrored, job_name("render mq --set image.registry=mirror.example:5000"));
    assert_ne!(plain, mirrored);
    assert_ne!(plain, job_name("post-render --config login.yaml"));
}
