//! Runs CoreDNS as in a Pod, with its own network namespace, `/etc/coredns` and service account.

use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use super::queries::DnsResponse;
use crate::control_plane::ADMIN_TOKEN;
use crate::kubelet::container::Container;
use crate::kubelet::image::Image;
use crate::kubelet::runtime::{ContainerConfig, Identity, Mount};
use crate::network::Host;
use crate::process::{self, capture_stdout, wait_for};
use crate::testbed::Testbed;

const CONFIG_DIRECTORY: &str = "/etc/coredns";
const SERVICE_ACCOUNT_DIR: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The time for CoreDNS to start. Its `kubernetes` plugin waits up to 5 s for the API server, and a dozen CoreDNS
/// instances start at once.
const START_TIMEOUT: Duration = Duration::from_mins(1);

/// A running CoreDNS. Dropping it kills the process.
pub struct Server {
    container: Container,
    host: Host,
    dir: PathBuf,
    log: PathBuf,
}

impl Server {
    /// Starts CoreDNS and waits until it responds. `files` are (name, content) pairs, and must include `Corefile`.
    /// `upstream` is the resolver to list in the container's /etc/resolv.conf.
    pub fn start(testbed: &Testbed, name: &str, files: &[(&str, &str)], upstream: Option<Ipv4Addr>) -> Result<Self> {
        Self::start_with_templates(testbed, name, &|_| to_owned_pairs(files), upstream)
    }

    /// Starts CoreDNS and waits until it responds. `files` maps the server's address to its (name, content) files.
    pub fn start_with_templates(
        testbed: &Testbed,
        name: &str,
        files: &dyn Fn(Ipv4Addr) -> Vec<(String, String)>,
        upstream: Option<Ipv4Addr>,
    ) -> Result<Self> {
        let mut server = Self::launch(testbed, name, files, upstream)?;
        wait_for(&format!("answer of CoreDNS {name}"), START_TIMEOUT, || {
            if let Some(code) = server.container.exit_code_if_exited()? {
                bail!("CoreDNS {name} has ended with {code}:\n{}", server.log_tail());
            }
            // CoreDNS does not respond until its server blocks are ready.
            Ok(server.query("up.upstream.example", "A").ok())
        })?;
        Ok(server)
    }

    /// Starts a CoreDNS that must exit at startup, and returns the tail of its log.
    pub fn expect_startup_failure(testbed: &Testbed, name: &str, files: &[(&str, &str)]) -> Result<String> {
        let mut server = Self::launch(testbed, name, &|_| to_owned_pairs(files), None)?;
        wait_for(&format!("end of CoreDNS {name}"), START_TIMEOUT, || server.container.exit_code_if_exited())?;
        Ok(server.log_tail())
    }

    /// Starts CoreDNS without waiting for it to respond.
    fn launch(
        testbed: &Testbed,
        name: &str,
        files: &dyn Fn(Ipv4Addr) -> Vec<(String, String)>,
        upstream: Option<Ipv4Addr>,
    ) -> Result<Self> {
        let host = testbed.network.add_pod(&format!("dns-{name}"))?;
        let scratch = |kind: &str| testbed.scratch.dir(&format!("coredns/{name}-{kind}"));
        let (dir, network_files, account) = (scratch("etc")?, scratch("network")?, scratch("account")?);
        std::fs::create_dir_all(dir.join("custom"))?;
        for (path, text) in files(host.address()) {
            std::fs::write(dir.join(path), text)?;
        }
        std::fs::write(network_files.join("hosts"), "127.0.0.1\tlocalhost\n")?;
        let resolv_conf = upstream.map_or_default(|address| format!("nameserver {address}\n"));
        std::fs::write(network_files.join("resolv.conf"), resolv_conf)?;
        std::fs::write(account.join("token"), ADMIN_TOKEN)?;
        std::fs::copy(testbed.control_plane.certificate_path(), account.join("ca.crt"))
            .context("no certificate of the API server")?;
        let mount =
            |source: &PathBuf, target: &str| Mount { source: source.clone(), target: target.into(), read_only: true };
        let programs = testbed.tools.kubernetes.display().to_string();
        let Image::RocketMq(image) = Image::find("rocketmq:4.9.7", &testbed.tools)? else { bail!("no root to run in") };
        let (api_host, api_port) = testbed.control_plane.address();
        let variable = |name: &str, value: String| (name.to_owned(), value);
        let config = ContainerConfig {
            folder: testbed.scratch.path(&format!("coredns/{name}-root")),
            hostname: name.to_owned(),
            mounts: vec![
                mount(&dir, CONFIG_DIRECTORY),
                mount(&account, SERVICE_ACCOUNT_DIR),
                mount(&testbed.tools.kubernetes, &programs),
            ],
            network_files,
            read_only: false,
            // Binding port 53 requires root.
            identity: Identity {
                user: 0,
                group: 0,
                groups: Vec::new(),
                no_capabilities: false,
                no_new_privileges: true,
            },
            command_line: vec![format!("{programs}/coredns"), "-conf".into(), format!("{CONFIG_DIRECTORY}/Corefile")],
            variables: vec![
                variable("KUBERNETES_SERVICE_HOST", api_host),
                variable("KUBERNETES_SERVICE_PORT", api_port.to_string()),
            ],
            working_dir: "/".into(),
            image,
        };
        let log = testbed.scratch.path(&format!("coredns/{name}.log"));
        let container = Container::start(host.netns_path().as_ref(), &config, &log)?;
        Ok(Self { container, host, dir, log })
    }

    pub fn address(&self) -> Ipv4Addr {
        self.host.address()
    }

    /// Replaces the Corefile atomically.
    pub fn replace_corefile(&self, corefile: &str) -> Result<()> {
        let new = self.dir.join("Corefile.new");
        std::fs::write(&new, corefile)?;
        std::fs::rename(&new, self.dir.join("Corefile")).context("cannot replace the Corefile")
    }

    /// Sends a DNS query.
    pub fn query(&self, name: &str, record_type: &str) -> Result<DnsResponse> {
        let mut dig = Command::new("dig");
        dig.arg(format!("@{}", self.address())).args(["+time=2", "+tries=3", "+noall", "+comments", "+answer"]);
        let printed =
            capture_stdout(dig.args(["-t", record_type, name])).with_context(|| format!("{name} {record_type}"))?;
        DnsResponse::parse_dig_output(&String::from_utf8_lossy(&printed))
    }

    /// Counts the log lines that contain this text.
    pub fn count_log_lines(&self, text: &str) -> usize {
        process::tail(&self.log, usize::MAX).lines().filter(|line| line.contains(text)).count()
    }

    fn log_tail(&self) -> String {
        process::tail(&self.log, 5)
    }
}

fn to_owned_pairs(files: &[(&str, &str)]) -> Vec<(String, String)> {
    files.iter().map(|(path, text)| ((*path).to_owned(), (*text).to_owned())).collect()
}
