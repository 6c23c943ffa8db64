//! A test CA that signs certificates as cert-manager would, for the names in the rendered `Certificate`.

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::process::{capture_stdout, output_with_stdin};
use crate::sandbox::ScratchDir;

/// A test certificate authority (CA). The path is the directory that holds its key and certificate.
pub struct CertificateAuthority(PathBuf);

impl CertificateAuthority {
    /// Creates a self-signed CA.
    pub fn new(scratch: &ScratchDir, name: &str) -> Result<Self> {
        let dir = scratch.dir(&format!("authorities/{name}"))?;
        let authority = Self(dir);
        authority.generate_certificate("authority", &["-subj", &format!("/CN={name}")])?;
        Ok(authority)
    }

    /// Returns the CA certificate in PEM format.
    pub fn certificate_pem(&self) -> Result<String> {
        Ok(fs::read_to_string(self.0.join("authority.crt"))?)
    }

    /// Returns the Secret data for a `Certificate`, with a new key on each call.
    pub fn sign(&self, certificate: &Value) -> Result<Value> {
        let alt_names = |key: &str, kind: &str| {
            let list = certificate["spec"][key].as_array().into_iter().flatten();
            list.filter_map(Value::as_str).map(|host| format!("{kind}:{host}")).collect::<Vec<_>>()
        };
        let hosts = [alt_names("dnsNames", "DNS"), alt_names("ipAddresses", "IP")].concat().join(",");
        let settings = self.0.join("settings");
        fs::write(&settings, format!("[req]\ndistinguished_name=none\n[none]\n[leaf]\nsubjectAltName={hosts}\n"))?;
        let file = |name: &str| self.0.join(name).display().to_string();
        let signer = ["-CA", &file("authority.crt"), "-CAkey", &file("authority.key")];
        let leaf = ["-subj", "/CN=rocketmq", "-config", &file("settings"), "-extensions", "leaf"];
        self.generate_certificate("server", &[signer.as_slice(), &leaf].concat())?;
        let read = |name: &str| fs::read_to_string(self.0.join(name)).context("openssl wrote nothing");
        Ok(json!({"tls.crt": read("server.crt")?, "tls.key": read("server.key")?}))
    }

    /// Writes a new key to `NAME.key` and its certificate to `NAME.crt`. `extra_args` are passed to `openssl req`.
    fn generate_certificate(&self, name: &str, extra_args: &[&str]) -> Result<()> {
        let mut openssl = Command::new("openssl");
        openssl.current_dir(&self.0).args(["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2"]);
        openssl.args(["-keyout", &format!("{name}.key"), "-out", &format!("{name}.crt")]).args(extra_args);
        capture_stdout(&mut openssl).map(drop)
    }
}

/// Returns the certificate that a server presents, in PEM format.
pub fn presented_certificate(address: SocketAddr) -> Result<String> {
    let mut client = Command::new("timeout");
    client.args(["5", "openssl", "s_client", "-connect", &address.to_string()]);
    let printed = String::from_utf8(output_with_stdin(&mut client, "")?)?;
    let (_, rest) = printed.split_once("-----BEGIN").with_context(|| format!("{address} shows no certificate"))?;
    let (body, _) = rest.split_once("-----END").context("half a certificate")?;
    Ok(format!("-----BEGIN{body}-----END CERTIFICATE-----\n"))
}
