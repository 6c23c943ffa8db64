//! The model of one broker workload: its mode, replication, store and advertised address.

use std::net::Ipv4Addr;

use super::{ModelBuilder, broker_groups, operator, replica_count_fact, replication_mode, workload_fact};
use crate::cluster::model::{Brokers, Known, WriteQuorum};
use crate::cluster::{Advertised, ConfigEntry, Fact, KnownKeys, Role};
use crate::diagnostic::msg;
use crate::discovery::{ConfigEntries, DiscoveredComponent, Image, LargeGroup, Workload};
use crate::k8s::dns;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, TableMatch};
use crate::values::{AntiAffinity, Exposure, Mode, ServiceType};

impl ModelBuilder<'_> {
    /// Returns the model of the brokers that a component runs; `None` for other roles. `index` is the component's index
    /// in `Inventory::parts`. `pod_groups` lists the broker groups whose master this component runs.
    pub(super) fn build_brokers(&self, index: usize, component: &DiscoveredComponent) -> Option<Brokers> {
        if component.role != Role::Broker {
            return None;
        }
        let workload = self.inventory.workload(component)?;
        if let Some(managed) = &workload.operated {
            return Some(operator::build_brokers(workload, managed));
        }
        let image = component.container.as_ref().and_then(|container| container.image.as_ref());
        let version = self.version(workload, image);
        let config = self.config(component);
        let settings = effective_settings(component, &config);
        // A large group is summarized, so its other workloads are not listed.
        let large_group = self.inventory.large_group(workload);
        let members =
            if large_group.is_some() { Ok(vec![workload]) } else { self.inventory.replica_workloads(workload) };
        let pod_count = |members: &[&Workload]| match large_group {
            Some(group) => group.pods,
            None => members.iter().map(|member| member.count()).sum(),
        };
        let groups = self.broker_groups.groups(index);
        let own_groups = groups.as_deref().unwrap_or_default();
        let max_distinct_ids = own_groups.iter().map(|group| group.distinct_ids).max().unwrap_or(0);
        let max_group_size = own_groups.iter().map(broker_groups::Group::size).max().unwrap_or(0);
        let replica_count = members.as_deref().map_or(0, pod_count).max(max_distinct_ids);
        let mode = settings.as_ref().map(|settings| replication_mode(settings, replica_count));
        let mode = match (mode, &groups) {
            // If the broker groups are unknown, these brokers may have replicas, so the mode is unknown too.
            (Ok(Mode::Standalone), Err(reason)) | (Err(reason), _) => Err(reason.clone()),
            (Ok(mode), _) => Ok(mode),
        };
        Some(Brokers {
            label: workload.identity.to_string(),
            keys: version.clone().and_then(|version| known_config_keys(image.map(|image| &image.value), version.value)),
            acknowledged: mode.clone().and_then(|mode| {
                let is_v5 = version.as_ref().map(|version| version.is_v5()).map_err(Clone::clone);
                // The write quorum depends on the group size, so it is unknown if the groups are unknown.
                groups.as_ref().map_err(Clone::clone)?;
                write_quorum(&settings?, mode, max_group_size, is_v5)
            }),
            pod_groups: own_groups.iter().map(|group| group.pod_group.clone()).collect(),
            unknown_reason: groups.err(),
            mode,
            version,
            advertised: config.clone().and_then(|config| advertised_address(&config)),
            config: config.map(|config| config.0),
            replicas: members.clone().map(|members| replica_count_fact(workload, pod_count(&members))),
            anti_affinity: members.map(|members| {
                let value = group_anti_affinity(workload, &members, large_group);
                workload_fact(workload, value, "spec.template.spec.affinity", workload.affinity)
            }),
            store: self.store_persistence(component, workload),
            misplaced: self.inventory.misplaced_volume(component).map(|(mount, directory)| {
                let field = "volumeMounts".to_owned();
                (Fact { value: mount.volume.clone(), field, location: mount.location, section: None }, directory)
            }),
            claim_size: self.claim_size(component),
            layout: None,
            exposure: self.exposure(workload),
        })
    }

    /// Returns how external clients reach the workload's first Pod. `Inside` means that it is not exposed.
    fn exposure(&self, workload: &Workload) -> Exposure {
        match self.inventory.external_service(workload, 0) {
            _ if workload.is_on_host_network => Exposure::HostNetwork,
            Some(service) if service.kind.value == ServiceType::LoadBalancer.as_str() => Exposure::LoadBalancer,
            Some(_) => Exposure::NodePort,
            None => Exposure::Inside,
        }
    }

    /// Returns the RocketMQ version from the image tag. If the tag of an unofficial image has no version, uses the
    /// version label that `rmq` puts on the workloads that it renders.
    fn version(&self, workload: &Workload, image: Option<&Fact<Image>>) -> Known<Fact<Version>> {
        let image = image.ok_or("its container has no image")?;
        let version = if image.is_official() {
            image.version()
        } else {
            image.version().or_else(|| self.inventory.rendered_version(workload))
        };
        let version = version.ok_or("the image tag contains no version")?;
        Ok(image.with(version))
    }

    /// Returns the size in bytes of the broker's store PVC. If the store volume is unknown, uses the most likely one.
    fn claim_size(&self, component: &DiscoveredComponent) -> Option<Fact<u64>> {
        let volume = if let Ok((_, store_volume)) = self.inventory.store_volume(component) {
            store_volume
        } else {
            let likely_mount = self.inventory.likely_store(component)?;
            self.inventory.workload(component)?.volume(likely_mount)
        };
        volume?.claim_size.clone()
    }
}

/// Returns true if a Pod of `workload` can never share a node with another Pod of `other`.
///
/// - Same workload: it has only one Pod, or it uses the host network, where its Pods would need the same ports.
/// - Different workloads: both are pinned, to different nodes.
fn cannot_share_node(workload: &Workload, other: &Workload) -> bool {
    if std::ptr::eq(workload, other) {
        return workload.count() == 1 || workload.is_on_host_network;
    }
    workload.node.is_some() && other.node.is_some() && workload.node != other.node
}

/// Returns `Required` if the Pods of `workload` never share a node with another Pod of their broker group. `members`
/// lists the workloads of the group, unless `large_group` summarizes them.
fn group_anti_affinity(workload: &Workload, members: &[&Workload], large_group: Option<&LargeGroup>) -> AntiAffinity {
    let uses_separate_nodes = if let Some(group) = large_group {
        let avoided_selectors = &workload.apart;
        group.selector.as_ref().is_some_and(|selector| avoided_selectors.iter().any(|avoided| avoided.covers(selector)))
    } else {
        members.iter().all(|member| workload.has_anti_affinity(member) || cannot_share_node(workload, member))
    };
    if uses_separate_nodes { AntiAffinity::Required } else { AntiAffinity::None }
}

/// Returns a broker's config entries. `brokerId` and `brokerRole` from environment variables override the config file.
fn effective_settings(component: &DiscoveredComponent, config: &Known<ConfigEntries>) -> Known<ConfigEntries> {
    let env_value =
        |text: &str| Fact { value: text.to_owned(), field: "env".to_owned(), location: None, section: None };
    let from_env = ["brokerId", "brokerRole"].into_iter().filter_map(|key| Some((key, component.env_setting(key)?)));
    let from_env: Vec<ConfigEntry> =
        from_env.map(|(key, value)| ConfigEntry { key: env_value(key), value: env_value(value) }).collect();
    let from_file: &[ConfigEntry] = match config {
        Ok(entries) => entries.0.as_slice(),
        Err(reason) if from_env.is_empty() => return Err(reason.clone()),
        Err(_) => &[],
    };
    let is_overridden = |entry: &ConfigEntry| from_env.iter().any(|variable| variable.key.value == entry.key.value);
    let kept = from_file.iter().filter(|entry| !is_overridden(entry));
    Ok(ConfigEntries(kept.chain(&from_env).cloned().collect()))
}

/// Returns how many replicas acknowledge a write. A synchronous master waits for one slave in 4.x, and for
/// `inSyncReplicas` in 5.x. Source: `BrokerController`, `DefaultMessageStore` and `CommitLog` in 4.9.7 and 5.5.0.
/// In the result, `needs` brokers must be available to accept a write, and `holders` brokers store each acknowledged
/// message.
fn write_quorum(config: &ConfigEntries, mode: Mode, group_size: u32, is_v5: Known<bool>) -> Known<WriteQuorum> {
    let replica_setting =
        |key| config.values_of(key).filter_map(|value| value.trim().parse::<u32>().ok()).max().unwrap_or(1).max(1);
    let is_synchronous = config.values_of("brokerRole").any(|role| role.trim() == "SYNC_MASTER");
    let majority = group_size / 2 + 1;
    Ok(match mode {
        Mode::Dledger => WriteQuorum { needs: majority, holders: majority },
        Mode::Controller if config.is_on("allAckInSyncStateSet") => {
            WriteQuorum { needs: replica_setting("minInSyncReplicas"), holders: group_size }
        }
        Mode::Controller => {
            let holders = replica_setting("inSyncReplicas");
            WriteQuorum { needs: replica_setting("minInSyncReplicas").max(holders), holders }
        }
        Mode::Replicated if !is_synchronous => WriteQuorum { needs: 1, holders: 1 },
        Mode::Replicated if is_v5? => {
            WriteQuorum { needs: replica_setting("inSyncReplicas"), holders: replica_setting("inSyncReplicas") }
        }
        Mode::Replicated => WriteQuorum { needs: 1, holders: 2 },
        Mode::Standalone => WriteQuorum { needs: 1, holders: 1 },
    })
}

/// Classifies a broker's `brokerIP1` as an IP address, an in-cluster Service name or another host name.
fn advertised_address(config: &ConfigEntries) -> Known<Fact<Advertised>> {
    let host = config.values_of("brokerIP1").next().cloned();
    let host = host.ok_or("no config file sets `brokerIP1`, so the broker advertises its Pod IP")?;
    let is_service_name = dns::is_cluster_name(&host);
    Ok(host.with(match host.parse::<Ipv4Addr>() {
        Ok(_) => Advertised::Address,
        Err(_) if is_service_name => Advertised::Service,
        Err(_) => Advertised::Name,
    }))
}

/// Returns the config keys of a version. They are known only for official images.
fn known_config_keys(image: Option<&Image>, version: Version) -> Known<KnownKeys> {
    // A mirror of the official image in another registry keeps the name `rocketmq`.
    if !image.is_some_and(|image| image.is_official() || image.name == "rocketmq") {
        return Err("the image is unofficial and may read other config keys".into());
    }
    let matched = keys::for_version(version);
    let exact = matches!(matched, TableMatch::Exact(_));
    let table = matched.table().ok_or_else(|| msg!("no config key list for RocketMQ {}", version))?;
    Ok(KnownKeys { table, exact })
}
