//! The cluster DNS: a real CoreDNS, and the resolver configuration of Pods.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use super::CLUSTER_DNS_IP;
use super::kernel::run_ip;
use crate::process::{self, Daemon, wait_for};

/// The cluster domain.
pub const CLUSTER_DOMAIN: &str = "cluster.local";

/// Additions to the default Corefile.
#[derive(Clone, Debug, Default)]
pub struct CorefileAdditions {
    /// Names with their addresses, for the `hosts` plugin.
    pub hosts: Vec<(String, Ipv4Addr)>,
    /// Lines for the cluster's server block.
    pub server_lines: String,
    /// Additional server blocks.
    pub extra_blocks: String,
    /// Caches records for 30 s, as Kubernetes installers do, instead of 5 s.
    pub has_default_cache: bool,
}

/// A running CoreDNS.
#[derive(Debug)]
pub struct ClusterDns {
    daemon: Daemon,
    corefile: PathBuf,
    kubeconfig: PathBuf,
    log: PathBuf,
}

impl ClusterDns {
    /// Starts CoreDNS and waits until it responds. CoreDNS reaches the API server through `kubeconfig`.
    pub fn start(bin_dir: &Path, dir: &Path, kubeconfig: &Path, additions: &CorefileAdditions) -> Result<Self> {
        run_ip(None, &[format!("addr replace {CLUSTER_DNS_IP}/32 dev lo")])?;
        let (corefile_path, log) = (dir.join("Corefile"), dir.join("coredns.log"));
        write_corefile(&corefile_path, &render_corefile(kubeconfig, additions))?;
        let mut command = Command::new(bin_dir.join("coredns"));
        let daemon = Daemon::start("coredns", command.arg("-conf").arg(&corefile_path), &log)?;
        let mut server = Self { daemon, corefile: corefile_path, kubeconfig: kubeconfig.to_owned(), log };
        wait_for("answer of CoreDNS", Duration::from_secs(30), || {
            server.daemon.ensure_running()?;
            // The `kubernetes` Service always exists, so its record shows that CoreDNS has synced with the API server.
            let records = query(&format!("kubernetes.default.svc.{CLUSTER_DOMAIN}"), "A").unwrap_or_default();
            Ok((!records.is_empty()).then_some(()))
        })?;
        Ok(server)
    }

    /// Regenerates the Corefile with `additions` and waits for the reload. A failed reload returns CoreDNS's error.
    pub fn set_additions(&mut self, additions: &CorefileAdditions) -> Result<()> {
        self.replace_corefile(&render_corefile(&self.kubeconfig, additions))
    }

    /// Returns the current Corefile.
    pub fn corefile(&self) -> Result<String> {
        std::fs::read_to_string(&self.corefile).context("cannot read the Corefile")
    }

    /// Replaces the Corefile and waits for the reload. Fails with CoreDNS's error if the reload fails.
    pub fn replace_corefile(&mut self, corefile: &str) -> Result<()> {
        let completed_reloads = self.count_log_lines("Reloading complete");
        let failed_reloads = self.count_log_lines("Corefile changed but reload failed");
        write_corefile(&self.corefile, corefile)?;
        wait_for("reload of CoreDNS", Duration::from_secs(15), || {
            self.daemon.ensure_running()?;
            if self.count_log_lines("Corefile changed but reload failed") > failed_reloads {
                bail!("CoreDNS refuses the Corefile:\n{}", process::tail(&self.log, 3));
            }
            Ok((self.count_log_lines("Reloading complete") > completed_reloads).then_some(()))
        })
    }

    /// Fails if CoreDNS has exited.
    pub fn ensure_running(&mut self) -> Result<()> {
        self.daemon.ensure_running()
    }

    fn count_log_lines(&self, text: &str) -> usize {
        process::tail(&self.log, usize::MAX).lines().filter(|line| line.contains(text)).count()
    }
}

/// Queries the cluster DNS with `dig`, and returns the records of type `record_type`. The result may be empty.
pub fn query(name: &str, record_type: &str) -> Result<Vec<String>> {
    let mut dig = Command::new("dig");
    dig.arg(format!("@{CLUSTER_DNS_IP}")).args(["+short", "+time=1", "+tries=1", "-t", record_type, name]);
    let records = process::capture_stdout(&mut dig).context("dig of bind9-dnsutils")?;
    Ok(String::from_utf8_lossy(&records).lines().map(str::to_owned).collect())
}

/// Returns the resolv.conf that the kubelet writes for a Pod.
pub fn resolv_conf(namespace: &str) -> String {
    format!(
        "search {namespace}.svc.{CLUSTER_DOMAIN} svc.{CLUSTER_DOMAIN} {CLUSTER_DOMAIN}\nnameserver {CLUSTER_DNS_IP}\noptions ndots:5\n"
    )
}

/// Writes the Corefile atomically, because CoreDNS may read it at any time.
fn write_corefile(path: &Path, corefile: &str) -> Result<()> {
    let new = path.with_extension("new");
    std::fs::write(&new, corefile)?;
    std::fs::rename(&new, path).with_context(|| format!("cannot write {}", path.display()))
}

/// Returns a Corefile like the default Corefile of common Kubernetes installers.
///
/// This Corefile differs in three ways. It binds one address, and TTL and cache are usually 5 s instead of 30 s.
/// Also, every external name resolves to NXDOMAIN.
fn render_corefile(kubeconfig: &Path, additions: &CorefileAdditions) -> String {
    let CorefileAdditions { hosts, server_lines, extra_blocks, has_default_cache } = additions;
    let seconds = if *has_default_cache { 30 } else { 5 };
    let lines: Vec<String> = hosts.iter().map(|(name, address)| format!("        {address} {name}\n")).collect();
    let lines = lines.concat();
    let hosts =
        if lines.is_empty() { String::new() } else { format!("    hosts {{\n{lines}        fallthrough\n    }}\n") };
    format!(
        "\
.:53 {{
    bind {CLUSTER_DNS_IP}
    errors
    kubernetes {CLUSTER_DOMAIN} in-addr.arpa ip6.arpa {{
        kubeconfig {} e2e
        pods insecure
        fallthrough in-addr.arpa ip6.arpa
        ttl {seconds}
    }}
{hosts}{server_lines}
    forward . 127.0.0.1:5353
    cache {seconds}
    reload 2s 1s
    loadbalance
}}
.:5353 {{
    bind 127.0.0.1
    template ANY ANY {{
        rcode NXDOMAIN
    }}
}}
{extra_blocks}
",
        kubeconfig.display()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn additions_go_into_the_right_blocks() {
        let additions = CorefileAdditions {
            hosts: vec![("broker-0".into(), Ipv4Addr::new(192, 168, 1, 176))],
            server_lines: "    rewrite name exact a b\n".into(),
            extra_blocks: "example.com:53 {\n}".into(),
            has_default_cache: false,
        };
        let text = render_corefile(Path::new("kubeconfig"), &additions);
        let (cluster, rest) = text.split_once("\n}\n").unwrap();
        assert!(
            cluster.contains("    hosts {\n        192.168.1.176 broker-0\n        fallthrough\n    }\n"),
            "{text}"
        );
        assert!(cluster.contains("    rewrite name exact a b\n"), "{text}");
        assert!(rest.contains("\nexample.com:53 {\n}\n"), "{text}");
        assert!(!render_corefile(Path::new("kubeconfig"), &CorefileAdditions::default()).contains("hosts {"));
    }
}
