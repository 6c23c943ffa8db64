//! Host names as the DNS of Kubernetes answers them.

use std::net::IpAddr;

use super::{Scene, Server};
use crate::diagnostic::{Sentence, Severity, say};

/// How grave something is, what is wrong, and the way out.
pub(super) type Fault = (Severity, Sentence, Sentence);

pub(super) fn is_address(host: &str) -> bool {
    host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok()
}

pub(super) fn is_loopback(host: &str) -> bool {
    let host = host.trim_matches(['[', ']']);
    host.eq_ignore_ascii_case("localhost")
        || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}

/// Returns true for what somebody was meant to replace by a host: `x.x.x.x`, `<your IP>`, `{公网IP}`, `NODE_IP`.
pub(super) fn is_placeholder(host: &str) -> bool {
    let lower = host.to_ascii_lowercase();
    let is_name = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_:[]".contains(&byte));
    let is_shouted = host.contains('_') && host == host.to_ascii_uppercase();
    let parts: Vec<&str> = lower.split('.').collect();
    let is_crossed = |part: &&str| !part.is_empty() && part.bytes().all(|byte| byte == b'x');
    let is_address = parts.len() == 4 && parts.iter().all(|part| is_crossed(part) || part.parse::<u8>().is_ok());
    !is_name
        || is_shouted
        || (is_address && parts.iter().any(is_crossed))
        || ["your-", "your_", "changeme"].iter().any(|word| lower.starts_with(word))
}

/// A name in the Kubernetes cluster.
pub(super) struct Name<'a> {
    pub(super) pod: Option<&'a str>,
    pub(super) service: &'a str,
    pub(super) namespace: Option<&'a str>,
}

impl<'a> Name<'a> {
    /// Takes a host name apart; nothing for an address, and for a name that can be one outside.
    pub(super) fn of(scene: &Scene<'_>, own: Option<&'a str>, host: &'a str) -> Option<Self> {
        let is_service = |name| scene.service(None, name).is_some();
        let is_pod = |pod: &str, namespace, service| {
            let set = pod.rsplit_once('-').and_then(|(name, _)| scene.stateful(namespace, name));
            set.is_some_and(|set| {
                set.ordinal(pod).is_some()
                    && (namespace.is_some() || set.service_name.as_ref().is_some_and(|it| it.value == service))
            })
        };
        let (pod, service, namespace) = match *host.split('.').collect::<Vec<&str>>() {
            _ if is_address(host) => return None,
            [service] => (None, service, own),
            [service, namespace, "svc", ..] => (None, service, Some(namespace)),
            [pod, service, namespace, "svc", ..] => (Some(pod), service, Some(namespace)),
            [pod, service] if (is_service(service) || is_pod(pod, None, service)) && !is_service(pod) => {
                (Some(pod), service, own)
            }
            [service, namespace]
                if is_service(service)
                    && !["com", "net", "org", "cn", "io", "local", "internal"].contains(&namespace) =>
            {
                (None, service, Some(namespace))
            }
            [pod, service, namespace]
                if is_service(service) || (is_pod(pod, Some(namespace), service) && own == Some(namespace)) =>
            {
                (Some(pod), service, Some(namespace))
            }
            _ => return None,
        };
        Some(Self { pod, service, namespace })
    }
}

/// Returns true where names can come from somewhere else than the DNS of the cluster.
fn has_other_names(server: &Server<'_>) -> bool {
    server.pod.get("hostAliases").is_some() || server.pod.get("dnsConfig").is_some()
}

/// Returns why the name of a Pod of these manifests does not lead to it.
pub(super) fn of_pod(scene: &Scene<'_>, server: &Server<'_>, host: &str) -> Option<Fault> {
    if has_other_names(server) {
        return None;
    }
    let name = Name::of(scene, server.namespace(), host)?;
    let pod = name.pod.unwrap_or(name.service);
    if !name.pod.is_some() && scene.service(None, pod).is_some() {
        return None;
    }
    let (set, _) = pod.rsplit_once('-')?;
    let near = scene.stateful(name.namespace, set);
    let workload = near.or_else(|| scene.stateful(server.namespace(), set))?;
    let (ordinal, service) = (workload.ordinal(pod)?, &workload.service_name.as_ref()?.value);
    let right = match &workload.identity.namespace {
        Some(namespace) => format!("{pod}.{service}.{namespace}.svc"),
        None => format!("{pod}.{service}"),
    };
    // Whoever shows no Services can have one for each Pod.
    let is_wrong = name.pod.map_or(!scene.found.services.is_empty(), |_| name.service != service);
    if ordinal >= workload.count() {
        // The others of a list can still answer.
        return Some((
            Severity::Warning,
            say!("there is no Pod `{}`, as only {} run", pod, workload.count()),
            "list those that run".into(),
        ));
    }
    (is_wrong || near.is_none()).then(|| {
        (Severity::Error, say!("`{}` is not the name of this Pod in the DNS", host), say!("write `{}`", right))
    })
}

/// Returns why a name in the own namespace does not lead anywhere, where the manifests hold the Services of the server.
pub(super) fn of_service(scene: &Scene<'_>, server: &Server<'_>, host: &str) -> Option<Fault> {
    if !host.contains(".svc") || has_other_names(server) {
        return None;
    }
    let name = Name::of(scene, server.namespace(), host)?;
    let own = scene.found.services_of(server.workload).next()?;
    let is_elsewhere =
        name.namespace != server.namespace() && scene.service(server.namespace(), name.service).is_none();
    // Of a `serviceName` without its Service, that is said.
    let set = name.pod.and_then(|pod| scene.stateful(name.namespace, pod.rsplit_once('-')?.0));
    if is_elsewhere || set.is_some() || scene.service(name.namespace, name.service).is_some() {
        return None;
    }
    let why = say!("there is no Service `{}` in the namespace `{}`", name.service, name.namespace.unwrap_or_default());
    Some((Severity::Error, why, say!("write a name that exists; the Service of these Pods is `{}`", own.identity)))
}
