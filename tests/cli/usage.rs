use insta::assert_snapshot;
use support::{Invocation, TempDir};

use crate::rmq;

#[test]
fn usage_errors_are_short_and_suggest_a_fix() {
    assert_snapshot!(rmq(["rendr"]).run().transcript(), @r"
    exit 2
    --- stdout
    --- stderr
    error: unrecognized subcommand 'rendr'

      tip: a similar subcommand exists: 'render'

    Usage: rmq [OPTIONS] <COMMAND>

    For more information, try '--help'.
    ");
    assert_snapshot!(rmq(["render", "--onyl", "broker"]).run().failure(), @r"
    error: unexpected argument '--onyl' found

      tip: a similar argument exists: '--only'

    Usage: rmq render --only <KIND/NAME|COMPONENT> [NAME]

    For more information, try '--help'.
    ");
    assert_snapshot!(rmq(["render", "-o", "xml"]).run().failure(), @r"
    error: invalid value 'xml' for '--output <FORM>'
      [possible values: yaml, json, name, chart]

    For more information, try '--help'.
    ");
}

#[test]
fn kubectl_connection_flags_are_rejected_with_the_reason() {
    assert_snapshot!(rmq(["render", "--context", "prod"]).run().failure(), @r"
    error: `--context` is not supported: this command never connects to a cluster

      tip: pass the flag to kubectl instead: kubectl apply --context VALUE -f -

    Usage: rmq render [OPTIONS] [NAME]

    For more information, try '--help'.
    ");
    let stderr = rmq(["--kubeconfig=x", "version"]).run().failure();
    assert!(stderr.contains("`--kubeconfig` is not supported"), "{stderr}");
}

#[test]
fn conflicting_flags_are_rejected() {
    for (args, reason) in [
        (&["render", "--output-dir", "d", "-o", "json"][..], "`--output-dir` writes YAML"),
        (&["render", "--show-values", "--only", "broker"], "cannot be used with `--only`"),
        (&["render", "--show-values", "-o", "name"], "cannot be used with `-o`"),
        (&["init", "--storage", "claim", "--path", "/d"], "`--path` cannot be used with `--storage claim`"),
        (&["init", "--storage-class", "c", "--path", "/d"], "(for PVCs) cannot be used with `--path`"),
        (&["images", "--to", "r"], "--script"),
    ] {
        let stderr = rmq(args).run().failure();
        assert!(stderr.contains(reason), "{args:?}: {stderr}");
    }
}

#[test]
fn help_goes_to_stdout_and_ends_with_examples() {
    for args in
        [&["--help"][..], &["help"], &["render", "--help"], &["help", "render"], &["init", "-h"], &["images", "-h"]]
    {
        let stdout = rmq(args).run().success();
        assert!(stdout.contains("Usage: rmq") && stdout.contains("Examples:\n"), "{args:?}: {stdout}");
    }
    let no_args: [&str; 0] = [];
    assert!(rmq(no_args).run().failure().contains("Usage: rmq"));
}

/// A description must have at least nine characters. The shortest is clap's own `Print help` for `--help`.
#[test]
fn every_flag_has_a_description_that_does_not_repeat_its_name() {
    for command in ["render", "init", "images", "completion", "version"] {
        let help = rmq([command, "--help"]).run().success();
        let options = help.split("Options:\n").nth(1).expect("options").split("\n\n").next().expect("a block");
        for line in options.lines() {
            let (usage, description) = line.trim().rsplit_once("  ").expect("a flag and what it does");
            let long_flag = usage.split(['<', ' ']).find(|token| token.starts_with("--")).expect("a long flag");
            assert!(description.len() > 8 && !description.contains(long_flag), "{command}: {line}");
        }
    }
}

#[test]
fn usage_shows_the_kubectl_plugin_name() {
    let dir = TempDir::new();
    let plugin = dir.path().join("kubectl-rmq");
    std::fs::hard_link(env!("CARGO_BIN_EXE_rmq"), &plugin)
        .or_else(|_| std::fs::copy(env!("CARGO_BIN_EXE_rmq"), &plugin).map(|_| ()))
        .expect("the same program under another name");
    let help = Invocation::new(&plugin, ["render", "--help"]).run().success();
    assert!(help.contains("Usage: kubectl rmq render") && help.contains("  kubectl rmq render -f"), "{help}");
    let error = Invocation::new(&plugin, ["--nope"]).run().failure();
    assert!(error.contains("Usage: kubectl rmq"), "{error}");
}

#[test]
fn the_version_is_printed_as_text_and_json() {
    let version = env!("CARGO_PKG_VERSION");
    let text = rmq(["version"]).run().success();
    assert!(text.starts_with(&format!("rmq {version}\nRocketMQ ")) && text.contains("4.9.7"), "{text}");
    let json: serde_json::Value = serde_json::from_str(&rmq(["version", "-o", "json"]).run().success()).expect("JSON");
    assert_eq!(json["rmq"], version);
    assert!(text.ends_with("\nRuntime: native\n") && json["runtime"] == "native", "{text}{json}");
    assert!(json["rocketmq"].as_array().is_some_and(|versions| !versions.is_empty()), "{json}");
    assert_eq!(rmq(["--version"]).run().success(), format!("rmq {version}\n"));
}

#[test]
fn the_schema_is_json() {
    let schema: serde_json::Value = serde_json::from_str(&rmq(["schema"]).run().success()).expect("JSON");
    assert_eq!(schema["$schema"], "http://json-schema.org/draft-07/schema#");
}
