//! Draws a sequence of faults from a seed.
//!
//! Faults are dealt from a shuffled deck, so every pass through the deck has each kind once.

use std::fmt;
use std::ops::RangeInclusive;
use std::time::Duration;

use fastrand::Rng;

/// What happens to the victims of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// SIGKILL. The containers stay down for the fault's duration.
    Kill,
    /// SIGSTOP. A wide freeze also disconnects the Pod, like a paused virtual machine.
    Freeze,
    /// The Pod's packets are dropped. A wide cut drops those of its whole node.
    Cut,
    /// The node stops, and its disk discards unflushed writes. The Pods return with new addresses.
    PowerLoss,
    /// The broker is killed, and returns with an empty volume.
    Empty,
    /// A rolling update of the brokers, which switches forwarding on or off.
    /// The old setting applies to the stopping brokers, so rollouts alternate between the two.
    Rollout,
    /// A rolling update of the proxies.
    Replace,
    /// The proxies are scaled down to one for the fault's duration.
    ScaleDown,
}

/// The role of the victims, at the start of the episode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    Master,
    Replica,
    BothReplicas,
    /// All brokers of a group, and so every node.
    All,
    Controller,
    NameServer,
    Proxy,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Card(pub Action, pub Target);

impl fmt::Display for Card {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self(Action::Rollout, _) => out.write_str("Rollout"),
            Self(action, target) => write!(out, "{action:?} {target:?}"),
        }
    }
}

/// Returns every kind of fault. It has two rollouts, one with forwarding and one without.
pub fn full_deck() -> Vec<Card> {
    let mut deck = vec![Card(Action::Empty, Target::Replica), Card(Action::PowerLoss, Target::All)];
    deck.extend([Card(Action::Rollout, Target::Master); 2]);
    deck.extend([Card(Action::Replace, Target::Proxy), Card(Action::ScaleDown, Target::Proxy)]);
    let brokers = [Target::Master, Target::Replica, Target::BothReplicas];
    for action in [Action::Kill, Action::Freeze, Action::Cut, Action::PowerLoss] {
        for target in brokers.into_iter().chain([Target::Controller, Target::NameServer, Target::Proxy]) {
            deck.push(Card(action, target));
        }
    }
    deck
}

/// A fault with its random parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    pub card: Card,
    /// The time from the start of the episode.
    pub start: Duration,
    pub duration: Duration,
    /// See [`Action::Freeze`] and [`Action::Cut`].
    pub is_wide: bool,
    /// Selects a broker group, and one of the Pods that have the target's role.
    pub choice: usize,
}

impl Fault {
    /// Returns a narrow fault with fixed parameters, in seconds.
    pub const fn fixed(card: Card, start: u64, duration: u64) -> Self {
        let (start, duration) = (Duration::from_secs(start), Duration::from_secs(duration));
        Self { card, start, duration, is_wide: false, choice: 0 }
    }

    fn draw(card: Card, start: Duration, random: &mut Rng) -> Self {
        let seconds = match card {
            // Long enough for retries and invisible times to expire while the master is alone.
            Card(Action::Kill, Target::BothReplicas) => 30..=45,
            Card(Action::Kill | Action::Empty, _) => 0..=20,
            // The coordinators elect after 5 s, and the controllers after 10 s.
            Card(Action::Freeze | Action::Cut, _) => 3..=20,
            Card(Action::PowerLoss, _) => 15..=30,
            Card(Action::Rollout | Action::Replace, _) => 0..=0,
            // The removed proxy stops after its preStop delay of 5 s.
            Card(Action::ScaleDown, _) => 10..=20,
        };
        Self { card, start, duration: draw_time(seconds, random), is_wide: random.bool(), choice: random.usize(..12) }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_wide = self.is_wide && matches!(self.card.0, Action::Freeze | Action::Cut);
        write!(out, "{}{}", self.card, if is_wide { " (wide)" } else { "" })
    }
}

fn draw_time(seconds: RangeInclusive<u64>, random: &mut Rng) -> Duration {
    Duration::from_millis(random.u64(seconds.start() * 1000..=seconds.end() * 1000))
}

/// Shuffles a deck into episodes of one fault, or of two that overlap. The cluster recovers after each episode.
pub fn deal(deck: &[Card], random: &mut Rng) -> Vec<Vec<Fault>> {
    let mut cards = deck.to_vec();
    random.shuffle(&mut cards);
    let mut episodes = Vec::new();
    while let Some(card) = cards.pop() {
        let first = Fault::draw(card, Duration::ZERO, random);
        let mut episode = vec![first];
        let overlaps = episodes.len() % 3 != 2;
        if let Some(second) = cards.pop_if(|second| overlaps && second.0 != Action::Rollout) {
            let latest = if card.0 == Action::Rollout { 30 } else { first.duration.as_secs().max(1) };
            episode.push(Fault::draw(second, draw_time(1..=latest, random), random));
        }
        episodes.push(episode);
    }
    episodes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_decides_the_order_and_every_card_is_dealt_once() {
        let dealt = |seed| deal(&full_deck(), &mut Rng::with_seed(seed));
        assert_eq!(dealt(1), dealt(1));
        assert_ne!(dealt(1), dealt(2));
        let mut expected = full_deck();
        expected.sort_unstable();
        for seed in 0..100 {
            let episodes = dealt(seed);
            let mut cards: Vec<Card> = episodes.iter().flatten().map(|fault| fault.card).collect();
            cards.sort_unstable();
            assert_eq!(cards, expected);
            assert!([1, 2].iter().all(|size| episodes.iter().any(|episode| episode.len() == *size)));
        }
    }
}
