//! Generates the object or file that adds a cluster's DNS names to a particular Kubernetes distribution.
//!
//! Distributions that regenerate their Corefile provide their own way to add DNS names. For the others, the output
//! edits the Corefile directly. tests/data/coredns/README.md lists the sources, with dates.
//!
//! **Invariant:** the output is comments followed by YAML that the API server or the distribution's tool accepts. An
//! unsupported strategy is rejected, never silently replaced.

mod ack;
mod custom;
mod kubekey;
mod kubespray;
mod node_local;
mod object;
mod rke2;
mod stock;

use super::{PORT, Snippet, Strategy, format_as_comments, remarks, snippet, title_comment};
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::i18n::{Language, Localized};
use crate::values::schema::display::format_alternatives;

/// A Kubernetes distribution.
#[derive(Debug)]
pub struct Distribution {
    /// The name of the distribution, as passed to `--distribution`.
    pub word: &'static str,
    /// The display name.
    pub title: &'static str,
    default_strategy: Strategy,
    /// The unsupported strategies, each with the reason.
    unsupported_strategies: &'static [(Strategy, &'static str)],
    /// How the distribution's `NodeLocal DNSCache` resolves names outside the cluster domain.
    node_local: NodeLocalDnsMode,
    generate: fn(&Context<'_>) -> Result<DnsConfig, Diagnostics>,
}

/// How the `NodeLocal DNSCache` of a distribution resolves names outside the cluster domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NodeLocalDnsMode {
    /// The cache forwards such queries to the node's resolver, bypassing CoreDNS.
    Bypasses,
    /// The cache bypasses CoreDNS, but the distribution gives the cache the same hosts entries as CoreDNS.
    ServesHosts,
    /// The cache forwards such queries to CoreDNS. The text says where the distribution documents this.
    ForwardsToCoreDns(Localized),
}

/// All distributions, in the order in which `--help` lists them.
pub const ALL: [&Distribution; 10] = [
    &stock::KUBEADM,
    &custom::K3S,
    &rke2::DISTRIBUTION,
    &kubespray::DISTRIBUTION,
    &kubekey::DISTRIBUTION,
    &stock::SEALOS,
    &ack::DISTRIBUTION,
    &stock::TKE,
    &custom::AKS,
    &stock::EKS,
];

/// The inputs for generating a distribution's DNS configuration.
struct Context<'a> {
    /// The display name of the distribution.
    name: &'static str,
    access: &'a Access,
    strategy: Strategy,
    /// True if the Kubernetes cluster runs `NodeLocal DNSCache`.
    has_node_local_dns: bool,
    /// How the distribution's cache resolves names, if the cache runs.
    node_local: NodeLocalDnsMode,
    language: Language,
}

/// The default `target` of `Context::heading`. The placeholder is the distribution name, as in "CoreDNS on k3s".
const COREDNS_HEADING: Localized = Localized("CoreDNS on {}", "{} 的 CoreDNS");
const APPLY_COMMAND: &str = "kubectl apply --server-side --field-manager=rmq -f -";

impl Distribution {
    /// Returns the names of all distributions, in the order of [`ALL`].
    pub fn names() -> impl Iterator<Item = &'static str> {
        ALL.iter().map(|distribution| distribution.word)
    }

    /// Looks up a distribution by name.
    pub fn parse(name: &str) -> Option<&'static Self> {
        ALL.into_iter().find(|distribution| distribution.word == name)
    }

    /// Generates the configuration with which this distribution resolves a cluster's advertised DNS names. Comments are
    /// in `language`. `strategy_override` takes precedence over the strategy in the values.
    ///
    /// # Diagnostics
    ///
    /// RMQ029 and RMQ030 as in `super::snippet`; RMQ040 for an unsupported strategy; RMQ041 to RMQ044 as in
    /// `remarks::check_names`.
    pub fn custom(
        &self,
        access: &Access,
        strategy_override: Option<Strategy>,
        has_node_local_dns: bool,
        language: Language,
    ) -> Report<DnsConfig> {
        let strategy = strategy_override.or_else(|| Strategy::configured(access)).unwrap_or(self.default_strategy);
        if let Some((_, reason)) = self.unsupported_strategies.iter().find(|(unsupported, _)| *unsupported == strategy)
        {
            let error = self.unsupported_error(strategy, reason);
            // Point at the values only if the strategy did not come from the command line.
            let location = if strategy_override.is_none() { access.dns_strategy.location } else { None };
            return Report::failed(error.at(location));
        }
        let node_local = self.node_local;
        let mut diagnostics = remarks::check_names(access, strategy);
        if !diagnostics.has_errors() && !has_node_local_dns && node_local.bypasses_entries(strategy) {
            // Remind the user of `--nodelocaldns`, in case the cluster runs the cache after all.
            let subcommand = "custom";
            diagnostics.push(remarks::node_local(access, subcommand));
        }
        let context = Context { name: self.title, access, strategy, has_node_local_dns, node_local, language };
        Report::from((self.generate)(&context)).prepend(diagnostics)
    }

    fn unsupported_error(&self, strategy: Strategy, reason: &str) -> Diagnostic {
        let message = msg!("strategy `{}` is not supported on {}: {}", strategy.as_str(), self.title, reason);
        let supported = Strategy::ALL
            .iter()
            .copied()
            .filter(|strategy| self.unsupported_strategies.iter().all(|(unsupported, _)| unsupported != strategy));
        let supported: Vec<String> = supported.map(|strategy| format!("--strategy {}", strategy.as_str())).collect();
        Diagnostic::error(code::STRATEGY_NOT_SUPPORTED, message).help(msg!("use {}", format_alternatives(&supported)))
    }
}

impl NodeLocalDnsMode {
    /// Returns true if the cache bypasses the DNS entries that `strategy` generates, so the names would not resolve.
    fn bypasses_entries(self, strategy: Strategy) -> bool {
        match self {
            Self::Bypasses => true,
            Self::ServesHosts => strategy != Strategy::Hosts,
            Self::ForwardsToCoreDns(_) => false,
        }
    }
}

impl Context<'_> {
    /// Returns the lines for the Corefile.
    fn snippet(&self) -> Result<Snippet, Diagnostics> {
        snippet(self.access, self.strategy, PORT)
    }

    /// Returns a localized comment with its placeholders filled in.
    fn localized_comment(&self, text: Localized, args: &[&str]) -> String {
        text.format(self.language, args)
    }

    /// Returns the first comment, which says what the output is for.
    ///
    /// `target` names what is configured, such as "CoreDNS on {}". Its placeholder is the distribution name.
    fn heading(&self, target: Localized) -> String {
        let title = title_comment(&self.access.release, self.language);
        self.localized_comment(
            Localized("{}, for {}", "{}，用于 {}"),
            &[&title, &self.localized_comment(target, &[self.name])],
        )
    }

    /// Returns the comment with the apply command.
    fn apply_comment(&self) -> String {
        self.localized_comment(Localized("Apply: {}", "部署：{}"), &[APPLY_COMMAND])
    }

    /// Returns a ConfigMap key that is unique to the RocketMQ cluster.
    fn config_map_key(&self, extension: &str) -> String {
        format!("rmq-{}.{}.{extension}", self.access.release.namespace, self.access.release.name)
    }

    /// Returns the `rmq` arguments that identify the cluster. `values.yaml` stands for the user's file.
    fn release_arguments(&self) -> String {
        let release = &self.access.release;
        format!("{} -n {} -f values.yaml", release.name, release.namespace)
    }
}

/// The DNS configuration for a distribution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DnsConfig {
    /// The text to apply or save, starting with comments.
    pub text: String,
    /// Usage instructions to print separately if `text` is JSON, which cannot have comments. Empty for other formats.
    pub beside: String,
}

impl DnsConfig {
    /// Prepends comments to `body`.
    fn with_comments(comments: &[String], body: &str) -> Self {
        Self { text: format_as_comments(comments) + body, beside: String::new() }
    }
}
