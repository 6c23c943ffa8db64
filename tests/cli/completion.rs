use insta::assert_snapshot;

use crate::rmq;

fn run_completion(args: &[&str]) -> String {
    rmq([&["__complete"], args].concat()).run().success()
}

#[test]
fn every_shell_has_a_completion_script() {
    for (shell, marker) in [
        ("bash", "complete -F _rmq"),
        ("zsh", "#compdef rmq"),
        ("fish", "complete -c rmq"),
        ("powershell", "Register-ArgumentCompleter"),
        ("kubectl", "exec kubectl rmq __complete \"$@\""),
    ] {
        let script = rmq(["completion", shell]).run().success();
        assert!(script.contains(marker), "{shell}: {script}");
    }
}

/// The last line is a Cobra directive: `:0` completes file names, `:4` does not, and `:16` completes directories.
#[test]
fn completion_for_kubectl_uses_the_cobra_protocol() {
    assert_snapshot!(run_completion(&["re"]), @r"
    render	Print the manifests of a RocketMQ cluster
    :4
    ");
    assert_snapshot!(run_completion(&["render", "--set"]), @r#"
    --set	Set one or more values, e.g. broker.groups=2,version=5.5.0
    --set-string	Set a value as a string, even if it looks like a number, e.g. clusterName=1
    --set-json	Set a value as JSON, e.g. 'broker.config={"fileReservedTime":48}'
    --set-file	Set a value to the content of a file, e.g. broker.jvm.options[0]=option.txt
    :4
    "#);
    assert_snapshot!(run_completion(&["render", "-o", ""]), @r"
    yaml
    json
    name
    chart
    :4
    ");
    assert_snapshot!(run_completion(&["render", "--only", "broker"]), @r"
    broker
    :4
    ");
    for (args, expected) in [
        (&["render", "-f", ""][..], ":0\n"),
        (&["render", "-q", "--values", "v"], ":0\n"),
        (&["init", ""], ":0\n"),
        (&["render", "--output-dir", ""], ":16\n"),
        (&["render", "mq", "-n", ""], ":4\n"),
        (&["render", ""], ":4\n"),
        (&["--message-format", "c"], "concise\n:4\n"),
        (&["render", "--output=n"], "name\n:4\n"),
        (&["render", "-o=n"], "name\n:4\n"),
    ] {
        assert_eq!(run_completion(args), expected, "{args:?}");
    }
    assert!(run_completion(&[""]).contains("version\t"));
    assert!(run_completion(&[]).ends_with(":4\n"));
}
