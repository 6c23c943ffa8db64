//! Finds the NetworkPolicies of the namespace that `rmq`'s default policies would widen.

use std::collections::BTreeSet;

use super::{Differences, is_for_clients, object_label};
use crate::access::AccessModel;
use crate::cluster::Role;
use crate::connectivity::{Endpoint, Source, Sources, is_network_policy};
use crate::diagnostic::msg;
use crate::plan::comparison::Comparison;
use crate::plan::{Effect, Severity};
use crate::yaml::{self, Node};

/// `documents` are those of the new side, followed by the live policies of others.
pub(super) fn assess(
    comparison: &Comparison<'_>,
    [old, new]: [&[Endpoint<'_>]; 2],
    documents: &[Node],
    differences: &mut Differences,
) {
    if comparison.old.status.other_policies.is_empty() {
        return;
    }
    let mut without_own = documents.to_vec();
    for (document, object) in without_own.iter_mut().zip(&comparison.new.objects) {
        if is_network_policy(&object.identity) {
            *document = Node::generated(yaml::Value::Null);
        }
    }
    let model = AccessModel::new(&comparison.new.inventory, &without_own);

    let (mut objects, mut clients) = (BTreeSet::new(), BTreeSet::new());
    let endpoints = model.endpoints();
    for (restricted, open) in endpoints.iter().zip(new).filter(|(_, new)| is_open(new)) {
        let namespace = open.namespace().unwrap_or_default();
        for sources in client_sources(restricted).filter(|sources| !is_everyone(sources)) {
            objects.insert(object_label(&open.workload.identity));
            clients.extend(sources.entries().iter().map(|source| source.to_client_entry(namespace)));
            // An empty list admits every source.
            if sources.entries().is_empty() {
                clients.insert(Source::Pods(None, None).to_client_entry(namespace));
            }
        }
    }

    let severity = if old.iter().any(is_open) { Severity::Orphaned } else { Severity::Outage };
    let message = msg!("The namespace's NetworkPolicies restrict these servers, but the new ones admit every source");
    let help = match clients.into_iter().collect::<Option<Vec<_>>>() {
        Some(entries) => msg!(
            "Set `networkPolicy.clients: [{}]`, and add your other clients. Or set `networkPolicy.enabled: false`",
            entries.join(", ")
        ),
        None => msg!("List your clients in `networkPolicy.clients`, or set `networkPolicy.enabled: false`"),
    };
    let effect = Effect::new(severity, message).help(help).named("network/open");
    for object in objects {
        differences.note(&object, String::new(), effect.clone().into());
    }
}

fn client_sources<'e, 'a>(endpoint: &'e Endpoint<'a>) -> impl Iterator<Item = &'e Sources<'a>> {
    let serves_clients = matches!(endpoint.role, Role::NameServer | Role::Broker | Role::Proxy);
    let ports = endpoint.ports.iter().filter(move |port| serves_clients && is_for_clients(port.listener));
    ports.filter_map(|port| port.sources.as_ref())
}

fn is_everyone(sources: &Sources<'_>) -> bool {
    matches!(sources.entries()[..], [Source::Any])
}

fn is_open(endpoint: &Endpoint<'_>) -> bool {
    client_sources(endpoint).any(is_everyone)
}
