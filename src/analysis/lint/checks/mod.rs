//! What RocketMQ and Kubernetes make of a cluster: one rule, one folder.
//!
//! A folder holds the rule (`mod.rs`), what it says and why (`doc.md`, `doc.zh.md`), and values that break it and keep
//! it (`bad.yaml`, `good.yaml`), which the tests run.

mod accounts_unfit;
mod advertise_mismatch;
mod broker_name_clash;
mod broker_value_type;
mod console_without_login;
mod controller_port_open;
mod copies_missing;
mod derived_broker_key;
mod dledger_message_loss;
mod duplicate_node;
mod group_stride_too_small;
mod heap_above_limit;
mod host_alias_without_ip;
mod host_path;
mod ignored_key;
mod implausible_amount;
mod ineffective_broker_key;
mod join_unfit;
mod load_balancer_unknown;
mod log_volume_too_small;
mod memory;
mod monitoring_without_metrics;
mod name_server_single;
mod node_port_out_of_range;
mod node_port_range_changed;
mod page_cache_starved;
mod password_in_config;
mod peers_mismatch;
mod port_clash;
mod proxy_unfit;
mod raft_group_size;
mod request_above_limit;
mod shared_node;
mod standalone_copies;
mod storage_ephemeral;
mod store_too_small;
mod timer_message_loss;
mod tls_unfit;
mod too_few_nodes;
mod unknown_broker_key;
mod unpinned_address;
mod unproven_broker_key;
mod version_unfit;
mod vulnerable_version;

use crate::cluster::Cluster;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Severity};

pub(crate) use broker_value_type::{expected, misread};
pub(crate) use ignored_key::{ignored_severity, is_same_key, key_prefix, meant_key, newest_key, shown_key};
pub(crate) use password_in_config::finding as password;
pub(crate) use store_too_small::finding as small_store;
pub(crate) use unknown_broker_key::{absent, is_better_ignored};
pub(crate) use vulnerable_version::finding as vulnerable;

/// The code of a config key that nobody reads.
pub(crate) const UNKNOWN_KEY: Code = unknown_broker_key::CHECK.code;

/// The code of passwords that lie where many may read them.
pub(crate) const PASSWORD_IN_CONFIG: Code = password_in_config::CHECK.code;

/// The code of memory that a process needs and does not get.
pub(crate) const HEAP_ABOVE_LIMIT: Code = heap_above_limit::CHECK.code;

/// The code of a config key that does nothing in the mode that is chosen.
pub(crate) const INEFFECTIVE_KEY: Code = ineffective_broker_key::CHECK.code;

/// The code of members of a group that may share a node.
pub(crate) const SHARED_NODE: Code = shared_node::CHECK.code;

/// The code of a Raft group with a number of members that helps nobody.
pub(crate) const RAFT_GROUP_SIZE: Code = raft_group_size::CHECK.code;

/// The code of a dashboard that lets everybody in.
pub(crate) const CONSOLE_WITHOUT_LOGIN: Code = console_without_login::CHECK.code;

/// The code of a store that goes with its Pod.
pub(crate) const STORAGE_EPHEMERAL: Code = storage_ephemeral::CHECK.code;

/// The code of DLedger on a version that loses messages.
pub(crate) const DLEDGER_MESSAGE_LOSS: Code = dledger_message_loss::CHECK.code;

/// The code of a version whose replication is defective.
pub(crate) const VERSION_UNFIT: Code = version_unfit::CHECK.code;

/// The code of a resource request that exceeds its limit.
pub(crate) const REQUEST_ABOVE_LIMIT: Code = request_above_limit::CHECK.code;

/// The code of a broker group with too few replicas.
pub(crate) const COPIES_MISSING: Code = copies_missing::CHECK.code;

/// The code of a config value of the wrong type.
pub(crate) const BROKER_VALUE_TYPE: Code = broker_value_type::CHECK.code;

/// The code of a config key that weakens replication.
pub(crate) const UNPROVEN_KEY: Code = unproven_broker_key::CHECK.code;

/// The code of brokers that share name and id.
pub(crate) const TWINS: Code = broker_name_clash::CHECK.code;

/// The codes of node ports that the API server refuses, whoever wrote them.
pub(crate) const REFUSED_NODE_PORTS: [Code; 2] = [node_port_out_of_range::CHECK.code, port_clash::CHECK.code];

/// A rule about a cluster.
#[derive(Clone, Copy, Debug)]
pub struct Check {
    /// Its permanent code and name.
    pub code: Code,
    /// What it does.
    pub rule: Rule,
}

impl Check {
    /// Returns a rule that holds for values and for manifests of any chart.
    const fn of_model(number: u16, name: &'static str, run: fn(&Model, &mut Diagnostics)) -> Self {
        Self { code: Code { number, name }, rule: Rule::Model(run) }
    }

    /// Returns a rule for values alone, with the reason why manifests cannot be checked for it.
    const fn of_values(
        number: u16,
        name: &'static str,
        run: fn(&Cluster, &mut Diagnostics),
        why: &'static str,
    ) -> Self {
        Self { code: Code { number, name }, rule: Rule::Values(run, why) }
    }
}

/// What a rule looks at.
#[derive(Clone, Copy, Debug)]
pub enum Rule {
    /// What runs, whoever described it.
    Model(fn(&Model, &mut Diagnostics)),
    /// What only values tell; why manifests do not, as a clause.
    Values(fn(&Cluster, &mut Diagnostics), &'static str),
    /// A rule of the first kind, and a second part of it that needs the values.
    Both(fn(&Model, &mut Diagnostics), fn(&Cluster, &mut Diagnostics)),
}

/// Every rule, by code.
pub const ALL: &[&Check] = &[
    &name_server_single::CHECK,
    &join_unfit::CHECK,
    &dledger_message_loss::CHECK,
    &unknown_broker_key::CHECK,
    &broker_value_type::CHECK,
    &derived_broker_key::CHECK,
    &ineffective_broker_key::CHECK,
    &heap_above_limit::CHECK,
    &page_cache_starved::CHECK,
    &request_above_limit::CHECK,
    &shared_node::CHECK,
    &too_few_nodes::CHECK,
    &broker_name_clash::CHECK,
    &duplicate_node::CHECK,
    &implausible_amount::CHECK,
    &raft_group_size::CHECK,
    &peers_mismatch::CHECK,
    &standalone_copies::CHECK,
    &copies_missing::CHECK,
    &version_unfit::CHECK,
    &unproven_broker_key::CHECK,
    &proxy_unfit::CHECK,
    &accounts_unfit::CHECK,
    &monitoring_without_metrics::CHECK,
    &tls_unfit::CHECK,
    &unpinned_address::CHECK,
    &advertise_mismatch::CHECK,
    &node_port_out_of_range::CHECK,
    &port_clash::CHECK,
    &group_stride_too_small::CHECK,
    &node_port_range_changed::CHECK,
    &host_alias_without_ip::CHECK,
    &load_balancer_unknown::CHECK,
    &storage_ephemeral::CHECK,
    &host_path::CHECK,
    &log_volume_too_small::CHECK,
    &store_too_small::CHECK,
    &timer_message_loss::CHECK,
    &console_without_login::CHECK,
    &password_in_config::CHECK,
    &vulnerable_version::CHECK,
    &controller_port_open::CHECK,
];

/// Runs every rule on a cluster that values describe.
///
/// # Diagnostics
/// The codes of [`ALL`].
pub fn run(cluster: &Cluster) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    let model = Model::from(cluster);
    for check in ALL {
        match check.rule {
            Rule::Model(run) => run(&model, &mut diagnostics),
            Rule::Values(run, _) => run(cluster, &mut diagnostics),
            Rule::Both(run, run_more) => {
                run(&model, &mut diagnostics);
                run_more(cluster, &mut diagnostics);
            }
        }
    }
    diagnostics
}

/// Runs the rules that hold for everyone.
///
/// # Diagnostics
/// Those of [`ALL`] that do not need values.
pub fn judge(model: &Model) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for check in ALL {
        if let Rule::Model(run) | Rule::Both(run, _) = check.rule {
            run(model, &mut diagnostics);
        }
    }
    diagnostics
}

/// Returns the severity of a setup that loses messages: an error, unless the user has accepted the loss.
fn data_loss(model: &Model) -> Severity {
    if model.accepts_data_loss { Severity::Warning } else { Severity::Error }
}
