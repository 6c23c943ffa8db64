use crate::call::rmq;
use crate::folder::Folder;

const VALUES: &str = "namesrv: {replicas: 1}\n";

#[test]
fn the_exit_code_tells_what_was_found() {
    let folder = Folder::new()
        .with("values.yaml", VALUES)
        .with("bad.yaml", "broker: {replicas: 1}\n")
        .with("slip.yaml", "brokr: {}\n")
        .with("patch.yaml", "patches: [{target: {kind: Foo}, merge: {metadata: {labels: {a: b}}}}]\n")
        .with("open.yaml", "a: [\n")
        .with("other.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
        .with("comments.yaml", "# every default\n")
        .with("docs/readme.md", "RocketMQ\n");
    for (words, code, want) in [
        (&["values.yaml"][..], 0, "warning[RMQ201]"),
        (&["values.yaml", "--deny", "warning"], 1, "warning[RMQ201]"),
        (&["--deny=info", "comments.yaml"], 0, ""),
        (&["values.yaml", "bad.yaml"], 1, "bad.yaml:1:20: error[RMQ404]"),
        (&["slip.yaml"], 1, "error[RMQ010]"),
        (&["patch.yaml"], 1, "error[RMQ025]"),
        (&["open.yaml"], 1, "error[RMQ001]"),
        (&["other.yaml"], 0, ""),
    ] {
        let call = [&["lint", "--message-format", "concise"], words].concat();
        let answer = rmq(call).in_folder(folder.path()).run();
        assert_eq!(answer.code, code, "{words:?}: {}{}", answer.stdout, answer.stderr);
        assert!(answer.stdout.contains(want), "{words:?}: {}", answer.stdout);
        assert_eq!(answer.stderr.contains("No RocketMQ"), words == ["other.yaml"], "{words:?}: {}", answer.stderr);
    }
    for words in
        [&["lint"][..], &["lint", "nowhere.yaml"], &["lint", "docs"], &["lint", "--deny", "all", "values.yaml"]]
    {
        let answer = rmq(words.to_vec()).in_folder(folder.path()).run();
        assert_eq!((answer.code, answer.stdout.as_str()), (2, ""), "{words:?}");
    }
}

#[test]
fn manifests_of_several_files_are_one_cluster() {
    let folder = Folder::new().with("values.yaml", "broker: {config: {fileReservedTime: 72}}\n");
    let render = ["render", "-f", "values.yaml", "--output-dir", "out"];
    rmq(render).in_folder(folder.path()).run().success();
    let map = folder.path().join("out/ConfigMap-rocketmq-broker-config-controller-v2.yaml");
    let text = std::fs::read_to_string(&map).unwrap();
    std::fs::write(&map, text.replace("fileReservedTime=72", "fileReservedTime=3 days\n    aclSecret=s3cr3t")).unwrap();
    let (map, set) =
        ("out/ConfigMap-rocketmq-broker-config-controller-v2.yaml", "out/StatefulSet-rocketmq-broker.yaml");
    let answer = rmq(["lint", map, set]).in_folder(folder.path()).run();
    assert_eq!(answer.code, 1, "{}", answer.stderr);
    assert!(answer.stdout.contains("fileReservedTime=3 days") && answer.stdout.contains("RMQ302"), "{}", answer.stdout);
    assert!(!answer.stdout.contains("s3cr3t"), "{}", answer.stdout);
    assert!(
        rmq(["lint", map]).in_folder(folder.path()).run().stdout.contains("RMQ303"),
        "the file alone tells it, too"
    );
}

#[test]
fn a_folder_is_searched_and_templates_are_left_alone() {
    let folder = Folder::new()
        .with("deploy/broker.conf", "brokerName=a\nbrokerClusterName=c\nautoCreateTopicEnabled=false\n")
        .with("deploy/service.yaml", "apiVersion: v1\nkind: Service\nmetadata: {name: a}\n")
        .with("chart/templates/broker.yaml", "kind: {{ .Values.kind }}\nimage: apache/rocketmq\n")
        .with("package.json", "{\"name\": \"shop\", \"version\": \"1\"}\n")
        .with("node_modules/a/broker.conf", "brokerName=a\nbrokerClusterName=c\nx=1\n");
    let answer = rmq(["lint", ".", "--message-format", "concise"]).in_folder(folder.path()).run();
    let want = "./deploy/broker.conf:3:1: error[RMQ302] `autoCreateTopicEnabled` is ignored: RocketMQ 4.9 and later have no such key\n";
    assert_eq!((answer.code, answer.stdout.as_str()), (1, want), "{}", answer.stderr);
    assert!(answer.stderr.starts_with("Skipped (Helm template; run `helm template CHART"), "{}", answer.stderr);
    for (file, want) in [
        ("chart/templates/broker.yaml", "is a template of a chart"),
        ("package.json", "holds neither manifests nor values"),
    ] {
        let answer = rmq(["lint", file]).in_folder(folder.path()).run();
        assert!(answer.code == 1 && answer.stdout.contains(want), "{file}: {}", answer.stdout);
    }
}

#[test]
fn findings_are_ignored_with_a_reason() {
    for (head, line, want) in [
        ("", "brokerIP1=127.0.0.1", &["RMQ510"][..]),
        ("", "# rmq:ignore RMQ510 clients run here\nbrokerIP1=127.0.0.1", &[]),
        ("", "# rmq:ignore loopback-address clients run here\n# more\nbrokerIP1=127.0.0.1", &[]),
        ("", "# rmq:ignore rmq510, RMQ9999 clients run here\nbrokerIP1=127.0.0.1", &["RMQ047"]),
        ("", "# rmq:ignore RMQ510\nbrokerIP1=127.0.0.1", &["RMQ047", "RMQ510"]),
        ("", "# rmq:ignore RMQ510 clients run here\nbrokerIP1=192.0.2.1", &["RMQ047"]),
        ("", "# rmq:ignore clients run here\nbrokerIP1=127.0.0.1", &["RMQ047", "RMQ510"]),
    ] {
        let text = format!("{head}brokerName=a\nbrokerClusterName=c\n{line}\n");
        let folder = Folder::new().with("broker.conf", &text);
        let answer = rmq(["lint", "--message-format", "json", "broker.conf"]).in_folder(folder.path()).run();
        let code =
            |line: &str| serde_json::from_str::<serde_json::Value>(line).unwrap()["code"].as_str().unwrap().to_owned();
        assert_eq!(answer.stdout.lines().map(code).collect::<Vec<_>>(), want, "{line}");
    }
    for words in ["RMQ201", "rmq201", "201", "RMQ511,RMQ201", "RMQ511 name-server-single"] {
        let answer = rmq(["lint", "--ignore", words, "-"]).stdin(VALUES).run();
        assert_eq!((&*answer.stdout, &*answer.stderr), ("", "Checked 1 file: no findings, 1 ignored.\n"), "{words}");
    }
    let answer = rmq(["lint", "--ignore", "RMQ9999", "-"]).stdin(VALUES).run().success();
    assert!(answer.contains("warning[RMQ047]: `RMQ9999` is neither") && answer.contains("RMQ201"), "{answer}");
}

#[test]
fn code_hosts_get_findings_in_their_own_form() {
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
    // GitHub takes no rule without these.
    let rule = &sarif["runs"][0]["tool"]["driver"]["rules"][0];
    for text in ["shortDescription", "fullDescription", "help"] {
        assert!(rule[text]["text"].as_str().is_some_and(|text| text.len() > 20), "{rule}");
    }
}

#[test]
fn codes_and_keys_are_explained() {
    for (words, want) in [
        (&["RMQ601"][..], "emptyDir"),
        (&["rmq510"], "127.0.0.1"),
        (&["510"], "127.0.0.1"),
        (&["loopback-address"], "127.0.0.1"),
        (&["brokerIP1=127.0.0.1"], "brokerIP1 (broker.conf)"),
        (&["RMQ028"], "empty-stream"),
        (&["brokerIP1"], "The address that name servers tell clients"),
        (&["broker.conf", "haListenPort", "--version", "5.5.0"], "versions: all that are known"),
        (&["metricsExporterType"], "versions: 5.1.0 – "),
    ] {
        let answer = rmq([&["explain"], words].concat()).run();
        assert!(answer.code == 0 && answer.stdout.contains(want), "{words:?}: {}{}", answer.stdout, answer.stderr);
    }
    let answer = rmq(["explain", "brokerIp1"]).run();
    assert!(answer.code == 2 && answer.stderr.contains("did you mean `brokerIP1`?"), "{}", answer.stderr);
}

#[test]
fn a_document_with_values_is_checked_in_a_stream() {
    let stream = "kind: Namespace\napiVersion: v1\nmetadata: {name: mq}\n---\napiVersion: rmq.dev/v1alpha1\n\
                  kind: RocketMQCluster\nspec: {broker: {replicas: 1}}\n";
    let answer = rmq(["lint", "--message-format", "json", "-"]).stdin(stream).run();
    assert_eq!(answer.code, 1);
    let finding: serde_json::Value = serde_json::from_str(answer.stdout.lines().next().unwrap()).unwrap();
    assert_eq!((&finding["code"], &finding["line"]), (&"RMQ404".into(), &7.into()), "{finding}");
}

#[test]
fn what_could_not_be_checked_is_told() {
    let stream = std::fs::read_to_string("tests/data/streams/operator.yaml").unwrap();
    let told = rmq(["lint", "-"]).stdin(stream.as_str()).run().stderr;
    assert!(
        told.contains("not checked in StatefulSet default/broker-0-replica-1: the entrypoint of the image chooses it"),
        "{told}"
    );
    let chinese = rmq(["lint", "-"]).env("LANG", "zh_CN.UTF-8").stdin(stream.as_str()).run().stderr;
    assert!(chinese.contains("配置键未检查") && !chinese.contains("entrypoint of"), "{chinese}");
    assert_eq!(rmq(["lint", "-q", "-"]).stdin(stream).run().stderr, "");
}

#[test]
fn findings_in_a_chart_lead_to_its_template_and_its_value() {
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
    let folder = Folder::new().with("chart/templates/web/pod.yaml", &template);
    let alone = rmq(["lint", "-"]).stdin(stream.as_str()).run().stdout;
    assert!(alone.contains("note: the object comes from mq/templates/web/pod.yaml"), "{alone}");
    assert!(alone.matches("warning[RMQ331]").count() == 1 && alone.contains("also at <stdin>:"), "{alone}");
    let both = rmq(["lint", "-", "chart"]).in_folder(folder.path()).stdin(stream).run();
    assert!(
        both.stdout.contains("the line comes from `dashboard.tag` in mq/templates/web/pod.yaml"),
        "{}",
        both.stdout
    );
}

#[test]
fn the_examples_for_ci_pass_a_healthy_cluster_and_stop_a_broken_one() {
    let healthy = include_str!("../data/lint/healthy.yaml");
    let broken = healthy.replace("brokerId=0", "brokerIP1=127.0.0.1");
    let mut blocks = include_str!("../../docs/lint.md").split("```yaml\n").skip(1);
    for pointer in ["/jobs/rocketmq/steps/3/run", "/rocketmq/script/1", "/repos/0/hooks/0/entry"] {
        let (block, _) = blocks.next().unwrap().split_once("```").unwrap();
        let job: serde_json::Value = serde_yaml::from_str(block).unwrap();
        let command = job.pointer(pointer).unwrap().as_str().unwrap().split_once("rmq ").unwrap().1;
        for (manifests, code) in [(healthy, 0), (&broken, 1)] {
            let folder = Folder::new().with("deploy/mq.yaml", manifests);
            let answer = rmq(command.split(' ')).in_folder(folder.path()).run();
            assert_eq!(
                (answer.code, answer.stdout.contains("RMQ510")),
                (code, code == 1),
                "{command}: {}",
                answer.all()
            );
        }
    }
}

#[test]
fn manifests_tell_what_a_client_needs() {
    let outside = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint/healthy-outside.yaml");
    let inside = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lint/healthy.yaml");
    for (words, want) in [
        (&["addresses", "-f", outside][..], "192.0.2.11:30911"),
        (&["addresses", "-f", outside, "--from", "outside"], "Clients outside: works"),
        (
            &["addresses", "-f", inside, "--from", "same-namespace"],
            "mq-broker-0.mq-broker.shop.svc.cluster.local:10911",
        ),
        (&["addresses", "-f", inside, "--from", "outside"], "only Pods of this Kubernetes cluster reach"),
        (
            &["client", "-f", inside, "--lang", "java", "--from", "same-namespace"],
            "mq-namesrv-0.mq-namesrv.shop.svc.cluster.local:9876",
        ),
    ] {
        let answer = rmq(words.to_vec()).run();
        assert!(answer.code == 0 && answer.stdout.contains(want), "{words:?}: {}{}", answer.stdout, answer.stderr);
    }
    let loopback = std::fs::read_to_string(inside).unwrap().replace("brokerId=0", "brokerIP1=127.0.0.1");
    let answer = rmq(["addresses", "-f", "-"]).stdin(loopback).run();
    assert!(answer.code == 2 && answer.stderr.contains("connects to itself"), "{}", answer.stderr);
}

#[test]
fn a_client_outside_needs_a_name_server_or_a_proxy_that_is_open() {
    let from_outside = |text: &str| rmq(["addresses", "-f", "-", "--from", "outside"]).stdin(text).run().stdout;
    let by_proxy = include_str!("../data/lint/healthy-outside.yaml");
    let shut = by_proxy.replace(", nodePort: 30080", "");
    let open = shut.replace(
        "  ports: [{name: clients, port: 9876}]",
        "  type: NodePort\n  ports: [{port: 9876, nodePort: 30876}]",
    );
    let by_name = open
        .replace("{port: 9876,", "{port: 80, targetPort: main,")
        .replace(":9876", ":80")
        .replace("{containerPort: 9876}", "{name: main, containerPort: 9876}");
    let host_port = |number: u16| {
        let ports = format!("        ports: [{{containerPort: 30911, hostPort: {number}}}]\n        lifecycle:");
        let inside = open.replace("  type: NodePort\n  selector: {app: mq-broker}", "  selector: {app: mq-broker}");
        inside.replace(", nodePort: 30911", "").replacen("        lifecycle:", &ports, 1)
    };
    let on_nodes = shut.replace(
        "      containers:",
        "      hostNetwork: true\n      dnsPolicy: ClusterFirstWithHostNet\n      containers:",
    );
    for (text, want) in [
        (by_proxy, "192.0.2.11:30080 (mq-proxy)"),
        (&shut, "cannot work\n  the name servers have no fixed port outside"),
        (&open, "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
        (&on_nodes, "NODE:9876 (mq-namesrv)"),
        (&on_nodes.replace("IP1=192.0.2.11", "IP1=mq-broker.shop.svc"), "leads to the proxies, not to brokers"),
        (
            &open.replace(", nodePort: 30876", ""),
            "client:\n  NODE:PORT\n\nTCP connections that must be let through:\n  192.0.2.11",
        ),
        (&host_port(30911), "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
        (&host_port(30912), "cannot work"),
        (&by_name, "NODE:30876 (mq-namesrv)\n  192.0.2.11:30911"),
    ] {
        let answer = from_outside(text);
        assert!(answer.contains(want) && !answer.contains(".svc") && !answer.contains("resolve"), "{answer}");
    }
}

#[test]
fn nothing_is_said_to_work_for_brokers_whose_addresses_are_not_known() {
    let ask = |text: &str| rmq(["addresses", "-f", "-", "--from", "outside"]).stdin(text).run();
    let by_script = include_str!("../data/lint/healthy-outside.yaml")
        .replace("[sh, mqbroker, -c, /etc/rocketmq/broker.conf]", "[sh, /start.sh]");
    let without_proxy = by_script.replace(", nodePort: 30080", "").replace(
        "  ports: [{name: clients, port: 9876}]",
        "  type: NodePort\n  ports: [{port: 9876, nodePort: 30876}]",
    );
    let answer = ask(&without_proxy);
    assert!(answer.stdout.starts_with("Clients outside: may work\n"), "{}", answer.stdout);
    assert!(answer.stderr.contains("RMQ063") && answer.stderr.contains("starts no program"), "{}", answer.stderr);
    let shut = without_proxy.replace("  type: NodePort\n  selector: {app: mq-broker}", "  selector: {app: mq-broker}");
    assert!(ask(&shut).stdout.starts_with("Clients outside: cannot work\n"));
    assert!(ask(&by_script).stdout.contains("leads to the proxies"));
}

#[test]
fn the_stream_of_our_chart_has_the_addresses_of_its_cluster() {
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: orders}\nspec: {}\n";
    let stream = format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: other}}\n---\n{cluster}");
    let addresses = |text: &str| rmq(["addresses", "-f", "-"]).stdin(text).run().success();
    assert!(addresses(cluster).contains("orders-broker-2"));
    assert_eq!(addresses(&stream), addresses(cluster));
}

#[test]
fn other_encodings_and_line_ends_hide_nothing() {
    let gbk = |text: &str| [b"# \xd7\xa2\xca\xcd\n", text.as_bytes()].concat();
    let folder = Folder::new().with("broker.conf", gbk("brokerName=a\nbrokerIP1=127.0.0.1\n"));
    for place in ["broker.conf", "."] {
        let answer = rmq(["lint", "--message-format", "concise", place]).in_folder(folder.path()).run();
        assert!(answer.stdout.contains("broker.conf:3:1: error[RMQ510]"), "{}{}", answer.stdout, answer.stderr);
    }
    let healthy = std::fs::read_to_string("tests/data/lint/healthy.yaml").unwrap();
    let folder = folder.with("mq.yaml", gbk(&healthy));
    let answer = rmq(["lint", "."]).in_folder(folder.path()).run();
    assert!(
        answer.stdout.contains("mq.yaml:1:4 are not UTF-8") && answer.stdout.contains("RMQ510"),
        "{}",
        answer.stdout
    );
    let answer = rmq(["lint", "-"]).stdin(healthy.replace('\n', "\r")).run();
    assert!(!answer.stdout.contains("RMQ302"), "{}", answer.stdout);
}

#[test]
fn a_file_is_known_by_what_it_holds() {
    for (name, text, want) in [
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
        let folder = Folder::new().with(name, text);
        // A search finds config files too, and leaves alone what is something else.
        let found = rmq(["lint", "."]).in_folder(folder.path()).run();
        assert_eq!(found.code == 1, want != "error[RMQ046]", "{name}: {}{}", found.stdout, found.stderr);
        let answer = rmq(["lint", "--message-format", "concise", name]).in_folder(folder.path()).run();
        let count = answer.stdout.lines().count();
        assert!(
            answer.code == 1 && count == 1 && answer.stdout.contains(want),
            "{name}: {}{}",
            answer.stdout,
            answer.stderr
        );
    }
}

/// As `configMapGenerator` of kustomize has it: no manifest holds the file that the broker mounts.
#[test]
fn a_config_file_stands_for_the_config_map_that_is_missing() {
    let workload = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: mq}\nspec:\n  serviceName: mq\n  \
        selector: {matchLabels: {app: mq}}\n  template:\n    metadata: {labels: {app: mq}}\n    spec:\n      \
        containers:\n        - name: broker\n          image: apache/rocketmq:5.3.2\n          \
        args: [sh, mqbroker, -c, /etc/mq/broker.conf]\n          \
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /etc/mq}]\n      \
        volumes: [{name: config, configMap: {name: mq}}]\n  volumeClaimTemplates:\n    - metadata: {name: data}\n      \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}\n";
    for (store, lost) in [("/data/store", false), ("/home/rocketmq/store", true)] {
        let config = format!("namesrvAddr=mq-namesrv:9876\nstorePathRootDir={store}\n");
        let folder = Folder::new().with("mq.yaml", workload).with("broker.conf", &config);
        let answer = rmq(["lint", "--message-format", "concise", "."]).in_folder(folder.path()).run();
        assert_eq!(answer.stdout.contains("RMQ601"), lost, "{store}: {}{}", answer.stdout, answer.stderr);
    }
}
