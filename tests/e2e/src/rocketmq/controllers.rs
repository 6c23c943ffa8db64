//! Queries RocketMQ controllers and requests elections. Only the leader controller responds.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};
use serde::Deserialize;

use super::remoting::{Request, RequestCode, Signer};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);

/// The replica state of a broker group, according to the leader controller.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ReplicaState {
    pub master_address: Option<String>,
    /// The master epoch, which increases with each election.
    pub master_epoch: u64,
    /// The `SyncStateSet`: the master and the replicas that can be elected.
    pub in_sync_replicas: Vec<Replica>,
    not_in_sync_replicas: Vec<Replica>,
}

impl ReplicaState {
    /// Returns the address of each replica by its controller-assigned broker ID.
    pub fn addresses_by_id(&self) -> BTreeMap<u64, String> {
        let replicas = self.in_sync_replicas.iter().chain(&self.not_in_sync_replicas);
        replicas.map(|replica| (replica.broker_id, replica.broker_address.clone())).collect()
    }
}

/// A broker's ID and address, as the controller reports them.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Replica {
    broker_id: u64,
    broker_address: String,
}

/// Queries a controller for the replica state of a broker group. The state of an unknown group is empty.
/// Fails if the controller is not the leader.
pub fn replica_state(controller: SocketAddr, signer: Option<&Signer>, group: &str) -> Result<ReplicaState> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Body {
        replicas_info_table: BTreeMap<String, ReplicaState>,
    }
    let request = Request::new(RequestCode::SyncState).with_body(serde_json::to_vec(&[group])?);
    let mut body: Body = request.signed_by(signer).send(controller, REQUEST_TIMEOUT)?.body()?;
    Ok(body.replicas_info_table.remove(group).unwrap_or_default())
}

/// Makes the broker at the advertised `address` the master. That broker must be in the `SyncStateSet`.
pub fn elect_master(
    controller: SocketAddr,
    signer: Option<&Signer>,
    cluster: &str,
    group: &str,
    address: &str,
) -> Result<()> {
    let state = replica_state(controller, signer, group)?;
    let replica = state.in_sync_replicas.iter().find(|replica| replica.broker_address == address);
    let replica = replica.with_context(|| format!("{address} is not in sync: {state:?}"))?;
    let now = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?.as_millis();
    let request = Request::new(RequestCode::ElectMaster)
        .with_field("clusterName", cluster)
        .with_field("brokerName", group)
        .with_field("brokerId", replica.broker_id)
        .with_field("designateElect", true)
        .with_field("invokeTime", now);
    request.signed_by(signer).send(controller, REQUEST_TIMEOUT).map(drop)
}
