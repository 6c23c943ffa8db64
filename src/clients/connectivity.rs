//! Determines whether clients can connect, from a cluster's addresses, Services and NetworkPolicies.

use std::collections::BTreeSet;

use serde::Serialize;

use super::code::AclUsers;
use crate::cluster::reach::{Access, Position, Reach, Verdict};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;

/// Every network location that a client can connect from, nearest to the brokers first.
pub(crate) const CLIENT_POSITIONS: [Position; 4] =
    [Position::SameNamespace, Position::OtherNamespace, Position::OtherCluster, Position::Outside];

/// The maximum number of Kubernetes objects that are listed as the cause of a blocked connection.
const MAX_LISTED_OBJECTS: usize = 5;

/// The addresses of a cluster, checked against its Services and NetworkPolicies.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Connectivity {
    /// The endpoints that clients connect to.
    pub access: Access,
    /// What blocks or restricts connections from each client position, in the order of [`CLIENT_POSITIONS`].
    pub(crate) obstacles: [RouteObstacles; 4],
    pub(crate) assumptions: Assumptions,
    /// Known only from values.
    pub(crate) acl_users: Option<AclUsers>,
}

/// Warnings about settings that had to be assumed. A sample client needs these settings, but the input omits them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assumptions {
    /// Warnings about an assumed namespace or cluster domain. They affect only in-cluster clients.
    pub(crate) dns: Diagnostics,
    /// Warnings about assumed ACL and TLS settings.
    pub(crate) security: Diagnostics,
}

/// The result of a connectivity check for a client at one network position, such as another namespace.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Answer {
    /// The verdict and the addresses.
    #[serde(flatten)]
    pub reach: Reach,
    /// The client sources that a NetworkPolicy or load balancer allows; empty if there is no restriction. A restriction
    /// also marks the verdict as uncertain (`reach.is_unsure`).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) only_from: Vec<AllowedSource>,
    /// The sources that may connect to the proxies, but are not in `only_from`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) proxies_only_from: Vec<AllowedSource>,
    /// The Kubernetes objects, such as NetworkPolicies, that block or restrict the connection.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) objects: Vec<String>,
    /// True if only some of the server Pods are unreachable.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_partial: bool,
    /// An extra sentence to print. If an obstacle overwrites the reason or remedy in `reach`, this keeps the original.
    #[serde(skip)]
    pub(crate) extra_note: Option<Localized>,
}

/// A set of clients that a NetworkPolicy or a load balancer allows to connect.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub(crate) enum AllowedSource {
    Cidr {
        cidr: String,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        except: Vec<String>,
    },
    /// Pods selected by namespace labels and Pod labels. Both selectors use the syntax of `kubectl`.
    Pods {
        #[serde(rename = "namespaceSelector", skip_serializing_if = "Option::is_none")]
        namespaces: Option<String>,
        #[serde(rename = "podSelector", skip_serializing_if = "Option::is_none")]
        pods: Option<String>,
    },
}

/// The most severe obstacle, such as a NetworkPolicy, on each route from one client position to the cluster.
#[derive(Clone, Debug)]
pub(crate) struct RouteObstacles {
    /// The obstacle to direct connections to name servers and brokers.
    pub(crate) brokers: Option<Obstacle>,
    /// The obstacle to connections to the remoting port of proxies.
    pub(crate) remoting: Option<Obstacle>,
    /// The obstacle to connections to the gRPC port of proxies.
    pub(crate) grpc: Option<Obstacle>,
}

/// A Service or NetworkPolicy setting that blocks or restricts client connections.
#[derive(Clone, Debug)]
pub(crate) struct Obstacle {
    pub(crate) effect: ObstacleEffect,
    pub(crate) reason: ObstacleReason,
    /// The Kubernetes objects that cause the obstacle.
    pub(crate) objects: Vec<String>,
}

/// How an obstacle affects client connections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ObstacleEffect {
    /// Only clients from these sources can connect.
    OnlyFrom(Vec<AllowedSource>),
    /// The input does not show whether clients can connect.
    Unknown,
    /// Some Pods of a role are unreachable.
    BlocksSome,
    Blocks,
}

/// The explanation of an obstacle for the user, and how to remove the obstacle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ObstacleReason {
    pub(crate) text: Localized,
    pub(crate) remedy: Option<Localized>,
}

impl Obstacle {
    /// Returns the more severe of two obstacles on one route, or `self` if they are equally severe. If both have the
    /// same severity and reason, the result lists the objects of both, up to `MAX_LISTED_OBJECTS`.
    pub(crate) fn merge_worst(self, other: Self) -> Self {
        let rank = |effect: &ObstacleEffect| match effect {
            ObstacleEffect::OnlyFrom(_) => 0,
            ObstacleEffect::Unknown => 1,
            ObstacleEffect::BlocksSome => 2,
            ObstacleEffect::Blocks => 3,
        };
        let (mut worse, lesser) = if rank(&other.effect) > rank(&self.effect) { (other, self) } else { (self, other) };
        let has_same_cause = worse.reason == lesser.reason && rank(&worse.effect) == rank(&lesser.effect);
        // Two different source restrictions are not intersected, so their combined effect is unknown.
        if matches!(worse.effect, ObstacleEffect::OnlyFrom(_)) && worse.effect != lesser.effect {
            worse.effect = ObstacleEffect::Unknown;
        }
        for object in lesser.objects {
            if has_same_cause && worse.objects.len() < MAX_LISTED_OBJECTS && !worse.objects.contains(&object) {
                worse.objects.push(object);
            }
        }
        worse
    }
}

impl Connectivity {
    /// Returns whether a remoting client can connect: directly to brokers, or through proxies if that works better.
    ///
    /// The result also contains the address for gRPC clients, if they can connect.
    pub fn answer(&self, position: Position) -> Answer {
        let grpc_connection = self.answer_via_grpc(position).reach.connections.pop();
        let direct = self.answer_via_brokers(position);
        let via_proxy = self.access.reach_by_proxy(position).map(|reach| {
            // An obstacle replaces the reason. If the verdict is uncertain, keep the original reason as a note.
            let original_reason = Localized(reach.reason, reach.reason_zh);
            let answer = Answer::new(reach, self.obstacles_at(position).remoting.as_ref());
            Answer { extra_note: answer.reach.is_unsure.then_some(original_reason), ..answer }
        });
        let is_better = |proxy: &Answer| match (direct.reach.verdict, proxy.reach.verdict) {
            (_, Verdict::Fails) => false,
            (Verdict::Fails, _) => true,
            // If the brokers' external addresses are unknown, external clients can only be given the proxy addresses.
            _ if !position.is_in_cluster() && self.access.reach_brokers(position).is_unsure => true,
            // Otherwise, prefer the route whose verdict is certain.
            _ => direct.reach.is_unsure && !proxy.reach.is_unsure,
        };
        let mut proxy_sources = via_proxy.as_ref().map_or_default(|proxy| proxy.only_from.clone());
        let mut answer = via_proxy.filter(is_better).unwrap_or(direct);
        if !answer.only_from.is_empty() {
            let listed: BTreeSet<_> = answer.only_from.iter().collect();
            proxy_sources.retain(|source| !listed.contains(source));
            answer.proxies_only_from = proxy_sources;
        }
        answer.reach.grpc = grpc_connection;
        answer
    }

    /// Returns whether a remoting client at `position` can connect directly to the name servers and brokers.
    pub(crate) fn answer_via_brokers(&self, position: Position) -> Answer {
        Answer::new(self.access.reach_brokers(position), self.obstacles_at(position).brokers.as_ref())
    }

    /// Returns whether a gRPC client at `position` can connect to the proxies.
    pub(crate) fn answer_via_grpc(&self, position: Position) -> Answer {
        Answer::new(self.access.reach_by_grpc(position), self.obstacles_at(position).grpc.as_ref())
    }

    fn obstacles_at(&self, position: Position) -> &RouteObstacles {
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
    /// Applies an obstacle to `reach`, which was computed without Services and NetworkPolicies.
    fn new(reach: Reach, obstacle: Option<&Obstacle>) -> Self {
        let mut answer = Self {
            reach,
            only_from: Vec::new(),
            proxies_only_from: Vec::new(),
            objects: Vec::new(),
            is_partial: false,
            extra_note: None,
        };
        let Some(Obstacle { effect, reason, objects }) = obstacle else { return answer };
        let reach = &mut answer.reach;
        match effect {
            ObstacleEffect::Blocks => {
                reach.verdict = Verdict::Fails;
                reach.is_unsure = false;
                (reach.remedy, reach.remedy_zh) = (None, None);
                reach.name_servers.clear();
                reach.names.clear();
                reach.connections.clear();
            }
            // A lesser obstacle changes nothing if the connection already fails, and otherwise makes it uncertain.
            _ if reach.verdict == Verdict::Fails => return answer,
            _ => reach.is_unsure = true,
        }
        let Localized(english_reason, chinese_reason) = reason.text;
        (reach.reason, reach.reason_zh) = (english_reason, chinese_reason);
        // The obstacle's remedy, if it has one, replaces the original remedy, which then becomes the extra note.
        if let Some(Localized(english, chinese)) = reason.remedy {
            answer.extra_note = reach.remedy.zip(reach.remedy_zh).map(|(english, chinese)| Localized(english, chinese));
            (reach.remedy, reach.remedy_zh) = (Some(english), Some(chinese));
        }
        if let ObstacleEffect::OnlyFrom(sources) = effect {
            answer.only_from.clone_from(sources);
            answer.only_from.dedup();
        }
        Self { objects: objects.clone(), is_partial: *effect == ObstacleEffect::BlocksSome, ..answer }
    }
}
