use std::fs;

use support::{CommandOutput, TempDir};

use crate::rmq;

fn render_to_dir(dir: &TempDir, extra_args: &[&str]) -> CommandOutput {
    let args = [&["render", "--output-dir", "out"], extra_args].concat();
    rmq(args).current_dir(dir.path()).run()
}

#[test]
fn every_object_gets_a_file_and_nothing_else_is_touched() {
    let dir = TempDir::new();
    fs::create_dir(dir.path().join("out")).expect("a directory");
    let dir = dir.with_file("out/README.md", "mine").with_file("out/other.yaml", "kind: Mine\n");
    assert_eq!(render_to_dir(&dir, &[]).success(), "");
    let stream = rmq(["render"]).run().success();
    let names = dir.list("out");
    let rendered: Vec<&String> = names.iter().filter(|name| name.contains("-rocketmq")).collect();
    let size: usize = rendered.iter().map(|name| dir.read(&format!("out/{name}")).len()).sum();
    assert_eq!(size, stream.len(), "{names:?}");
    let unrelated_files = 2;
    assert_eq!(names.len(), rendered.len() + unrelated_files, "{names:?}");
    assert!(dir.read("out/StatefulSet-rocketmq-broker.yaml").starts_with("---\n# Source: rmq/templates/"));
    assert_eq!((dir.read("out/README.md"), dir.read("out/other.yaml")), ("mine".into(), "kind: Mine\n".into()));
}

#[test]
fn writing_twice_changes_nothing() {
    let dir = TempDir::new();
    render_to_dir(&dir, &[]).success();
    let before = dir.list("out");
    let again = render_to_dir(&dir, &[]);
    assert_eq!(again.stderr, "");
    again.success();
    assert_eq!(dir.list("out"), before);
}

#[test]
fn stale_files_of_an_earlier_run_are_reported() {
    let dir = TempDir::new();
    // `one` and `two` are cluster names. The second run does not overwrite the files of the first.
    render_to_dir(&dir, &["one"]).success();
    let second = render_to_dir(&dir, &["two"]);
    assert!(second.stderr.starts_with("warning[RMQ021]: `out` contains stale manifests"), "{}", second.stderr);
    assert!(
        second.stderr.contains("StatefulSet-one-broker.yaml") && !second.stderr.contains("-two-"),
        "{}",
        second.stderr
    );
    second.success();
    // With `--only`, the output is partial, so other files are not reported as stale.
    assert_eq!(render_to_dir(&dir, &["two", "--only", "StatefulSet/two-broker"]).stderr, "");
}

#[test]
fn an_unrelated_file_at_an_output_path_aborts_the_run() {
    let dir = TempDir::new();
    fs::create_dir(dir.path().join("out")).expect("a directory");
    let dir = dir.with_file("out/StatefulSet-rocketmq-broker.yaml", "mine\n");
    let stderr = render_to_dir(&dir, &[]).failure();
    assert!(stderr.contains("already exists and was not written by `rmq`"), "{stderr}");
    assert_eq!(dir.list("out"), ["StatefulSet-rocketmq-broker.yaml"]);
    assert_eq!(dir.read("out/StatefulSet-rocketmq-broker.yaml"), "mine\n");
}

#[test]
fn a_directory_that_cannot_be_created_is_an_error() {
    let dir = TempDir::new().with_file("out", "a file");
    let stderr = render_to_dir(&dir, &[]).failure();
    assert!(stderr.starts_with("error[RMQ007]: cannot write `out`"), "{stderr}");
    assert_eq!(dir.read("out"), "a file");
}

#[test]
fn invalid_values_create_no_directory() {
    let dir = TempDir::new();
    let command = rmq(["render", "--output-dir", "out", "-f", "-"]).stdin("nonsense: 1\n");
    command.current_dir(dir.path()).run().failure();
    assert_eq!(dir.list(""), Vec::<String>::new());
}
