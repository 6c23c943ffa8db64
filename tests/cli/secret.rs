//! One secret goes through every command, format and failure mode. It may appear only in the rendered manifests.

use rmq::diagnostic::redact::is_secret_name;
use rmq::rocketmq::keys::{ConfigFile, Table};
use support::{CommandOutput, TempDir};

use crate::rmq;

const SECRET: &str = "m4rk3rS3cr3t";
const MESSAGE_FORMATS: [&str; 3] = ["text", "concise", "json"];

/// Values with the secret wherever a user may put one.
const VALUES: &str = r#"
version: 5.3.3
acceptKnownDataLoss: true
external: {type: nodePort, advertise: name, domain: mq.example}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]
broker:
  annotations:
    example.com/link: https://me:m4rk3rS3cr3t@example.com/
    example.com/key: "-----BEGIN PRIVATE KEY-----\nm4rk3rS3cr3t\n-----END PRIVATE KEY-----\n"
    example.com/encoded: LS0tLS1CRUdJTiBQUklWQVRFm4rk3rS3cr3t
    example.com/cloud: LTAIm4rk3rS3cr3t
  extraEnv: [{name: A, value: m4rk3rS3cr3t}]
  configUnchecked: {adminPassword: m4rk3rS3cr3t, a: "x --token m4rk3rS3cr3t"}
  config:
    initAuthenticationUser: '{"username":"rocketmq","password":"m4rk3rS3cr3t"}'
    metricsGrpcExporterHeader: "Authorization:Bearer m4rk3rS3cr3t"
    metricsLabel: '{"a":"{\"secretKey\":\"m4rk3rS3cr3t\"}"}'
  jvm: {options: [-Dproxy.password=m4rk3rS3cr3t]}
console:
  sidecars:
  - name: helper
    image: helper:1
    args: [--password, m4rk3rS3cr3t, --header, "Authorization: Basic m4rk3rS3cr3t"]
    env:
    - name: B
      value: m4rk3rS3cr3t
"#;

/// Suffixes that each make `VALUES` invalid in a different way. They follow the sidecar's last environment variable.
const INVALID_SUFFIXES: &[&str] = &[
    "nonsense: 1\n",
    "  password: m4rk3rS3cr3t\n",
    "    - {name: C, value: m4rk3rS3cr3t, valu: m4rk3rS3cr3t}\n",
    "    - {name: C, value: [m4rk3rS3cr3t]}\n",
    "    accessKey: m4rk3rS3cr3t: m4rk3rS3cr3t\n",
    "    token: \"m4rk3rS3cr3t\n",
    "clusterName: Bearer m4rk3rS3cr3t\n",
    "image: {registry: \"me:m4rk3rS3cr3t@registry.example\"}\n",
    "image: {pullSecrets: [\"m4rk3rS3cr3t!\"]}\n",
    "clusterDomain: {\"password\": \"m4rk3rS3cr3t\"}\n",
    "toolbox: '{\"password\": \"m4rk3rS3cr3t\"}'\n",
    "namesrv: {config: {\"a=Bearer m4rk3rS3cr3t\": 1}}\n",
    "namesrv: {config: {initAuthenticationUser: |\n    {\"username\":\"a\",\n    \"password\":\"m4rk3rS3cr3t\"}\n  }}\n",
    "namesrv:\n  config:\n    metricsLabel: |\n      {\"password\":\n      \"m4rk3rS3cr3t\"}\n",
    "namesrv:\n  config:\n    a: {\"password\":\"m4rk3rS3cr3t\"}\n",
    "namesrv:\n  config:\n    a: {\"password\":\"m4rk3rS3cr3t\"\n    b: 1\n",
    "namesrv:\n  config:\n    a: x://me:m4rk3rS3cr3t@host: 1\n",
    "namesrv:\n  config:\n    a: 'Bearer m4rk3rS3cr3t' b\n",
    "namesrv:\n  extraArgs: x\n  jvm: {options: \"-Dpassword=m4rk3rS3cr3t\"}\n",
    "patches: [{target: {kind: A}, json: [{op: test, path: /a, value: m4rk3rS3cr3t}]}]\n",
    "patches: [{target: {kind: A}, strategic: {stringData: {a: m4rk3rS3cr3t}}}]\n",
];

/// Commands whose output must never contain a secret.
const COMMANDS: &[&[&str]] = &[
    &["render", "-o", "name"],
    &["render", "--show-values"],
    &["images"],
    &["addresses"],
    &["addresses", "-o", "json"],
    &["addresses", "--from", "outside"],
    &["client", "--lang", "java", "--from", "outside"],
    &["hosts"],
    &["coredns", "zone"],
];

/// Third-party manifests with the secret in every field that may hold one.
const MANIFESTS: &str = r#"apiVersion: v1
kind: Secret
metadata: {name: a}
stringData: {users.properties: "admin=m4rk3rS3cr3t,1"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b}
data:
  broker.conf: "initAuthenticationUser={\"password\":\"m4rk3rS3cr3t\"}\nnonsense=m4rk3rS3cr3t\nflushDiskType=Bearer m4rk3rS3cr3t\n"
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: b}
spec:
  serviceName: b
  replicas: 2
  selector: {matchLabels: {app: b}}
  template:
    metadata: {labels: {app: b}}
    spec:
      volumes: [{name: conf, configMap: {name: b}}]
      containers:
      - name: broker
        image: apache/rocketmq:5.3.3
        command: [sh, mqbroker, -c, /conf/broker.conf, --token, m4rk3rS3cr3t, -Dpassword=m4rk3rS3cr3t]
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g -Dpassword=m4rk3rS3cr3t"}]
        volumeMounts: [{name: conf, mountPath: /conf}]
"#;

/// YAML documents that contain the secret. Each is invalid in a different way.
const INVALID_DOCUMENTS: &[&str] = &[
    "---\nkind: Secret\ndata: {a: m4rk3rS3cr3t\n",
    "---\nkind: Secret\nstringData:\n  rocketmq: m4rk3rS3cr3t: m4rk3rS3cr3t\n",
    "---\nkind: Secret\nstringData:\n  rocketmq: 1\n  rocketmq: m4rk3rS3cr3t\n",
    "---\n- rocketmq m4rk3rS3cr3t\n",
    "--- m4rk3rS3cr3t\n... m4rk3rS3cr3t\n",
    "---\napiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nspec:\n  password: m4rk3rS3cr3t\n",
    "---\napiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nspec: {clusterName: Bearer m4rk3rS3cr3t}\n",
];

const COREFILE: &str = "\
.:53 {
    kubernetes cluster.local
    etcd {
        credentials root m4rk3rS3cr3t
    }
}
";

fn is_secret_hidden(output: &CommandOutput) -> bool {
    !output.transcript().contains(SECRET)
}

/// Appends the flags that read values from stdin and select a message format.
fn with_stdin_args<'a>(args: &[&'a str], format: &'a str) -> Vec<&'a str> {
    [args, &["-f", "-", "--message-format", format]].concat()
}

#[test]
fn rocketmq_credential_keys_are_recognized() {
    let files = [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy];
    let mut actual: Vec<&str> = Vec::new();
    for table in Table::all() {
        for key in files.iter().flat_map(|file| table.keys(*file)).filter(|key| is_secret_name(key.name)) {
            if !actual.contains(&key.name) {
                actual.push(key.name);
            }
        }
    }
    actual.sort_unstable();
    let expected = [
        "initAuthenticationUser",
        "innerClientAuthenticationCredentials",
        "metricsGrpcExporterHeader",
        "objectStoreAccessKey",
        "objectStoreSecretKey",
        "ossAccessKey",
        "ossSecretKey",
        "tlsKeyPassword",
    ];
    assert_eq!(actual, expected);
}

#[test]
fn a_secret_appears_only_in_manifests() {
    for format in MESSAGE_FORMATS {
        for args in [vec!["render"], vec!["render", "-o", "json"]] {
            let output = rmq(with_stdin_args(&args, format)).stdin(VALUES).run();
            assert!(output.code == 0 && output.stdout.contains(SECRET), "{}", output.transcript());
            assert!(!output.stderr.contains(SECRET), "{}", output.transcript());
        }
        for args in COMMANDS {
            let output = rmq(with_stdin_args(args, format)).stdin(VALUES).run();
            assert!(output.code == 0 && is_secret_hidden(&output), "{args:?}\n{}", output.transcript());
        }
    }
}

#[test]
fn text_around_a_secret_stays_readable() {
    let shown = rmq(["render", "--show-values", "-f", "-"]).stdin(VALUES).run().success();
    for text in [
        "example.com/link: \"https://me:********@example.com/\"",
        r#"metricsLabel: "{\"a\":\"{\\\"secretKey\\\":\\\"********\\\"}\"}""#,
        "- \"-Dproxy.password=********\"",
    ] {
        assert!(shown.contains(text), "{text}\n{shown}");
    }
}

#[test]
fn no_error_message_leaks_a_secret() {
    for suffix in INVALID_SUFFIXES {
        for format in MESSAGE_FORMATS {
            for args in [vec!["render"], vec!["render", "--show-values"], vec!["images"]] {
                let output = rmq(with_stdin_args(&args, format)).stdin(format!("{VALUES}{suffix}")).run();
                assert!(is_secret_hidden(&output), "{suffix}{}", output.transcript());
                // The other commands need not detect every error.
                if args == ["render"] {
                    assert_eq!(output.code, 2, "{suffix}{}", output.transcript());
                }
            }
        }
    }
}

#[test]
fn no_error_in_a_set_expression_leaks_a_secret() {
    for expression in [
        "acl.password=m4rk3rS3cr3t",
        "broker.extraEnv[0].value.x=m4rk3rS3cr3t",
        "token=m4rk3rS3cr3t,",
        "broker.config.initAuthenticationUser={\"username\":\"a\"\\,\"password\":\"m4rk3rS3cr3t\"}",
        "clusterName=Bearer m4rk3rS3cr3t",
        "clusterDomain={\"password\":\"m4rk3rS3cr3t\"}",
    ] {
        for flag in ["--set", "--set-string", "--set-json"] {
            for format in MESSAGE_FORMATS {
                let stderr = rmq(["render", flag, expression, "--message-format", format]).run().failure();
                assert!(!stderr.contains(SECRET), "{flag} {expression}\n{stderr}");
            }
        }
    }
    for arg in ["acl.password=m4rk3rS3cr3t", "a={\"password\":\"m4rk3rS3cr3t\"}", "a=Bearer m4rk3rS3cr3t"] {
        let stderr = rmq(["render", "mq", arg]).run().failure();
        assert!(stderr.contains("unexpected") && !stderr.contains(SECRET), "{stderr}");
    }
}

#[test]
fn no_report_leaks_a_secret_of_third_party_manifests() {
    // `post-render` must keep the secret in the manifests on stdout. `--report -` prints the report on stderr.
    for harden in [&[][..], &["--harden"]] {
        for report_format in ["text", "json"] {
            for format in MESSAGE_FORMATS {
                let args =
                    ["post-render", "--report", "-", "--report-format", report_format, "--message-format", format];
                let output = rmq(args.iter().chain(harden)).stdin(MANIFESTS).run();
                assert!(output.code == 0 && output.stdout.contains(SECRET), "{}", output.transcript());
                assert!(!output.stderr.contains(SECRET), "{}", output.stderr);
                for broken in INVALID_DOCUMENTS {
                    let stderr = rmq(args.iter().chain(harden)).stdin(format!("{MANIFESTS}{broken}")).run().stderr;
                    assert!(!stderr.is_empty() && !stderr.contains(SECRET), "{broken}\n{stderr}");
                }
            }
        }
    }
}

#[test]
fn the_results_of_a_resource_list_leak_no_secret() {
    // Turn each document into a list item: its first line gets a dash, and the other lines are indented.
    let item = |line: &str| format!("{}{line}\n", if line.starts_with("apiVersion") { "- " } else { "  " });
    let items: String = MANIFESTS.split("---\n").flat_map(str::lines).map(item).collect();
    let list = format!("apiVersion: config.kubernetes.io/v1\nkind: ResourceList\nitems:\n{items}");
    let dir = TempDir::new().with_file("config.yaml", "{harden: true, images: {registry: mirror.example}}");
    let args = ["post-render", "--config", "config.yaml"];
    let text = rmq(args).current_dir(dir.path()).stdin(list).run().success();
    let (_, results) = text.split_once("results:\n").expect("results");
    assert!(results.contains("mirror.example") && !results.contains(SECRET), "{results}");
}

#[test]
fn a_corefile_diff_masks_secrets() {
    let dir = TempDir::new().with_file("values.yaml", VALUES).with_file("Corefile", COREFILE);
    let merge = |args: &[&str]| {
        let args = [&["coredns", "merge", "mq", "-f", "values.yaml"], args].concat();
        rmq(args).current_dir(dir.path()).run()
    };
    let diff = merge(&["Corefile", "--diff"]).success();
    assert!(diff.contains(" credentials ********\n") && diff.contains("+        10.0.0.1 "), "{diff}");
    // Each replacement unbalances the braces of the Corefile.
    for (part, broken) in [("root", "root {"), ("    }\n}", "}"), ("    etcd {\n", "")] {
        let dir = TempDir::new().with_file("values.yaml", VALUES).with_file("Corefile", COREFILE.replace(part, broken));
        let output = rmq(["coredns", "merge", "mq", "-f", "values.yaml", "Corefile"]).current_dir(dir.path()).run();
        assert!(!output.stderr.contains(SECRET), "{}", output.stderr);
    }
}
