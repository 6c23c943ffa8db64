//! Reports keys that are set but have no effect because of other values.

use super::ResolveInput;
use super::version::ACCEPT_FIELD;
use crate::cluster::{Advertised, Cluster, Console, Login, Metrics, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::values::{AntiAffinity, Autoscaling, Exposure, Gateway, Mode, PersistenceType, ServiceType, Values};

/// Reports each key that has no effect, and names the setting that makes it ineffective.
pub(super) fn check_unused_keys(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut unused = UnusedKeyChecker { input, values: input.values, cluster, diagnostics };
    if !cluster.version.is_untested_minor() {
        unused.report(&[ACCEPT_FIELD], "`version` needs no acceptance: `rmq` knows its minor version");
    }
    unused.check_external();
    unused.check_components();
    unused.check_console();
    unused.check_metrics();
    unused.check_mode();
    unused.check_overrides();
    unused.check_storage();
}

/// Reports keys that the user set, but that other settings make ineffective.
struct UnusedKeyChecker<'a> {
    input: &'a ResolveInput<'a>,
    values: &'a Values,
    cluster: &'a Cluster,
    diagnostics: &'a mut Diagnostics,
}

impl UnusedKeyChecker<'_> {
    /// Reports that `fields` have no effect because of `reason`. Skips the fields that the user did not set.
    fn report(&mut self, fields: &[&str], reason: &str) {
        let loaded = self.input.loaded;
        for field in fields.iter().filter(|field| loaded.is_set(field)) {
            let info = Diagnostic::info(code::IGNORED_KEY, msg!("`{}` has no effect", field));
            let info = info.at(loaded.key_location(field).or(loaded.location(field))).path(*field).note(reason);
            self.diagnostics.push(info.help("remove the key, or change the setting that disables it"));
        }
    }

    /// Reports that the keys which the user set in `section` have no effect. Skips `enabled` and the keys in `except`.
    fn report_section(&mut self, section: &str, except: &[&str], reason: &str) {
        let entries = self.input.yaml_node_at(section).and_then(|node| node.as_mapping());
        for key in entries.into_iter().flatten().map(|entry| entry.key.as_str()) {
            if key != "enabled" && !except.contains(&key) {
                self.report(&[&format!("{section}.{key}")], reason);
            }
        }
    }

    /// Reports the port, domain, load balancer and node keys that the chosen way of exposing the cluster does not use.
    fn check_external(&mut self) {
        let Values { external, console, proxy, broker, nodes, .. } = self.values;
        let has_service_type =
            |kind| (console.enabled && console.service == kind) || (proxy.enabled && proxy.service == kind);
        let uses_load_balancer =
            external.r#type == Exposure::LoadBalancer || has_service_type(ServiceType::LoadBalancer);
        let uses_node_ports = external.r#type.uses_node_addresses() || has_service_type(ServiceType::NodePort);
        if !external.r#type.is_exposed() {
            self.report(&["broker.groupPortStride"], "with `external.type: none`, all brokers listen on the same port");
        }
        if !external.r#type.has_port_per_replica() {
            self.report(
                &["broker.portStep"],
                "the replicas of a broker group have separate addresses and listen on the same port",
            );
        }
        if self.cluster.name_servers.first_node_port.is_none() {
            self.report(&["namesrv.nodePort"], "the name servers use no node ports");
        }
        if !uses_node_ports {
            self.report(&["external.nodePortRange"], "no Service is exposed through a node port");
        }
        if !uses_load_balancer {
            self.report(&["external.loadBalancer"], "no Service is of type `LoadBalancer`");
        }
        if *self.cluster.external.advertise != Advertised::Name {
            if !uses_load_balancer {
                let reason = "the domain is only used with `external.advertise: name` or with load balancers";
                self.report(&["external.domain"], reason);
            }
            self.report(&["dns.strategy"], "the cluster DNS only needs extra records with `external.advertise: name`");
        }
        if uses_node_ports {
            return;
        }
        let is_local = broker.persistence.r#type == PersistenceType::Local;
        // Local volumes and required anti-affinity use the names in `nodes`, but not the addresses.
        if is_local || broker.anti_affinity == AntiAffinity::Required {
            for index in 0..nodes.len() {
                self.report(
                    &[&format!("nodes[{index}].address")],
                    "node addresses are only used with node ports or the host network",
                );
            }
        } else {
            let reason =
                "`nodes` is only used with node ports, the host network, local volumes or required anti-affinity";
            self.report(&["nodes"], reason);
        }
    }

    /// Reports the keys of disabled components and features, and the keys that RocketMQ 4 does not support.
    fn check_components(&mut self) {
        let Values { proxy, acl, toolbox, tls, topics, groups, .. } = self.values;
        if !proxy.enabled {
            self.report_section("proxy", &[], "`proxy.enabled` is false");
        } else if proxy.service != ServiceType::NodePort {
            self.report(
                &["proxy.nodePort", "proxy.remotingNodePort"],
                "these node ports are only used with `proxy.service: NodePort`",
            );
            if proxy.service == ServiceType::LoadBalancer {
                self.report(
                    &["proxy.address"],
                    "a load balancer's address is set in `external.loadBalancer.addresses`",
                );
            }
        } else {
            self.report(
                &["proxy.remotingPort"],
                "with `proxy.service: NodePort`, the port is `proxy.remotingNodePort`",
            );
        }
        if proxy.enabled && proxy.ingress.host.is_empty() {
            self.report_section("proxy.ingress", &["host"], "no Ingress is rendered without `proxy.ingress.host`");
        }
        if proxy.enabled {
            self.check_gateway(Role::Proxy, &self.values.proxy.gateway);
            let Autoscaling { min_replicas, max_replicas, .. } = self.cluster.values.proxy.autoscaling;
            if min_replicas.is_some() {
                self.report(&["proxy.replicas"], "the autoscaler sets the number of proxies");
            } else if max_replicas.is_none() {
                self.report_section("proxy.autoscaling", &[], "`proxy.autoscaling.maxReplicas` is not set");
            }
        }
        if self.cluster.shares_name_servers() {
            self.report_section("namesrv", &["replicas", "join"], "`namesrv.replicas` is 0");
        } else if !self.values.namesrv.persistence.enabled {
            self.report_section("namesrv.persistence", &[], "`namesrv.persistence.enabled` is false");
        } else if self.cluster.has_embedded_controllers() {
            self.report_section(
                "namesrv.persistence",
                &[],
                "the KV config is stored on the embedded controllers' volumes",
            );
        }
        if !self.cluster.shares_name_servers() && (!acl.enabled || !self.cluster.has_agent()) {
            self.report(&["namesrv.guests"], "name servers admit everyone without ACL, or without the agent");
        }
        if !acl.enabled {
            self.report_section("acl", &[], "`acl.enabled` is false");
        }
        if self.cluster.acl_process.is_none() {
            self.report(&["aclSync"], "the Deployment is rendered only with ACL, and not with `acl.sync: create`");
        }
        if !toolbox.enabled {
            self.report_section("toolbox", &[], "`toolbox.enabled` is false");
        }
        if !tls.enabled {
            self.report_section("tls", &[], "`tls.enabled` is false");
        } else if tls.issuer.is_empty() {
            self.report(&["tls.issuerKind"], "`tls.issuer` is not set, so cert-manager is not used");
        }
        if tls.enabled && !self.cluster.uses_internal_tls() {
            self.report(&["tls.verify"], "with `tls.mode: offered`, the components connect to each other without TLS");
        }
        if self.values.network_policy.clients.is_empty() {
            self.report(&["networkPolicy.clients"], "an empty list allows every source");
        }
        if self.cluster.topics.is_none() {
            self.report(&["topicsJob"], "the Job is not rendered, because `topics` and `groups` are empty");
        }
        if !self.cluster.keeps_unconsumed() {
            let reason = "no consumer group holds messages without the agent, or with `broker.deleteUnconsumed`";
            self.report(&["transientGroups"], reason);
        }
        if !self.cluster.version.is_v5() {
            let reason = "RocketMQ 4 has no topic types: every topic accepts all messages, and clients handle ordering";
            for (index, topic) in topics.iter().enumerate() {
                if !self.cluster.pins(topic) {
                    self.report(&[&format!("topics[{index}].type")], reason);
                }
            }
            (0..groups.len()).for_each(|index| self.report(&[&format!("groups[{index}].ordered")], reason));
            let reason = "RocketMQ 4 has no gRPC consumers, and remoting consumers use their own `maxReconsumeTimes`";
            (0..groups.len()).for_each(|index| self.report(&[&format!("groups[{index}].retryMaxTimes")], reason));
        }
    }

    fn check_gateway(&mut self, role: Role, gateway: &Gateway) {
        let section = format!("{}.gateway", role.section());
        match super::platform::gateway(self.input, role, gateway) {
            None => self.report_section(&section, &["host", "name", "createRoute"], "the Gateway has no `host`"),
            Some(gateway) if !gateway.create_route => {
                let fields = ["sectionName", "annotations"].map(|key| format!("{section}.{key}"));
                self.report(&fields.each_ref().map(String::as_str), "`createRoute` is false");
            }
            Some(_) => {}
        }
    }

    /// Reports the RocketMQ Dashboard (`console`) keys that its exposure and login settings leave unused.
    fn check_console(&mut self) {
        let console = &self.values.console;
        if !console.enabled {
            return self.report_section("console", &[], "`console.enabled` is false");
        }
        self.check_gateway(Role::Console, &self.values.console.gateway);
        if console.service != ServiceType::NodePort {
            self.report(&["console.nodePort"], "this node port is only used with `console.service: NodePort`");
        }
        if console.ingress.host.is_empty() {
            let fields = ["console.ingress.className", "console.ingress.tlsSecret", "console.ingress.annotations"];
            self.report(&fields, "no Ingress is rendered without `console.ingress.host`");
        }
        if self.values.acl.enabled {
            let reason = "with `acl.enabled`, RocketMQ Dashboard users log in as ACL users";
            self.report(&["console.auth.existingSecret"], reason);
        } else if !console.auth.existing_secret.is_empty() {
            self.report(
                &["console.auth.open"],
                "with `console.auth.existingSecret`, RocketMQ Dashboard always requires a login",
            );
        }
        let is_exposed = |console: &Console| console.login != Login::None && console.plaintext_exposure().is_some();
        if !self.cluster.console.as_ref().is_some_and(is_exposed) {
            self.report(&["console.auth.plaintext"], "no login is exposed without TLS");
        }
    }

    fn check_metrics(&mut self) {
        let metrics = &self.values.metrics;
        if !metrics.enabled {
            // Skip the sections that have their own `enabled` key. A lint rule reports them if they are enabled while
            // metrics are disabled.
            self.report_section("metrics", &["podMonitor", "alerts", "dashboard"], "`metrics.enabled` is false");
        } else if matches!(self.cluster.metrics, Metrics::Brokers(_)) {
            self.report(
                &["metrics.exporter"],
                "this RocketMQ version has built-in metrics, so no exporter is deployed",
            );
        } else if matches!(self.cluster.metrics, Metrics::None) {
            let reason = "this RocketMQ version has no built-in metrics, and `metrics.exporter.image` is not set";
            self.report(&["metrics.enabled", "metrics.port", "metrics.exporter"], reason);
        }
        if !metrics.pod_monitor.enabled {
            self.report_section("metrics.podMonitor", &[], "`metrics.podMonitor.enabled` is false");
        }
        if !metrics.alerts.enabled {
            self.report_section("metrics.alerts", &[], "`metrics.alerts.enabled` is false");
        }
        if !metrics.dashboard.enabled {
            self.report_section("metrics.dashboard", &[], "`metrics.dashboard.enabled` is false");
        }
    }

    /// Reports the keys that the replication mode does not use.
    fn check_mode(&mut self) {
        let mode = self.values.mode;
        if mode == Mode::Standalone {
            let fields = ["broker.antiAffinity", "broker.portStep", "broker.acknowledge"];
            self.report(&fields, "in `standalone` mode, each broker group has a single broker");
        } else if mode == Mode::Dledger {
            self.report(&["broker.acknowledge"], "in `dledger` mode, a Raft quorum always acknowledges each message");
        }
        if mode != Mode::Controller {
            self.report(&["controller"], "controllers are only deployed with `mode: controller`");
        } else if self.cluster.has_embedded_controllers() {
            let reason = "the controllers are embedded in the name servers, and share their Pods and JVMs";
            self.report_section("controller", &["placement", "size", "storageClass", "config"], reason);
        }
        if !Role::ALL.iter().any(|role| self.cluster.mounts_agent(*role) || self.cluster.loads_acl_provider(*role)) {
            self.report(&["agent.embed"], "no Pod of this cluster mounts a jar");
        } else if self.cluster.has_jars_in_image() {
            self.report(&["agent.embed"], "the jars are in the image");
        }
        if !self.cluster.has_agent() {
            self.report(&["broker.coordinator"], "`agent.enabled` is false");
        } else if !self.cluster.needs_coordinator() {
            self.report(&["broker.coordinator"], "this mode and RocketMQ version do not use the coordinator sidecar");
        } else if mode == Mode::Replicated {
            let reason = "in `replicated` mode, the coordinator sidecar only replicates consumer offsets";
            for task in ["election", "copying", "masters", "epochs"] {
                self.report(&[&format!("broker.coordinator.{task}")], reason);
            }
        }
    }

    /// Reports the keys in `broker.groupOverrides` that have no effect.
    fn check_overrides(&mut self) {
        for index in self.values.broker.group_overrides.keys() {
            let group = format!("broker.groupOverrides.{index}");
            if self.values.mode != Mode::Dledger {
                self.report(&[&format!("{group}.peers")], "Raft peers are only used with `mode: dledger`");
            }
            if !self.values.pod_security.fixed_ids {
                let reason = "with `podSecurity.fixedIds: false`, the platform assigns the UID";
                self.report(&[&format!("{group}.uid")], reason);
            }
            if *index >= self.values.broker.groups {
                self.report(&[&group], "no broker group has this index");
            }
        }
    }

    /// Reports the storage keys that the persistence type does not use, and `traffic.size` without `traffic.perSecond`.
    fn check_storage(&mut self) {
        let kind = self.values.broker.persistence.r#type;
        if !matches!(kind, PersistenceType::Claim | PersistenceType::Local) {
            self.report(&["broker.persistence.size"], "only PVCs and local volumes have a size");
        }
        let has_claims = matches!(kind, PersistenceType::Claim | PersistenceType::Local);
        if !has_claims && !self.cluster.values.namesrv.persistence.enabled {
            self.report(&["protectClaims"], "the cluster has no PVCs");
        }
        if self.values.traffic.per_second.is_none() {
            self.report(&["traffic.size"], "`traffic.perSecond` is not set");
        }
        if kind != PersistenceType::Claim {
            let reason = "a StorageClass is only used with `broker.persistence.type: claim`";
            self.report(&["broker.persistence.storageClass", "controller.storageClass"], reason);
            self.report(&["broker.persistence.subPath"], "`broker.persistence.type` is not `claim`");
        }
        if kind != PersistenceType::Claim || self.cluster.provisioned_claims.is_empty() {
            let fields = ["broker.persistence.accessModes", "broker.persistence.selector"];
            self.report(&fields, "the brokers' volumes are already determined");
        }
        if matches!(kind, PersistenceType::Claim | PersistenceType::EmptyDir) {
            self.report(&["broker.persistence.path"], "only `local` and `hostPath` volumes use a path on the node");
        }
    }
}
