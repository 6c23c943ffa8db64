//! `helm rmq`: the native program, as a plugin for both Helm versions.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::Fixture;
use super::home::{CommandResult, Helm, HelmVersion};

/// An unrelated plugin, in the format that both Helm versions read.
const UNRELATED_PLUGIN_YAML: &str = "\
name: neighbour
version: 1.0.0
usage: another plugin
description: another plugin
platformCommand:
- {os: linux, command: echo, args: [good morning]}
- {os: darwin, command: echo, args: [good morning]}
";

/// The line that Helm appends to stderr when a plugin fails.
const HELM_ERROR_LINE: &str = "Error: plugin \"rmq\" exited with error\n";

/// A kubeconfig whose context sets a namespace. Without `-n`, Helm passes this namespace to plugins.
const KUBECONFIG: &str = "\
apiVersion: v1
kind: Config
current-context: c
contexts: [{name: c, context: {cluster: c, user: u, namespace: from-context}}]
clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
users: [{name: u, user: {}}]
";

/// Checks the package with one Helm version.
pub fn check(fixture: &Fixture, version: HelmVersion) -> Result<()> {
    let helm = Helm::new(version, "rmq")?;
    install_unrelated_plugin(&helm)?;
    helm.run(&["rmq", "render"])?.expect_exit_code(1, "unknown command \"rmq\"", "before the plugin is installed")?;
    helm.install_plugin(&fixture.artifacts.package_dir("rmq"), &[])?.expect_success("install rmq")?;
    let list = helm.run(&["plugin", "list"])?.expect_success("plugin list")?;
    ensure!(list.contains("rmq ") || list.contains("rmq\t"), "plugin list does not show rmq:\n{list}");
    check_same_output(fixture, &helm)?;
    check_namespaces(fixture, &helm)?;
    check_completion(&helm)?;
    let neighbour = helm.run(&["neighbour"])?.expect_success("the unrelated plugin")?;
    ensure!(neighbour == "good morning\n", "the unrelated plugin says {neighbour:?}");
    Ok(())
}

/// Installs and runs the unrelated plugin.
pub fn install_unrelated_plugin(helm: &Helm) -> Result<()> {
    let dir = helm.plugins_dir().join("neighbour");
    std::fs::create_dir_all(&dir)?;
    std::fs::write(dir.join("plugin.yaml"), UNRELATED_PLUGIN_YAML)?;
    helm.run(&["neighbour"])?.expect_success("the unrelated plugin").map(drop)
}

/// Manifests, findings and exit codes must be the same through Helm as without it.
fn check_same_output(fixture: &Fixture, helm: &Helm) -> Result<()> {
    let (success_code, error_code) = (0, 2);
    for example in &fixture.examples {
        let file = example.to_str().context("a path is not valid UTF-8")?;
        ensure_matches_native(fixture, helm, &["render", "-f", file], None, success_code)?;
        ensure_matches_native(fixture, helm, &["render", "mq", "-f", "-", "-o", "json"], Some(example), success_code)?;
    }
    ensure_matches_native(fixture, helm, &["render", "--set", "broker.replicas=1"], None, error_code)?;
    ensure_matches_native(
        fixture,
        helm,
        &["render", "-f", "nowhere.yaml", "--message-format", "json"],
        None,
        error_code,
    )?;
    ensure_matches_native(fixture, helm, &["version"], None, success_code)?;
    let text = helm.run(&["rmq", "render", "--help"])?.expect_success("helm rmq render --help")?;
    ensure!(text.contains("Usage: helm rmq render"), "the help names another program:\n{text}");
    let misspelt = helm.run(&["rmq", "rendre"])?;
    misspelt.expect_exit_code(error_code, "Usage: helm rmq", "a misspelt subcommand")
}

/// Fails unless `helm rmq` and the native `rmq` print the same output, and both exit with `code`.
fn ensure_matches_native(fixture: &Fixture, helm: &Helm, args: &[&str], stdin: Option<&Path>, code: i32) -> Result<()> {
    let expected = fixture.run_native_rmq(args, stdin)?;
    ensure!(expected.code == Some(code), "rmq {}: {:?}\n{}", args.join(" "), expected.code, expected.stderr);
    let helm_args = [&["rmq"], args].concat();
    let actual = match stdin {
        Some(stdin) => helm.run_with_stdin(&helm_args, stdin)?,
        None => helm.run(&helm_args)?,
    };
    let stderr = actual.stderr.strip_suffix(HELM_ERROR_LINE).unwrap_or(&actual.stderr).to_owned();
    let actual = CommandResult { stderr, ..actual };
    ensure!(
        actual == expected,
        "helm {} differs from rmq: {}",
        helm_args.join(" "),
        describe_first_difference(&expected, &actual)
    );
    Ok(())
}

/// Describes the first difference between two results.
pub fn describe_first_difference(expected: &CommandResult, actual: &CommandResult) -> String {
    if expected.code != actual.code {
        return format!("exit code {:?} instead of {:?}\n{}", actual.code, expected.code, actual.stderr);
    }
    if expected.stdout != actual.stdout {
        return format!("{} bytes on stdout instead of {}", actual.stdout.len(), expected.stdout.len());
    }
    format!("stderr is\n{}\ninstead of\n{}", actual.stderr, expected.stderr)
}

/// Checks that the plugin uses the namespace from its environment, because Helm strips `-n` from the arguments.
fn check_namespaces(fixture: &Fixture, helm: &Helm) -> Result<()> {
    let kubeconfig = helm.home().join("kubeconfig");
    std::fs::write(&kubeconfig, KUBECONFIG)?;
    let kubeconfig = kubeconfig.to_str().context("a path is not valid UTF-8")?;
    for (helm_args, expected) in [
        (&["render"][..], "default"),
        (&["render", "-n", "mq"], "mq"),
        (&["render", "--namespace=mq"], "mq"),
        (&["render", "-nmq"], "mq"),
        (&["render", "--kubeconfig", kubeconfig], "from-context"),
        (&["render", "--kubeconfig", kubeconfig, "-n", "mq"], "mq"),
    ] {
        let actual = helm.run(&[&["rmq"], helm_args].concat())?.expect_success("helm rmq render")?;
        let native = fixture.run_native_rmq(&["render", "-n", expected], None)?.expect_success("rmq render")?;
        ensure!(actual == native, "helm rmq {} does not put objects into {expected}", helm_args.join(" "));
    }
    Ok(())
}

/// Checks the completions that Helm offers for partly typed `helm rmq` arguments.
fn check_completion(helm: &Helm) -> Result<()> {
    for (helm_args, expected) in [
        (&["ren"][..], &["render"][..]),
        (&["render", "--on"], &["--only"]),
        (&["render", "-n", "mq", "-o", "j"], &["json"]),
        (&["completion", "z"], &["zsh"]),
    ] {
        let result = helm.run(&[&["__complete", "rmq"], helm_args].concat())?.expect_success("helm __complete")?;
        // Each line is `CHOICE<tab>DESCRIPTION`. A line that starts with `:` ends the list.
        let choices = result.lines().take_while(|line| !line.starts_with(':'));
        let actual: Vec<&str> = choices.filter_map(|line| line.split('\t').next()).collect();
        ensure!(
            actual == expected,
            "helm __complete rmq {} offers {actual:?} instead of {expected:?}",
            helm_args.join(" ")
        );
    }
    Ok(())
}
