//! Input with several RocketMQ clusters, as from `kubectl get all -A`. Each cluster must be analyzed separately.

use crate::rmq;
use crate::survives::run_survives;

/// Renders cluster `a` with the default values, followed by cluster `b` with the `--set` expression `values`.
fn render_two_clusters(namespaces: [&str; 2], values: &str) -> String {
    let first = rmq(["render", "-q", "a", "-n", namespaces[0]]).run().stdout;
    let second = rmq(["render", "-q", "b", "-n", namespaces[1], "--set", values]).run().stdout;
    format!("{first}---\n{second}")
}

#[test]
fn survives_reports_the_worst_cluster() {
    for namespaces in [["one", "two"], ["mq", "mq"]] {
        for values in ["namesrv.replicas=1", "mode=standalone"] {
            let (code, text) = run_survives(&render_two_clusters(namespaces, values), "");
            assert_eq!(code, 1, "{text}");
            assert!(text.contains("producers cannot send until recovery"), "{text}");
            assert!(text.contains(&format!("for the cluster that contains {}/b-broker", namespaces[1])), "{text}");
        }
    }
}

#[test]
fn a_failed_pod_affects_only_its_own_cluster() {
    let input = render_two_clusters(["one", "two"], "namesrv.replicas=1");
    // Cluster `a` survives the loss of a broker. Cluster `b` does not survive the loss of its only name server.
    let (code_without_broker, _) = run_survives(&input, "a-broker-0");
    assert_eq!(code_without_broker, 0);
    let (code_without_name_server, _) = run_survives(&input, "b-namesrv-0");
    assert_eq!(code_without_name_server, 1);
}

#[test]
fn brokers_that_share_name_servers_count_as_one_cluster() {
    let joined = render_two_clusters(["mq", "mq"], "namesrv.replicas=1");
    // Point the brokers of cluster `b` at a name server of cluster `a`.
    let joined = joined.replace("b-namesrv-0.b-namesrv-headless", "a-namesrv-0.a-namesrv-headless");
    let (_, report) = run_survives(&joined, "");
    assert!(!report.contains("several independent clusters"));
}

#[test]
fn addresses_describes_one_cluster_and_names_it() {
    let input = render_two_clusters(["one", "two"], "broker.groups=2");
    let addresses = |args: &[&str]| rmq([&["addresses", "-f", "-"], args].concat()).stdin(input.as_str()).run();
    let first = addresses(&[]);
    assert!(first.stdout.contains("a-namesrv-0") && !first.stdout.contains("b-namesrv-0"), "{}", first.stdout);
    assert!(
        first.stderr.contains("2 independent clusters; showing the one that includes one/a-broker"),
        "{}",
        first.stderr
    );
    for selector in [&["-n", "two"][..], &["b"], &["b-broker"]] {
        let second = addresses(selector);
        assert!(second.stdout.contains("b-broker-g1-0") && !second.stdout.contains("a-namesrv"), "{}", second.stdout);
        assert!(!second.stderr.contains("independent"), "{}", second.stderr);
    }
}

#[test]
fn the_chosen_cluster_document_is_reported_if_there_are_several() {
    let cluster = |name: &str, spec: &str| {
        format!("{{apiVersion: rmq.dev/v1alpha1, kind: RocketMQCluster, metadata: {{name: {name}}}, spec: {spec}}}")
    };
    let (a, b) = (cluster("a", "{}"), cluster("b", "{mode: standalone}"));
    for input in [format!("---\n{a}\n---\n{b}\n"), format!("apiVersion: v1\nkind: List\nitems:\n- {a}\n- {b}\n")] {
        let run = |args: &[&str]| rmq([args, &["-f", "-"]].concat()).stdin(input.as_str()).run();
        let worst = run(&["survives"]);
        assert!(worst.code == 1 && worst.stderr.contains("showing RocketMQCluster b"), "{}", worst.transcript());
        assert_eq!(run(&["survives", "a"]).code, 0);
        assert_eq!(run(&["survives", "--without", "a-broker-0"]).code, 0);
        assert!(run(&["addresses"]).stderr.contains("2 independent clusters; showing RocketMQCluster a"));
        let second = run(&["addresses", "b"]);
        assert!(
            second.stdout.contains("b-broker-0") && !second.stderr.contains("independent"),
            "{}",
            second.transcript()
        );
    }
}
