//! Sends remoting requests over TLS, through `openssl s_client`.

use std::io::Write;
use std::net::SocketAddr;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result};

use super::Response;

/// A handshake takes seconds while two clusters share the cores.
const MIN_TIMEOUT: Duration = Duration::from_secs(20);

/// Sends a frame over TLS, without verifying the server's certificate.
pub(super) fn exchange(address: SocketAddr, frame: &[u8], timeout: Duration) -> Result<Response> {
    let mut client = openssl_client_command(address, timeout.max(MIN_TIMEOUT));
    let mut child = client.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
    let mut stdin = child.stdin.take().context("a client without stdin")?;
    let stdout = child.stdout.as_mut().context("a client without stdout")?;
    // Defer a write or read error, so that the child is reaped first.
    let response = match stdin.write_all(frame) {
        Ok(()) => Response::read(stdout),
        Err(error) => Err(error.into()),
    };
    // `s_client` exits when its stdin is closed.
    drop(stdin);
    child.wait()?;
    response
}

fn openssl_client_command(address: SocketAddr, timeout: Duration) -> Command {
    let mut command = Command::new("timeout");
    command.arg(timeout.as_secs_f32().to_string());
    command.args(["openssl", "s_client", "-quiet", "-no_ign_eof", "-connect", &address.to_string()]);
    command
}
