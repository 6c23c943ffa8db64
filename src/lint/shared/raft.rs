//! The peer lists of DLedger brokers and of controllers.

use crate::cluster::{ConfigEntry, Role};
use crate::discovery::server::has_placeholder;
use crate::lint::settings::ServerConfig;

/// For a Raft peer, returns the name of the key that holds its own ID, and the config entry that lists all peers.
pub(crate) fn peer_list(config: &ServerConfig) -> Option<(&'static str, &ConfigEntry)> {
    let (id_key, peers_key) = if config.role == Role::Broker && config.is_on("enableDLegerCommitLog") {
        ("dLegerSelfId", "dLegerPeers")
    } else if config.role == Role::Controller || config.is_on("enableControllerInNamesrv") {
        ("controllerDLegerSelfId", "controllerDLegerPeers")
    } else {
        return None;
    };
    let peers = config.get(peers_key).filter(|peers| !has_placeholder(&peers.value))?;
    Some((id_key, peers))
}
