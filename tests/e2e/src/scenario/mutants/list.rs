//! The list of mutants: faults that the mutation tests inject into the rendered manifests.

use anyhow::Result;
use serde_json::Value;

use super::edits;
use crate::report::assertion::Assertion;
use crate::scenario::harness::WITH_CONTROLLERS;

/// A single fault to inject into the manifests.
pub struct Mutant {
    pub name: &'static str,
    /// A description of the fault.
    pub change: &'static str,
    /// The assertion that must fail.
    pub assertion: Assertion,
    /// The cluster topology that is needed to expose the fault.
    pub size: Size,
    /// Injects the fault.
    pub edit: fn(&mut [Value]) -> Result<()>,
}

/// The topology of a test cluster. Each is based on three-nodes.yaml, with two name servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// One broker, for faults that show without replication.
    One,
    /// A group of three DLedger brokers.
    Three,
    /// A group of three brokers in controller mode.
    Controllers,
}

impl Size {
    /// Returns the arguments for `rmq render`.
    pub fn arguments(self) -> Vec<&'static str> {
        let mut arguments = vec!["-f", "examples/three-nodes.yaml", "-f", "tests/e2e/values/mutant.yaml"];
        match self {
            Self::One => arguments.extend(["--set", "broker.replicas=1"]),
            Self::Three => {}
            Self::Controllers => arguments.extend(WITH_CONTROLLERS),
        }
        arguments
    }

    /// Returns a description for progress messages.
    pub fn text(self) -> &'static str {
        match self {
            Self::One => "one broker",
            Self::Three => "three brokers",
            Self::Controllers => "three brokers with controllers",
        }
    }
}

/// All faults to inject. Faults with the same cluster topology share one control run on a cluster without faults.
pub const MUTANTS: &[Mutant] = &[
    Mutant {
        name: "root",
        change: "`runAsUser: 0` beside `runAsNonRoot: true`",
        assertion: Assertion::ApiServer,
        size: Size::One,
        edit: edits::root_user,
    },
    Mutant {
        name: "not-published",
        change: "the brokers' headless Service lacks `publishNotReadyAddresses`",
        assertion: Assertion::DnsName,
        size: Size::One,
        edit: edits::not_published_before_ready,
    },
    Mutant {
        name: "wrong-user",
        change: "the brokers run as user 1000 without `fsGroup`",
        assertion: Assertion::User,
        size: Size::One,
        edit: edits::user_without_group,
    },
    Mutant {
        name: "one-name-server",
        change: "`namesrvAddr` has the first name server only",
        assertion: Assertion::NameServers,
        size: Size::One,
        edit: edits::one_name_server,
    },
    Mutant {
        name: "unknown-key",
        change: "`maxHashSlotNum` is written `maxHashSlotsNum`, which RocketMQ does not know",
        assertion: Assertion::ConfigKeys,
        size: Size::One,
        edit: edits::misspelt_key,
    },
    Mutant {
        name: "node-port",
        change: "the brokers' node ports differ from their `listenPort`",
        assertion: Assertion::OutsideSends,
        size: Size::One,
        edit: edits::node_port_differs,
    },
    Mutant {
        name: "whole-group",
        change: "each broker's Service selects the whole group",
        assertion: Assertion::Services,
        size: Size::Three,
        edit: edits::whole_group_selected,
    },
    Mutant {
        name: "pod-address",
        change: "`brokerIP1` is missing, so the address of the Pod is advertised",
        assertion: Assertion::OutsideSends,
        size: Size::One,
        edit: edits::pod_address_advertised,
    },
    Mutant {
        name: "shell",
        change: "`sh -c \"java …; true\"` is process 1",
        assertion: Assertion::CleanStop,
        size: Size::One,
        edit: edits::shell_as_first_process,
    },
    Mutant {
        name: "wrong-path",
        change: "`storePathRootDir` is beside the claim",
        assertion: Assertion::Persistence,
        size: Size::One,
        edit: edits::store_outside_pvc,
    },
    Mutant {
        name: "ordered",
        change: "`podManagementPolicy: OrderedReady`, and a readiness probe that wants a leader",
        assertion: Assertion::Started,
        size: Size::Three,
        edit: edits::ordered_ready,
    },
    Mutant {
        name: "wrong-peer",
        change: "`dLegerPeers` names a Service that does not exist",
        assertion: Assertion::DnsName,
        size: Size::Three,
        edit: edits::wrong_peer_name,
    },
    Mutant {
        name: "raft-port",
        change: "broker i's file has Raft port 40911 + i for every peer",
        assertion: Assertion::OneLeader,
        size: Size::Three,
        edit: edits::raft_port_off_by_one,
    },
    Mutant {
        name: "vip-port",
        change: "the brokers' Services lack port `listenPort` - 2",
        assertion: Assertion::TopicSynced,
        size: Size::Three,
        edit: edits::vip_port_missing,
    },
    Mutant {
        name: "wrong-controller",
        change: "`controllerAddr` has the port of the name servers",
        assertion: Assertion::OneLeader,
        size: Size::Controllers,
        edit: edits::wrong_controller_port,
    },
    Mutant {
        name: "twins",
        change: "the second broker has the first one's `brokerIP1` and `listenPort`",
        assertion: Assertion::OneLeader,
        size: Size::Controllers,
        edit: edits::duplicate_address,
    },
    Mutant {
        name: "copy-address",
        change: "`brokerIP2` is a name that nobody resolves",
        assertion: Assertion::DnsName,
        size: Size::Controllers,
        edit: edits::unknown_replication_address,
    },
    Mutant {
        name: "copy-port",
        change: "`brokerIP2` is the Service of the broker, which does not open port 10912",
        assertion: Assertion::Ready,
        size: Size::Controllers,
        edit: edits::replication_through_service,
    },
    Mutant {
        name: "identity",
        change: "`storePathBrokerIdentity` is beside the claim",
        assertion: Assertion::Persistence,
        size: Size::Controllers,
        edit: edits::identity_outside_pvc,
    },
    Mutant {
        name: "forgetful",
        change: "the controllers keep what they know on an `emptyDir`",
        assertion: Assertion::Persistence,
        size: Size::Controllers,
        edit: edits::controllers_on_empty_dirs,
    },
    Mutant {
        name: "newcomers",
        change: "the coordinator runs without `--copy-offsets`",
        assertion: Assertion::PositionsKept,
        size: Size::Controllers,
        edit: edits::no_offset_replication,
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a table row into pairs of mutant name and assertion.
    fn pairs(row: &str) -> Vec<(&str, String)> {
        let names_and_assertion: Vec<&str> = row.split('`').skip(1).step_by(2).collect();
        let (assertion, names) = names_and_assertion.split_last().unwrap();
        names.iter().map(|name| (*name, (*assertion).to_owned())).collect()
    }

    #[test]
    fn docs_list_every_mutant_with_its_assertion() {
        let mut expected: Vec<_> = MUTANTS.iter().map(|mutant| (mutant.name, mutant.assertion.to_string())).collect();
        expected.sort();
        for page in [include_str!("../../../../../docs/e2e.md"), include_str!("../../../../../docs/zh/e2e.md")] {
            let (_, rest) = page.split_once("<!-- mutants -->\n").unwrap();
            let (table, _) = rest.split_once("<!-- /mutants -->").unwrap();
            let mut actual: Vec<_> = table.lines().skip(2).flat_map(pairs).collect();
            actual.sort();
            assert_eq!(actual, expected, "the mutants of docs/e2e.md and docs/zh/e2e.md");
        }
    }

    #[test]
    fn names_are_unique_and_valid_in_namespaces() {
        let names: std::collections::BTreeSet<&str> = MUTANTS.iter().map(|mutant| mutant.name).collect();
        assert_eq!(names.len(), MUTANTS.len());
        let is_fit = |name: &&str| name.chars().all(|c| c.is_ascii_lowercase() || c == '-');
        assert!(names.iter().all(is_fit), "{names:?}");
    }

    #[test]
    fn every_edit_fails_if_its_target_is_missing() {
        for mutant in MUTANTS {
            assert!((mutant.edit)(&mut []).is_err(), "{}", mutant.name);
        }
    }
}
