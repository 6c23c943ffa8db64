//! The list of mutants: faults that the mutation tests inject into the rendered manifests.

use anyhow::Result;
use serde_json::Value;

use super::edits;
use crate::report::assertion::Assertion;
use crate::scenario::harness::CONTROLLER_MODE_ARGS;

/// A deliberate fault to inject into the manifests, and the assertion that must detect it.
pub struct Mutant {
    pub name: &'static str,
    /// A description of the fault.
    pub description: &'static str,
    /// The assertion that must fail.
    pub assertion: Assertion,
    /// The cluster topology that is needed to expose the fault.
    pub topology: ClusterTopology,
    /// Injects the fault.
    pub edit: fn(&mut [Value]) -> Result<()>,
}

/// The topology of a test cluster. Each is based on three-nodes.yaml, with two name servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterTopology {
    /// One broker, for faults that can be detected without replication.
    SingleBroker,
    /// A group of three DLedger brokers.
    ThreeBrokers,
    /// A group of three brokers in controller mode.
    ControllerMode,
}

impl ClusterTopology {
    /// Returns the arguments for `rmq render`.
    pub fn render_arguments(self) -> Vec<&'static str> {
        let mut arguments = vec!["-f", "examples/three-nodes.yaml", "-f", "tests/e2e/values/mutant.yaml"];
        match self {
            Self::SingleBroker => arguments.extend(["--set", "broker.replicas=1"]),
            Self::ThreeBrokers => {}
            Self::ControllerMode => arguments.extend(CONTROLLER_MODE_ARGS),
        }
        arguments
    }

    /// Returns a description for progress messages.
    pub fn description(self) -> &'static str {
        match self {
            Self::SingleBroker => "one broker",
            Self::ThreeBrokers => "three brokers",
            Self::ControllerMode => "three brokers with controllers",
        }
    }
}

/// All faults to inject. For each cluster topology, the checks also run once on a fault-free cluster.
pub const MUTANTS: &[Mutant] = &[
    Mutant {
        name: "root",
        description: "`runAsUser: 0` beside `runAsNonRoot: true`",
        assertion: Assertion::ApiServer,
        topology: ClusterTopology::SingleBroker,
        edit: edits::run_as_root,
    },
    Mutant {
        name: "not-published",
        description: "the brokers' headless Service lacks `publishNotReadyAddresses`",
        assertion: Assertion::DnsName,
        topology: ClusterTopology::SingleBroker,
        edit: edits::unpublish_unready_addresses,
    },
    Mutant {
        name: "wrong-user",
        description: "the brokers run as user 1000 without `fsGroup`",
        assertion: Assertion::User,
        topology: ClusterTopology::SingleBroker,
        edit: edits::run_without_fs_group,
    },
    Mutant {
        name: "one-name-server",
        description: "`namesrvAddr` has the first name server only",
        assertion: Assertion::NameServers,
        topology: ClusterTopology::SingleBroker,
        edit: edits::keep_first_name_server,
    },
    Mutant {
        name: "unknown-key",
        description: "`maxHashSlotNum` is written `maxHashSlotsNum`, which RocketMQ does not know",
        assertion: Assertion::ConfigKeys,
        topology: ClusterTopology::SingleBroker,
        edit: edits::misspell_config_key,
    },
    Mutant {
        name: "node-port",
        description: "the brokers' node ports differ from their `listenPort`",
        assertion: Assertion::ExternalSends,
        topology: ClusterTopology::SingleBroker,
        edit: edits::shift_broker_node_ports,
    },
    Mutant {
        name: "whole-group",
        description: "each broker's Service selects the whole group",
        assertion: Assertion::Services,
        topology: ClusterTopology::ThreeBrokers,
        edit: edits::widen_service_selectors,
    },
    Mutant {
        name: "pod-address",
        description: "`brokerIP1` is missing, so the address of the Pod is advertised",
        assertion: Assertion::ExternalSends,
        topology: ClusterTopology::SingleBroker,
        edit: edits::advertise_pod_address,
    },
    Mutant {
        name: "shell",
        description: "`sh -c \"java …; true\"` is process 1",
        assertion: Assertion::CleanStop,
        topology: ClusterTopology::SingleBroker,
        edit: edits::wrap_java_in_shell,
    },
    Mutant {
        name: "wrong-path",
        description: "`storePathRootDir` is beside the claim",
        assertion: Assertion::Persistence,
        topology: ClusterTopology::SingleBroker,
        edit: edits::move_store_outside_pvc,
    },
    Mutant {
        name: "ordered",
        description: "`podManagementPolicy: OrderedReady`, and a readiness probe that wants a leader",
        assertion: Assertion::Started,
        topology: ClusterTopology::ThreeBrokers,
        edit: edits::use_ordered_ready_policy,
    },
    Mutant {
        name: "wrong-peer",
        description: "`dLegerPeers` names a Service that does not exist",
        assertion: Assertion::DnsName,
        topology: ClusterTopology::ThreeBrokers,
        edit: edits::corrupt_peer_names,
    },
    Mutant {
        name: "raft-port",
        description: "broker i's file has Raft port 40911 + i for every peer",
        assertion: Assertion::OneMaster,
        topology: ClusterTopology::ThreeBrokers,
        edit: edits::shift_raft_ports,
    },
    Mutant {
        name: "vip-port",
        description: "the brokers' Services lack port `listenPort` - 2",
        assertion: Assertion::TopicSynced,
        topology: ClusterTopology::ThreeBrokers,
        edit: edits::remove_vip_port,
    },
    Mutant {
        name: "wrong-controller",
        description: "`controllerAddr` has the port of the name servers",
        assertion: Assertion::OneMaster,
        topology: ClusterTopology::ControllerMode,
        edit: edits::set_wrong_controller_port,
    },
    Mutant {
        name: "twins",
        description: "the second broker has the first one's `brokerIP1` and `listenPort`",
        assertion: Assertion::OneMaster,
        topology: ClusterTopology::ControllerMode,
        edit: edits::duplicate_broker_address,
    },
    Mutant {
        name: "copy-address",
        description: "`brokerIP2` is a name that nobody resolves",
        assertion: Assertion::DnsName,
        topology: ClusterTopology::ControllerMode,
        edit: edits::corrupt_replication_address,
    },
    Mutant {
        name: "copy-port",
        description: "`brokerIP2` is the Service of the broker, which does not open port 10912",
        assertion: Assertion::Ready,
        topology: ClusterTopology::ControllerMode,
        edit: edits::replicate_through_service,
    },
    Mutant {
        name: "identity",
        description: "`storePathBrokerIdentity` is beside the claim",
        assertion: Assertion::Persistence,
        topology: ClusterTopology::ControllerMode,
        edit: edits::move_identity_outside_pvc,
    },
    Mutant {
        name: "forgetful",
        description: "the controllers keep what they know on an `emptyDir`",
        assertion: Assertion::Persistence,
        topology: ClusterTopology::ControllerMode,
        edit: edits::make_controller_storage_ephemeral,
    },
    Mutant {
        name: "newcomers",
        description: "the coordinator runs without `--copy-offsets`",
        assertion: Assertion::ConsumerOffsetsKept,
        topology: ClusterTopology::ControllerMode,
        edit: edits::disable_offset_replication,
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a row of the documentation's mutant table into `(mutant name, assertion)` pairs.
    fn parse_table_row(row: &str) -> Vec<(&str, String)> {
        // Splitting at backticks leaves the code spans at the odd indexes. The last span is the assertion.
        let names_and_assertion: Vec<&str> = row.split('`').skip(1).step_by(2).collect();
        let (assertion, names) = names_and_assertion.split_last().unwrap();
        names.iter().map(|name| (*name, (*assertion).to_owned())).collect()
    }

    #[test]
    fn docs_list_every_mutant_with_its_assertion() {
        let mut expected: Vec<_> = MUTANTS.iter().map(|mutant| (mutant.name, mutant.assertion.to_string())).collect();
        expected.sort();
        let page = include_str!("../../../../../../docs/contributing/e2e.md");
        let (_, rest) = page.split_once("<!-- mutants -->\n").unwrap();
        let (table, _) = rest.split_once("<!-- /mutants -->").unwrap();
        // Skip the table's header and separator rows.
        let mut actual: Vec<_> = table.lines().skip(2).flat_map(parse_table_row).collect();
        actual.sort();
        assert_eq!(actual, expected, "the mutants of docs/contributing/e2e.md");
    }

    #[test]
    fn names_are_unique_and_valid_in_namespaces() {
        let names: std::collections::BTreeSet<&str> = MUTANTS.iter().map(|mutant| mutant.name).collect();
        assert_eq!(names.len(), MUTANTS.len());
        let is_valid = |name: &&str| name.chars().all(|c| c.is_ascii_lowercase() || c == '-');
        assert!(names.iter().all(is_valid), "{names:?}");
    }

    #[test]
    fn every_edit_fails_if_its_target_is_missing() {
        for mutant in MUTANTS {
            assert!((mutant.edit)(&mut []).is_err(), "{}", mutant.name);
        }
    }
}
