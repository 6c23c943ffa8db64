//! Simulates kube-proxy and the CNI plugin: syncs nftables rules with the Services and NetworkPolicies.

use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;

use anyhow::{Context, Result, bail};
use serde_json::Value;

use super::backends;
use super::kernel::run_nft;
use super::objects::{self, Node};
use super::policies;
use super::ruleset::Ruleset;
use crate::control_plane::client::{Client, WatchEvent};

/// The API versions and kinds to watch, in the order in which `ServiceProxy::sync` takes their objects.
const WATCHED_KINDS: [(&str, &str); 5] = [
    ("v1", "Service"),
    ("discovery.k8s.io/v1", "EndpointSlice"),
    ("v1", "Node"),
    ("networking.k8s.io/v1", "NetworkPolicy"),
    ("v1", "Pod"),
];

/// Maintains the nftables rules for Services and NetworkPolicies.
#[derive(Debug, Default)]
pub struct ServiceProxy {
    /// The rules that are currently installed, or `None` before the first sync.
    applied: Option<Ruleset>,
}

impl ServiceProxy {
    /// Updates the nftables rules from these Kubernetes objects. Returns true if the rules changed.
    pub fn sync(&mut self, [services, slices, nodes, policies, pods]: &[Vec<Value>; 5]) -> Result<bool> {
        let nodes = nodes.iter().filter_map(|node| Node::parse(node).transpose()).collect::<Result<Vec<_>>>()?;
        let ports = backends::service_ports(services, slices)?;
        let desired = Ruleset::new(&ports, &nodes).with_chains(policies::nft_chains(policies, pods)?);
        if self.applied.as_ref() == Some(&desired) {
            return Ok(false);
        }
        run_nft(&desired.to_nft_transaction(self.applied.as_ref()))
            .context("nft does not take the rules for Services")?;
        self.applied = Some(desired);
        Ok(true)
    }

    /// Starts threads that watch the API server and keep the nftables rules in sync, until the API server stops.
    pub fn start(self, client: &Client) -> ProxyHandle {
        let handle = ProxyHandle::default();
        let (sender, receiver) = channel();
        for kind in WATCHED_KINDS {
            let (client, sender, watch_handle) = (client.clone(), sender.clone(), handle.clone());
            thread::spawn(move || watch_handle.record_failure(watch(&client, kind, &sender)));
        }
        let sync_handle = handle.clone();
        thread::spawn(move || sync_handle.record_failure(self.process_updates(&receiver)));
        handle
    }

    /// Applies updates to an object cache and syncs the nftables rules, until the channel closes.
    fn process_updates(mut self, updates: &Receiver<KindUpdate>) -> Result<()> {
        let mut cache: BTreeMap<&'static str, BTreeMap<String, Value>> = BTreeMap::new();
        while let Ok(first) = updates.recv() {
            // Batch all pending updates into one transaction.
            for (kind, update) in std::iter::once(first).chain(updates.try_iter()) {
                apply_update(cache.entry(kind).or_default(), update);
            }
            let objects_by_kind: [Vec<Value>; 5] = WATCHED_KINDS.map(|(_api_version, kind)| match cache.get(kind) {
                Some(cached) => cached.values().cloned().collect(),
                None => Vec::new(),
            });
            self.sync(&objects_by_kind)?;
        }
        Ok(())
    }
}

/// A Kubernetes kind, and an update to the cached objects of that kind.
type KindUpdate = (&'static str, Update);

/// A change to the cached objects of one Kubernetes kind.
enum Update {
    /// The complete list of objects.
    Relist(Vec<Value>),
    /// A watch event for one object.
    Event(WatchEvent),
}

/// Applies an update to the cached objects of one kind, which are keyed by `namespace/name`.
fn apply_update(cache: &mut BTreeMap<String, Value>, update: Update) {
    match update {
        Update::Relist(list) => {
            *cache = list.into_iter().map(|object| (objects::namespaced_name(&object), object)).collect();
        }
        Update::Event(WatchEvent { kind: event_type, object }) if event_type == "DELETED" => {
            cache.remove(&objects::namespaced_name(&object));
        }
        Update::Event(WatchEvent { object, .. }) => {
            cache.insert(objects::namespaced_name(&object), object);
        }
    }
}

/// Watches one kind, and sends its changes to `updates` until the receiver is dropped. Restarts a broken watch.
fn watch(client: &Client, (api_version, kind): (&str, &'static str), updates: &Sender<KindUpdate>) -> Result<()> {
    loop {
        // List all objects before each watch, because deletions between two watches produce no event.
        let list = client.list(api_version, kind, None);
        let list = list.with_context(|| format!("the rules for Services are old: no list of {kind}"))?;
        if updates.send((kind, Update::Relist(list))).is_err() {
            return Ok(());
        }
        // Ignore watch errors: if the problem persists, the next list request reports it.
        let _ = client.watch(api_version, kind, &mut |event| updates.send((kind, Update::Event(event))).is_ok());
    }
}

/// Reports whether the running kube-proxy simulation has failed.
#[derive(Clone, Debug, Default)]
pub struct ProxyHandle {
    failure: Arc<Mutex<Option<String>>>,
}

impl ProxyHandle {
    /// Fails with the reason if the proxy has stopped syncing the rules.
    pub fn ensure_running(&self) -> Result<()> {
        match self.failure.lock().ok().and_then(|failure| failure.clone()) {
            Some(failure) => bail!("{failure}"),
            None => Ok(()),
        }
    }

    /// Stores the error of `result`, if any. Only the first error is kept, because it causes the later ones.
    fn record_failure(&self, result: Result<()>) {
        if let (Err(error), Ok(mut failure)) = (result, self.failure.lock()) {
            failure.get_or_insert_with(|| format!("{error:#}"));
        }
    }
}
