//! The peer lists of DLedger brokers and of controllers.

use crate::analysis::lint::settings::{ServerConfig, has_placeholder};
use crate::cluster::{ConfigEntry, Role};

/// Pairs of config keys, one pair for brokers and one for controllers: the server's own Raft ID, and its peer list.
const PEER_KEYS: [(&str, &str); 2] =
    [("dLegerSelfId", "dLegerPeers"), ("controllerDLegerSelfId", "controllerDLegerPeers")];

/// For a Raft peer, returns the name of the key that holds its own ID, and the config entry that lists all peers.
pub(crate) fn peer_list(config: &ServerConfig) -> Option<(&'static str, &ConfigEntry)> {
    let [broker_keys, controller_keys] = PEER_KEYS;
    let (id_key, key) = match config.role {
        Role::Broker if config.is_on("enableDLegerCommitLog") => broker_keys,
        Role::Controller => controller_keys,
        _ if config.is_on("enableControllerInNamesrv") => controller_keys,
        _ => return None,
    };
    Some((id_key, config.get(key).filter(|peers| !has_placeholder(&peers.value))?))
}

/// Returns the ID and address of each peer.
pub(crate) fn split_peers(peers: &ConfigEntry) -> impl Iterator<Item = (&str, &str)> {
    peers.value.split(';').filter_map(|peer| peer.trim().split_once('-'))
}
