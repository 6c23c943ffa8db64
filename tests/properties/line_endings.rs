//! LF and CRLF mixed in one document, as in templates edited on several systems.

use proptest::prelude::*;

use crate::{FAST_PATH, harden_config, run};

/// A broker and its config file. Each line that hardening removes contains `gone`.
const BROKER_MANIFESTS: &str = "apiVersion: v1
kind: ConfigMap
metadata: {name: c}
data:
  broker.conf: |
    # gone=0 is a comment
    goneFirst=1
    brokerName=a
    goneSecond=1
    brokerId=0
    goneLast=1
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: b}
spec:
  selector: {matchLabels: {app: b}}
  template:
    metadata:
      labels: {app: b}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /conf/broker.conf]
        ports:
        - containerPort: 10911 # clients
        - containerPort: 20911 # gone
        volumeMounts:
        - {name: conf, mountPath: /conf}
        - {name: store, mountPath: /home/rocketmq/store}
      volumes:
      - {name: conf, configMap: {name: c}}
      - {name: store, persistentVolumeClaim: {claimName: b}}
";

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(100) })]

    #[test]
    fn every_unchanged_line_keeps_its_line_ending(crlf_flags in prop::collection::vec(any::<bool>(), BROKER_MANIFESTS.lines().count())) {
        let with_line_ending = |(line, is_crlf): (&str, &bool)| format!("{line}{}", if *is_crlf { "\r\n" } else { "\n" });
        let mixed: Vec<String> = BROKER_MANIFESTS.lines().zip(&crlf_flags).map(with_line_ending).collect();
        let hardened = run(FAST_PATH, &mixed.concat(), &harden_config()).unwrap();
        prop_assert_eq!(Some(hardened.replace('\r', "")), run(FAST_PATH, BROKER_MANIFESTS, &harden_config()));
        // `any` advances this iterator, so the loop also checks the order of the lines.
        let mut output_lines = hardened.split_inclusive('\n');
        // Hardening removes the lines that contain `gone`, except for the comment line in broker.conf.
        let is_removed = |line: &str| line.contains("gone") && !line.contains("comment");
        for line in mixed.iter().filter(|line| !is_removed(line)) {
            prop_assert!(output_lines.any(|kept| kept == line), "{line:?} in {hardened:?}");
        }
    }
}
