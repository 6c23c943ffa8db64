//! What clients have to change.

use std::collections::BTreeSet;

use super::change::Change;
use super::kubernetes::called;
use super::side::{Comparison, Pair, Side};
use super::{Effect, Severity};
use crate::cluster::Role;
use crate::early_return::only_if;
use crate::foreign::{Image, Part, Workload};
use crate::rocketmq::Version;

/// Returns the addresses at which clients find name servers and proxies, each with its Service.
fn addresses(side: &Side<'_>) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    for part in side.found.parts.iter().filter(|part| matches!(part.role, Role::NameServer | Role::Proxy)) {
        let Some(workload) = side.found.workload(part) else { continue };
        for service in side.found.services_of(workload) {
            let name = &service.identity.name;
            for port in &service.ports {
                let pods = if service.is_headless && workload.is_stateful() { workload.pods() } else { 0 };
                addresses.extend((0..pods).map(|pod| format!("{}.{name}:{}", workload.pod_name(pod), port.port)));
                addresses.extend((pods == 0).then(|| format!("{name}:{}", port.port)));
                let node = if service.is_outside() { port.node_port.as_ref() } else { None };
                addresses.extend(node.map(|node| format!("port {} of each node", node.value)));
            }
        }
    }
    addresses
}

fn asks_for_accounts(side: &Side<'_>, part: &Part) -> bool {
    let Some(settings) = side.settings(part) else { return false };
    let is_read = part.image().and_then(Image::version).is_none_or(Version::reads_acl_file);
    settings.is_on("authenticationEnabled") || (is_read && settings.is_on("aclEnable"))
}

/// A Service selects by new labels, but Kubernetes refuses to give these labels to its Pods.
fn selects_nothing(sides: &Comparison<'_>, pair: &Pair<'_>) -> Option<Effect> {
    let (before, after) = (sides.old.found.service_at(&pair.old.place)?, sides.new.found.service_at(&pair.new.place)?);
    let is_refused = |(old, _, own): &(&Workload, &Workload, &Pair<'_>)| {
        let is_fixed = own.changes.iter().any(|change| change.path.starts_with("spec.selector"));
        before.selects(old) && !after.selects(old) && is_fixed
    };
    only_if(before.selector != after.selector)?;
    sides.workloads().find(is_refused)?;
    let message =
        "Nobody gets through to these Services: they look for labels that Kubernetes refuses to the Pods behind them";
    let help = "leave the selectors as they are, and write new labels beside the old ones";
    Some(Effect::new(Severity::Unread, message, called(&pair.new.identity)).help(help))
}

/// Returns what clients have to be told.
pub(super) fn effects(sides: &Comparison<'_>) -> Vec<Effect> {
    let mut effects = Vec::new();
    let (old, new) = (addresses(sides.old), addresses(sides.new));
    let closed: Vec<String> = old.difference(&new).cloned().collect();
    if !closed.is_empty() && !new.is_empty() {
        let message = "Clients that use these addresses must change: nobody answers there any more";
        let effect = Effect::new(Severity::Clients, message, "").help("`rmq addresses` lists the new ones");
        effects.push(Effect { objects: closed, ..effect });
    }
    effects.extend(sides.both.iter().filter_map(|pair| selects_nothing(sides, pair)));
    let asks = |side: &Side<'_>| {
        let mut brokers = side.found.parts.iter().filter(|part| part.role == Role::Broker);
        brokers.any(|part| asks_for_accounts(side, part))
    };
    let brokers = || {
        let mut own = sides.new.found.parts.iter().filter(|part| part.role == Role::Broker);
        own.find_map(|part| Some(called(&sides.new.found.workload(part)?.identity))).unwrap_or_default()
    };
    if asks(sides.new) && !asks(sides.old) {
        let message = "Clients without an account can no longer send or receive";
        effects.push(Effect::new(Severity::Stop, message, brokers()).guide("renew.md"));
    }
    if asks(sides.old) && !asks(sides.new) {
        let message = "Everybody can send and read messages, without an account";
        let help = "set `authenticationEnabled=true` and `authorizationEnabled=true`, with their providers";
        effects.push(Effect::new(Severity::Stop, message, brokers()).help(help));
    }
    let enforces_tls =
        |change: &Change| change.new.as_ref().is_some_and(|new| new.contains("tls.server.mode=enforcing"));
    if sides.both.iter().flat_map(|pair| &pair.changes).any(enforces_tls) {
        let message = "Clients that do not speak TLS can no longer send or receive";
        let help = "to switch without an interruption, set `tls.mode` to `offered` first, then to `preferred`, and then take it out";
        effects.push(Effect::new(Severity::Stop, message, brokers()).help(help));
    }
    effects
}
