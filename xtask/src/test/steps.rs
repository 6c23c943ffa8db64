//! Every step of `cargo xtask test` and `cargo xtask prove`, one line each.

use anyhow::Result;

use super::{rust, workflows};
use crate::conformance::{
    clients, config_reader, helm_chart, helm_plugins, helm_values, import_acl, kubectl_plugin, kustomize, parity,
    patches,
};
use crate::keys::{self, Tables};
use crate::prerequisites::Need::{
    self, CCompiler, Go, Gpg, Jdk, Maven, Namespaces, Node, Npm, Python, RustToolchain, ShellCheck,
};
use crate::support::npm;
use crate::tools::go::{self, Compiler};
use crate::tools::go_oracle::{self, Goldens};
use crate::{codegen, differential, dist, e2e, launcher, process, tools, web};

/// One named check.
pub struct Step {
    /// The name that selects it on the command line.
    pub name: &'static str,
    /// The suite that runs it by default.
    pub when: When,
    /// What a successful run shows. Printed in progress output and by `--list`.
    pub proves: &'static str,
    pub needs: &'static [Need],
    /// Downloads and builds the step's tools while earlier steps run. `run` must work without it.
    pub ahead: Option<fn() -> Result<()>>,
    pub run: fn() -> Result<()>,
}

/// The suite that runs a step by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// In `cargo xtask test`.
    Test,
    /// In `cargo xtask prove`.
    Prove,
    /// In `cargo xtask prove` without `--all`. With `--all`, a more thorough step replaces it.
    ProveInShort,
    /// In `cargo xtask prove --all`.
    ProveAll,
}

use When::{Prove, ProveAll, ProveInShort, Test};

const RUST: &[Need] = &[RustToolchain, CCompiler];
const RUST_AND_GO: &[Need] = &[RustToolchain, CCompiler, Go];
const PLUGINS: &[Need] = &[RustToolchain, CCompiler, Go, Node, Npm, Gpg];

/// The steps in execution order, fastest feedback first. To add a step, add a line.
#[rustfmt::skip]
pub const STEPS: &[Step] = &[
    step("fmt", Test, "every file is formatted", RUST, rust::fmt),
    step("codegen", Test, "the pages of rules and values say what the code does", RUST, || codegen::run(&["--check".to_owned()])),
    step("rmq", Test, "rules, manifests, YAML, Corefiles and the command line: `cargo test` of rmq itself", RUST, rust::test),
    step("chart", Test, "the chart through a real Helm 4 gives what `rmq render` prints", RUST_AND_GO, helm_chart::run_quick)
        .ahead(|| go::installed("helm", go::HELM[1], Compiler::Quick).map(drop)),
    step("wasm", Test, "the builds for WASI and for browsers print the same bytes as the native one", &[RustToolchain, CCompiler, Node], parity::wasm),
    step("tour", Test, "the page in a real browser, from the questions to the download", web::CHECK_NEEDS, web::tour)
        .ahead(npm::install),
    step("cluster", Test, "a real cluster takes messages, and loses none when its master is killed", e2e::NEEDS, || e2e::prove(&["master-killed"]))
        .ahead(e2e::fetch),

    step("clippy", Prove, "no warning, on any target", RUST, rust::clippy),
    step("doc", Prove, "every link in the documentation of the code leads somewhere", RUST, rust::doc),
    step("others", Prove, "the tests of the edges and of these tasks", RUST, rust::test_others),
    step("workflows", Prove, "GitHub takes the workflows", &[Go], workflows::check),
    step("agent", Prove, "the Java agent passes its linters and tests, and the committed jar matches its source", &[RustToolchain, CCompiler, Jdk, Maven, ShellCheck], agent),
    step("go-oracle", Prove, "the answers that tests expect are those of Kubernetes' own reader", &[Go], || go_oracle::check(Goldens::Check)),
    step("corefile-mutants", Prove, "10,000 changed Corefiles are read and merged as CoreDNS reads them", &[Go], differential::corefile::run),
    step("mutants", ProveInShort, "changed manifests of others are read and edited as Kubernetes reads them", &[Go], differential::run),
    step("mutants-all", ProveAll, "the same with many more of them", &[Go], differential::run_all),
    step("key-tables", Prove, "the keys and defaults of RocketMQ are those of its published classes", &[Jdk, Maven], || keys::generate(Tables::Check)),
    step("config-reader", Prove, "every config file is read by RocketMQ as it is written", &[RustToolchain, CCompiler, Jdk, Maven], config_reader::run),
    step("import-acl", Prove, "no account gains a permission through `rmq import`, by RocketMQ's own ACL checks", &[RustToolchain, CCompiler, Jdk, Maven], import_acl::run),
    step("parity", Prove, "the launcher prints the same bytes as the native program", RUST, parity::launcher),
    step("parity-dist", ProveAll, "so do all builds that are shipped", &[RustToolchain, CCompiler, Node], parity::shipped),
    step("page", Prove, "the page with mistakes, without a mouse, on a telephone, in two languages", web::CHECK_NEEDS, web::check),
    step("page-dist", ProveAll, "the same with the page that is shipped", web::CHECK_NEEDS, web::check_shipped),
    step("page-firefox", ProveAll, "Firefox shows the same page", web::FIREFOX_NEEDS, web::check_firefox),
    step("launcher", Prove, "the sandbox holds, and a shell sees no difference", RUST, launcher::check),
    step("faults", Prove, "a full disk, mounts and locked files cost nobody a file", &[RustToolchain, CCompiler, Namespaces], launcher::faults::check),
    step("judges", Prove, "the real programs can be built", &[Go], tools::build),
    step("corefile-words", Prove, "the words of Corefiles are those of the real CoreDNS", &[Go], tools::coredns::check),
    step("helm-values", Prove, "values merge as in Helm 3 and 4", RUST_AND_GO, helm_values::run),
    step("helm-plugins", Prove, "the packages work in Helm 3 and 4, as their page says", PLUGINS, helm_plugins::run),
    step("install", Prove, "`cargo xtask install` gives kubectl and both Helms the WebAssembly plugins", RUST_AND_GO, helm_plugins::install::run),
    step("install-from-git", Prove, "`cargo install --git` and `helm plugin install` work from a Git URL", RUST_AND_GO, helm_plugins::checkout::from_git),
    step("helm-plugins-dist", ProveAll, "so do those that are shipped", PLUGINS, helm_plugins::run_shipped),
    step("releases", ProveAll, "the packages run on the system that each is for, and install as their page says", dist::check::NEEDS, dist::check::run),
    step("helm-chart", ProveInShort, "the chart hands every value on, in Helm 3 and 4", RUST_AND_GO, helm_chart::run),
    step("helm-chart-all", ProveAll, "the same, with every value in both", RUST_AND_GO, helm_chart::run_all),
    step("kubectl-plugin", Prove, "`kubectl rmq` answers as `rmq` does, and completes", RUST_AND_GO, kubectl_plugin::run),
    step("kustomize", Prove, "`rmq` is a function of the real kustomize", RUST_AND_GO, kustomize::run),
    step("patches", Prove, "patches do what `kubectl patch` does", RUST_AND_GO, patches::run),
    step("clients", Prove, "every program that `rmq client` prints compiles", &[RustToolchain, CCompiler, Go, Jdk, Maven, Python, Node, Npm], clients::run),
    step("page-applied", Prove, "an API server takes the page's downloads, and a shell its commands", web::APPLIED_NEEDS, web::check_applied),
    step("e2e", ProveInShort, "real clusters under faults, clients outside, CoreDNS and Helm", e2e::NEEDS, || e2e::prove(&[])),
    step("real-nodes", Prove, "on a real kubelet and Java 8: the README's commands, and a master deleted, killed and drained", e2e::REAL_NEEDS, || e2e::prove(&["--real"]))
        .ahead(tools::nodes::fetch),
    step("e2e-all", ProveAll, "every scenario that there is", e2e::NEEDS, || e2e::prove(&["--all"])),
];

/// The agent's tasks are a separate program, which builds without `rmq`.
fn agent() -> Result<()> {
    process::run(process::cargo().args(["xtask", "agent", "check"]))
}

pub const fn step(
    name: &'static str,
    when: When,
    proves: &'static str,
    needs: &'static [Need],
    run: fn() -> Result<()>,
) -> Step {
    Step { name, when, proves, needs, ahead: None, run }
}

impl Step {
    const fn ahead(mut self, fetch: fn() -> Result<()>) -> Self {
        self.ahead = Some(fetch);
        self
    }
}
