//! Starts the Java test client in a Pod or on the external network.

use std::os::unix::fs::chown;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::kubelet::client_container;
use crate::network::Host;
use crate::release::Release;
use crate::rocketmq::driver::{Driver, DriverOptions};

/// The route refresh interval of the sample clients. The library's default of 30 s delays recovery by up to 29 s.
const ROUTE_REFRESH_INTERVAL: Duration = Duration::from_secs(1);
/// The client library's default route refresh interval.
const DEFAULT_ROUTE_REFRESH: Duration = Duration::from_secs(30);

const GROUP_AVOIDANCE: &str =
    "-Dcom.rocketmq.sendLatencyEnable=true -Dcom.rocketmq.remoting.client.connect.timeout=1000";

/// The network location and settings of a client. A client without `credentials` is the generated user `app`.
#[derive(Clone, Debug)]
pub enum ClientKind {
    /// A Pod in the release's namespace.
    InCluster,
    /// An existing in-cluster application with the library's default settings.
    DefaultSettings {
        /// The name server addresses, as `host:port;host:port`.
        name_servers: String,
        /// The ACL user name and password. An empty name disables authentication.
        credentials: [&'static str; 2],
    },
    /// An in-cluster application with the library 4.9.7 and its default settings, whatever the brokers' version.
    Version4 { credentials: [&'static str; 2] },
    /// An in-cluster application with default settings, and the JVM properties that avoid a failed broker group.
    AvoidingFailedGroups,
    /// An in-cluster client with ACL.
    Authenticated {
        /// The addresses of the name servers or of a proxy, as `host:port;host:port`.
        name_servers: String,
        /// The ACL user name and password.
        credentials: [&'static str; 2],
    },
    /// A Pod in the release's namespace, with ACL and TLS.
    Secured {
        /// The ACL user name and password.
        credentials: [&'static str; 2],
        /// The trusted CA certificates.
        ca_bundle: String,
    },
    /// Like `Secured`, through the proxy at this address.
    SecuredProxy { proxy: String, credentials: [&'static str; 2], ca_bundle: String },
    /// A client on the external network with ACL, TLS and otherwise default settings.
    SecuredExternal { name_servers: String, credentials: [&'static str; 2], ca_bundle: String },
    /// A client on the external network.
    External {
        /// The name server addresses, as `host:port;host:port`.
        name_servers: String,
        /// Lines for /etc/hosts.
        hosts: String,
    },
}

impl ClientKind {
    /// Describes an in-cluster client that uses the release's name servers and the library's default settings.
    pub fn with_defaults(release: &Release) -> Result<Self> {
        Ok(Self::with_defaults_as(release, release.application_credentials()?))
    }

    /// Like [`Self::with_defaults`], with an ACL user's name and password.
    pub fn with_defaults_as(release: &Release, credentials: [&'static str; 2]) -> Self {
        Self::DefaultSettings { name_servers: internal_name_servers(release), credentials }
    }

    /// Describes an ACL user that connects to the release's name servers and brokers.
    pub fn direct_user(release: &Release, credentials: [&'static str; 2]) -> Self {
        Self::Authenticated { name_servers: internal_name_servers(release), credentials }
    }
}

/// Starts the Java test client. Also returns the client's network host, or `None` for an external client.
pub fn start_java_client(release: &Release, kind: &ClientKind, name: &str) -> Result<(Driver, Option<Arc<Host>>)> {
    let testbed = &release.testbed;
    let version = if matches!(kind, ClientKind::Version4 { .. }) { "4.9.7" } else { release.version() };
    let jars = client_path_for_version(&testbed.tools.rocketmq, version)?;
    let classes = client_path_for_version(&testbed.tools.driver, version)?;
    let dir = testbed.scratch.dir(&format!("clients/{name}"))?;
    chown(&dir, Some(client_container::CLIENT_UID), Some(client_container::CLIENT_UID))?;
    let (host, hosts_file) = match kind {
        ClientKind::External { hosts, .. } => (None, hosts.clone()),
        ClientKind::SecuredExternal { .. } => (None, String::new()),
        _ => (Some(Arc::new(testbed.network.add_pod(name)?)), String::new()),
    };
    let netns_path = match &host {
        Some(pod_host) => pod_host.netns_path(),
        None => testbed.network.external_client().netns_path(),
    };
    let name_servers = match kind {
        ClientKind::External { name_servers, .. }
        | ClientKind::SecuredExternal { name_servers, .. }
        | ClientKind::SecuredProxy { proxy: name_servers, .. }
        | ClientKind::DefaultSettings { name_servers, .. }
        | ClientKind::Authenticated { name_servers, .. } => name_servers.clone(),
        ClientKind::InCluster
        | ClientKind::AvoidingFailedGroups
        | ClientKind::Secured { .. }
        | ClientKind::Version4 { .. } => internal_name_servers(release),
    };
    let config = client_container::ClientConfig {
        netns_path: netns_path.into(),
        hosts: hosts_file,
        resolv_conf: host.as_ref().map(|_| crate::network::dns::resolv_conf(&release.namespace)),
        mounts: vec![jars.clone(), classes.clone(), dir.clone()],
        variables: match kind {
            ClientKind::Secured { ca_bundle, .. }
            | ClientKind::SecuredProxy { ca_bundle, .. }
            | ClientKind::SecuredExternal { ca_bundle, .. } => {
                vec![java_tls_env_var(&dir, ca_bundle)?]
            }
            // docs/clients.md recommends this setting.
            ClientKind::External { .. } if version.starts_with("4.") => {
                vec![("JAVA_TOOL_OPTIONS".to_owned(), "-Dcom.rocketmq.remoting.client.connect.timeout=1000".to_owned())]
            }
            ClientKind::AvoidingFailedGroups => vec![("JAVA_TOOL_OPTIONS".to_owned(), GROUP_AVOIDANCE.to_owned())],
            _ => Vec::new(),
        },
    };
    let command = client_container::java_command(&testbed.tools, &testbed.scratch, name, &config)?;
    let (route_refresh, credentials) = match kind {
        ClientKind::DefaultSettings { credentials, .. }
        | ClientKind::SecuredExternal { credentials, .. }
        | ClientKind::Version4 { credentials } => (DEFAULT_ROUTE_REFRESH, *credentials),
        ClientKind::Secured { credentials, .. }
        | ClientKind::SecuredProxy { credentials, .. }
        | ClientKind::Authenticated { credentials, .. } => (ROUTE_REFRESH_INTERVAL, *credentials),
        ClientKind::AvoidingFailedGroups => (DEFAULT_ROUTE_REFRESH, release.application_credentials()?),
        ClientKind::InCluster | ClientKind::External { .. } => {
            (ROUTE_REFRESH_INTERVAL, release.application_credentials()?)
        }
    };
    let name_servers = &name_servers;
    let options =
        DriverOptions { classes: &classes, jars: &jars, name_servers, dir: &dir, name, route_refresh, credentials };
    let release = release.clone();
    Ok((Driver::start(command, &options, Box::new(move |groups| release.create_consumer_groups(groups)))?, host))
}

/// Returns the environment variable that makes a Java client use TLS and trust only these CAs.
fn java_tls_env_var(dir: &Path, ca_bundle: &str) -> Result<(String, String)> {
    let file = dir.join("authorities.crt");
    std::fs::write(&file, ca_bundle)?;
    // The last option gets its value, the file's path, when it is appended below.
    let options = ["enable=true", "test.mode.enable=false", "client.authServer=true", "client.trustCertPath="];
    let options = options.map(|option| format!("-Dtls.{option}")).join(" ");
    Ok(("JAVA_TOOL_OPTIONS".to_owned(), format!("{options}{}", file.display())))
}

/// Returns the entry of `by_version` for the brokers' version. The client must match that version, because an older
/// client would wait 3 s if a broker exited during a send.
fn client_path_for_version(by_version: &std::collections::BTreeMap<String, PathBuf>, version: &str) -> Result<PathBuf> {
    by_version.get(version).cloned().with_context(|| format!("no client of RocketMQ {version}"))
}

/// Returns the in-cluster addresses of the release's name servers, as `host:port;host:port`.
pub fn internal_name_servers(release: &Release) -> String {
    let names = release
        .pods("namesrv")
        .iter()
        .map(|pod| format!("{}.rocketmq-namesrv-headless:9876", pod.name))
        .collect::<Vec<_>>();
    names.join(";")
}
