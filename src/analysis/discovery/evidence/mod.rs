//! The signs by which a container is known for a part of RocketMQ, and what suffices.
//!
//! A strong sign suffices: a command that starts the program, an image that holds nothing else, a resource of the
//! RocketMQ operator.
//! A middling one needs another sign beside it: the image of RocketMQ holds every server, and a config file can be
//! mounted by anyone.
//! Weak ones do nothing alone, however many there are: clients have `NAMESRV_ADDR` too, ports and names are free to all.

mod in_container;

pub(super) use in_container::in_container;

use crate::cluster::Role;
use crate::diagnostic::Sentence;
use crate::diagnostic::source::Location;
use crate::macros::words;

words! {
    /// What tells.
    Sign {
        /// The kind of a resource of the RocketMQ operator.
        Resource = "resource",
        /// A command that starts a program.
        Command = "command",
        /// The image.
        Image = "image",
        /// A mounted config file.
        Config = "config",
        /// An argument or a variable for the entrypoint of the image.
        Entrypoint = "entrypoint",
        /// A port.
        Port = "port",
        /// An environment variable.
        Variable = "variable",
        /// A name.
        Name = "name",
    }
}

/// How much a sign weighs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// It does nothing alone.
    Weak = 1,
    /// It needs another sign beside it.
    Middling = 2,
    /// It suffices.
    Strong = 3,
}

/// One sign, with the place where it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// What tells.
    pub sign: Sign,
    /// How much it weighs.
    pub weight: Weight,
    /// The part that it speaks for; nothing when it speaks for RocketMQ only.
    pub role: Option<Role>,
    /// What was seen, as a clause: ``its command starts `mqbroker` ``.
    pub text: Sentence,
    /// Where it stands.
    pub location: Option<Location>,
}

/// What the signs of a container come to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It runs these parts: more than one only when its command starts them, or when it has the ports of both.
    Roles(Vec<Role>),
    /// It is of RocketMQ, but nothing tells which part it runs.
    Unsure,
    /// It is not known to be of RocketMQ.
    Stranger,
}

/// Weighs the signs of one container.
pub fn weigh(evidence: &[Evidence]) -> Verdict {
    let strong = evidence.iter().filter(|sign| sign.weight == Weight::Strong).filter_map(|sign| sign.role);
    let mut certain: Vec<Role> = Vec::new();
    for role in strong {
        if !certain.contains(&role) {
            certain.push(role);
        }
    }
    if !certain.is_empty() {
        return Verdict::Roles(certain);
    }
    if !evidence.iter().any(|sign| sign.weight == Weight::Middling) {
        return Verdict::Stranger;
    }
    let supports = |role| evidence.iter().filter(|sign| sign.role.is_none_or(|own| own == role)).count();
    match favourite(evidence) {
        Some(role) if supports(role) > 1 => Verdict::Roles(vec![role]),
        None if is_all_in_one(evidence) => Verdict::Roles(vec![Role::NameServer, Role::Broker]),
        _ => Verdict::Unsure,
    }
}

/// Returns true where only ports tell, and they are those of a name server and of a broker.
fn is_all_in_one(evidence: &[Evidence]) -> bool {
    let mut telling = evidence.iter().filter(|sign| sign.role.is_some());
    let has = |role| evidence.iter().any(|sign| sign.role == Some(role));
    telling.all(|sign| sign.sign == Sign::Port) && has(Role::NameServer) && has(Role::Broker)
}

/// Returns the role for which most speaks; nothing when two are equal.
fn favourite(evidence: &[Evidence]) -> Option<Role> {
    // One ConfigMap with the files of several parts is mounted by all of them.
    let is_shared = evidence.iter().filter(|sign| sign.sign == Sign::Config).count() > 1;
    let telling = || evidence.iter().filter(|sign| !is_shared || sign.sign != Sign::Config);
    let sum = |role| telling().filter(|sign| sign.role == Some(role)).map(|sign| sign.weight as u32).sum::<u32>();
    let most = Role::ALL.iter().copied().map(sum).max()?;
    let mut first = Role::ALL.iter().copied().filter(|role| sum(*role) == most);
    first.next().filter(|_| first.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sign(weight: Weight, role: Option<Role>) -> Evidence {
        Evidence { sign: Sign::Name, weight, role, text: Sentence::default(), location: None }
    }

    #[test]
    fn no_number_of_weak_signs_suffices() {
        use Weight::{Middling, Strong, Weak};
        let (broker, proxy) = (Some(Role::Broker), Some(Role::Proxy));
        let roles = |roles: &[Role]| Verdict::Roles(roles.to_vec());
        for (signs, want) in [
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
            let evidence: Vec<Evidence> = signs.iter().map(|(weight, role)| sign(*weight, *role)).collect();
            assert_eq!(weigh(&evidence), want, "{signs:?}");
        }
    }
}
