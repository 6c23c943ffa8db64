//! Assesses who may use the ports that have no ACL: those of name servers, controllers and replication.

use super::comparison::ObjectPair;
use super::diff::Change;
use super::verdict::{Verdict, harmful, reported_elsewhere_if};
use super::{Effect, Severity};
use crate::cluster::Role;
use crate::cluster::access_control::{
    ADMINISTRATOR_DIR, ADMINISTRATOR_VOLUME, CLUSTER_OPTION, FIRST_BROKERS_OPTION, GUESTS_OPTION, MEMBERS_OPTION,
    NAME_SERVERS_OPTION,
};
use crate::diagnostic::msg;

/// Assesses a changed field in the Pod spec of a server; `None` if it does not concern these ports.
pub(super) fn assess_pod_field(pair: &ObjectPair<'_>, path: &[&str], change: &Change<'_>) -> Option<Verdict> {
    if !pair.is_rendered_by_rmq() {
        return None;
    }
    let [was_closed, is_closed] = [&pair.old, &pair.new].map(|it| it.object.mentions(MEMBERS_OPTION));
    let is_switched = was_closed != is_closed;
    Some(match path {
        ["containers", _, "args", MEMBERS_OPTION] if is_switched => assess_switch(pair, change),
        // A new cluster name or broker port is assessed in the brokers' config.
        ["containers", _, "args", CLUSTER_OPTION | FIRST_BROKERS_OPTION] => Verdict::Covered,
        ["containers", _, "args", MEMBERS_OPTION | NAME_SERVERS_OPTION] if changes_only_domain(change) => {
            Verdict::Covered
        }
        ["containers", _, "args", GUESTS_OPTION] if !is_switched => assess_guests(change),
        ["containers", _, "args", GUESTS_OPTION | NAME_SERVERS_OPTION]
        | ["containers", _, "volumeMounts", ADMINISTRATOR_DIR] => reported_elsewhere_if(is_switched),
        ["volumes", name] if name.starts_with(ADMINISTRATOR_VOLUME) => reported_elsewhere_if(is_switched),
        ["volumes", name, "secret", "secretName"] if name.starts_with(ADMINISTRATOR_VOLUME) => {
            Verdict::Harmless("the cluster's own Pods need no signature")
        }
        _ => return None,
    })
}

fn assess_switch(pair: &ObjectPair<'_>, change: &Change<'_>) -> Verdict {
    if change.is_removal() && pair.new.component(Role::Broker).is_some() && pair.new.side.mentions(MEMBERS_OPTION) {
        return harmful(Severity::Outage, msg!("Any Pod can now replicate the brokers' logs"));
    }
    if change.is_removal() {
        let message = msg!("Any Pod can now change routes, start elections and copy the brokers' logs");
        return harmful(Severity::Outage, message);
    }
    let service = change.new.as_str().and_then(|option| option.split_once('=')?.1.split('.').next());
    if !service.is_some_and(|name| pair.new.side.has_object("Service", name)) {
        return harmful(
            Severity::Outage,
            msg!("The servers reject each other without the Service that lists their Pods"),
        );
    }
    if pair.new.component(Role::NameServer).is_none() {
        return Verdict::Harmless("the cluster's own Pods keep their access");
    }
    let message = msg!("Name servers now accept changes only from this cluster, its guests and its administrator");
    let help = msg!("If other clusters join these name servers, list them in `namesrv.guests`");
    Effect::new(Severity::Orphaned, message).help(help).into()
}

/// A new DNS domain is assessed in the brokers' list of name servers.
fn changes_only_domain(change: &Change<'_>) -> bool {
    let [old, new] = [change.old, change.new].map(|option| Some(option.as_str()?.split_once(".svc.")?.0));
    old.is_some() && old == new
}

fn assess_guests(change: &Change<'_>) -> Verdict {
    let [old, new] = [change.old, change.new]
        .map(|option| option.as_str().and_then(|option| option.split_once('=')).map_or("", |(_, guests)| guests));
    if old.split_terminator(',').all(|guest| new.split(',').any(|kept| kept == guest)) {
        return Verdict::Harmless("it only allows more clients");
    }
    harmful(Severity::Outage, msg!("The brokers of a removed guest can no longer register, and lose their routes"))
}
