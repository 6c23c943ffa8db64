//! What one container of a Pod tells.

use super::evidence::{self, Evidence, Weight};
use super::files::Files;
use super::layout;
use super::shell;
use super::start::{Program, Start};
use super::store;
use super::variables::Variables;
use super::volume::{self, Mount, Mounted, POD, Volume};
use super::{Environment, Image, ServicePort, TargetPort, Variable, Workload};
use crate::cluster::naming::{CONFIG_DIR, JOINED_CONFIG_DIR};
use crate::cluster::{Fact, Memory, Role};
use crate::yaml::{FieldPath, Node, Value};

/// A container as far as its manifest tells.
#[derive(Clone, Debug)]
pub struct Container {
    /// Its name in the Pod.
    pub name: String,
    /// Where it stands in the object.
    pub path: FieldPath,
    /// Its image.
    pub image: Option<Fact<Image>>,
    /// What it runs.
    pub start: Start,
    /// Its words and variables.
    pub environment: Environment,
    /// The ports that it declares, with their names.
    pub ports: Vec<(Option<String>, Fact<u16>)>,
    /// Those of them that are ports of its node too, each with its number there.
    pub(crate) host_ports: Vec<(u16, u16)>,
    /// What is mounted in it.
    pub mounts: Vec<Mount>,
    /// What is mounted in the init containers of its Pod, where these can have made its config file.
    pub(super) prepared: Vec<Mount>,
    /// The home of the user that runs it, as far as that is known.
    pub home: Option<String>,
    /// True when RocketMQ is installed where official images have it, as far as its manifest tells.
    pub has_usual_layout: bool,
    /// The folder in which it starts, as far as its manifest and its image tell.
    pub starts_in: Option<String>,
    /// True for a console that asks for a login, as far as its manifest tells.
    pub asks_for_login: bool,
    /// What it asks for and may have, and the heap in it.
    pub memory: Memory,
    /// The variable from which images that write their own config file take `brokerName`.
    pub broker_name: Option<String>,
    /// What variables tell such images and scripts beside it: `brokerId` and `brokerRole`, where they are set.
    pub told: Vec<(&'static str, String)>,
    /// What tells that it is of RocketMQ.
    pub(super) evidence: Vec<Evidence>,
    /// The config file of each of its programs, in their order; of a container without any, one.
    pub(super) targets: Vec<ToldConfig>,
}

/// The config file that a program is told to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ToldConfig {
    /// None.
    None,
    /// A key of one of these `ConfigMaps`; [`POD`] stands in it for the name of the Pod.
    Keys(Vec<(String, String)>),
    /// The one that the official image brings for brokers.
    Shipped,
    /// One that the manifest does not tell; why, as a clause. A file that is mounted can have become it.
    Unknown(&'static str),
    /// The same, where nobody reads what is mounted.
    Elsewhere(&'static str),
    /// The same, where official images have nothing.
    Missing(&'static str),
}

const OF_IMAGE: &str = "it is a file of the image";
const MADE_ELSEWHERE: &str = "it lies in a volume that is no ConfigMap, so it is made elsewhere";

/// What is around a container.
#[derive(Clone, Copy)]
pub(super) struct Around<'a> {
    pub(super) volumes: &'a [Volume],
    pub(super) workload: &'a str,
    /// The init containers of the Pod.
    pub(super) init: &'a [Node],
    /// The user that the Pod asks for.
    pub(super) user: Option<i64>,
}

/// Makes a fact of what a node says.
pub(super) fn fact<T>(value: T, field: &FieldPath, node: &Node) -> Fact<T> {
    Fact { value, field: field.to_string(), location: node.location, section: None }
}

impl Container {
    /// Reads a container.
    pub(super) fn of(node: &Node, path: FieldPath, around: &Around<'_>) -> Self {
        let mut variables = Variables::of(node);
        let name = node.get("name").and_then(Node::as_str).unwrap_or_default().to_owned();
        let image_node = node.get("image").filter(|image| image.as_str().is_some());
        let image = image_node
            .map(|found| fact(Image::of(found.as_str().unwrap_or_default()), &path.clone().key("image"), found));
        let start = Start::of(node, |word| variables.expanded(word));
        let mounts = volume::mounts(node, |text| variables.expanded(text));
        let ports = declared_ports(node, &path);
        let installed = layout::installed(node, &mounts, image.as_deref());
        let home = store::home(node, image.as_deref(), around.user)
            .or_else(|| layout::home(installed.as_deref(), node, &mounts, around.user));
        let told = |key| variables.setting(key).filter(|value| !value.is_empty()).map(str::to_owned);
        let broker_name = told("brokerName");
        let told = ["brokerId", "brokerRole"].into_iter().filter_map(|key| Some((key, told(key)?))).collect();
        let has_usual_layout = installed.is_some();
        // A variable of the manifest does not move what the image has fixed.
        let of_image =
            || installed.as_deref().or_else(|| variables.get("ROCKETMQ_HOME")).map(|home| format!("{home}/bin"));
        let starts_in = node.get("workingDir").and_then(Node::as_str).map(str::to_owned).or_else(of_image);
        variables.preset("HOSTNAME", POD);
        if let Some(installed) = installed {
            variables.preset("ROCKETMQ_HOME", installed);
        }
        let (evidence, targets, memory) = (Vec::new(), Vec::new(), Memory::default());
        let mut container = Self {
            name,
            has_usual_layout,
            starts_in,
            path,
            image,
            start,
            environment: Environment::default(),
            ports,
            host_ports: node.items("ports").iter().filter_map(host_port).collect(),
            mounts,
            prepared: Vec::new(),
            home,
            asks_for_login: false,
            memory,
            broker_name,
            told,
            evidence,
            targets,
        };
        container.evidence = evidence::in_container(&container, node, around);
        if container.image.as_ref().is_some_and(|image| image.is_official()) {
            container.start.through_entrypoint();
        }
        let target = |program: &Program| container.target(program, &variables, around.volumes);
        let targets: Vec<ToldConfig> = container.start.programs.iter().map(target).collect();
        container.targets = if targets.is_empty() { vec![container.default_target()] } else { targets };
        if container.targets.contains(&ToldConfig::Unknown(MADE_ELSEWHERE)) {
            container.prepared = around.init.iter().flat_map(|init| volume::mounts(init, str::to_owned)).collect();
        }
        if !container.evidence.is_empty() {
            container.memory = Memory::of(node, &container.path);
            container.environment = Environment::of(node, &container.path);
        }
        container
    }

    /// Adds what its variables tell, now that those of `ConfigMaps` are known too.
    pub(super) fn complete(&mut self, role: Role, workload: &Workload, files: &Files<'_>) {
        self.environment.complete(workload, files);
        let (environment, image) = (&self.environment, self.image.as_deref());
        self.memory.take_heap(environment.heap_options(role, image));
        if let Some(home) = store::told_home(environment.java_options(image)) {
            self.home = home.starts_with('/').then(|| home.to_owned());
        }
        self.asks_for_login |= role == Role::Console && asks_for_login(environment);
    }

    /// Returns its port of this name.
    pub(crate) fn named_port(&self, name: &str) -> Option<u16> {
        self.ports.iter().find(|(own, _)| own.as_deref() == Some(name)).map(|(_, number)| number.value)
    }

    /// Returns the port in it to which a port of a Service leads.
    pub(crate) fn port_behind(&self, port: &ServicePort) -> Option<u16> {
        match &port.target {
            TargetPort::Number(number) => Some(*number),
            TargetPort::Name(name) => self.named_port(name),
        }
    }

    /// Returns true for an official image, and for a copy of one under the same name.
    pub fn is_copy(&self) -> bool {
        self.image.as_ref().is_some_and(|image| image.is_official() || image.name == "rocketmq")
    }

    /// Returns true for an image whose user has one of two homes: copies of official ones, and those of the operator.
    pub(super) fn has_usual_home(&self) -> bool {
        const OF_OPERATOR: &str = "apacherocketmq/rocketmq-broker";
        self.has_usual_layout || self.image.as_ref().is_some_and(|image| image.reference.starts_with(OF_OPERATOR))
    }

    /// Returns true when a program is told to read a config file that is not there.
    pub(super) fn misses_file(&self) -> bool {
        self.targets.iter().any(|target| matches!(target, ToldConfig::Missing(_)))
    }

    /// Returns true when it can be of RocketMQ, before the config files are known.
    pub(super) fn is_candidate(&self, volumes: &[Volume]) -> bool {
        let is_map = |mount: &Mount| {
            let volume = volumes.iter().find(|volume| volume.name == mount.volume);
            volume.is_some_and(|volume| matches!(volume.source, volume::VolumeSource::ConfigMaps(_)))
        };
        let has_more = self.evidence.iter().any(|sign| sign.weight > Weight::Weak);
        has_more || (!self.evidence.is_empty() && self.mounts.iter().any(is_map))
    }

    /// Returns true for a path at which official images have nothing.
    fn has_no(&self, path: &str) -> bool {
        self.image.as_ref().is_some_and(|image| image.is_official()) && !layout::is_installed(path)
    }

    /// Without a known program the file is unknown, as the image decides.
    fn default_target(&self) -> ToldConfig {
        ToldConfig::Unknown(if self.start.has_command {
            "its command starts no program of RocketMQ that `rmq` knows"
        } else {
            "the entrypoint of the image chooses it"
        })
    }

    /// Returns the folder in which a program starts: where the container does, or where its command has gone before.
    pub fn folder(&self, program: &Program) -> Option<String> {
        let line = self.start.line.as_ref().map_or("", |line| &line.text);
        let commands = shell::read(line).commands;
        let before = commands.iter().take_while(|command| command.range.end <= program.range.start);
        before.fold(self.starts_in.clone(), |folder, command| volume::entered(folder, &command.words))
    }

    fn target(&self, program: &Program, variables: &Variables, volumes: &[Volume]) -> ToldConfig {
        let Some(written) = program.config_path() else {
            return match program.role {
                Role::Proxy => ToldConfig::Unknown("the command does not name it, so it is the one in the image"),
                _ => ToldConfig::None,
            };
        };
        let in_shell = self.start.line.as_ref().map_or(Some(written.to_owned()), |_| variables.in_shell(written));
        let Some(path) = in_shell else {
            return ToldConfig::Unknown("its path is put together by a shell");
        };
        let is_prepared = self.start.line.as_ref().is_some_and(|line| shell::prepares(&line.text, &program.range));
        let unknown = |why, can_be_mounted: bool| {
            if can_be_mounted { ToldConfig::Unknown(why) } else { ToldConfig::Elsewhere(why) }
        };
        let Some(path) = volume::absolute(&path, self.folder(program).as_deref()) else {
            let can_be_mounted = is_prepared || self.mounts.iter().any(|mount| layout::ends_alike(&mount.path, &path));
            let is_of_image = self.is_copy() && program.role == Role::Broker && path.ends_with("conf/broker.conf");
            return if is_of_image && !can_be_mounted {
                ToldConfig::Shipped
            } else {
                unknown("its path depends on the working directory", can_be_mounted)
            };
        };
        // What `rmq` joins with Secrets is a file of the ConfigMap beside it.
        let path = path.strip_prefix(JOINED_CONFIG_DIR).map_or(path.clone(), |file| format!("{CONFIG_DIR}{file}"));
        match volume::file_at(volumes, &self.mounts, &path) {
            Mounted::ConfigMaps(maps, file) => {
                let keys = maps.iter().filter_map(|map| Some((map.name.clone(), map.key(&file)?.to_owned())));
                ToldConfig::Keys(keys.collect())
            }
            Mounted::Volume(_) => ToldConfig::Unknown(MADE_ELSEWHERE),
            Mounted::Image if program.role == Role::Broker && !is_prepared && layout::is_shipped(&path) => {
                ToldConfig::Shipped
            }
            Mounted::Image if !is_prepared && self.has_no(&path) => ToldConfig::Missing(OF_IMAGE),
            Mounted::Image => unknown(OF_IMAGE, is_prepared),
        }
    }
}

fn declared_ports(node: &Node, path: &FieldPath) -> Vec<(Option<String>, Fact<u16>)> {
    let declared = node.items("ports");
    let port = |(index, port): (usize, &Node)| {
        let number = port.get("containerPort")?;
        let Value::Int(value) = number.value else { return None };
        let field = path.clone().key("ports").index(index).key("containerPort");
        let name = port.get("name").and_then(Node::as_str).map(str::to_owned);
        Some((name, fact(u16::try_from(value).ok()?, &field, number)))
    };
    declared.iter().enumerate().filter_map(port).collect()
}

fn host_port(port: &Node) -> Option<(u16, u16)> {
    let number = |field| port.get(field)?.as_word()?.parse().ok().filter(|number| *number > 0);
    number("containerPort").zip(number("hostPort"))
}

/// Returns the texts of a container in which options of Java can stand.
pub fn texts(container: &Node) -> impl Iterator<Item = &str> {
    let list = |field: &str| container.items(field).iter();
    let values = list("env").filter_map(|entry| entry.get("value"));
    list("command").chain(list("args")).chain(values).filter_map(Node::as_str)
}

/// The dashboard takes its settings as variables, as options of Java, or from a file that is mounted.
fn asks_for_login(environment: &Environment) -> bool {
    // A value out of a Secret is hardly there to say no.
    let is_on =
        |variable: &Variable| variable.value.as_ref().is_none_or(|flag| flag.trim().eq_ignore_ascii_case("true"));
    environment.variables.iter().any(|variable| is_login_option(&variable.name) && is_on(variable))
        || environment.mentions(&["loginRequired=true", "login.required=true", "login-required=true"])
}

/// Spring takes `rocketmq.config.loginRequired` as it is, and as `ROCKETMQ_CONFIG_LOGINREQUIRED`.
fn is_login_option(name: &str) -> bool {
    let letters: String = name.chars().filter(char::is_ascii_alphabetic).collect();
    letters.eq_ignore_ascii_case("rocketmqconfigloginrequired")
}

/// Returns the entry of a variable of a container.
pub(super) fn variable<'a>(node: &'a Node, name: &str) -> Option<&'a Node> {
    let entries = node.items("env");
    entries.iter().find(|entry| entry.get("name").and_then(Node::as_str) == Some(name))
}
