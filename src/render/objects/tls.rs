//! What Pods get that speak TLS, and the certificate that cert-manager makes for them.
//!
//! RocketMQ has one setting for a whole process: it holds for every port that it opens, and for every server that it asks.

use std::net::IpAddr;

use minijinja::context;
use serde_json::Value;

use super::metadata::Metadata;
use super::pod::{Env, folder};
use super::{Sink, object};
use crate::cluster::reach::Access;
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::yaml;

const VOLUME: &str = "certificate";
const DIR: &str = "/run/tls";

/// The files, by the names that every Secret of this type has.
const CERTIFICATE_FILE: &str = "/run/tls/tls.crt";
const KEY_FILE: &str = "/run/tls/tls.key";

pub(super) fn each(cluster: &Cluster, sink: &mut Sink) -> Result<(), Diagnostics> {
    let Some(tls) = cluster.tls.as_ref().filter(|tls| !tls.issuer.is_empty()) else { return Ok(()) };
    let hosts = Access::from(cluster).hosts();
    let (addresses, names): (Vec<&String>, Vec<&String>) =
        hosts.iter().partition(|host| host.parse::<IpAddr>().is_ok());
    let texts = |all: Vec<&String>| subtree(sequence(all.into_iter().map(|one| one.as_str().into())));
    let own = context! {
        secret => &tls.secret,
        issuer => &tls.issuer,
        issuer_kind => tls.issuer_kind.word(),
        names => texts(names),
        addresses => texts(addresses),
    };
    let meta = Metadata::new(cluster, Component::Shared, naming::certificate(&cluster.release.name));
    sink.put(object("certificate.yaml.j2", meta, own))
}

/// Returns the options of a Java process that serves.
///
/// By itself RocketMQ takes TLS from whoever wants it, with a certificate that it makes at each start and nobody can check.
pub(super) fn options(cluster: &Cluster) -> Vec<String> {
    if cluster.tls.is_none() {
        return vec!["-Dtls.server.mode=disabled".to_owned()];
    }
    let mode = if cluster.refuses_plaintext() { "enforcing" } else { "permissive" };
    let server = [
        format!("-Dtls.server.mode={mode}"),
        "-Dtls.test.mode.enable=false".to_owned(),
        format!("-Dtls.server.certPath={CERTIFICATE_FILE}"),
        format!("-Dtls.server.keyPath={KEY_FILE}"),
    ];
    server.into_iter().chain(client_option(cluster).map(str::to_owned)).collect()
}

/// Returns the option of Java with which a client uses TLS.
pub(super) fn client_option(cluster: &Cluster) -> Option<&'static str> {
    cluster.speaks_tls().then_some("-Dtls.enable=true")
}

/// Tells a script that asks servers to use TLS.
pub(super) fn for_scripts(cluster: &Cluster, env: Env) -> Env {
    if cluster.refuses_plaintext() { env.set("TLS", "required") } else { env }
}

/// Returns what a proxy is told for gRPC. It notices a renewed certificate only when this and the options name the same files.
pub(super) fn proxy_settings(cluster: &Cluster) -> Vec<(String, Value)> {
    if cluster.tls.is_none() {
        return Vec::new();
    }
    let settings = [
        ("tlsTestModeEnable", false.into()),
        ("tlsCertPath", CERTIFICATE_FILE.into()),
        ("tlsKeyPath", KEY_FILE.into()),
        // By default it looks once an hour.
        ("tlsCertWatchIntervalMs", 10_000.into()),
    ];
    settings.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

fn serves(role: Role) -> bool {
    matches!(role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy)
}

/// Returns where the main container of a part finds the certificate.
pub(super) fn mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let has_one = cluster.tls.is_some() && serves(role);
    has_one.then(|| folder(VOLUME, DIR))
}

/// Returns the volume with the certificate. A changed Secret reaches it within a minute or two.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let secret = mapping([("secretName", cluster.tls.as_ref()?.secret.as_str().into())]);
    serves(role).then(|| mapping([("name", VOLUME.into()), ("secret", secret)]))
}
