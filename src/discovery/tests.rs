//! Tests of discovery on small manifests.

use super::{Config, DiscoveredComponent, Finder, Inventory};
use crate::diagnostic::source::Sources;
use crate::k8s::documents;

fn discover(manifests: &str) -> Inventory {
    let source = Sources::new().add("a.yaml", manifests);
    let documents = documents::split(source, manifests).unwrap();
    let mut finder = Finder::default();
    for (number, document) in documents.iter().enumerate() {
        let node = document.read().unwrap();
        finder.add_document(number, document, &node);
    }
    finder.finish(&mut |number| documents.get(number)?.read().ok())
}

/// Formats a component as `ROLE WORKLOAD: EVIDENCE_KINDS`.
fn describe_component(inventory: &Inventory, component: &DiscoveredComponent) -> String {
    let workload = inventory.workload(component).unwrap();
    let kinds: Vec<&str> = component.evidence.iter().map(|evidence| evidence.sign.as_str()).collect();
    format!("{} {}: {}", component.role.as_str(), workload.identity, kinds.join(", "))
}

/// Returns a Deployment with one container, which is given in YAML flow style.
fn deployment(container: &str) -> String {
    let labels = "{app: a}";
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: a, namespace: mq}}\nspec:\n  selector: {{matchLabels: \
         {labels}}}\n  template:\n    metadata: {{labels: {labels}}}\n    spec:\n      volumes:\n      - {{name: config, \
         configMap: {{name: c}}}}\n      containers:\n      - {container}\n"
    )
}

/// A YAML document with the `ConfigMap` `c`, which `deployment` declares as a volume. It holds a broker config file.
const BROKER_CONF: &str = "---
apiVersion: v1
kind: ConfigMap
metadata: {name: c, namespace: mq}
data:
  a.conf: |
    brokerClusterName=x
    brokerName=y
    listenPort=30911
";

#[test]
fn roles_come_from_evidence_not_from_names_alone() {
    let mounted = "volumeMounts: [{name: config, mountPath: /etc/mq}]";
    // Each expected line is `ROLE WORKLOAD: EVIDENCE_KINDS`, or `unsure WORKLOAD` if the role is undetermined.
    for (container, want) in [
        ("{name: a, image: 'x/y:1', command: [sh, mqbroker]}".to_owned(), &["broker Deployment mq/a: command"][..]),
        (
            "{name: a, image: apache/rocketmq, args: [nameserver]}".to_owned(),
            &["name server Deployment mq/a: image, entrypoint"],
        ),
        (
            "{name: a, image: apache/rocketmq, env: [{name: NODE_ROLE, value: controller}]}".to_owned(),
            &["controller Deployment mq/a: image, entrypoint"],
        ),
        (
            "{name: a, image: apache/rocketmq, ports: [{containerPort: 8081}]}".to_owned(),
            &["proxy Deployment mq/a: image, port"],
        ),
        (
            "{name: a, image: apache/rocketmq, ports: [{containerPort: 8081}], volumeMounts: [{name: config, mountPath: \
             /p.json, subPath: p.json}]}"
                .to_owned(),
            &["proxy Deployment mq/a: image, port"],
        ),
        ("{name: ns, image: apacherocketmq/rocketmq-dashboard}".to_owned(), &["console Deployment mq/a: image"]),
        (
            format!("{{name: a, image: mq, ports: [{{containerPort: 10911}}], {mounted}}}"),
            &["broker Deployment mq/a: config, port"],
        ),
        (format!("{{name: a, image: mq, {mounted}}}"), &[]),
        (
            "{name: broker, image: mq, ports: [{containerPort: 10911}], env: [{name: NAMESRV_ADDR, value: x}]}"
                .to_owned(),
            &["unsure Deployment mq/a"],
        ),
        ("{name: mqbroker, image: nginx}".to_owned(), &[]),
        ("{name: broker, image: 'corp/rocketmq-gateway:1', ports: [{containerPort: 8081}]}".to_owned(), &[]),
        ("{name: a, image: apache/rocketmq, command: [/start.sh]}".to_owned(), &["unsure Deployment mq/a"]),
        ("{name: a, image: apache/rocketmq, command: [sleep, infinity]}".to_owned(), &[]),
    ] {
        let inventory = discover(&(deployment(&container) + BROKER_CONF));
        let mut lines: Vec<String> = inventory.parts.iter().map(|component| describe_component(&inventory, component)).collect();
        lines.extend(inventory.unsure.iter().map(|unsure| format!("unsure {}", unsure.identity)));
        // The order of these two kinds of evidence does not matter.
        for line in &mut lines {
            *line = line.replace("port, config", "config, port");
        }
        assert_eq!(lines, want, "{container}");
    }
}

#[test]
fn a_sidecar_is_not_a_second_broker() {
    let mounted = "env: [{name: NAMESRV_ADDR, value: x}], volumeMounts: [{name: config, mountPath: /etc/mq}]";
    let by_command = "image: apache/rocketmq, command: [sh, mqbroker]";
    let by_image = "image: apache/rocketmq-broker";
    let by_config = "image: corp/mq, command: [/start.sh]";
    for (broker, sidecar) in [
        (by_command, "name: metrics, image: bitnami/jmx-exporter"),
        (by_command, "name: logs, image: elastic/filebeat"),
        (by_command, "name: exporter, image: apache/rocketmq-broker"),
        (by_image, "name: logs, image: busybox, command: [/ship.sh]"),
        (by_config, "name: metrics, image: corp/mq-exporter"),
    ] {
        let containers = format!("{{name: broker, {broker}, {mounted}}}\n      - {{{sidecar}, {mounted}}}");
        let inventory = discover(&(deployment(&containers) + BROKER_CONF));
        let brokers = inventory.parts.iter().filter(|component| component.role == super::Role::Broker);
        let names: Vec<&str> = brokers.map(|component| component.container.as_ref().unwrap().name.as_str()).collect();
        assert_eq!(names, ["broker"], "{containers}");
    }
}

#[test]
fn jobs_are_skipped_and_custom_resources_are_found() {
    let job = "apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\nspec: {template: {spec: {containers: [{name: a, \
               image: apache/rocketmq, command: [sh, mqbroker]}]}}}\n";
    assert!(discover(job).parts.is_empty());
    let custom = "apiVersion: apps.kruise.io/v1beta1\nkind: StatefulSet\nmetadata: {name: a}\nspec: {template: {spec: \
                  {containers: [{name: a, command: [sh, mqbroker]}]}}}\n";
    assert_eq!(discover(custom).parts.len(), 1);
    let operator = "apiVersion: rocketmq.apache.org/v1alpha1\nkind: Broker\nmetadata: {name: b}\nspec: {size: 2}\n";
    let operator = discover(operator);
    assert_eq!(describe_component(&operator, &operator.parts[0]), "broker Broker b: resource");
}

#[test]
fn config_file_is_resolved_from_the_command() {
    let mount = "volumeMounts: [{name: config, mountPath: /etc/mq}]";
    // `Ok` holds the `listenPort` from the resolved file: 30911 in `BROKER_CONF`. `Err` says why there is no file.
    for (container, want) in [
        (format!("{{command: [sh, mqbroker, -c, /etc/mq/a.conf], {mount}}}"), Ok("30911")),
        (format!("{{command: [sh, -c, 'cd /x && exec ./mqbroker -c $F'], env: [{{name: F, value: /etc/mq/a.conf}}], \
             {mount}}}"),
         Ok("30911")),
        (format!("{{command: [./mqbroker, -c, $(D)/a.conf], env: [{{name: D, value: /etc/mq}}], {mount}}}"), Ok("30911")),
        ("{command: [./mqbroker, -c, /c/b.conf], volumeMounts: [{name: config, mountPath: /c/b.conf, subPath: \
             a.conf}]}"
            .to_owned(), Ok("30911")),
        ("{image: 'apache/rocketmq:4.9.7', command: [sh, mqbroker, -c, ../conf/broker.conf], volumeMounts: [{name: config, \
          mountPath: /home/rocketmq/rocketmq-4.9.7/conf/broker.conf, subPath: a.conf}]}".to_owned(), Ok("30911")),
        (format!("{{command: [sh, mqbroker], {mount}}}"), Err("none")),
        (format!("{{command: [sh, mqbroker, -c, /etc/mq/b.conf], {mount}}}"), Err("ConfigMap c has no key `b.conf`")),
        (format!("{{command: [sh, mqbroker, -c, /opt/b.conf], {mount}}}"), Err("the file is inside the image")),
        (format!("{{command: [sh, -c, 'cp /etc/mq/* /tmp; ./mqbroker -c $(ls /tmp)'], {mount}}}"),
         Err("the file path is computed by a shell")),
        (format!("{{command: [sh, -c, 'cd ../conf; ../bin/mqbroker -c a.conf'], {mount}}}"),
         Err("the file path depends on the working directory")),
    ] {
        let inventory = discover(&(deployment(&container) + BROKER_CONF));
        let component = &inventory.parts[0];
        let port = inventory.common_setting(component, "listenPort");
        let got = match &component.config {
            Config::Files(_) => Ok(port.as_deref().unwrap_or_default()),
            Config::None => Err("none"),
            Config::Unknown(why) => Err(why.as_str()),
        };
        assert_eq!(got, want, "{container}");
    }
}

#[test]
fn stateful_set_pods_can_have_separate_config_files() {
    let manifests = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: b}\nspec:\n  replicas: 2\n  template:\n    spec:\n      \
        volumes: [{name: config, configMap: {name: c}}]\n      containers:\n      - name: x\n        command: [./mqbroker, -c, \
        /etc/mq/$(POD).conf]\n        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]\n        volumeMounts: \
        [{name: config, mountPath: /etc/mq}]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {b-0.conf: \
        'listenPort=1', b-1.conf: 'listenPort=2'}\n";
    let inventory = discover(manifests);
    let component = &inventory.parts[0];
    assert_eq!(inventory.pod_setting(component, 1, "listenPort").as_deref(), Some("2"));
    assert_eq!(inventory.common_setting(component, "listenPort"), None);
    let ports: Vec<u16> = inventory.listen_ports(component, 1).unwrap().iter().map(|(_, port)| *port).collect();
    // The main port is 2 and the replication port is one higher. The VIP port, two lower, would be 0.
    assert_eq!(ports, [2, 3], "no VIP port below 3");
    assert_eq!(inventory.listen_ports(component, 2), None, "there is no such Pod");
}

#[test]
fn evidence_has_a_location() {
    let text = deployment("{name: a, image: apache/rocketmq, args: [broker]}");
    let inventory = discover(&text);
    let excerpts: Vec<&str> = inventory.parts[0]
        .evidence
        .iter()
        .map(|evidence| text.get(evidence.location.unwrap().span.range()).unwrap())
        .collect();
    assert_eq!(excerpts, ["apache/rocketmq", "[broker]"]);
}
