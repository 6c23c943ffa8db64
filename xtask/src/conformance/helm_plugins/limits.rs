//! Confirms the limitations of Helm that make three separate plugin packages necessary.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::home::{Helm, HelmVersion};
use super::{Fixture, guest, native};

/// Plausible outputs of a WebAssembly post-renderer, each with Helm's exit code and error message.
const POST_RENDERER_OUTPUT_CASES: [(&str, i32, &str); 4] = [
    (r#"{"manifests":{}}"#, 1, "produced empty output"),
    (r#"{"manifests":{"buf":"a2luZDogQQo="}}"#, 1, "produced empty output"),
    (r#"{"manifests":"kind: A\n"}"#, 1, "cannot unmarshal string into Go struct field"),
    ("{}", 2, "nil pointer dereference"),
];

/// Checks that Helm still has each known limitation. A failure can mean that Helm has lifted one.
pub fn check_helm_limitations(fixture: &Fixture) -> Result<()> {
    check_wasm_post_renderer()?;
    check_helm_3_incompatibility(fixture)
}

/// Checks that Helm 4 passes no manifests to a WebAssembly post-renderer, and reads no manifests from its output.
fn check_wasm_post_renderer() -> Result<()> {
    let helm = Helm::new(HelmVersion::Four, "wasm-post-renderer")?;
    let dir = helm.home().join("wasm-post-renderer");
    std::fs::create_dir_all(&dir)?;
    let metadata =
        "apiVersion: v1\ntype: postrenderer/v1\nname: wasm-post-renderer\nversion: 0.1.0\nruntime: extism/v1\n";
    std::fs::write(dir.join("plugin.yaml"), metadata)?;
    std::fs::write(dir.join("plugin.wasm"), guest::module_failing_with_input()?)?;
    helm.install_plugin(&dir, &[])?.expect_success("install a post-renderer in WebAssembly")?;
    let args = ["template", "merged", "tests/tools/helm/chart", "--post-renderer", "wasm-post-renderer"];
    let description = "a post-renderer in WebAssembly; if Helm now supports this, rmq can ship one";
    helm.run(&args)?.expect_exit_code(1, r#"{"manifests":{},"extraArgs":[]}"#, description)?;
    for (output, code, message) in POST_RENDERER_OUTPUT_CASES {
        std::fs::write(dir.join("plugin.wasm"), guest::module_with_output(output)?)?;
        helm.run(&args)?.expect_exit_code(code, message, &format!("{description}: {output}"))?;
    }
    Ok(())
}

/// Checks that a plugin in the Helm 4 format disables all Helm 3 plugins, even if its installation fails.
fn check_helm_3_incompatibility(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(HelmVersion::Three, "new-form")?;
    // The unrelated plugin provides the command `helm neighbour`.
    native::install_unrelated_plugin(&helm)?;
    let package = fixture.artifacts.package_dir("rmq-wasm");
    let failed = helm.install_plugin(&package, &[])?;
    failed.expect_exit_code(1, "unknown field \"apiVersion\"", "a plugin in the Helm 4 format in Helm 3")?;
    let link = helm.plugins_dir().join("rmq-wasm");
    ensure!(link.is_symlink(), "the failed installation leaves nothing behind: docs/install.md says it does");
    helm.run(&["neighbour"])?.expect_exit_code(
        1,
        "unknown command \"neighbour\"",
        "plugins beside one in the Helm 4 format",
    )?;
    helm.run(&["plugin", "list"])?.expect_exit_code(1, "unknown field \"apiVersion\"", "helm plugin list")?;
    remove_link(&link)?;
    helm.run(&["neighbour"])?.expect_success("plugins after the link is removed").map(drop)
}

fn remove_link(link: &Path) -> Result<()> {
    std::fs::remove_file(link).with_context(|| format!("cannot remove {}", link.display()))
}
