//! The command line: exit codes, options and the collector script.

use serde_json::{Value, json};
use support::Invocation;

use crate::{healthy, recorded};

pub(crate) fn rmq(args: &[&str]) -> Invocation {
    Invocation::new(env!("CARGO_BIN_EXE_rmq"), args)
}

#[test]
fn exit_codes_and_json_follow_the_verdict() {
    let cases = [
        (healthy(), 0, "healthy"),
        (recorded("master-killed"), 1, "problem"),
        (recorded("wrong-password"), 3, "unknown"),
    ];
    for (snapshot, code, health) in cases {
        let output = rmq(&["status", "-", "-o", "json"]).env("LC_ALL", "zh_CN").stdin(snapshot.to_string()).run();
        let document: Value = serde_json::from_str(&output.stdout).unwrap();
        assert_eq!((output.code, &document["health"]), (code, &json!(health)));
        assert!(output.stdout.is_ascii() && output.stderr.is_empty(), "{}", output.transcript());
        assert_eq!(document["checks"].as_array().unwrap().len(), 21);
        assert_eq!(document["brokerGroups"][0]["name"], "rocketmq-broker");
    }
}

#[test]
fn a_wrong_password_is_explained() {
    let report = rmq(&["status", "-"]).stdin(recorded("wrong-password").to_string()).run().stdout;
    assert!(report.starts_with("Unknown: the servers rejected the collector's credentials."), "{report}");
    assert!(report.contains("`RMQ_SECRET_KEY`"), "{report}");
}

#[test]
fn ignored_checks_are_listed_and_do_not_affect_the_exit_code() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/status/faulty-consumers-5.5.0.json");
    assert_eq!(rmq(&["status", file, "--ignore", "RMQ808,809"]).run().code, 1);
    let report = rmq(&["status", file, "--ignore", "RMQ808,809", "--ignore", "consumer-stalled"]).run().success();
    assert!(report.starts_with("Healthy, apart from the ignored checks.\n"), "{report}");
    assert!(report.contains("Ignored:\n  RMQ808 lag-without-consumer\n"), "{report}");
    assert!(rmq(&["status", file, "--ignore", "RMQ510"]).run().failure().contains("is not a check of `rmq status`"));
}

#[test]
fn conflicting_arguments_are_rejected() {
    let cases: [(&[&str], &str); 9] = [
        (&["--collector", "--namesrv", "http://a:9876"], "not a URL"),
        (&["--collector", "--namesrv", "a:99999"], "1 to 65535"),
        (&["--collector", "--namesrv", "a：9876"], "U+FF1A"),
        (&["--collector", "--namesrv", "$(b):2"], "contains `$`"),
        (&[], "a snapshot is required"),
        (&["--namesrv", "a:9876"], "need `--collector`"),
        (&["--collector", "-"], "cannot be combined"),
        (&["--collector", "-o", "json"], "cannot be combined"),
        (&["--collector", "--namesrv", " "], "at least one"),
    ];
    for (args, expected) in cases {
        let error = rmq(&[&["status"], args].concat()).run().failure();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn the_collector_script_quotes_its_options() {
    let default_script = rmq(&["status", "--collector"]).run().success();
    assert!(!default_script.contains("@JAR@") && !default_script.contains("@OPTIONS@"));
    let script = rmq(&["status", "--collector", "--tls", "--namesrv", "a:1, [::1]:2"]).run().success();
    let options = "RMQ_NAMESRV='a:1;[::1]:2'\nRMQ_TLS=true\n";
    assert!(script.contains(options));
    assert_eq!(script.replacen(options, "", 1), default_script);
}

#[test]
#[cfg(target_os = "linux")]
fn the_script_contains_the_jar() {
    let script = rmq(&["status", "--collector"]).run().success();
    let template = crate::read("agent/scripts/collect.sh").replace("@OPTIONS@\n", "");
    let (before, after) = template.split_once("@JAR@\n").unwrap();
    let encoded = script.strip_prefix(before).unwrap().strip_suffix(after).unwrap();
    let jar = std::fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/agent/rmq-collector.jar")).unwrap();
    // `run_bytes` returns the exit code and stdout.
    assert_eq!(Invocation::new("base64", ["-d"]).stdin(encoded).run_bytes(), (0, jar));
}

#[test]
fn every_check_is_explained_in_both_languages() {
    for check in crate::assess(&crate::healthy()).checks {
        let code = check.code.to_string();
        for (locale, heading) in [("C", "\n## Fix\n"), ("zh_CN.UTF-8", "\n## 解决办法\n")] {
            let page = rmq(&["explain", &code]).env("LC_ALL", locale).run().success();
            assert!(page.starts_with(&format!("# {code} ")) && page.contains(heading), "{page}");
        }
    }
}
