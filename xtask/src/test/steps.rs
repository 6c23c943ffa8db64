//! Every step of `cargo xtask test` and `cargo xtask prove`, one line each.

use anyhow::Result;

use super::{features, rust, scripts, workflows};
use crate::conformance::{
    clients, config_reader, helm_chart, helm_plugins, helm_values, import_acl, kubectl_plugin, kustomize, parity,
    patches,
};
use crate::keys::{self, OutputMode};
use crate::prerequisites::Prerequisite::{
    self, CCompiler, Go, Gpg, Jdk, Maven, Namespaces, Node, Npm, Python, RustToolchain, ShellCheck,
};
use crate::support::build::{self, Profile};
use crate::support::npm;
use crate::tools::go::{self, BuildMode};
use crate::tools::go_oracle::{self, GoldenMode};
use crate::{codegen, differential, dist, e2e, launcher, process, tools, web};

/// One named check.
pub struct Step {
    /// The name that selects the step on the command line.
    pub name: &'static str,
    /// The suite that runs the step by default.
    pub suite: Suite,
    /// What the step verifies. Printed in progress output and by `--list`.
    pub description: &'static str,
    pub prerequisites: &'static [Prerequisite],
    /// Downloads and builds the step's tools while earlier steps run. `run` must also work if this has not run.
    pub prefetch: Option<fn() -> Result<()>>,
    /// Later steps start without waiting for this one, unless they need namespaces, as test clusters do.
    pub is_background: bool,
    pub run: fn() -> Result<()>,
}

/// The suite that runs a step by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suite {
    /// The step runs in `cargo xtask test`.
    Test,
    /// The step runs in `cargo xtask prove`, with or without `--all`.
    Prove,
    /// The step runs in `cargo xtask prove` only without `--all`. With `--all`, a more thorough step replaces it.
    ProveQuick,
    /// The step runs only in `cargo xtask prove --all`.
    ProveAll,
}

use Suite::{Prove, ProveAll, ProveQuick, Test};

/// The prerequisites of a step that only builds Rust code. The C compiler is the linker.
const RUST: &[Prerequisite] = &[RustToolchain, CCompiler];
const RUST_AND_GO: &[Prerequisite] = &[RustToolchain, CCompiler, Go];
/// The prerequisites of the steps that build, sign and test the Helm plugin packages.
const PLUGIN_PREREQUISITES: &[Prerequisite] = &[RustToolchain, CCompiler, Go, Node, Npm, Gpg];
const CLIENT_PREREQUISITES: &[Prerequisite] = &[RustToolchain, CCompiler, Go, Jdk, Maven, Python, Node, Npm];

/// The steps in execution order, fastest feedback first. To add a step, add a line.
#[rustfmt::skip]
pub const STEPS: &[Step] = &[
    step("fmt", Test, "every file is formatted", web::BUILD_PREREQUISITES, || rust::check_formatting().and_then(|()| npm::check_formatting())),
    step("codegen", Test, "the generated files are up to date", RUST, || codegen::run(&["--check".to_owned()])),
    step("rmq", ProveAll, "`cargo test` of rmq itself, with whole sweeps", RUST, rust::test_rmq_package),
    step("chart", Test, "Helm 4 renders the chart to the same objects as `rmq render`", RUST_AND_GO, helm_chart::run_quick)
        .with_prefetch(|| go::ensure_installed("helm", go::HELM_4_PACKAGE, BuildMode::Unoptimised).map(drop)),
    step("tour", Test, "the web UI works in a browser, from the initial questions to the download", web::CHECK_PREREQUISITES, web::check_user_tour)
        .with_prefetch(npm::install),
    // The WASI module compiles for minutes on one core, so the earlier steps use the other cores meanwhile.
    step("wasm", Test, "the builds for WASI and for browsers print the same bytes as the native one", &[RustToolchain, CCompiler, Node], parity::check_wasm_builds)
        .with_prefetch(|| build::wasi_module(Profile::Guest).map(drop)),
    step("cluster", Test, "a real cluster loses no message to misbehaving consumers and a failover, and recovers", e2e::PREREQUISITES, || e2e::run_scenarios(&["misbehaving"]))
        .with_prefetch(e2e::fetch_tools),

    step("features", Prove, "all packages share one build of the library", RUST, features::check),
    step("clippy", Prove, "clippy reports no warnings in the workspace", RUST, rust::run_clippy),
    step("doc", ProveAll, "the Rust documentation has no broken links", RUST, rust::check_docs),
    step("others", Prove, "`cargo test` of the other packages: front ends, test crates and xtask", RUST, rust::test_other_packages),
    step("workflows", Prove, "the GitHub workflows pass actionlint", &[Go], workflows::check),
    step("scripts", Prove, "the Python and Node.js test clients pass Ruff and ESLint", &[Python, Node, Npm], scripts::check),
    step("parity", ProveAll, "the launcher prints the same bytes as the native program", RUST, parity::check_launcher),
    step("parity-dist", ProveAll, "all release builds print the same bytes as the native program", &[RustToolchain, CCompiler, Node], parity::check_release_builds),
    step("manual", Prove, "the manual's site has no broken link, and its search and menus work in a browser", web::CHECK_PREREQUISITES, web::manual::check),
    step("page", ProveAll, "the web UI works with invalid input, by keyboard, on a phone, and in both languages", web::CHECK_PREREQUISITES, web::check),
    step("page-dist", ProveAll, "like `page`, with the release build", web::CHECK_PREREQUISITES, web::check_release_build),
    step("page-firefox", ProveAll, "the web UI works in Firefox", web::FIREFOX_PREREQUISITES, web::check_firefox),
    step("faults", ProveAll, "full disks, bind mounts and immutable files cause no data loss", &[RustToolchain, CCompiler, Namespaces], launcher::faults::check),
    // Most of the following steps use only one core, so two long steps run beside them.
    step("agent", Prove, "the Java agent passes its linters and tests, and the committed jar matches its source", &[RustToolchain, CCompiler, Jdk, Maven, ShellCheck], check_java_agent)
        .in_background(),
    step("clippy-wasm", Prove, "clippy reports no warnings in the WebAssembly builds", RUST, rust::run_clippy_for_wasm)
        .in_background(),
    step("go-oracle", Prove, "the golden files match the Kubernetes and CoreDNS parsers", &[Go], || go_oracle::check_golden_files(GoldenMode::Check)),
    step("corefile-mutants", ProveAll, "10,000 mutated Corefiles are parsed and merged consistently with CoreDNS", &[Go], differential::corefile::run),
    step("mutants", ProveAll, "mutated third-party manifests are parsed and edited consistently with Kubernetes", &[Go], differential::run),
    step("mutants-all", ProveAll, "like `mutants`, with 20,000 inputs", &[Go], differential::run_all),
    step("key-tables", ProveAll, "the tables of config keys and defaults match RocketMQ's published jars", &[Jdk, Maven], || keys::generate(OutputMode::Check)),
    step("config-reader", Prove, "RocketMQ reads every rendered config file as written", &[RustToolchain, CCompiler, Jdk, Maven], config_reader::run),
    step("import-acl", Prove, "no account gains a permission through `rmq import`, by RocketMQ's own ACL checks", &[RustToolchain, CCompiler, Jdk, Maven], import_acl::run),
    step("launcher", ProveAll, "the sandbox confines its guest, and the launcher behaves like the native program", RUST, || rust::test_launcher().and(launcher::check())),
    step("judges", ProveAll, "the reference tools build", &[Go], tools::build_go_tools)
        .with_prefetch(tools::build_go_tools),
    step("corefile-words", ProveAll, "the known Corefile plugins and options match CoreDNS", &[Go], tools::coredns::check),
    step("helm-values", ProveAll, "values merge as in Helm 3 and 4", RUST_AND_GO, helm_values::run),
    step("helm-plugins", ProveAll, "the plugin packages work in Helm 3 and 4 as documented", PLUGIN_PREREQUISITES, helm_plugins::run),
    step("install", ProveAll, "`cargo xtask install` installs working WebAssembly plugins for kubectl, Helm 3 and Helm 4", RUST_AND_GO, helm_plugins::install::run),
    step("install-from-git", ProveAll, "`cargo install --git` and `helm plugin install` work from a Git URL", RUST_AND_GO, helm_plugins::checkout::check_install_from_git),
    step("helm-plugins-dist", ProveAll, "like `helm-plugins`, with the release packages", PLUGIN_PREREQUISITES, helm_plugins::run_on_release_build),
    step("releases", ProveAll, "the release packages run on their platforms, and install as documented", dist::check::PREREQUISITES, dist::check::run),
    step("helm-chart", ProveAll, "the chart works in Helm 3 and 4 as documented", RUST_AND_GO, helm_chart::run),
    step("helm-chart-all", ProveAll, "like `helm-chart`, and the chart passes every value to rmq", RUST_AND_GO, helm_chart::run_all),
    step("kubectl-plugin", ProveAll, "`kubectl rmq` behaves like `rmq`, and tab completion works", RUST_AND_GO, kubectl_plugin::run),
    step("kustomize", ProveAll, "`rmq` works as a KRM function in kustomize", RUST_AND_GO, kustomize::run),
    step("patches", ProveAll, "patches have the same effect as `kubectl patch`", RUST_AND_GO, patches::run),
    step("clients", ProveAll, "the programs of `rmq client` compile in every language", CLIENT_PREREQUISITES, clients::run),
    step("clients-all", ProveAll, "like `clients`, for every test cluster and client location", CLIENT_PREREQUISITES, clients::run_all),
    step("page-applied", ProveAll, "an API server accepts the web UI's downloads, and its commands run in a shell", web::API_SERVER_PREREQUISITES, web::check_on_api_server),
    step("e2e", ProveQuick, "real clusters start, and work with CoreDNS and ACL", e2e::PREREQUISITES, || e2e::run_scenarios(&["--simulated", "--skip", "misbehaving"])),
    step("real-nodes", Prove, "on a real kubelet and Java 8: a master is deleted, killed and drained", e2e::REAL_NODE_PREREQUISITES, || e2e::run_scenarios(&["--real"]))
        .with_prefetch(tools::nodes::fetch),
    step("e2e-all", ProveAll, "all e2e scenarios on simulated nodes", e2e::PREREQUISITES, || e2e::run_scenarios(&["--all", "--simulated"])),
];

/// Runs the Java agent's checks through `cargo xtask agent`, a separate program that builds without `rmq`.
fn check_java_agent() -> Result<()> {
    process::run_buffered(process::cargo().args(["xtask", "agent", "check"]))
}

pub const fn step(
    name: &'static str,
    suite: Suite,
    description: &'static str,
    prerequisites: &'static [Prerequisite],
    run: fn() -> Result<()>,
) -> Step {
    Step { name, suite, description, prerequisites, prefetch: None, is_background: false, run }
}

impl Step {
    pub const fn in_background(mut self) -> Self {
        self.is_background = true;
        self
    }

    const fn with_prefetch(mut self, fetch: fn() -> Result<()>) -> Self {
        self.prefetch = Some(fetch);
        self
    }
}
