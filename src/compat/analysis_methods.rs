//! The former method names of the types in `analysis`.

use crate::analysis::discovery::volume::{ConfigMapSource, Mount, VolumeSource};
use crate::analysis::discovery::{
    ConfigMap, ConfigText, Container, DiscoveredComponent, DisruptionBudget, FileId, Finder, Inventory, ListenPorts,
    ObjectPath, Program, SelectedPods, Selector, Service, SplitGroup, StartCommand, Variables, Workload,
};
use crate::analysis::lint::SkippedFile;
use crate::analysis::plan::Side;
use crate::analysis::survival::Outcome;
use crate::cluster::model::Model;
use crate::cluster::{Fact, Role};
use crate::diagnostic::source::{Location, Sources};
use crate::diagnostic::{Diagnostic, Message};
use crate::k8s::documents::{Document, Identity};
use crate::yaml::Node;

#[doc(hidden)]
impl ConfigMap {
    pub fn of(place: ObjectPath, identity: Identity, node: &Node) -> Self {
        Self::new(place, identity, node)
    }
}

#[doc(hidden)]
impl ConfigText {
    pub fn telling_keys(&self) -> Option<(Role, Vec<String>)> {
        self.identifying_keys()
    }
}

#[doc(hidden)]
impl Container {
    pub fn is_copy(&self) -> bool {
        self.is_official_or_mirror()
    }

    pub fn folder(&self, program: &Program) -> Option<String> {
        self.working_directory(program)
    }
}

#[doc(hidden)]
impl DiscoveredComponent {
    pub fn told(&self, key: &str) -> Option<&str> {
        self.env_setting(key)
    }
}

#[doc(hidden)]
impl Finder {
    pub fn look(&mut self, number: usize, document: &Document<'_>, node: &Node) {
        self.add_document(number, document, node);
    }
}

#[doc(hidden)]
impl Inventory {
    pub fn can_ask_for_login(&self, component: &DiscoveredComponent) -> bool {
        self.may_require_login(component)
    }

    pub fn spread(&self, matches: impl Fn(&Workload) -> bool) -> Vec<SplitGroup<'_>> {
        self.split_groups(matches)
    }

    pub fn is_repeated(&self, broker: &DiscoveredComponent, workload: &Workload) -> bool {
        self.has_duplicate_identity(broker, workload)
    }

    pub fn is_in(&self, document: usize) -> bool {
        self.has_document(document)
    }

    pub fn parts_at<'a>(&'a self, place: &ObjectPath) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        self.components_at(place)
    }

    pub fn parts_of<'a>(&'a self, workload: &Workload) -> impl Iterator<Item = &'a DiscoveredComponent> + use<'a> {
        self.components_of(workload)
    }

    pub fn counted(&self, workload: &Workload) -> SelectedPods<'_> {
        self.selected_pods(workload)
    }

    pub fn holder(&self, id: FileId) -> Option<&DiscoveredComponent> {
        self.first_mounting_component(id)
    }

    pub fn outside_service<'a>(&'a self, workload: &'a Workload, ordinal: u32) -> Option<&'a Service> {
        self.external_service(workload, ordinal)
    }

    pub fn broker_behind(&self, service: &Service) -> Option<&DiscoveredComponent> {
        self.broker_selected_by(service)
    }

    pub fn namesake(&self, workload: &Workload) -> Option<&DisruptionBudget> {
        self.budget_with_same_name(workload)
    }

    pub fn listens(&self, component: &DiscoveredComponent, ordinal: u32) -> Option<ListenPorts> {
        self.listen_ports(component, ordinal)
    }

    pub fn misplaced<'a>(&self, component: &'a DiscoveredComponent) -> Option<(&'a Mount, String)> {
        self.misplaced_volume(component)
    }

    pub fn keeps_files(&self, component: &DiscoveredComponent) -> bool {
        self.needs_persistent_store(component)
    }
}

#[doc(hidden)]
impl Selector {
    pub fn of(node: &Node) -> Option<Self> {
        Self::from_node(node)
    }
}

#[doc(hidden)]
impl Service {
    pub fn is_outside(&self) -> bool {
        self.is_external()
    }

    pub fn door(&self) -> Option<&Fact<String>> {
        self.external_exposure()
    }
}

#[doc(hidden)]
impl StartCommand {
    pub fn of(container: &Node, expanded: impl Fn(&str) -> String) -> Self {
        Self::from_container(container, expanded)
    }
}

#[doc(hidden)]
impl Variables {
    pub fn of(container: &Node) -> Self {
        Self::from_container(container)
    }
}

#[doc(hidden)]
impl Workload {
    pub fn keeps_apart(&self, other: &Self) -> bool {
        self.has_anti_affinity(other)
    }

    pub fn avoids(&self, other: &Self) -> bool {
        self.has_any_anti_affinity(other)
    }
}

#[doc(hidden)]
impl ConfigMapSource {
    pub fn shown<'a>(&'a self, mount: &'a Mount) -> Option<Vec<&'a str>> {
        self.exposed_keys(mount)
    }
}

#[doc(hidden)]
impl VolumeSource {
    pub fn lasts(&self) -> bool {
        self.is_persistent()
    }
}

#[doc(hidden)]
impl SkippedFile {
    pub fn of(text: &str, node: Option<&Node>) -> Option<Self> {
        Self::classify(text, node)
    }

    pub fn say(self, name: &str) -> (Message, Message) {
        self.message_and_help(name)
    }

    pub fn refuse(self, sources: &Sources, at: Location) -> Diagnostic {
        self.to_error(sources, at)
    }
}

#[doc(hidden)]
impl Side<'_> {
    pub fn meets(&self, other: &Self) -> bool {
        self.shares_workload_with(other)
    }
}

#[doc(hidden)]
impl Outcome {
    pub fn usual_pause(&self, model: &Model) -> Option<u32> {
        self.median_pause(model)
    }
}
