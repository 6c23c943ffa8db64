use support::TempDir;

use crate::rmq;

fn count_documents(stream: &str) -> usize {
    stream.matches("---\n# Source: rmq/templates/").count()
}

#[test]
fn an_error_in_values_prints_no_manifest() {
    let dir = TempDir::new().with_file("values.yaml", "# mine\nnonsense: 1\n");
    let run = |format: &str| {
        rmq(["render", "-f", "values.yaml", "--message-format", format]).current_dir(dir.path()).run().failure()
    };
    let text = run("text");
    assert!(text.starts_with("error[RMQ010]: ") && text.contains("--> values.yaml:2:1\n"), "{text}");
    assert!(run("concise").starts_with("values.yaml:2:1: error[RMQ010] "));
    let json: serde_json::Value = serde_json::from_str(run("json").lines().next().expect("a line")).expect("JSON");
    assert_eq!((&json["code"], &json["line"]), (&"RMQ010".into(), &2.into()));
}

#[test]
fn help_distinguishes_a_wrong_type_from_a_missing_space() {
    let error = |values: &str| rmq(["render", "-f", "-"]).stdin(values).run().failure();
    assert!(error("namesrv: {join: 'old-0:9876;old-1:9876'}").contains("help: use a list"));
    assert!(error("namesrv:\n  replicas:3\n").contains("space"));
}

#[test]
fn colour_is_off_in_a_pipe_unless_forced() {
    let failing = || rmq(["render", "-f", "missing.yaml"]);
    assert!(!failing().run().failure().contains('\u{1b}'));
    assert!(failing().env("CLICOLOR_FORCE", "1").run().failure().contains('\u{1b}'));
    assert!(!failing().env("CLICOLOR_FORCE", "0").run().failure().contains('\u{1b}'));
    assert!(!failing().env("CLICOLOR_FORCE", "1").env("NO_COLOR", "1").run().failure().contains('\u{1b}'));
}

#[test]
fn every_output_format_contains_every_object() {
    let yaml = rmq(["render", "mq", "-n", "prod"]).run().success();
    let names = rmq(["render", "mq", "-n", "prod", "-o", "name"]).run().success();
    let json = rmq(["render", "mq", "-n", "prod", "-o", "json"]).run().success();
    let list: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let items = list["items"].as_array().expect("items").len();
    assert_eq!((list["kind"].as_str(), list["apiVersion"].as_str()), (Some("List"), Some("v1")));
    assert_eq!((count_documents(&yaml), names.lines().count()), (items, items));
    assert!(names.lines().any(|line| line == "statefulset.apps/mq-broker"), "{names}");
}

#[test]
fn next_steps_are_printed_only_on_a_terminal() {
    assert_eq!(rmq(["render", "-o", "name"]).run().stderr, "");
}

#[test]
fn the_only_flag_selects_the_named_objects() {
    let one = rmq(["render", "--only", "StatefulSet/rocketmq-broker", "-o", "name"]).run().success();
    assert_eq!(one, "statefulset.apps/rocketmq-broker\n");
    let both = rmq(["render", "--only", "broker,namesrv"]).run().success();
    assert!(count_documents(&both) > 1, "{both}");
}

#[test]
fn the_only_flag_fails_if_it_selects_nothing() {
    let stderr = rmq(["render", "--only", "Service/none"]).run().failure();
    assert!(stderr.starts_with("error[RMQ020]: "), "{stderr}");
}

#[test]
fn show_values_prints_values_instead_of_manifests() {
    let values = rmq(["render", "--show-values"]).run().success();
    assert!(values.contains("mode: controller") && count_documents(&values) == 0, "{values}");
}

#[test]
fn a_broken_pipe_is_not_a_failure() {
    for args in [&["render"][..], &["render", "-o", "json"], &["schema"], &["--help"]] {
        // The command exits with 0 and prints nothing on stderr.
        assert_eq!(rmq(args).run_with_closed_stdout(), (0, String::new()), "{args:?}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_a_failure() {
    let script = format!("exec {} render > /dev/full", env!("CARGO_BIN_EXE_rmq"));
    let stderr = support::Invocation::new("/bin/sh", ["-c", &script]).run().failure();
    assert!(stderr.contains("cannot write `<stdout>`: no space left on device"), "{stderr}");
}

#[test]
fn no_message_format_leaks_a_secret() {
    let values = "console:\n  extraEnv:\n    - {name: A, value: hunter2, nonsense: 1}\n  password: hunter2\n";
    for format in ["text", "concise", "json"] {
        let args = ["render", "-f", "-", "--set", "acl.password=hunter2", "--message-format", format];
        let stderr = rmq(args).stdin(values).run().failure();
        assert!(stderr.contains("RMQ010") && !stderr.contains("hunter2"), "{stderr}");
    }
}

#[test]
fn an_ignore_comment_with_a_reason_suppresses_a_warning_but_no_error() {
    let render = |values: &str| rmq(["render", "-f", "-"]).stdin(values).run();
    assert_eq!(render("namesrv: {replicas: 1} # rmq:ignore RMQ201 a test cluster").stderr, "");
    assert!(render("namesrv: {replicas: 1} # rmq:ignore RMQ201").stderr.contains("warning[RMQ201]"));
    assert!(render("broker: {replicas: 1} # rmq:ignore RMQ404 a test cluster").failure().contains("error[RMQ404]"));
}
