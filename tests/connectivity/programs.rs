//! Tests the client programs that are generated from manifests. They must use the cluster's ACL and TLS settings.
//! The generator must warn about each assumption that it makes.

use rmq::clients::{code, hosts};
use rmq::cluster::reach::Position;
use rmq::diagnostic::{Diagnostic, code as codes};

use crate::parity::{read_example, render};
use crate::{MANIFESTS, analyze_connectivity, apply_replacements};

/// Returns the generated Java client for a Pod in the cluster's namespace, and the generator's warnings.
fn generate_java_client(text: &str) -> (String, Vec<String>) {
    let report = code::program(&analyze_connectivity(text), code::language("java").unwrap(), Position::SameNamespace);
    let warnings = report.diagnostics.iter().map(|warning| warning.message.to_string()).collect();
    (report.value.unwrap().into_iter().map(|file| file.text).collect(), warnings)
}

#[test]
fn rendered_manifests_keep_credentials_tls_and_names() {
    let values = read_example("accounts") + "clusterName: shop\ndns: {clusterDomain: k8s.example}\n";
    let (program, warnings) = generate_java_client(&render(&values).unwrap());
    for expected in ["RMQ_SECRET_KEY", "RMQ_CA", "-c shop", ".mq.svc.k8s.example:9876"] {
        assert!(program.contains(expected), "{expected}");
    }
    assert!(!program.contains("\"orders\""), "the program uses a real topic");
    assert_eq!(warnings, [""; 0]);
}

#[test]
fn third_party_manifests_keep_credentials_and_tls() {
    let (plain, _) = generate_java_client(MANIFESTS);
    assert!(!plain.contains("RMQ_SECRET_KEY") && !plain.contains("RMQ_CA"));
    let tls = "env:\n        - {name: JAVA_OPT_EXT, value: -Xmx1g -Dtls.server.mode=enforcing}";
    let (secured, _) =
        generate_java_client(&apply_replacements(MANIFESTS, &[("brokerId=0", "aclEnable=true"), ("env:", tls)]));
    assert!(secured.contains("RMQ_SECRET_KEY") && secured.contains("RMQ_CA"));
}

#[test]
fn each_assumption_gets_a_warning() {
    let qualified = MANIFESTS.replace("namesrv:9876", "namesrv.mq.svc.cluster.local:9876");
    let deny = "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\nspec: {}\n";
    let cases: [(String, &[&str]); 5] = [
        (qualified.clone(), &[]),
        (MANIFESTS.to_owned(), &["cluster domain"]),
        (
            apply_replacements(&qualified, &[("env:", "envFrom: [{secretRef: {name: more}}]\n        env:")]),
            &["TLS is optional"],
        ),
        (
            apply_replacements(&qualified, &[("kind: ConfigMap", "kind: Secret")]),
            &["ACL is disabled", "cluster domain", "may be unable"],
        ),
        (qualified.clone() + deny, &["cannot connect"]),
    ];
    for (text, expected) in cases {
        let (_, warnings) = generate_java_client(&text);
        let is_expected = warnings.len() == expected.len()
            && warnings.iter().zip(expected).all(|(actual, expected)| actual.contains(expected));
        assert!(is_expected, "{expected:?}: {warnings:?}");
    }
}

#[test]
fn hosts_file_entries_require_node_addresses() {
    let access = analyze_connectivity(&render(&read_example("three-nodes")).unwrap()).access;
    let error = hosts::lines(&access, hosts::Os::Linux, hosts::Form::Lines).unwrap_err();
    assert_eq!(
        error.iter().map(|diagnostic: &Diagnostic| diagnostic.code).collect::<Vec<_>>(),
        [codes::NODE_WITHOUT_ADDRESS]
    );
}
