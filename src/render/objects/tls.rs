//! The TLS settings of Pods, and the cert-manager Certificate.
//!
//! RocketMQ configures TLS per process: the settings apply to every port that it opens and every connection that it
//! makes.

use std::net::IpAddr;

use minijinja::context;
use serde_json::Value;

use super::metadata::Metadata;
use super::pod::{Env, read_only_mount};
use super::{ObjectRenderer, object};
use crate::cluster::reach::Access;
use crate::cluster::{Cluster, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree};
use crate::yaml;

const VOLUME: &str = "certificate";
const MOUNT_DIR: &str = "/run/tls";

/// The certificate and key, under their standard names in a TLS Secret.
const CERTIFICATE_FILE: &str = "/run/tls/tls.crt";
const KEY_FILE: &str = "/run/tls/tls.key";
const CA_KEY: &str = "ca.crt";

/// In its default test mode, RocketMQ generates its own certificate and trusts every other.
const NO_TEST_MODE: &str = "-Dtls.test.mode.enable=false";

/// Renders the cert-manager Certificate for the cluster's host names and IP addresses, if the values name an issuer.
pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(tls) = cluster.tls.as_ref().filter(|tls| !tls.issuer.is_empty()) else { return Ok(()) };
    let hosts = Access::from(cluster).hosts();
    let (addresses, names): (Vec<&String>, Vec<&String>) =
        hosts.iter().partition(|host| host.parse::<IpAddr>().is_ok());
    let texts = |hosts: Vec<&String>| subtree(sequence(hosts.into_iter().map(|host| host.as_str().into())));
    let extra_context = context! {
        secret => &tls.secret,
        issuer => &tls.issuer,
        issuer_kind => tls.issuer_kind.as_str(),
        names => texts(names),
        addresses => texts(addresses),
    };
    let meta = Metadata::new(cluster, Component::Shared, naming::certificate(&cluster.release.name));
    renderer.emit(object("certificate.yaml.j2", meta, extra_context))
}

/// Returns the JVM options of a server.
///
/// By default, RocketMQ accepts TLS with a self-signed certificate that it generates at each start. Clients cannot
/// verify that certificate.
pub(super) fn server_jvm_options(cluster: &Cluster) -> Vec<String> {
    if cluster.tls.is_none() {
        return vec!["-Dtls.server.mode=disabled".to_owned()];
    }
    let mode = if cluster.requires_tls() { "enforcing" } else { "permissive" };
    let server = [
        format!("-Dtls.server.mode={mode}"),
        NO_TEST_MODE.to_owned(),
        format!("-Dtls.server.certPath={CERTIFICATE_FILE}"),
        format!("-Dtls.server.keyPath={KEY_FILE}"),
    ];
    server.into_iter().chain(outgoing_jvm_options(cluster)).collect()
}

/// Returns the JVM options of a tool that only connects to servers.
pub(super) fn client_jvm_options(cluster: &Cluster) -> Vec<String> {
    let mut options = outgoing_jvm_options(cluster);
    if cluster.verifies_certificates() {
        options.push(NO_TEST_MODE.to_owned());
    }
    options
}

fn outgoing_jvm_options(cluster: &Cluster) -> Vec<String> {
    let mut options = Vec::new();
    if cluster.uses_internal_tls() {
        options.push("-Dtls.enable=true".to_owned());
    }
    if cluster.verifies_certificates() {
        options.push("-Dtls.client.authServer=true".to_owned());
        options.push(format!("-Dtls.client.trustCertPath={}/{CA_KEY}", naming::CA_DIR));
    }
    options
}

/// Makes the agent connect with TLS if servers reject plaintext, or if it must verify them.
pub(super) fn with_tls_env(cluster: &Cluster, env: Env) -> Env {
    let needs_tls = cluster.requires_tls() || cluster.verifies_certificates();
    with_ca_env(cluster, if needs_tls { env.set("TLS", "required") } else { env })
}

/// Gives the agent and the collector the CA certificate, if they must verify servers.
pub(super) fn with_ca_env(cluster: &Cluster, env: Env) -> Env {
    if !cluster.verifies_certificates() {
        return env;
    }
    env.set(naming::CA_VARIABLE, &format!("{}/{CA_KEY}", naming::CA_DIR))
}

/// Returns a proxy's TLS settings for gRPC. The proxy reloads a renewed certificate only if these settings and the JVM
/// options name the same files.
pub(super) fn proxy_settings(cluster: &Cluster) -> Vec<(String, Value)> {
    if cluster.tls.is_none() {
        return Vec::new();
    }
    let settings = [
        ("tlsTestModeEnable", false.into()),
        ("tlsCertPath", CERTIFICATE_FILE.into()),
        ("tlsKeyPath", KEY_FILE.into()),
        // By default, the proxy checks for a renewed certificate only once an hour.
        ("tlsCertWatchIntervalMs", 10_000.into()),
    ];
    settings.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

fn is_server(role: Role) -> bool {
    matches!(role, Role::NameServer | Role::Controller | Role::Broker | Role::Proxy)
}

/// Returns the main container's mount for the certificate.
pub(super) fn mount(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let is_needed = cluster.tls.is_some() && is_server(role);
    is_needed.then(|| read_only_mount(VOLUME, MOUNT_DIR))
}

/// Returns the certificate volume. The kubelet propagates an updated Secret within a minute or two.
pub(super) fn volume(cluster: &Cluster, role: Role) -> Option<yaml::Value> {
    let tls = cluster.tls.as_ref()?;
    let secret = mapping([("secretName", tls.secret.as_str().into())]);
    is_server(role).then(|| mapping([("name", VOLUME.into()), ("secret", secret)]))
}

pub(super) fn ca_mount(cluster: &Cluster) -> Option<yaml::Value> {
    cluster.verifies_certificates().then(|| read_only_mount(naming::CA_VOLUME, naming::CA_DIR))
}

/// Returns a volume with only the CA certificate, so that tools do not get the private key. If the Secret has no
/// `ca.crt`, the kubelet starts no container and reports the missing key.
pub(super) fn ca_volume(cluster: &Cluster) -> Option<yaml::Value> {
    let tls = cluster.tls.as_ref().filter(|_| cluster.verifies_certificates())?;
    let item = mapping([("key", CA_KEY.into()), ("path", CA_KEY.into())]);
    let secret = mapping([("secretName", tls.secret.as_str().into()), ("items", sequence([item]))]);
    Some(mapping([("name", naming::CA_VOLUME.into()), ("secret", secret)]))
}
