//! How each Kubernetes distribution accepts extra DNS names: the object or file, ready to apply.
//!
//! A distribution that writes its Corefile anew has a place of its own for such names; only where it has none, the
//! Corefile itself is edited. Sources of the facts, with dates, stand in tests/data/coredns/README.md.
//!
//! **Invariant:** what is printed is YAML that an API server or the tool of the distribution reads, after comments; a
//! strategy that cannot work is refused, never replaced.

mod ack;
mod custom;
mod kubekey;
mod kubespray;
mod node_local;
mod object;
mod rke2;
mod stock;

use super::{PORT, Snippet, Strategy, commented, remarks, snippet, title};
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, say};
use crate::i18n::{Language, Said};
use crate::values::schema::shown::either;

/// A distribution of Kubernetes.
#[derive(Debug)]
pub struct Distribution {
    /// The word for it.
    pub word: &'static str,
    /// What it is called.
    pub title: &'static str,
    /// The default strategy.
    best: Strategy,
    /// The strategies that cannot work, each with the reason.
    unfit: &'static [(Strategy, &'static str)],
    /// Whether its `NodeLocal` `DNSCache` asks CoreDNS for names outside of the cluster domain.
    node_local: NodeLocal,
    print: fn(&Order<'_>) -> Result<Printed, Diagnostics>,
}

/// Whom the `NodeLocal` `DNSCache` of a distribution asks for names outside of the cluster domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NodeLocal {
    /// The resolver of the node, so that CoreDNS never sees the names.
    Bypasses,
    /// The same, but the distribution gives it the hosts lines of CoreDNS too.
    AnswersHosts,
    /// CoreDNS; the text says where the distribution documents that.
    AsksCoreDns(Said),
}

/// Every distribution, in the order of the help.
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

/// What is to be printed.
struct Order<'a> {
    name: &'static str,
    cluster: &'a Access,
    strategy: Strategy,
    has_node_local: bool,
    node_local: NodeLocal,
    language: Language,
}

/// The end of the heading for most distributions.
const CORE_DNS: Said = Said("the CoreDNS of {}", "{} 的 CoreDNS");
const APPLY: &str = "kubectl apply --server-side --field-manager=rmq -f -";

impl Distribution {
    /// Every word for one, in the order of the help.
    pub fn words() -> impl Iterator<Item = &'static str> {
        ALL.iter().map(|distribution| distribution.word)
    }

    /// Returns what a word stands for.
    pub fn parse(word: &str) -> Option<&'static Self> {
        ALL.into_iter().find(|distribution| distribution.word == word)
    }

    /// Returns the text that makes its cluster DNS answer the names of a cluster, with comments in this language;
    /// `asked` is the strategy of the call.
    ///
    /// # Diagnostics
    ///
    /// RMQ029 and RMQ030 as [`super::snippet`]; RMQ040 for a strategy that cannot work there, RMQ041 to RMQ044 as
    /// [`remarks::remarks`].
    pub fn custom(
        &self,
        cluster: &Access,
        asked: Option<Strategy>,
        has_node_local: bool,
        language: Language,
    ) -> Report<Printed> {
        let strategy = asked.or_else(|| Strategy::of(cluster)).unwrap_or(self.best);
        if let Some((_, reason)) = self.unfit.iter().find(|(unfit, _)| *unfit == strategy) {
            let refused = self.refused(strategy, reason);
            let of_values = if asked.is_none() { cluster.dns_strategy.location } else { None };
            return Report::failed(refused.at(of_values));
        }
        let node_local = self.node_local;
        let mut diagnostics = remarks::remarks(cluster, strategy);
        if !diagnostics.has_errors() && !has_node_local && node_local.bypasses(strategy) {
            diagnostics.push(remarks::node_local(cluster, "custom"));
        }
        let order = Order { name: self.title, cluster, strategy, has_node_local, node_local, language };
        Report::from((self.print)(&order)).after(diagnostics)
    }

    fn refused(&self, strategy: Strategy, reason: &str) -> Diagnostic {
        let message = say!("the strategy `{}` cannot work on {}: {}", strategy.word(), self.title, reason);
        let fit =
            Strategy::ALL.iter().copied().filter(|strategy| self.unfit.iter().all(|(unfit, _)| unfit != strategy));
        let fit: Vec<String> = fit.map(|strategy| format!("--strategy {}", strategy.word())).collect();
        Diagnostic::error(code::STRATEGY_NOT_SUPPORTED, message).help(say!("take {}", either(&fit)))
    }
}

impl NodeLocal {
    /// Returns true when queries for names outside of the cluster domain never reach our lines.
    fn bypasses(self, strategy: Strategy) -> bool {
        match self {
            Self::Bypasses => true,
            Self::AnswersHosts => strategy != Strategy::Hosts,
            Self::AsksCoreDns(_) => false,
        }
    }
}

impl Order<'_> {
    /// Returns the lines for the Corefile.
    fn snippet(&self) -> Result<Snippet, Diagnostics> {
        snippet(self.cluster, self.strategy, PORT)
    }

    /// Returns a comment with these texts in its gaps.
    fn say(&self, said: Said, given: &[&str]) -> String {
        said.with(self.language, given)
    }

    /// Returns what the text is, as the first comment.
    fn heading(&self, place: Said) -> String {
        let title = title(&self.cluster.release, self.language);
        self.say(Said("{}, for {}", "{}，用于 {}"), &[&title, &self.say(place, &[self.name])])
    }

    /// Returns how the text is applied.
    fn apply(&self) -> String {
        self.say(Said("Apply: {}", "部署：{}"), &[APPLY])
    }

    /// Returns the name of what belongs to the cluster alone: a key of a `ConfigMap`.
    fn key(&self, ending: &str) -> String {
        format!("rmq-{}.{}.{ending}", self.cluster.release.namespace, self.cluster.release.name)
    }

    /// Returns the arguments that name the cluster; the values are where the user has them.
    fn arguments(&self) -> String {
        let release = &self.cluster.release;
        format!("{} -n {} -f values.yaml", release.name, release.namespace)
    }
}

/// What is printed for a distribution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Printed {
    /// What is applied or written into a file, comments first.
    pub text: String,
    /// Comments on a text that can hold none.
    pub beside: String,
}

impl Printed {
    /// Puts comments above a text.
    fn under(comments: &[String], body: &str) -> Self {
        Self { text: commented(comments) + body, beside: String::new() }
    }
}
