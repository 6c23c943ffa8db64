use rmq::values::Mode;
use support::TempDir;

use crate::rmq;

#[test]
fn starter_values_are_printed_without_a_prompt() {
    let output = rmq(["init"]).run();
    assert_eq!(output.stderr, "");
    let values = output.success();
    assert!(values.contains("\nmode: controller\n") && values.contains("\nversion: \"5.5.0\"\n"), "{values}");
}

#[test]
fn init_writes_its_flags_into_the_values() {
    let nodes = ["--node", "a=10.0.0.1", "--node", "b=10.0.0.2", "--node", "c=10.0.0.3"];
    let other_flags = ["--registry", "r.example:5000/", "--storage", "local", "--path", "/data"];
    let values = rmq([&["init"][..], &nodes, &other_flags].concat()).run().success();
    for part in ["10.0.0.1", "10.0.0.2", "10.0.0.3", "r.example:5000", "/data"] {
        assert!(values.contains(part), "{part}\n{values}");
    }
}

#[test]
fn starter_values_render_without_findings() {
    let nodes = ["--node", "a=10.0.0.1", "--node", "b=10.0.0.2", "--node", "c=10.0.0.3"];
    // Try the default mode and every named mode, each without and with the nodes.
    let mut cases: Vec<Vec<&str>> = vec![Vec::new(), nodes.to_vec()];
    for mode in Mode::NAMES {
        cases.push(vec!["--mode", *mode]);
        cases.push([&["--mode", *mode][..], &nodes].concat());
    }
    for args in cases {
        let values = rmq([&["init", "-q"][..], &args].concat()).run().success();
        let output = rmq(["render", "-q", "-f", "-", "--message-format", "concise"]).stdin(values.as_str()).run();
        // Node ports always get an info.
        let finding = output.stderr.lines().find(|line| !line.contains("info[RMQ711]"));
        assert_eq!((output.code, finding), (0, None), "{args:?}\n{values}");
        let version = if args.contains(&"dledger") { "4.9.7" } else { "5.5.0" };
        assert!(output.stdout.contains(&format!("image: apache/rocketmq:{version}\n")), "{args:?}");
    }
}

#[test]
fn a_file_is_overwritten_only_with_force() {
    let dir = TempDir::new();
    let init = |args: &[&str]| rmq([&["init", "values.yaml"], args].concat()).current_dir(dir.path()).run();
    assert_eq!(init(&[]).success(), "");
    let first = dir.read("values.yaml");
    let rejected = init(&["--registry", "r.example"]).failure();
    assert!(rejected.contains("`values.yaml` already exists") && rejected.contains("--force"), "{rejected}");
    assert_eq!(dir.read("values.yaml"), first);
    init(&["--registry", "r.example", "--force"]).success();
    assert!(dir.read("values.yaml").contains("r.example"));
}

#[test]
fn invalid_flags_write_no_file() {
    for (args, reason) in [
        (["--node", "a"], "expected NAME=ADDRESS"),
        (["--node", "a=10.0.0.300"], "expected an IPv4 address or a DNS name"),
        (["--node", "A=10.0.0.3"], "lower-case"),
        (["--registry", "http://r"], "found `http://r`"),
        (["--path", "data"], "found `data`"),
        (["--storage-class", "Fast"], "lower-case"),
        (["--name", "a_b"], "lower-case"),
    ] {
        let dir = TempDir::new();
        let stderr = rmq([&["init", "values.yaml"][..], &args].concat()).current_dir(dir.path()).run().failure();
        assert!(stderr.contains(reason), "{args:?}: {stderr}");
        assert_eq!(dir.list(""), [] as [std::string::String; 0]);
    }
}

#[test]
fn comments_follow_the_lang_flag_or_the_locale() {
    let english = rmq(["init", "-q"]).run().success();
    let chinese = rmq(["init", "-q", "--lang", "zh"]).run().success();
    assert_ne!(english, chinese);
    assert_eq!(rmq(["init", "-q"]).env("LANG", "zh_CN.UTF-8").run().success(), chinese);
    assert_eq!(rmq(["init", "-q"]).env("LANG", "zh_CN.UTF-8").env("LC_ALL", "C").run().success(), english);
    assert_eq!(rmq(["init", "-q", "--lang", "en"]).env("LANG", "zh_CN.UTF-8").run().success(), english);
}
