//! Defines the evidence that identifies a container as a RocketMQ component, and how much evidence is required.
//!
//! - Strong evidence is enough alone: a command that starts the program, a single-role image, or a resource of the
//!   RocketMQ operator.
//! - Medium evidence needs a second piece. The RocketMQ image contains every server, and any container can mount a
//!   config file.
//! - Weak evidence is never enough alone. Clients set `NAMESRV_ADDR` too, and any application can use a port or a name.

mod in_container;

pub(super) use in_container::collect_from_container;

use crate::cluster::Role;
use crate::diagnostic::Message;
use crate::diagnostic::source::Location;
use crate::macros::string_enum;

string_enum! {
    /// The kind of a piece of evidence.
    EvidenceKind {
        /// The object is a custom resource of the RocketMQ operator.
        Resource = "resource",
        /// The command starts a RocketMQ program.
        Command = "command",
        /// The image has a RocketMQ name.
        Image = "image",
        /// A mounted config file.
        Config = "config",
        /// An argument or a variable for the entrypoint of the image.
        Entrypoint = "entrypoint",
        /// A container port that RocketMQ uses by default.
        Port = "port",
        /// An environment variable that RocketMQ reads.
        Variable = "variable",
        /// A container or workload name that suggests a role.
        Name = "name",
    }
}

/// The strength of a piece of evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// Never identifies a component without stronger evidence.
    Weak = 1,
    /// Medium strength: identifies a component together with a second piece of evidence.
    Middling = 2,
    /// Identifies a component without further evidence.
    Strong = 3,
}

/// One piece of evidence, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Evidence {
    /// The kind of evidence, such as a command or an image.
    pub(crate) sign: EvidenceKind,
    /// The strength of the evidence.
    pub(crate) weight: Weight,
    /// The role that the evidence suggests; `None` if it suggests only RocketMQ in general.
    pub(crate) role: Option<Role>,
    /// A description for use in a longer message, such as ``its command runs `mqbroker` ``.
    pub(crate) text: Message,
    /// The location of the manifest field that provides the evidence.
    pub(crate) location: Option<Location>,
}

/// The classification of a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// The container runs these roles. There are several only if its command starts several programs, or if it has the
    /// ports of both a name server and a broker.
    Roles(Vec<Role>),
    /// The container runs RocketMQ, but the evidence does not determine its role.
    Unsure,
    /// The container is unrelated to RocketMQ, as far as the evidence shows.
    Stranger,
}

/// Classifies a container by its evidence. Strong evidence decides alone. Medium (`Middling`) evidence needs a second
/// piece that supports the same role. Weak evidence alone never identifies a role.
pub(crate) fn weigh(evidence: &[Evidence]) -> Verdict {
    let strong = evidence.iter().filter(|item| item.weight == Weight::Strong).filter_map(|item| item.role);
    let mut strong_roles: Vec<Role> = Vec::new();
    for role in strong {
        if !strong_roles.contains(&role) {
            strong_roles.push(role);
        }
    }
    if !strong_roles.is_empty() {
        return Verdict::Roles(strong_roles);
    }
    if !evidence.iter().any(|item| item.weight == Weight::Middling) {
        return if has_port_and_name_of_server(evidence) { Verdict::Unsure } else { Verdict::Stranger };
    }
    let support_count =
        |role| evidence.iter().filter(|item| item.role.is_none_or(|suggested| suggested == role)).count();
    match best_supported_role(evidence) {
        Some(role) if support_count(role) > 1 => Verdict::Roles(vec![role]),
        None if is_all_in_one(evidence) => Verdict::Roles(vec![Role::NameServer, Role::Broker]),
        _ => Verdict::Unsure,
    }
}

/// Returns true if a port and a name both suggest a name server, or both a broker. Other roles have common ports.
pub(super) fn has_port_and_name_of_server(evidence: &[Evidence]) -> bool {
    [Role::NameServer, Role::Broker].into_iter().any(|role| {
        [EvidenceKind::Port, EvidenceKind::Name]
            .iter()
            .all(|kind| evidence.iter().any(|item| item.sign == *kind && item.role == Some(role)))
    })
}

/// Returns true if ports are the only evidence for a role, and there are both name server and broker ports.
fn is_all_in_one(evidence: &[Evidence]) -> bool {
    let mut kinds_with_role = evidence.iter().filter(|item| item.role.is_some()).map(|item| item.sign);
    let suggests = |role| evidence.iter().any(|item| item.role == Some(role));
    kinds_with_role.all(|kind| kind == EvidenceKind::Port) && suggests(Role::NameServer) && suggests(Role::Broker)
}

/// Returns the role whose evidence has the highest total weight; `None` on a tie. (`sign` is the kind of evidence.)
fn best_supported_role(evidence: &[Evidence]) -> Option<Role> {
    // Ignore config evidence that suggests more than one role: charts often mount one ConfigMap with the config files
    // of all roles.
    let is_shared = evidence.iter().filter(|item| item.sign == EvidenceKind::Config).count() > 1;
    let relevant = || evidence.iter().filter(|item| !is_shared || item.sign != EvidenceKind::Config);
    let score = |role| relevant().filter(|item| item.role == Some(role)).map(|item| item.weight as u32).sum::<u32>();
    let highest = Role::ALL.iter().copied().map(score).max()?;
    let mut best_roles = Role::ALL.iter().copied().filter(|role| score(*role) == highest);
    let best_role = best_roles.next()?;
    let is_tied = best_roles.next().is_some();
    (!is_tied).then_some(best_role)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn test_evidence(weight: Weight, role: Option<Role>) -> Evidence {
        Evidence { sign: EvidenceKind::Name, weight, role, text: Message::default(), location: None }
    }

    #[test]
    fn verdict_needs_strong_evidence_or_supported_medium_evidence() {
        use Weight::{Middling, Strong, Weak};
        let (broker, proxy) = (Some(Role::Broker), Some(Role::Proxy));
        let roles = |roles: &[Role]| Verdict::Roles(roles.to_vec());
        // Each piece of evidence has a weight (`Middling` is medium) and the role that it suggests, if any.
        // `Stranger` means unrelated to RocketMQ, and `Unsure` means RocketMQ with an undetermined role.
        for (pieces, want) in [
            (&[][..], Verdict::Stranger),
            (&[(Weak, broker), (Weak, broker), (Weak, broker), (Weak, None)], Verdict::Stranger),
            (&[(Middling, None)], Verdict::Unsure),
            (&[(Middling, broker)], Verdict::Unsure),
            (&[(Middling, None), (Weak, None)], Verdict::Unsure),
            (&[(Middling, broker), (Weak, proxy)], Verdict::Unsure),
            (&[(Middling, None), (Weak, broker)], roles(&[Role::Broker])),
            (&[(Middling, None), (Weak, broker), (Weak, proxy)], Verdict::Unsure),
            (&[(Middling, None), (Weak, broker), (Weak, broker), (Weak, proxy)], roles(&[Role::Broker])),
            (&[(Middling, None), (Middling, proxy), (Weak, broker)], roles(&[Role::Proxy])),
            (&[(Strong, broker), (Middling, proxy), (Weak, proxy)], roles(&[Role::Broker])),
            (&[(Strong, proxy), (Strong, broker), (Strong, proxy)], roles(&[Role::Proxy, Role::Broker])),
        ] {
            let evidence: Vec<Evidence> = pieces.iter().map(|(weight, role)| test_evidence(*weight, *role)).collect();
            assert_eq!(weigh(&evidence), want, "{pieces:?}");
        }
    }
}
