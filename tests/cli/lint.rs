use support::TempDir;

use crate::rmq;

/// Values with one warning: RMQ201 (`name-server-single`).
const VALUES: &str = "namesrv: {replicas: 1}\n";

#[test]
fn the_exit_code_reflects_the_findings() {
    let dir = TempDir::new()
        .with_file("values.yaml", VALUES)
        .with_file("bad.yaml", "broker: {replicas: 1}\n")
        .with_file("slip.yaml", "brokr: {}\n")
        .with_file("patch.yaml", "patches: [{target: {kind: Foo}, merge: {metadata: {labels: {a: b}}}}]\n")
        .with_file("open.yaml", "a: [\n")
        .with_file("other.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
        .with_file("comments.yaml", "# every default\n")
        .with_file("docs/readme.md", "RocketMQ\n");
    // Each case is (arguments, exit code, text in stdout). An error, or a finding at the `--deny` level, exits with 1.
    for (args, code, expected) in [
        (&["values.yaml"][..], 0, "warning[RMQ201]"),
        (&["values.yaml", "--deny", "warning"], 1, "warning[RMQ201]"),
        (&["--deny=info", "comments.yaml"], 0, ""),
        (&["values.yaml", "bad.yaml"], 1, "bad.yaml:1:20: error[RMQ404]"),
        (&["slip.yaml"], 1, "error[RMQ010]"),
        (&["patch.yaml"], 1, "error[RMQ025]"),
        (&["open.yaml"], 1, "error[RMQ001]"),
        (&["other.yaml"], 0, ""),
    ] {
        let call = [&["lint", "--message-format", "concise"], args].concat();
        let output = rmq(call).current_dir(dir.path()).run();
        assert_eq!(output.code, code, "{args:?}: {}{}", output.stdout, output.stderr);
        assert!(output.stdout.contains(expected), "{args:?}: {}", output.stdout);
        let has_no_rocketmq = args == ["other.yaml"];
        assert_eq!(output.stderr.contains("No RocketMQ"), has_no_rocketmq, "{args:?}: {}", output.stderr);
    }
    // Usage errors and missing input exit with 2.
    for args in [&["lint"][..], &["lint", "nowhere.yaml"], &["lint", "docs"], &["lint", "--deny", "all", "values.yaml"]]
    {
        let output = rmq(args.to_vec()).current_dir(dir.path()).run();
        assert_eq!((output.code, output.stdout.as_str()), (2, ""), "{args:?}");
    }
}

#[test]
fn manifests_in_several_files_are_linted_together() {
    let dir = TempDir::new().with_file("values.yaml", "broker: {config: {fileReservedTime: 72}}\n");
    let render = ["render", "-f", "values.yaml", "--output-dir", "out"];
    rmq(render).current_dir(dir.path()).run().success();
    let config_map = "out/ConfigMap-rocketmq-broker-config-controller-v2-acl.yaml";
    let stateful_set = "out/StatefulSet-rocketmq-broker.yaml";
    // Inject an invalid value (RMQ303) and an unknown key (RMQ302) whose value is a secret.
    let faulty =
        dir.read(config_map).replace("fileReservedTime=876000", "fileReservedTime=3 days\n    aclSecret=s3cr3t");
    std::fs::write(dir.path().join(config_map), faulty).unwrap();
    let output = rmq(["lint", config_map, stateful_set]).current_dir(dir.path()).run();
    assert_eq!(output.code, 1, "{}", output.stderr);
    assert!(output.stdout.contains("fileReservedTime=3 days") && output.stdout.contains("RMQ302"), "{}", output.stdout);
    assert!(!output.stdout.contains("s3cr3t"), "{}", output.stdout);
    let alone = rmq(["lint", config_map]).current_dir(dir.path()).run();
    assert!(alone.stdout.contains("RMQ303"), "the ConfigMap alone is checked too");
}

#[test]
fn a_directory_is_scanned_and_helm_templates_are_skipped() {
    let dir = TempDir::new()
        .with_file("deploy/broker.conf", "brokerName=a\nbrokerClusterName=c\nautoCreateTopicEnabled=false\n")
        .with_file("deploy/service.yaml", "apiVersion: v1\nkind: Service\nmetadata: {name: a}\n")
        .with_file("chart/templates/broker.yaml", "kind: {{ .Values.kind }}\nimage: apache/rocketmq\n")
        .with_file("package.json", "{\"name\": \"shop\", \"version\": \"1\"}\n")
        .with_file("node_modules/a/broker.conf", "brokerName=a\nbrokerClusterName=c\nx=1\n");
    let output = rmq(["lint", ".", "--message-format", "concise"]).current_dir(dir.path()).run();
    let expected = "./deploy/broker.conf:3:1: error[RMQ302] `autoCreateTopicEnabled` is ignored: RocketMQ 4.9 and later have no such key\n";
    assert_eq!((output.code, output.stdout.as_str()), (1, expected), "{}", output.stderr);
    assert!(output.stderr.starts_with("Skipped (Helm template; run `helm template CHART"), "{}", output.stderr);
    for (file, expected) in [
        ("chart/templates/broker.yaml", "is a Helm template"),
        ("package.json", "contains neither manifests nor `rmq` values"),
    ] {
        let output = rmq(["lint", file]).current_dir(dir.path()).run();
        assert!(output.code == 1 && output.stdout.contains(expected), "{file}: {}", output.stdout);
    }
}

#[test]
fn ignore_comments_and_the_ignore_flag_suppress_findings() {
    // RMQ510 is `loopback-address`. RMQ047 reports an ignore comment that is malformed or suppresses nothing.
    for (head, line, expected) in [
        ("", "brokerIP1=127.0.0.1", &["RMQ510"][..]),
        ("", "# rmq:ignore RMQ510 clients run here\nbrokerIP1=127.0.0.1", &[]),
        ("", "# rmq:ignore loopback-address clients run here\n# more\nbrokerIP1=127.0.0.1", &[]),
        ("", "# rmq:ignore rmq510, RMQ9999 clients run here\nbrokerIP1=127.0.0.1", &["RMQ047"]),
        ("", "# rmq:ignore RMQ510\nbrokerIP1=127.0.0.1", &["RMQ047", "RMQ510"]),
        ("", "# rmq:ignore RMQ510 clients run here\nbrokerIP1=192.0.2.1", &["RMQ047"]),
        ("", "# rmq:ignore clients run here\nbrokerIP1=127.0.0.1", &["RMQ047", "RMQ510"]),
    ] {
        let text = format!("{head}brokerName=a\nbrokerClusterName=c\n{line}\n");
        let dir = TempDir::new().with_file("broker.conf", &text);
        let output = rmq(["lint", "--message-format", "json", "broker.conf"]).current_dir(dir.path()).run();
        let code =
            |line: &str| serde_json::from_str::<serde_json::Value>(line).unwrap()["code"].as_str().unwrap().to_owned();
        assert_eq!(output.stdout.lines().map(code).collect::<Vec<_>>(), expected, "{line}");
    }
    for args in ["RMQ201", "rmq201", "201", "RMQ511,RMQ201", "RMQ511 name-server-single"] {
        let output = rmq(["lint", "--ignore", args, "-"]).stdin(VALUES).run();
        assert_eq!((&*output.stdout, &*output.stderr), ("", "Checked 1 file: no findings, 1 ignored.\n"), "{args}");
    }
    let output = rmq(["lint", "--ignore", "RMQ9999", "-"]).stdin(VALUES).run().success();
    assert!(
        output.contains("warning[RMQ047]: `RMQ9999` is not a code or rule name") && output.contains("RMQ201"),
        "{output}"
    );
}

#[test]
fn github_and_sarif_formats_are_supported() {
    let github = rmq(["lint", "--message-format", "github", "-"]).stdin(VALUES).run().stdout;
    assert!(
        github.starts_with("::warning file=<stdin>,line=1,col=21,title=RMQ201 name-server-single::there is only"),
        "{github}"
    );
    assert_eq!(github.lines().count(), 1);
    let sarif = rmq(["lint", "--message-format", "sarif", "-"]).stdin(VALUES).run().stdout;
    let sarif: serde_json::Value = serde_json::from_str(&sarif).unwrap();
    let result = &sarif["runs"][0]["results"][0];
    assert_eq!((&result["ruleId"], &result["level"]), (&"RMQ201".into(), &"warning".into()));
    assert_eq!(result["locations"][0]["physicalLocation"]["region"]["startLine"], 1);
    // GitHub rejects a rule without these fields.
    let rule = &sarif["runs"][0]["tool"]["driver"]["rules"][0];
    for text in ["shortDescription", "fullDescription", "help"] {
        assert!(rule[text]["text"].as_str().is_some_and(|text| text.len() > 20), "{rule}");
    }
}

#[test]
fn codes_and_keys_are_explained() {
    for (args, expected) in [
        (&["RMQ601"][..], "emptyDir"),
        (&["rmq510"], "127.0.0.1"),
        (&["510"], "127.0.0.1"),
        (&["loopback-address"], "127.0.0.1"),
        (&["brokerIP1=127.0.0.1"], "brokerIP1 (broker.conf)"),
        (&["RMQ028"], "empty-stream"),
        (&["brokerIP1"], "The address that the broker advertises to clients"),
        (&["broker.conf", "haListenPort", "--version", "5.5.0"], "versions: all supported versions"),
        (&["metricsExporterType"], "versions: 5.1.0 – "),
    ] {
        let output = rmq([&["explain"], args].concat()).run();
        assert!(output.code == 0 && output.stdout.contains(expected), "{args:?}: {}{}", output.stdout, output.stderr);
    }
    let output = rmq(["explain", "brokerIp1"]).run();
    assert!(output.code == 2 && output.stderr.contains("did you mean `brokerIP1`?"), "{}", output.stderr);
}

#[test]
fn a_cluster_document_in_multi_document_yaml_is_linted() {
    let stream = "kind: Namespace\napiVersion: v1\nmetadata: {name: mq}\n---\napiVersion: rmq.dev/v1alpha1\n\
                  kind: RocketMQCluster\nspec: {broker: {replicas: 1}}\n";
    let output = rmq(["lint", "--message-format", "json", "-"]).stdin(stream).run();
    assert_eq!(output.code, 1);
    let finding: serde_json::Value = serde_json::from_str(output.stdout.lines().next().unwrap()).unwrap();
    assert_eq!((&finding["code"], &finding["line"]), (&"RMQ404".into(), &7.into()), "{finding}");
}

#[test]
fn skipped_checks_are_reported() {
    let stream = std::fs::read_to_string("tests/data/streams/operator.yaml").unwrap();
    let stderr = rmq(["lint", "-"]).stdin(stream.as_str()).run().stderr;
    assert!(
        stderr
            .contains("not checked in StatefulSet default/broker-0-replica-1: the image's entrypoint selects the file"),
        "{stderr}"
    );
    let chinese = rmq(["lint", "-"]).env("LANG", "zh_CN.UTF-8").stdin(stream.as_str()).run().stderr;
    assert!(chinese.contains("配置键未检查") && !chinese.contains("entrypoint selects"), "{chinese}");
    assert_eq!(rmq(["lint", "-q", "-"]).stdin(stream).run().stderr, "");
}

#[test]
fn findings_in_a_chart_name_the_template_and_the_value() {
    let pod = |name: &str, image: &str| {
        format!(
            "kind: Pod\napiVersion: v1\nmetadata: {{name: {name}}}\nspec:\n  containers:\n  - name: dashboard\n    \
             image: {image}\n    env: [{{name: NAMESRV_ADDR, value: \"mq.example:9876\"}}]\n"
        )
    };
    let template = pod("x", "apacherocketmq/rocketmq-dashboard:{{ .Values.dashboard.tag }}");
    let rendered = |name| {
        format!("---\n# Source: mq/templates/web/pod.yaml\n{}", pod(name, "apacherocketmq/rocketmq-dashboard:latest"))
    };
    let stream = rendered("a") + &rendered("b");
    let dir = TempDir::new().with_file("chart/templates/web/pod.yaml", &template);
    let alone = rmq(["lint", "-"]).stdin(stream.as_str()).run().stdout;
    assert!(alone.contains("note: the object comes from mq/templates/web/pod.yaml"), "{alone}");
    assert!(alone.matches("warning[RMQ331]").count() == 1 && alone.contains("also at <stdin>:"), "{alone}");
    let both = rmq(["lint", "-", "chart"]).current_dir(dir.path()).stdin(stream).run();
    assert!(
        both.stdout.contains("this line is rendered from `dashboard.tag` in mq/templates/web/pod.yaml"),
        "{}",
        both.stdout
    );
}

#[test]
fn the_ci_examples_pass_a_healthy_cluster_and_fail_a_broken_one() {
    let healthy = include_str!("../data/lint/healthy.yaml");
    let broken = healthy.replace("brokerId=0", "brokerIP1=127.0.0.1");
    let mut blocks = casebook::markdown::blocks(include_str!("../../docs/lint.md"), "yaml").into_iter();
    // Each JSON pointer locates the `rmq` command in one YAML example: GitHub Actions, GitLab CI and pre-commit.
    for pointer in ["/jobs/rocketmq/steps/3/run", "/rocketmq/script/1", "/repos/0/hooks/0/entry"] {
        let block = blocks.next().unwrap();
        let job: serde_json::Value = serde_yaml::from_str(block).unwrap();
        let (_, command) = job.pointer(pointer).unwrap().as_str().unwrap().split_once("rmq ").unwrap();
        for (manifests, code, has_finding) in [(healthy, 0, false), (&broken, 1, true)] {
            let dir = TempDir::new().with_file("deploy/mq.yaml", manifests);
            let output = rmq(command.split(' ')).current_dir(dir.path()).run();
            assert_eq!(output.code, code, "{command}: {}", output.transcript());
            assert_eq!(output.stdout.contains("RMQ510"), has_finding, "{command}: {}", output.transcript());
        }
    }
}

#[test]
fn client_addresses_are_derived_from_manifests() {
    let outside = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint/healthy-outside.yaml");
    let inside = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint/healthy.yaml");
    for (args, expected) in [
        (&["addresses", "-f", outside][..], "192.0.2.11:30911"),
        (&["addresses", "-f", outside, "--from", "outside"], "External clients: works"),
        (
            &["addresses", "-f", inside, "--from", "same-namespace"],
            "mq-broker-0.mq-broker.shop.svc.cluster.local:10911",
        ),
        (&["addresses", "-f", inside, "--from", "outside"], "only reachable inside this Kubernetes cluster"),
        (
            &["client", "-f", inside, "--lang", "java", "--from", "same-namespace"],
            "mq-namesrv-0.mq-namesrv.shop.svc.cluster.local:9876",
        ),
    ] {
        let output = rmq(args.to_vec()).run();
        assert!(output.code == 0 && output.stdout.contains(expected), "{args:?}: {}{}", output.stdout, output.stderr);
    }
}

#[test]
fn addresses_rejects_a_broker_that_advertises_the_loopback_address() {
    let loopback = include_str!("../data/lint/healthy.yaml").replace("brokerId=0", "brokerIP1=127.0.0.1");
    let output = rmq(["addresses", "-f", "-"]).stdin(loopback).run();
    assert!(output.code == 2 && output.stderr.contains("connects to its own host"), "{}", output.stderr);
}

#[test]
fn an_external_client_needs_an_exposed_name_server_or_proxy() {
    let from_outside = |text: &str| rmq(["addresses", "-f", "-", "--from", "outside"]).stdin(text).run().stdout;
    let proxy_exposed = include_str!("../data/lint/healthy-outside.yaml");
    let unexposed = proxy_exposed.replace(", nodePort: 30080", "");
    let exposed = unexposed.replace(
        "  ports: [{name: clients, port: 9876}]",
        "  type: NodePort\n  ports: [{port: 9876, nodePort: 30876}]",
    );
    let with_named_target_port = exposed
        .replace("{port: 9876,", "{port: 80, targetPort: main,")
        .replace(":9876", ":80")
        .replace("{containerPort: 9876}", "{name: main, containerPort: 9876}");
    let with_broker_host_port = |number: u16| {
        let ports = format!("        ports: [{{containerPort: 30911, hostPort: {number}}}]\n        lifecycle:");
        let private = exposed.replace("  type: NodePort\n  selector: {app: mq-broker}", "  selector: {app: mq-broker}");
        private.replace(", nodePort: 30911", "").replacen("        lifecycle:", &ports, 1)
    };
    let host_network = unexposed.replace(
        "      containers:",
        "      hostNetwork: true\n      dnsPolicy: ClusterFirstWithHostNet\n      containers:",
    );
    for (text, expected) in [
        (proxy_exposed, "192.0.2.11:30080 (mq-proxy)"),
        (&unexposed, "cannot connect\n  the name servers are not exposed on a fixed port"),
        (&exposed, "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
        (&host_network, "NODE:9876 (mq-namesrv)"),
        (&host_network.replace("IP1=192.0.2.11", "IP1=mq-broker.shop.svc"), "reaches the proxies, not the brokers"),
        (&exposed.replace(", nodePort: 30876", ""), "client:\n  NODE:PORT\n\nTCP connections to allow:\n  192.0.2.11"),
        // The broker advertises port 30911, so any other host port is unreachable.
        (&with_broker_host_port(30911), "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
        (&with_broker_host_port(30912), "cannot connect"),
        (&with_named_target_port, "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
    ] {
        let output = from_outside(text);
        assert!(output.contains(expected) && !output.contains(".svc") && !output.contains("resolve"), "{output}");
    }
}

#[test]
fn unknown_broker_addresses_never_give_a_positive_verdict() {
    let run = |text: &str| rmq(["addresses", "-f", "-", "--from", "outside"]).stdin(text).run();
    // A custom start script hides the broker's config file, so its advertised address is unknown.
    let by_script = include_str!("../data/lint/healthy-outside.yaml")
        .replace("[sh, mqbroker, -c, /etc/rocketmq/broker.conf]", "[sh, /start.sh]");
    let without_proxy = by_script.replace(", nodePort: 30080", "").replace(
        "  ports: [{name: clients, port: 9876}]",
        "  type: NodePort\n  ports: [{port: 9876, nodePort: 30876}]",
    );
    let output = run(&without_proxy);
    assert!(output.stdout.starts_with("External clients: may work\n"), "{}", output.stdout);
    assert!(
        output.stderr.contains("RMQ063") && output.stderr.contains("starts no recognized RocketMQ program"),
        "{}",
        output.stderr
    );
    let unexposed =
        without_proxy.replace("  type: NodePort\n  selector: {app: mq-broker}", "  selector: {app: mq-broker}");
    assert!(run(&unexposed).stdout.starts_with("External clients: cannot connect\n"));
    assert!(run(&by_script).stdout.contains("reaches the proxies"));
}

#[test]
fn addresses_finds_the_cluster_document_in_a_stream() {
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: orders}\nspec: {}\n";
    let stream = format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: other}}\n---\n{cluster}");
    let addresses = |text: &str| rmq(["addresses", "-f", "-"]).stdin(text).run().success();
    assert!(addresses(cluster).contains("orders-broker-2"));
    assert_eq!(addresses(&stream), addresses(cluster));
}

#[test]
fn other_encodings_and_line_endings_hide_no_finding() {
    // Prepends a Chinese comment in the GBK encoding, which is invalid UTF-8.
    let gbk = |text: &str| [b"# \xd7\xa2\xca\xcd\n", text.as_bytes()].concat();
    let dir = TempDir::new().with_file("broker.conf", gbk("brokerName=a\nbrokerIP1=127.0.0.1\n"));
    for path in ["broker.conf", "."] {
        let output = rmq(["lint", "--message-format", "concise", path]).current_dir(dir.path()).run();
        assert!(output.stdout.contains("broker.conf:3:1: error[RMQ510]"), "{}{}", output.stdout, output.stderr);
    }
    let healthy = std::fs::read_to_string("tests/data/lint/healthy.yaml").unwrap();
    let dir = dir.with_file("mq.yaml", gbk(&healthy));
    let output = rmq(["lint", "."]).current_dir(dir.path()).run();
    assert!(
        output.stdout.contains("mq.yaml:1:4 are not valid UTF-8") && output.stdout.contains("RMQ510"),
        "{}",
        output.stdout
    );
    // CR-only line endings must not cause a false RMQ302 (`unknown-broker-key`).
    let output = rmq(["lint", "-"]).stdin(healthy.replace('\n', "\r")).run();
    assert!(!output.stdout.contains("RMQ302"), "{}", output.stdout);
}

#[test]
fn a_file_is_classified_by_its_content() {
    for (name, text, expected) in [
        // Each RocketMQ config file has one fault. The last two files have other formats, which RMQ046 reports.
        ("short.conf", "brokerIP1=127.0.0.1\n", "error[RMQ510]"),
        ("role.conf", "brokerRole=SLAVE\nbrokerId=0\nbrokerName=a\n", "error[RMQ314]"),
        (
            "proxy.json",
            r#"{"rocketMQClusterName": "a", "grpcServerPorts": 9081, "proxyMode": "CLUSTER"}"#,
            "error[RMQ302]",
        ),
        ("application.properties", "server.port=80\nrocketmq.name-server=mq:9876\n", "error[RMQ046]"),
        (
            "values.yaml",
            "brokerClusterName: a\nbroker:\n  size: {master: 2}\n  master: {jvm: 1}\n  brokerName: b\n  enabled: true\n",
            "error[RMQ046]",
        ),
    ] {
        let dir = TempDir::new().with_file(name, text);
        // A directory scan also finds config files, and skips unrelated files.
        let scan = rmq(["lint", "."]).current_dir(dir.path()).run();
        let is_rocketmq_config = expected != "error[RMQ046]";
        assert_eq!(scan.code == 1, is_rocketmq_config, "{name}: {}{}", scan.stdout, scan.stderr);
        let output = rmq(["lint", "--message-format", "concise", name]).current_dir(dir.path()).run();
        let count = output.stdout.lines().count();
        assert!(
            output.code == 1 && count == 1 && output.stdout.contains(expected),
            "{name}: {}{}",
            output.stdout,
            output.stderr
        );
    }
}

/// With kustomize's `configMapGenerator`, broker.conf is a separate file, and the manifests have no ConfigMap.
#[test]
fn a_local_config_file_is_used_if_its_config_map_is_missing() {
    let workload = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: mq}\nspec:\n  serviceName: mq\n  \
        selector: {matchLabels: {app: mq}}\n  template:\n    metadata: {labels: {app: mq}}\n    spec:\n      \
        containers:\n        - name: broker\n          image: apache/rocketmq:5.3.2\n          \
        args: [sh, mqbroker, -c, /etc/mq/broker.conf]\n          \
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /etc/mq}]\n      \
        volumes: [{name: config, configMap: {name: mq}}]\n  volumeClaimTemplates:\n    - metadata: {name: data}\n      \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}\n";
    for (store, is_store_lost) in [("/data/store", false), ("/home/rocketmq/store", true)] {
        let config = format!("namesrvAddr=mq-namesrv:9876\nstorePathRootDir={store}\n");
        let dir = TempDir::new().with_file("mq.yaml", workload).with_file("broker.conf", &config);
        let output = rmq(["lint", "--message-format", "concise", "."]).current_dir(dir.path()).run();
        // RMQ601 (`storage-ephemeral`) reports a store outside the PVC, which is mounted at `/data`.
        assert_eq!(output.stdout.contains("RMQ601"), is_store_lost, "{store}: {}{}", output.stdout, output.stderr);
    }
}
