//! Resolves the source of the TLS certificate.

use super::ResolveInput;
use crate::cluster::{Fact, Release, naming};
use crate::diagnostic::{Diagnostics, code, msg};
use crate::values::Tls;

/// Resolves the TLS settings, with the default Secret name filled in; `None` if TLS is disabled. Reports an error if
/// neither a Secret nor an issuer is set.
pub(super) fn tls(input: &ResolveInput<'_>, release: &Release, diagnostics: &mut Diagnostics) -> Option<Fact<Tls>> {
    let mut tls = input.values.tls.clone();
    let enabled_field = input.field_fact("tls.enabled", ());
    if !tls.enabled {
        return None;
    }
    if tls.secret.is_empty() {
        tls.secret = naming::certificate(&release.name);
        if tls.issuer.is_empty() {
            let command = tls_secret_command(&release.namespace, &tls);
            diagnostics.push(
                enabled_field
                    .error(code::INVALID_VALUE, "TLS has no certificate: neither `tls.secret` nor `tls.issuer` is set")
                    .note("RocketMQ would use a self-signed certificate, which clients cannot verify")
                    .help(msg!(
                        "set `tls.issuer` to a cert-manager issuer, or set `tls.secret` and create the Secret: {}",
                        command
                    )),
            );
        }
    }
    Some(enabled_field.with(tls))
}

/// Returns the command that creates a TLS Secret.
pub(crate) fn certificate_command(namespace: &str, secret: &str) -> String {
    format!("kubectl -n {namespace} create secret tls {secret} --cert=tls.crt --key=tls.key")
}

/// Returns the command that creates the servers' TLS Secret. `kubectl create secret tls` cannot add `ca.crt`.
pub(crate) fn tls_secret_command(namespace: &str, tls: &Tls) -> String {
    if !tls.verify {
        return certificate_command(namespace, &tls.secret);
    }
    format!(
        "kubectl -n {namespace} create secret generic {} --type=kubernetes.io/tls --from-file=tls.crt,tls.key,ca.crt",
        tls.secret
    )
}
