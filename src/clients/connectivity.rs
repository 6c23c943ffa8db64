//! Whether clients can connect: the addresses of a cluster, and everything in its manifests that blocks a connection.

use serde::Serialize;

use crate::cluster::reach::{Access, Position, Reach, Verdict};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;

pub(crate) const POSITIONS: [Position; 4] =
    [Position::SameNamespace, Position::OtherNamespace, Position::OtherCluster, Position::Outside];

/// An answer names at most this many objects.
const MAX_OBJECTS: usize = 5;

/// The addresses of a cluster, checked against its Services and NetworkPolicies.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Connectivity {
    /// The addresses.
    pub access: Access,
    /// The obstacles for each position, in the order of [`POSITIONS`].
    pub(crate) obstacles: [Obstacles; 4],
    pub(crate) assumptions: Assumptions,
}

/// Warnings about what a client program needs and the input does not show.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assumptions {
    /// The namespace and the cluster domain, which only clients in the Kubernetes cluster use.
    pub(crate) dns: Diagnostics,
    /// ACL and TLS.
    pub(crate) security: Diagnostics,
}

/// Whether a client at one position can connect, and what it needs.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Answer {
    /// The verdict and the addresses.
    #[serde(flatten)]
    pub reach: Reach,
    /// The only clients that can connect; empty unless the input restricts them. The verdict is then unsure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) only_from: Vec<AllowedSource>,
    /// The objects that the reason refers to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) objects: Vec<String>,
    /// True if the reason applies to only some Pods.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_partial: bool,
    /// The reason or remedy that an obstacle has replaced, if clients still need to know it.
    #[serde(skip)]
    pub(crate) context: Option<Localized>,
}

/// Clients that a NetworkPolicy or a load balancer admits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub(crate) enum AllowedSource {
    Cidr {
        cidr: String,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        except: Vec<String>,
    },
    /// Label selectors, in the syntax of `kubectl`.
    Pods {
        #[serde(rename = "namespaceSelector", skip_serializing_if = "Option::is_none")]
        namespaces: Option<String>,
        #[serde(rename = "podSelector", skip_serializing_if = "Option::is_none")]
        pods: Option<String>,
    },
}

/// The worst obstacle on each route from one position.
#[derive(Clone, Debug)]
pub(crate) struct Obstacles {
    /// To name servers and brokers.
    pub(crate) brokers: Option<Obstacle>,
    /// Through the remoting port of proxies.
    pub(crate) remoting: Option<Obstacle>,
    /// Through the gRPC port of proxies.
    pub(crate) grpc: Option<Obstacle>,
}

#[derive(Clone, Debug)]
pub(crate) struct Obstacle {
    pub(crate) effect: Effect,
    pub(crate) reason: Reason,
    pub(crate) objects: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    OnlyFrom(Vec<AllowedSource>),
    Unknown,
    /// Some Pods of a role are unreachable.
    BlocksSome,
    Blocks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reason {
    pub(crate) text: Localized,
    pub(crate) remedy: Option<Localized>,
}

impl Obstacle {
    /// Returns the worse of two obstacles on one route, or the first if they are equally bad.
    pub(crate) fn and(self, other: Self) -> Self {
        let rank = |effect: &Effect| match effect {
            Effect::OnlyFrom(_) => 0,
            Effect::Unknown => 1,
            Effect::BlocksSome => 2,
            Effect::Blocks => 3,
        };
        let (mut worse, lesser) = if rank(&other.effect) > rank(&self.effect) { (other, self) } else { (self, other) };
        let is_same = worse.reason == lesser.reason && rank(&worse.effect) == rank(&lesser.effect);
        // The intersection of two different restrictions is not computed.
        if matches!(worse.effect, Effect::OnlyFrom(_)) && worse.effect != lesser.effect {
            worse.effect = Effect::Unknown;
        }
        for object in lesser.objects.into_iter().filter(|_| is_same) {
            if worse.objects.len() < MAX_OBJECTS && !worse.objects.contains(&object) {
                worse.objects.push(object);
            }
        }
        worse
    }
}

impl Connectivity {
    /// Returns the answer for a remoting client: it connects to brokers, or to proxies if that works better.
    pub fn answer(&self, position: Position) -> Answer {
        let grpc = self.by_grpc(position).reach.connections.pop();
        let brokers = self.by_brokers(position);
        let proxy = self.access.reach_by_proxy(position).map(|reach| {
            let context = Localized(reach.reason, reach.reason_zh);
            let answer = Answer::new(reach, self.obstacles_at(position).remoting.as_ref());
            Answer { context: answer.reach.is_unsure.then_some(context), ..answer }
        });
        let is_better = |proxy: &Answer| match (brokers.reach.verdict, proxy.reach.verdict) {
            (_, Verdict::Fails) => false,
            (Verdict::Fails, _) => true,
            // Without the addresses of brokers, only those of proxies can be given to external clients.
            _ if !position.is_in_cluster() && self.access.reach_brokers(position).is_unsure => true,
            _ => brokers.reach.is_unsure && !proxy.reach.is_unsure,
        };
        let mut answer = proxy.filter(is_better).unwrap_or(brokers);
        answer.reach.grpc = grpc;
        answer
    }

    pub(crate) fn by_brokers(&self, position: Position) -> Answer {
        Answer::new(self.access.reach_brokers(position), self.obstacles_at(position).brokers.as_ref())
    }

    pub(crate) fn by_grpc(&self, position: Position) -> Answer {
        Answer::new(self.access.reach_by_grpc(position), self.obstacles_at(position).grpc.as_ref())
    }

    fn obstacles_at(&self, position: Position) -> &Obstacles {
        let [same_namespace, other_namespace, other_cluster, outside] = &self.obstacles;
        match position {
            Position::SameNamespace => same_namespace,
            Position::OtherNamespace => other_namespace,
            Position::OtherCluster => other_cluster,
            Position::Outside => outside,
        }
    }
}

impl Answer {
    fn new(reach: Reach, obstacle: Option<&Obstacle>) -> Self {
        let mut answer = Self { reach, only_from: Vec::new(), objects: Vec::new(), is_partial: false, context: None };
        let Some(Obstacle { effect, reason, objects }) = obstacle else { return answer };
        let reach = &mut answer.reach;
        match effect {
            Effect::Blocks => {
                (reach.verdict, reach.is_unsure, reach.remedy, reach.remedy_zh) = (Verdict::Fails, false, None, None);
                (reach.name_servers, reach.names, reach.connections) = (Vec::new(), Vec::new(), Vec::new());
            }
            _ if reach.verdict == Verdict::Fails => return answer,
            _ => reach.is_unsure = true,
        }
        (reach.reason, reach.reason_zh) = (reason.text.0, reason.text.1);
        answer.context = reach.remedy.zip(reach.remedy_zh).map(|(english, chinese)| Localized(english, chinese));
        if let Some(Localized(english, chinese)) = reason.remedy.or_else(|| answer.context.take()) {
            (reach.remedy, reach.remedy_zh) = (Some(english), Some(chinese));
        }
        if let Effect::OnlyFrom(sources) = effect {
            answer.only_from.clone_from(sources);
            answer.only_from.dedup();
        }
        Self { objects: objects.clone(), is_partial: *effect == Effect::BlocksSome, ..answer }
    }
}
