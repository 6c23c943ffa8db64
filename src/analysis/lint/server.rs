//! One program of RocketMQ in one container, with its manifest and its config file.

use super::settings::Settings;
use crate::analysis::discovery::volume::{Mount, Volume};
use crate::analysis::discovery::{
    Call, Container, Environment, Found, Image, Part, Program, Scripts, ServicePort, Workload, is_rendered,
};
use crate::cluster::Role;
use crate::diagnostic::source::{Location, Sources};
use crate::rocketmq::Version;
use crate::yaml::Node;

pub(super) struct Server<'a> {
    pub(super) role: Role,
    pub(super) part: &'a Part,
    pub(super) workload: &'a Workload,
    /// The object that makes its Pods.
    pub(super) object: &'a Node,
    /// The specification of its Pods.
    pub(super) pod: &'a Node,
    pub(super) container: &'a Container,
    pub(super) node: &'a Node,
    pub(super) environment: &'a Environment,
    pub(super) scripts: Scripts,
    pub(super) settings: Settings,
}

impl<'a> Server<'a> {
    pub(super) fn of(found: &'a Found, sources: &Sources, part: &'a Part, object: &'a Node) -> Option<Self> {
        let (workload, container) = (found.workload(part)?, part.container.as_ref()?);
        let mut path = container.path.clone();
        path.pop().and(path.pop())?;
        let (pod, node) = (object.at(&path)?, object.at(&container.path)?);
        let scripts = found.scripts(part, pod);
        let settings = Settings::of_part(found, sources, part, &scripts);
        let environment = &container.environment;
        Some(Self { role: part.role, part, workload, object, pod, container, node, environment, scripts, settings })
    }

    pub(super) fn namespace(&self) -> Option<&'a str> {
        self.workload.identity.namespace.as_deref()
    }

    pub(super) fn is_broker(&self) -> bool {
        self.role == Role::Broker
    }

    /// Returns true when this kind of object makes its Pods.
    pub(super) fn is_in(&self, kind: &str) -> bool {
        self.workload.identity.kind == kind
    }

    /// Returns true for what `rmq` has rendered: its values have chosen some things that look like mistakes.
    pub(super) fn is_rendered(&self) -> bool {
        is_rendered(self.object)
    }

    pub(super) fn image(&self) -> Option<&'a Image> {
        self.part.image()
    }

    pub(super) fn version(&self) -> Option<Version> {
        self.image()?.version()
    }

    pub(super) fn program(&self) -> Option<&'a Program> {
        self.part.program()
    }

    /// Returns the text that its shell is given.
    pub(super) fn line(&self) -> Option<&'a str> {
        self.container.start.line.as_ref().map(|line| line.text.as_str())
    }

    /// Returns the folder in which its image has RocketMQ, for an official image of a known version.
    pub(super) fn home(&self) -> Option<String> {
        Some(self.image().filter(|image| image.is_official())?.version()?.image_home())
    }

    /// Returns true when somebody has put other scripts in the place of those of RocketMQ.
    pub(super) fn has_own_scripts(&self) -> bool {
        self.container.mounts.iter().any(|mount| [".sh", "/bin"].iter().any(|end| mount.path.ends_with(end)))
    }

    /// Returns true when the scripts of RocketMQ start it, and nothing else has a hand in it.
    pub(super) fn is_started_by_script(&self) -> bool {
        let is_plain = self.container.start.line.as_ref().is_none_or(|line| line.is_plain);
        is_plain
            && !self.has_own_scripts()
            && self.program().is_some_and(|program| program.call != Call::Java && program.before.is_empty())
    }

    /// Returns true when those scripts are the ones of an official image, or of a copy that has its name and its folders.
    pub(super) fn is_stock(&self) -> bool {
        self.container.is_copy() && self.container.has_usual_layout && self.is_started_by_script()
    }

    /// Returns the place of its command; without one, that of its image.
    pub(super) fn command(&self) -> Option<Location> {
        ["command", "args", "image"].iter().find_map(|field| self.node.get(field)).unwrap_or(self.node).location
    }

    /// Returns the place of a word in its command.
    pub(super) fn place_of(&self, word: &str) -> Option<Location> {
        let item = self.environment.words.iter().rfind(|item| item.contains(word));
        item.and_then(|item| item.location).or_else(|| self.command())
    }

    pub(super) fn volume(&self, mount: &Mount) -> Option<&'a Volume> {
        self.workload.volume(mount)
    }

    /// Returns the `type` of a volume that is a path of the node.
    pub(super) fn host_path_type(&self, volume: &str) -> Option<&'a str> {
        let own = self.pod.items("volumes").iter().find(|node| node.get("name").and_then(Node::as_str) == Some(volume));
        own?.get("hostPath")?.get("type")?.as_str()
    }

    /// Returns the field that puts its Pods into the network of their nodes.
    pub(super) fn host_network(&self) -> Option<&'a Node> {
        self.pod.get("hostNetwork").filter(|flag| flag.value == true.into())
    }

    /// Returns the first port of its node that leads to it.
    pub(super) fn host_port(&self) -> Option<&'a Node> {
        self.node.items("ports").iter().find_map(|port| port.get("hostPort"))
    }

    /// Returns the port of its Pod that a Service leads to.
    pub(super) fn target(&self, port: &ServicePort) -> Option<u16> {
        self.container.port_behind(port)
    }

    /// Returns true when a Deployment starts the next Pod before the old one has ended.
    pub(super) fn is_overlapped(&self) -> bool {
        let strategy = self.object.get("spec").and_then(|spec| spec.get("strategy"));
        let surge = strategy.and_then(|strategy| strategy.get("rollingUpdate")?.get("maxSurge")?.as_word());
        self.is_in("Deployment")
            && strategy.and_then(|strategy| strategy.get("type")?.as_str()) != Some("Recreate")
            && !matches!(surge.as_deref(), Some("0" | "0%"))
    }
}
