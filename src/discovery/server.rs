//! One RocketMQ process in one Pod: its ports, labels and configuration.

use std::borrow::Cow;
use std::net::IpAddr;

use crate::cluster::{Listener, Role};
use crate::discovery::{
    Config, DiscoveredComponent, ELECTION_KEYS, Environment, Image, Inventory, Labels, ListenPorts, POD_NAME, Program,
    Service, ServicePort, Variable, Workload,
};
use crate::k8s::view::PodSpec;
use crate::rocketmq::jvm;
use crate::rocketmq::lists;
use crate::rocketmq::{Version, ports};
use crate::yaml::Node;

/// A RocketMQ process. A StatefulSet has one `Server` per Pod; other workloads have one for all their Pods.
pub(crate) struct Server<'a> {
    inventory: &'a Inventory,
    pub(crate) role: Role,
    pub(crate) component: &'a DiscoveredComponent,
    pub(crate) workload: &'a Workload,
    pub(crate) ordinal: u32,
    /// The Services that select the Pod; those that select only this Pod come first.
    pub(crate) services: Vec<&'a Service>,
    /// The server's ports. If its config is unknown, these are the default ports that its container declares.
    ports: ListenPorts,
    /// False if the manifests do not contain the server's configuration.
    pub(crate) is_config_known: bool,
}

/// Where a server gets a setting from.
pub(crate) enum ValueSource<'a> {
    /// An option of the RocketMQ program.
    Option,
    ConfigFile,
    Variable(&'a Variable),
    /// A JVM option on the command line.
    CommandLine,
}

impl<'a> Server<'a> {
    pub(crate) fn new(
        inventory: &'a Inventory,
        component: &'a DiscoveredComponent,
        workload: &'a Workload,
        ordinal: u32,
    ) -> Self {
        let configured_ports = inventory.listen_ports(component, ordinal);
        let is_config_known = configured_ports.is_some();
        let mut server = Self {
            inventory,
            role: component.role,
            component,
            workload,
            ordinal,
            services: Vec::new(),
            ports: Vec::new(),
            is_config_known,
        };
        server.ports = configured_ports.unwrap_or_else(|| server.inferred_ports());
        server
    }

    pub(crate) fn image(&self) -> Option<&'a Image> {
        self.component.image()
    }

    pub(crate) fn version(&self) -> Option<Version> {
        self.image()?.version()
    }

    /// Returns the RocketMQ program that the container starts, such as `mqbroker`, if it is known.
    pub(crate) fn program(&self) -> Option<&'a Program> {
        self.component.program()
    }

    /// Returns the script of `sh -c`, if the command has that form.
    pub(crate) fn shell_script(&self) -> Option<&'a str> {
        Some(self.component.container.as_ref()?.start.line.as_ref()?.text.as_str())
    }

    pub(crate) fn namespace(&self) -> Option<&'a str> {
        self.workload.identity.namespace.as_deref()
    }

    /// Returns the Pod spec in `object`, the manifest of the server's workload.
    pub(crate) fn pod_spec(&self, object: &'a Node) -> Option<PodSpec<'a>> {
        let mut path = self.component.container.as_ref()?.path.clone();
        // Drop the container's index and the `containers` key.
        path.pop()?;
        path.pop()?;
        Some(PodSpec::new(object.at(&path)?))
    }

    /// Returns the name of the Pod, if it is stable.
    pub(crate) fn pod_name(&self) -> Option<String> {
        self.workload.is_stateful().then(|| self.workload.pod_name(self.ordinal))
    }

    /// Returns the labels of the Pod, including those that the StatefulSet controller adds.
    pub(crate) fn labels(&self) -> Cow<'a, Labels> {
        let Some(pod) = self.pod_name() else { return Cow::Borrowed(&self.workload.labels) };
        let mut labels = self.workload.labels.clone();
        labels.insert(POD_NAME.to_owned(), pod);
        labels.insert("apps.kubernetes.io/pod-index".to_owned(), self.ordinal.to_string());
        Cow::Owned(labels)
    }

    pub(crate) fn ports(&self) -> &[(Listener, u16)] {
        &self.ports
    }

    pub(crate) fn port(&self, requested: Listener) -> Option<u16> {
        self.ports.iter().find(|(listener, _)| *listener == requested).map(|(_, port)| *port)
    }

    /// Returns true if the server listens on `port`, or if its ports or its config file are unknown.
    pub(crate) fn may_listen_on(&self, port: u16) -> bool {
        let are_ports_unknown = self.ports.is_empty() || !self.has_readable_config();
        are_ports_unknown || self.ports.iter().any(|(_, listen_port)| *listen_port == port)
    }

    /// Returns the container port that a Service port targets.
    pub(crate) fn target_port(&self, port: &ServicePort) -> Option<u16> {
        self.component.container.as_ref()?.target_port(port)
    }

    /// Returns whether the server accepts clients on the target of `port`; `None` if its config is unknown.
    pub(crate) fn accepts_clients(&self, port: &ServicePort) -> Option<bool> {
        let target = self.target_port(port);
        self.is_config_known.then(|| {
            self.ports.iter().any(|(listener, number)| *listener != Listener::Metrics && Some(*number) == target)
        })
    }

    pub(crate) fn environment(&self) -> Option<&'a Environment> {
        self.component.container.as_ref().map(|container| &container.environment)
    }

    /// Returns the value of a config key, from the config file or from a config template that a start script fills in.
    pub(crate) fn setting(&self, key: &str) -> Option<String> {
        let from_template = || {
            let value = self.inventory.setting(*self.component.templates().first()?, key)?;
            Some(value).filter(|value| !has_placeholder(value))
        };
        let value = self.inventory.pod_setting(self.component, self.ordinal, key).or_else(from_template)?;
        Some(value.trim().to_owned()).filter(|value| !value.is_empty())
    }

    /// Returns true if a config key is set to `true`.
    pub(crate) fn is_enabled(&self, key: &str) -> bool {
        self.setting(key).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    /// Returns true if the server's config file is known, so a key that is absent from it has its default value.
    pub(crate) fn has_readable_config(&self) -> bool {
        !matches!(self.component.config, Config::Unknown(_))
    }

    /// Returns true if the server accepts connections only from its own Pod. RocketMQ 4 ignores `bindAddress`.
    pub(crate) fn binds_loopback(&self) -> bool {
        matches!(self.role, Role::Broker | Role::NameServer)
            && self.version().is_none_or(Version::is_v5)
            && self.setting("bindAddress").is_some_and(|host| {
                host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
            })
    }

    /// Returns true for a broker that acknowledges a message only after another broker has it.
    pub(crate) fn needs_replica(&self) -> bool {
        let key = if self.is_enabled("enableControllerMode") { "minInSyncReplicas" } else { "inSyncReplicas" };
        let is_synchronous = self.has_master_election() || self.setting("brokerRole").as_deref() == Some("SYNC_MASTER");
        self.is_enabled("enableDLegerCommitLog")
            || (is_synchronous && self.setting(key).and_then(|count| count.parse::<u32>().ok()) > Some(1))
    }

    /// Returns true for a broker whose group elects its master.
    pub(crate) fn has_master_election(&self) -> bool {
        ELECTION_KEYS.iter().any(|key| self.is_enabled(key))
    }

    /// Returns true for a broker that is configured as a slave.
    pub(crate) fn is_slave(&self) -> bool {
        self.inventory.is_replica(self.component, self.ordinal)
    }

    /// Returns true if the Pod can run on one node only.
    pub(crate) fn is_pinned(&self) -> bool {
        self.node().is_some()
    }

    /// Returns the node that the Pod is pinned to, if any.
    pub(crate) fn node(&self) -> Option<&'a str> {
        self.inventory.node_of(self.workload, self.ordinal)
    }

    /// Returns the name server addresses that the server uses.
    pub(crate) fn name_server_list(&self) -> Option<String> {
        Some(self.choose_name_server_list(self.setting("namesrvAddr").as_deref())?.0.to_owned())
    }

    /// Returns the name server addresses from the first source that sets them. The order is: the `-n` option, the
    /// config file (`configured`), environment variables, JVM properties.
    pub(crate) fn choose_name_server_list<'s>(
        &'s self,
        configured: Option<&'s str>,
    ) -> Option<(&'s str, ValueSource<'a>)> {
        const PROPERTIES: [&str; 3] = ["namesrv.addr=", "config.namesrvAddr=", "config.namesrvAddrs="];
        let environment = self.environment()?;
        let (list, source) = if let Some(list) =
            self.program().and_then(|program| program.option(&["-n", "--namesrvAddr"]))
        {
            (list, ValueSource::Option)
        } else if let Some(list) = configured {
            return Some((list, ValueSource::ConfigFile));
        } else if let Some(variable) = environment.variables.iter().rfind(|variable| self.holds_name_servers(variable))
        {
            (variable.text(), ValueSource::Variable(variable))
        } else {
            PROPERTIES.iter().find_map(|prefix| self.find_jvm_property(prefix))?
        };
        // The kubelet expands `$(NAME)`. Only a shell expands `$NAME` and `${NAME}`.
        if (list.starts_with("$(") || self.shell_script().is_some())
            && let Some(variable) = self.referenced_variable(list)
        {
            return Some((variable.text(), ValueSource::Variable(variable)));
        }
        Some((list, source))
    }

    /// Returns the variable that `text` refers to as `$NAME`, `${NAME}` or `$(NAME)`.
    pub(crate) fn referenced_variable(&self, text: &str) -> Option<&'a Variable> {
        self.environment()?.get(text.strip_prefix('$')?.trim_matches(['{', '}', '(', ')']))
    }

    /// Accepts `NAMESRV_ADDR` or, in a Spring application, any spelling of `rocketmq.config.namesrvAddr`.
    fn holds_name_servers(&self, variable: &Variable) -> bool {
        variable.name == "NAMESRV_ADDR"
            || (matches!(self.role, Role::Console | Role::Exporter)
                && variable.name.replace(['_', '.'], "").to_ascii_lowercase().starts_with("rocketmqconfignamesrvaddr"))
    }

    /// Returns the last value of a JVM system property. `prefix` is the property name followed by `=`.
    pub(crate) fn jvm_property(&self, prefix: &str) -> Option<&'a str> {
        Some(self.find_jvm_property(prefix)?.0)
    }

    fn find_jvm_property(&self, prefix: &str) -> Option<(&'a str, ValueSource<'a>)> {
        let environment = self.environment()?;
        let variables = environment.variables.iter().map(|variable| (variable.text(), ValueSource::Variable(variable)));
        let command_line = environment.words.iter().map(|word| (word.as_str(), ValueSource::CommandLine));
        // The JVM applies `_JAVA_OPTIONS` after its command line, and the last value wins.
        let last = environment.get("_JAVA_OPTIONS").map(|variable| (variable.text(), ValueSource::Variable(variable)));
        let texts = variables.chain(command_line).chain(last);
        texts.rev().find_map(|(text, source)| Some((jvm::property(text, prefix)?, source)))
    }

    /// Infers the server's ports from config keys and defaults. Used if [`Inventory::listen_ports`] returns `None`.
    fn inferred_ports(&self) -> ListenPorts {
        let declared_ports =
            || self.component.container.iter().flat_map(|container| &container.ports).map(|(_, port)| port.value);
        let configured_or_default = |listener: Listener, key: &str, default: u16| {
            if let Some(port) = self.setting(key).and_then(|value| value.parse::<u16>().ok()) {
                return Some((listener, port));
            }
            // With an unknown config, assume the default port only if the container declares it.
            let uses_default = self.has_readable_config() || declared_ports().any(|port| port == default);
            uses_default.then_some((listener, default))
        };
        let controller = || {
            let id = self.setting("controllerDLegerSelfId");
            Some((Listener::Controller, lists::peer_port(&self.setting("controllerDLegerPeers")?, id.as_deref())?))
        };
        let ports = match self.role {
            Role::NameServer => vec![
                configured_or_default(Listener::Main, "listenPort", ports::NAME_SERVER),
                if self.is_enabled("enableControllerInNamesrv") { controller() } else { None },
            ],
            Role::Controller => vec![controller()],
            Role::Broker => vec![configured_or_default(Listener::Main, "listenPort", ports::BROKER)],
            Role::Proxy => vec![
                configured_or_default(Listener::Grpc, "grpcServerPort", ports::PROXY_GRPC),
                configured_or_default(Listener::Main, "remotingListenPort", ports::PROXY_REMOTING),
            ],
            Role::Console | Role::Exporter => vec![declared_ports().next().map(|port| (Listener::Main, port))],
            Role::Toolbox | Role::SmokeTest | Role::Topics => Vec::new(),
        };
        ports.into_iter().flatten().collect()
    }
}

/// Returns true if a value contains a placeholder that a script or template engine has not yet substituted.
pub(crate) fn has_placeholder(value: &str) -> bool {
    value.contains(['{', '$', '<', '%', '@', '`'])
}
