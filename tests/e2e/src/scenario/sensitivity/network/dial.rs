//! Opens TCP connections between hosts, and classifies the results.

use std::io::{ErrorKind, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

use anyhow::{Result, bail};

use crate::network::Host;

/// How long to wait for an expected response. The value allows for a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(5);

/// How long to wait when no response is expected. A response normally arrives within a millisecond.
pub const NO_RESPONSE_TIMEOUT: Duration = Duration::from_millis(300);

/// The result of a connection attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DialOutcome {
    /// The server's name and the source address that it saw, such as `net-a 10.244.1.2`.
    Reply(String),
    Refused,
    /// No response arrived in time.
    Timeout,
    /// The kernel has no route to the address.
    NoRoute,
}

/// Returns the reply that the test server on `host` sends to a client whose source address is `client_ip`.
pub fn expected_reply(host: &Host, client_ip: Ipv4Addr) -> DialOutcome {
    DialOutcome::Reply(format!("{} {client_ip}", host.name()))
}

/// Runs a closure in a host's network namespace. With `None`, runs it in the harness's own network namespace.
pub fn run_in_host_namespace<T: Send>(source: Option<&Host>, action: impl FnOnce() -> T + Send) -> Result<T> {
    match source {
        Some(host) => host.in_namespace(action),
        None => Ok(action()),
    }
}

/// Connects from a host, or from the harness if `source` is `None`. Connecting and reading each get `timeout`.
pub fn dial(source: Option<&Host>, (address, port): (Ipv4Addr, u16), timeout: Duration) -> Result<DialOutcome> {
    let attempt = run_in_host_namespace(source, || -> std::io::Result<String> {
        let mut reply = String::new();
        connect((address, port), timeout)?.read_to_string(&mut reply)?;
        Ok(reply)
    })?;
    match attempt {
        Ok(reply) => Ok(DialOutcome::Reply(reply)),
        Err(error) => match error.kind() {
            ErrorKind::ConnectionRefused => Ok(DialOutcome::Refused),
            ErrorKind::TimedOut | ErrorKind::WouldBlock => Ok(DialOutcome::Timeout),
            ErrorKind::NetworkUnreachable | ErrorKind::HostUnreachable => Ok(DialOutcome::NoRoute),
            _ => bail!("dialling {address}:{port}: {error}"),
        },
    }
}

fn connect(target: (Ipv4Addr, u16), timeout: Duration) -> std::io::Result<TcpStream> {
    let stream = TcpStream::connect_timeout(&SocketAddr::from(target), timeout)?;
    stream.set_read_timeout(Some(timeout))?;
    Ok(stream)
}

/// Starts a server that replies with the host's name and the client's address, until the run ends.
pub fn start_identity_server(host: &Host, port: u16) -> Result<()> {
    let listener = host.in_namespace(|| TcpListener::bind(("0.0.0.0", port)))??;
    let name = host.name().to_owned();
    std::thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let Ok(peer) = stream.peer_addr() else { continue };
            let _ = (&stream).write_all(format!("{name} {}", peer.ip()).as_bytes());
        }
    });
    Ok(())
}

/// Starts an echo server, which runs until the run ends.
pub fn start_echo_server(host: &Host, port: u16) -> Result<()> {
    let listener = host.in_namespace(|| TcpListener::bind(("0.0.0.0", port)))??;
    std::thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            std::thread::spawn(move || std::io::copy(&mut &stream, &mut &stream));
        }
    });
    Ok(())
}

/// A persistent connection to an echo server.
pub struct Connection(TcpStream);

impl Connection {
    pub fn open(source: Option<&Host>, target: (Ipv4Addr, u16)) -> Result<Self> {
        Ok(Self(run_in_host_namespace(source, || connect(target, TIMEOUT))??))
    }

    /// Returns true if a byte is echoed within `timeout`.
    pub fn is_alive(&mut self, timeout: Duration) -> bool {
        let mut byte = [0];
        let is_timeout_set = self.0.set_read_timeout(Some(timeout)).is_ok();
        is_timeout_set && self.0.write_all(b"x").is_ok() && self.0.read_exact(&mut byte).is_ok()
    }
}
