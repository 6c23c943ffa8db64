//! `helm rmq-wasm`: the WebAssembly plugin in Helm 4's sandbox, installed alongside the other two plugins.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, HelmVersion};
use super::post_renderer::HELM_TEMPLATE_ARGS;
use super::{Fixture, native};

/// The line that Helm prints after the plugin's own error output.
const HELM_ERROR_LINE: &str = "Error: plugin error: rmq exited with code 2; see the output above\n";

/// Installs all three plugins in Helm 4, and checks that `helm rmq-wasm` behaves like the native `rmq`.
pub fn check(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(HelmVersion::Four, "all")?;
    helm.run(&["rmq-wasm", "render"])?.expect_exit_code(
        1,
        "unknown command \"rmq-wasm\"",
        "before the plugin is installed",
    )?;
    for name in ["rmq", "rmq-post-renderer", "rmq-wasm"] {
        helm.install_plugin(&fixture.artifacts.package_dir(name), &[])?.expect_success(name)?;
    }
    check_plugin_list(&helm)?;
    helm.run(&["rmq", "version"])?.expect_success("helm rmq alongside the other plugins")?;
    for example in &fixture.examples {
        let file = example.to_str().context("a path is not valid UTF-8")?;
        for args in [&["render", "-f", "-"][..], &["render", "mq", "-f", "-", "-o", "json", "--message-format", "json"]]
        {
            ensure_matches_native(fixture, &helm, args, example).with_context(|| file.to_owned())?;
        }
    }
    let minimal = Path::new("examples/minimal.yaml");
    ensure_matches_native(fixture, &helm, &["schema"], minimal)?;
    ensure_matches_native(fixture, &helm, &["init"], minimal)?;
    ensure_matches_native(fixture, &helm, &["images", "--script", "skopeo", "--to", "registry.example:5000"], minimal)?;
    // These calls read the text that the release build compresses.
    ensure_matches_native(fixture, &helm, &["explain", "RMQ401"], minimal)?;
    ensure_matches_native(
        fixture,
        &helm,
        &["client", "--lang", "go", "--from", "other-namespace", "-f", "-"],
        minimal,
    )?;
    for (args, pipeline) in [
        (&["rmq-wasm", "status", "--live"][..], "exec -i deploy/rocketmq-toolbox -- sh | helm rmq-wasm status -"),
        (&["rmq-wasm", "plan", "--live", "values.yaml"], "--show-managed-fields | rmq plan - values.yaml"),
    ] {
        helm.run(args)?.expect_exit_code(1, pipeline, "--live without processes")?;
    }
    let stream = helm.home().join("stream.yaml");
    std::fs::write(&stream, helm.run(&HELM_TEMPLATE_ARGS)?.expect_success("helm template")?)?;
    ensure_matches_native(fixture, &helm, &["post-render"], &stream)?;
    check_namespaces(fixture, &helm)?;
    check_failures(fixture, &helm)?;
    check_help_and_completion(&helm)
}

/// Fails unless `helm plugin list` shows all three plugins with the right version, type and API version.
pub fn check_plugin_list(helm: &Helm) -> Result<()> {
    let list = helm.run(&["plugin", "list"])?.expect_success("plugin list")?;
    let rows: Vec<Vec<&str>> = list.lines().map(|line| line.split_whitespace().take(4).collect()).collect();
    let version = crate::dist::VERSION;
    for row in [
        ["rmq", version, "cli/v1", "legacy"],
        ["rmq-post-renderer", version, "postrenderer/v1", "v1"],
        ["rmq-wasm", version, "cli/v1", "v1"],
    ] {
        ensure!(rows.iter().any(|actual| *actual == row), "plugin list does not show {row:?}:\n{list}");
    }
    Ok(())
}

/// The same arguments and stdin must give the same result natively and in the sandbox.
fn ensure_matches_native(fixture: &Fixture, helm: &Helm, args: &[&str], stdin: &Path) -> Result<()> {
    let expected = fixture.run_native_rmq(args, Some(stdin))?;
    let actual = helm.run_with_stdin(&[&["rmq-wasm"], args].concat(), stdin)?;
    ensure!(expected.code == Some(0) && !expected.stdout.is_empty(), "rmq {}: {}", args.join(" "), expected.stderr);
    ensure!(
        actual == expected,
        "helm rmq-wasm {} differs from rmq: {}",
        args.join(" "),
        native::describe_first_difference(&expected, &actual)
    );
    Ok(())
}

/// Checks that each form of the namespace flag reaches the plugin, and that the namespace defaults to `default`.
fn check_namespaces(fixture: &Fixture, helm: &Helm) -> Result<()> {
    for (flags, expected) in
        [(&["-n", "mq"][..], "mq"), (&["--namespace=mq"], "mq"), (&["-nmq"], "mq"), (&[], "default")]
    {
        let actual = helm.run(&[&["rmq-wasm", "render"], flags].concat())?.expect_success("helm rmq-wasm render")?;
        let native = fixture.run_native_rmq(&["render", "-n", expected], None)?.expect_success("rmq render")?;
        ensure!(actual == native, "helm rmq-wasm render {} does not put objects into {expected}", flags.join(" "));
    }
    Ok(())
}

/// On failure, stderr must be the native program's output followed by one line from Helm.
fn check_failures(fixture: &Fixture, helm: &Helm) -> Result<()> {
    for args in [
        &["render", "--set", "broker.replicas=1"][..],
        &["render", "--set", "mode=standalone", "--set", "x=1"],
        &["render", "--set-json", r#"broker.tolerations=[{"kye":"x"}]"#],
    ] {
        let native = fixture.run_native_rmq(args, None)?;
        ensure!(native.code == Some(2), "rmq {}: {:?}", args.join(" "), native.code);
        let expected = CommandResult { code: Some(1), stdout: Vec::new(), stderr: native.stderr + HELM_ERROR_LINE };
        let actual = helm.run(&[&["rmq-wasm"], args].concat())?;
        ensure!(
            actual == expected,
            "helm rmq-wasm {}: {}",
            args.join(" "),
            native::describe_first_difference(&expected, &actual)
        );
    }
    for (args, message) in [
        (&["render", "-f", "examples/minimal.yaml"][..], "helm rmq-wasm render -f - < values.yaml"),
        (&["render", "--set-file", "broker.jvm.options[0]=LICENSE"], "Helm gives this plugin no file access"),
        (&["init", "values.yaml"], "helm rmq-wasm … > FILE"),
        (&["render", "--output-dir", "manifests"], "helm rmq-wasm … > FILE"),
        (&["rendre"], "Usage: helm rmq-wasm"),
        (&[], "Usage: helm rmq-wasm"),
    ] {
        let actual = helm.run(&[&["rmq-wasm"], args].concat())?;
        actual.expect_exit_code(1, message, &format!("helm rmq-wasm {}", args.join(" ")))?;
        let is_clean_failure =
            actual.stdout.is_empty() && actual.stderr.ends_with(HELM_ERROR_LINE) && !actual.stderr.contains("panic");
        ensure!(is_clean_failure, "helm rmq-wasm {}:\n{}", args.join(" "), actual.stderr);
    }
    Ok(())
}

fn check_help_and_completion(helm: &Helm) -> Result<()> {
    let text = helm.run(&["rmq-wasm", "render", "--help"])?.expect_success("helm rmq-wasm render --help")?;
    for message in ["Usage: helm rmq-wasm render", "helm rmq-wasm render mq -f - < values.yaml -n mq", "no file access"]
    {
        ensure!(text.contains(message), "the help does not say {message:?}:\n{text}");
    }
    let commands = helm.run(&["__complete", "rmq-wasm", "ren"])?.expect_success("helm __complete")?;
    ensure!(commands.starts_with("render\n"), "helm __complete rmq-wasm ren offers {commands}");
    let flags = helm.run(&["__complete", "rmq-wasm", "render", "--on"])?.expect_success("helm __complete")?;
    ensure!(flags.starts_with("--only\n"), "helm __complete rmq-wasm render --on offers {flags}");
    Ok(())
}
