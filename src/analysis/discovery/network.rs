//! Services, Ingresses and disruption budgets.

use super::container::fact;
use super::labels::{self, Labels, POD_NAME, Selector};
use super::{Place, Workload};
use crate::cluster::Fact;
use crate::diagnostic::source::Location;
use crate::k8s::documents::Identity;
use crate::yaml::{FieldPath, Mapping, Node, Value};

/// A Service.
#[derive(Clone, Debug)]
pub struct Service {
    /// Where it stands.
    pub place: Place,
    /// What it is.
    pub identity: Identity,
    /// The labels of the Pods behind it; without any it has none of its own.
    pub selector: Labels,
    /// Where they stand.
    pub selector_at: Option<Location>,
    /// `ClusterIP`, `NodePort`, `LoadBalancer` or `ExternalName`.
    pub kind: Fact<String>,
    /// The first of its `externalIPs`.
    pub external: Option<Fact<String>>,
    /// True when it has no address of its own, so that its name stands for its Pods.
    pub is_headless: bool,
    /// True when it stands for Pods that are not ready too.
    pub publishes_unready: bool,
    /// Its ports.
    pub ports: Vec<ServicePort>,
}

/// A port of a Service.
#[derive(Clone, Debug)]
pub struct ServicePort {
    /// Its index in `spec.ports`.
    pub index: usize,
    /// Its name.
    pub name: Option<String>,
    /// Its number inside the Kubernetes cluster.
    pub port: u16,
    /// The port of the Pods behind it.
    pub target: TargetPort,
    /// The port of every node, where one is chosen.
    pub node_port: Option<Fact<u16>>,
}

/// The port of a Pod that a Service leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TargetPort {
    /// This one.
    Number(u16),
    /// The one that a container gives this name.
    Name(String),
}

/// A name outside that leads to Services.
#[derive(Clone, Debug)]
pub struct Ingress {
    /// Where it stands.
    pub place: Place,
    /// What it is.
    pub identity: Identity,
    /// The names of the Services, each where it stands.
    pub services: Vec<Fact<String>>,
}

/// A disruption budget.
#[derive(Clone, Debug)]
pub struct Budget {
    /// What it is.
    pub identity: Identity,
    /// The Pods that it counts; none without a selector.
    pub selector: Option<Selector>,
}

impl Service {
    pub(super) fn of(place: Place, identity: Identity, node: &Node) -> Self {
        let spec = node.get("spec");
        let text = |key: &str| spec.and_then(|spec| spec.get(key)).and_then(Node::as_str);
        let ports = spec.and_then(|spec| spec.get("ports")).and_then(Node::as_sequence).unwrap_or_default();
        let flag = spec.and_then(|spec| spec.get("publishNotReadyAddresses"));
        let port = |(index, node): (usize, &Node)| ServicePort::of(index, node);
        let kind = text("type").unwrap_or("ClusterIP").to_owned();
        let kind =
            fact(kind, &FieldPath::from(["spec", "type"]), spec.and_then(|spec| spec.get("type")).unwrap_or(node));
        let external = spec.and_then(|spec| spec.items("externalIPs").first());
        Self {
            place,
            identity,
            selector: labels::labels(spec.and_then(|spec| spec.get("selector"))),
            selector_at: spec.and_then(|spec| spec.get("selector")?.location),
            kind,
            external: external
                .and_then(|node| Some(fact(node.as_word()?, &FieldPath::from(["spec", "externalIPs"]), node))),
            is_headless: text("clusterIP") == Some("None"),
            publishes_unready: flag.is_some_and(|flag| flag.value == Value::Bool(true)),
            ports: ports.iter().enumerate().filter_map(port).collect(),
        }
    }

    /// Returns true when every node serves it.
    pub fn is_outside(&self) -> bool {
        matches!(self.kind.as_str(), "NodePort" | "LoadBalancer")
    }

    /// Returns what opens it to clients outside: its type, or an address of its own.
    pub fn door(&self) -> Option<&Fact<String>> {
        if self.is_outside() { Some(&self.kind) } else { self.external.as_ref() }
    }

    /// Returns true when Pods of the workload stand behind it.
    pub fn selects(&self, workload: &Workload) -> bool {
        let has = |(key, value): (&String, &String)| match key.as_str() {
            POD_NAME => workload.ordinal(value).is_some(),
            _ => workload.labels.get(key) == Some(value),
        };
        let is_near = super::is_same_namespace(&self.identity, &workload.identity);
        is_near && !self.selector.is_empty() && self.selector.iter().all(has)
    }

    /// Returns the ordinal of the only Pod behind it, where it picks one by name.
    pub fn ordinal(&self, workload: &Workload) -> Option<u32> {
        workload.ordinal(self.selector.get(POD_NAME)?)
    }
}

impl Ingress {
    /// Kinds that lead people from outside to Services: of Kubernetes, its Gateway API, Traefik, `OpenShift`, Contour and Istio.
    pub(super) const KINDS: [&str; 7] =
        ["Ingress", "HTTPRoute", "GRPCRoute", "IngressRoute", "Route", "HTTPProxy", "VirtualService"];

    /// Who is asked for a login first is not counted as coming in: each kind has other fields for that, which all say `auth`.
    pub(super) fn of(place: Place, identity: Identity, node: &Node) -> Self {
        let annotations = FieldPath::from(["metadata", "annotations"]);
        let named = node.at(&annotations).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        // Traefik names what asks for the login in the value.
        let asks = |entry: &crate::yaml::Entry| {
            is_login(&entry.key) || (entry.key.contains("middleware") && entry.value.as_str().is_some_and(is_login))
        };
        let mut is_guarded = named.into_iter().any(asks);
        let mut services = Vec::new();
        if let Some(spec) = node.get("spec") {
            lead(spec, &FieldPath::from(["spec"]), &mut services, &mut is_guarded);
        }
        Self { place, identity, services: if is_guarded { Vec::new() } else { services } }
    }
}

fn is_login(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["auth", "login", "sso", "oidc", "source-range"].iter().any(|word| text.contains(word))
        && !text.contains("auth-tls-verify-client off")
}

/// Finds the Services to which the fields below a node lead: each kind calls them otherwise.
fn lead(node: &Node, path: &FieldPath, services: &mut Vec<Fact<String>>, is_guarded: &mut bool) {
    const BACKENDS: [&str; 8] =
        ["service", "services", "backendRefs", "to", "alternateBackends", "destination", "backend", "defaultBackend"];
    for entry in node.as_mapping().into_iter().flat_map(Mapping::iter) {
        let inside = path.clone().key(entry.key.as_str());
        let items = entry.value.as_sequence().unwrap_or(std::slice::from_ref(&entry.value));
        for (index, item) in items.iter().enumerate() {
            let place = if entry.value.as_sequence().is_some() { inside.clone().index(index) } else { inside.clone() };
            if matches!(entry.key.as_str(), "middlewares" | "filters" | "authorization") {
                *is_guarded |= item.get("name").and_then(Node::as_str).is_some_and(is_login);
            }
            let field = ["name", "host", "serviceName"].into_iter().find(|field| item.get(field).is_some());
            if let Some(name) =
                field.and_then(|field| item.get(field)).filter(|_| BACKENDS.contains(&entry.key.as_str()))
            {
                let own = name.as_str().and_then(|name| name.split('.').next());
                services.extend(own.map(|own| fact(own.to_owned(), &place.clone().key(field.unwrap_or("name")), name)));
            }
            lead(item, &place, services, is_guarded);
        }
    }
}

impl ServicePort {
    fn of(index: usize, node: &Node) -> Option<Self> {
        let number = |node: &Node| match node.value {
            Value::Int(value) => u16::try_from(value).ok(),
            _ => None,
        };
        let port = number(node.get("port")?)?;
        let target = match node.get("targetPort") {
            Some(target) => match target.as_str() {
                Some(name) => TargetPort::Name(name.to_owned()),
                None => TargetPort::Number(number(target)?),
            },
            None => TargetPort::Number(port),
        };
        let field = FieldPath::from(["spec", "ports"]).index(index).key("nodePort");
        let node_port = node.get("nodePort").and_then(|found| Some(fact(number(found)?, &field, found)));
        Some(Self { index, name: node.get("name").and_then(Node::as_str).map(str::to_owned), port, target, node_port })
    }
}

impl Budget {
    pub(super) fn of(identity: Identity, node: &Node) -> Self {
        Self { identity, selector: node.get("spec").and_then(|spec| spec.get("selector")).and_then(Selector::of) }
    }

    /// Returns true when it counts Pods of the workload.
    pub fn selects(&self, workload: &Workload) -> bool {
        let is_near = super::is_same_namespace(&self.identity, &workload.identity);
        is_near && self.selector.as_ref().is_some_and(|selector| selector.matches(&workload.labels))
    }
}
