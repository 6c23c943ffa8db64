//! A minimal HTTP server from which Prometheus fetches its Pod targets and the volume metrics.

use std::io::{BufRead, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use anyhow::{Context, Result};

/// The server thread. Dropping this stops it.
pub struct Server {
    pub address: SocketAddr,
    shutdown: Arc<AtomicBool>,
}

impl Server {
    /// Starts the server. `handler` returns the content type and body for a path.
    pub fn start(handler: impl Fn(&str) -> Result<(&'static str, String)> + Send + 'static) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").context("no port for a web server")?;
        let address = listener.local_addr()?;
        let shutdown = Arc::new(AtomicBool::default());
        let should_stop = Arc::clone(&shutdown);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                if should_stop.load(Ordering::Relaxed) {
                    return;
                }
                // Ignore errors: Prometheus reports a failed request and retries it.
                let _ = respond(stream, &handler);
            }
        });
        Ok(Self { address, shutdown })
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.shutdown.store(true, Ordering::Relaxed);
        // Wake the server thread from `accept`, so that it sees the shutdown flag.
        let _ = TcpStream::connect(self.address);
    }
}

fn respond(mut stream: TcpStream, handler: &impl Fn(&str) -> Result<(&'static str, String)>) -> Result<()> {
    let mut request = BufReader::new(stream.try_clone()?);
    let (mut request_line, mut line) = (String::new(), String::new());
    request.read_line(&mut request_line)?;
    // Skip the headers. They end with an empty line, which is the two bytes CR LF.
    while request.read_line(&mut line)? > 2 {
        line.clear();
    }
    let path = request_line.split(' ').nth(1).context("a request without a path")?;
    let (content_type, text) = handler(path)?;
    let head = format!(
        "HTTP/1.1 200 OK\r\nContent-Type: {content_type}\r\nConnection: close\r\nContent-Length: {}",
        text.len()
    );
    write!(stream, "{head}\r\n\r\n{text}")?;
    Ok(())
}
