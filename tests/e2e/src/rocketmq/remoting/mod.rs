//! A minimal client for RocketMQ's remoting protocol, with one request per connection.
//!
//! A frame consists of the total length, the header length, the JSON header and the body.

use std::collections::BTreeMap;
use std::io::{ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use aws_lc_rs::hmac;
use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::loose_json;

pub mod tls;

/// The maximum frame size of RocketMQ's client library.
const MAX_FRAME_BYTES: u32 = 16 * 1024 * 1024;

/// The mask for the header length. The highest byte of that field is the serialization type.
const HEADER_LENGTH_MASK: u32 = 0x00ff_ffff;

/// The flag bit that marks a response.
const RESPONSE_FLAG: u32 = 1;

/// RocketMQ's request codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestCode {
    /// Stores a message.
    Send = 10,
    /// Commits a consumer group's offset in a queue.
    UpdateConsumerOffset = 15,
    /// Creates or updates a topic on one broker.
    UpdateTopic = 17,
    /// Lists a broker's topics.
    AllTopics = 21,
    /// Changes keys of a broker's running configuration.
    UpdateBrokerConfig = 25,
    /// Returns a broker's configuration as `key=value` lines.
    BrokerConfig = 26,
    /// Returns a broker's runtime statistics.
    BrokerRuntime = 28,
    /// Registers a client's connection with a broker.
    Heartbeat = 34,
    /// Lists the client IDs of a consumer group, once per connection.
    ConsumerList = 38,
    /// Returns all consumer offsets of a broker.
    AllConsumerOffsets = 43,
    /// Stores an entry in a name server's key-value table.
    PutKeyValue = 100,
    /// Adds a broker to a name server's routes, until the connection closes.
    RegisterBroker = 103,
    /// Returns a topic's route from a name server.
    TopicRoute = 105,
    /// Returns all brokers that are registered with a name server.
    ClusterInfo = 106,
    /// Creates or updates a consumer group on one broker.
    UpdateConsumerGroup = 200,
    /// Lists a broker's consumer groups.
    AllConsumerGroups = 201,
    /// Makes a broker group read-only in a name server's routes.
    WipeWritePermission = 205,
    /// Returns a broker's role and replication state.
    HaStatus = 907,
    /// Asks a controller to elect a specific broker as master.
    ElectMaster = 1002,
    /// Returns a group's master and `SyncStateSet` from a controller.
    SyncState = 1006,
    /// Returns the leader and the members of a DLedger group.
    RaftMetadata = 50_000,
    /// Receives messages as a proxy does for a gRPC consumer.
    Pop = 200_050,
    /// Changes when a received message is delivered again.
    ChangeInvisibleTime = 200_053,
}

/// The ACL user that signs requests.
#[derive(Clone, Debug)]
pub struct Signer {
    pub name: String,
    pub password: String,
}

/// A remoting request.
#[derive(Clone, Debug)]
pub struct Request {
    code: RequestCode,
    fields: BTreeMap<&'static str, String>,
    body: Vec<u8>,
    /// The PROXY protocol header, which precedes the frame.
    proxy_header: String,
}

impl Request {
    /// Creates a request without header fields or body.
    pub fn new(code: RequestCode) -> Self {
        Self { code, fields: BTreeMap::new(), body: Vec::new(), proxy_header: String::new() }
    }

    /// Returns the request code.
    pub fn code(&self) -> RequestCode {
        self.code
    }

    /// Claims another source address, as a load balancer does with the PROXY protocol.
    pub fn claiming_source(mut self, address: &str) -> Self {
        self.proxy_header = format!("PROXY TCP4 {address} {address} 1 1\r\n");
        self
    }

    /// Adds a header field.
    pub fn with_field(mut self, name: &'static str, value: impl std::fmt::Display) -> Self {
        self.fields.insert(name, value.to_string());
        self
    }

    /// Adds the body.
    pub fn with_body(mut self, body: Vec<u8>) -> Self {
        self.body = body;
        self
    }

    /// Returns a copy with a signature over the field values, in key order, and the body. `None` signs nothing.
    pub fn signed_by(&self, signer: Option<&Signer>) -> Self {
        let Some(Signer { name, password }) = signer else { return self.clone() };
        let request = self.clone().with_field("AccessKey", name);
        let content: Vec<u8> =
            request.fields.values().flat_map(|value| value.bytes()).chain(self.body.clone()).collect();
        let signature = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, password.as_bytes()), &content);
        request.with_field("Signature", BASE64_STANDARD.encode(signature))
    }

    /// Sends the request and returns the response. Fails on an error code.
    ///
    /// The timeout covers the whole exchange.
    pub fn send(&self, address: SocketAddr, timeout: Duration) -> Result<Response> {
        let deadline = Instant::now() + timeout;
        self.exchange(address, deadline).with_context(|| format!("asking {address} for {:?}", self.code))
    }

    /// Tries plaintext first, and then TLS if the server closes the connection.
    fn exchange(&self, address: SocketAddr, deadline: Instant) -> Result<Response> {
        let response = match self.send_plaintext(address, time_until(deadline)?)? {
            Some(response) => response,
            None => tls::exchange(address, &self.encode_frame()?, time_until(deadline)?)?,
        };
        ensure!(
            response.opaque == REQUEST_ID && response.flag & RESPONSE_FLAG != 0,
            "the answer belongs to another question"
        );
        let is_error = response.code != 0;
        if is_error {
            let remark = response.remark.as_deref().unwrap_or("no remark").lines().next().unwrap_or_default();
            return Err(ErrorResponse { code: response.code, remark: remark.to_owned() }.into());
        }
        Ok(response)
    }

    /// Sends the request without TLS. Returns `None` if the server closes the connection.
    pub fn send_plaintext(&self, address: SocketAddr, timeout: Duration) -> Result<Option<Response>> {
        let deadline = Instant::now() + timeout;
        let stream = self.send_and_keep_open(address, time_until(deadline)?)?;
        stream.set_read_timeout(Some(time_until(deadline)?))?;
        // Peek at the first byte, to tell a closed connection from a response.
        let is_closed = match stream.peek(&mut [0]) {
            Ok(byte_count) => byte_count == 0,
            Err(error) if error.kind() == ErrorKind::ConnectionReset => true,
            Err(error) => return Err(error.into()),
        };
        if is_closed {
            return Ok(None);
        }
        Response::read(&mut DeadlineStream { stream, deadline }).map(Some)
    }

    /// Sends the request without TLS, and returns the open connection without reading from it.
    pub fn send_and_keep_open(&self, address: SocketAddr, timeout: Duration) -> Result<TcpStream> {
        let mut stream = TcpStream::connect_timeout(&address, timeout)?;
        stream.set_write_timeout(Some(timeout))?;
        stream.write_all(&[self.proxy_header.as_bytes(), &self.encode_frame()?].concat())?;
        Ok(stream)
    }

    fn encode_frame(&self) -> Result<Vec<u8>> {
        let header = RequestHeader {
            code: self.code as i32,
            language: "OTHER",
            version: 0,
            opaque: REQUEST_ID,
            flag: 0,
            ext_fields: &self.fields,
        };
        let header = serde_json::to_vec(&header)?;
        // The frame starts with two 4-byte lengths: that of the rest of the frame, and that of the header.
        let mut frame = Vec::with_capacity(8 + header.len() + self.body.len());
        frame.extend(u32::try_from(4 + header.len() + self.body.len())?.to_be_bytes());
        frame.extend(u32::try_from(header.len())?.to_be_bytes());
        frame.extend(&header);
        frame.extend(&self.body);
        Ok(frame)
    }
}

/// The request ID. It can be constant, because each connection carries one request.
const REQUEST_ID: i32 = 1;

/// A TCP stream whose reads fail after a deadline.
struct DeadlineStream {
    stream: TcpStream,
    deadline: Instant,
}

impl Read for DeadlineStream {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        let remaining = time_until(self.deadline).map_err(std::io::Error::other)?;
        self.stream.set_read_timeout(Some(remaining))?;
        self.stream.read(buffer)
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct RequestHeader<'a> {
    code: i32,
    language: &'static str,
    version: i32,
    /// RocketMQ's name for the request ID.
    opaque: i32,
    flag: u32,
    ext_fields: &'a BTreeMap<&'static str, String>,
}

/// An error response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorResponse {
    /// RocketMQ's response code. For example, 17 means that the topic does not exist.
    pub code: i32,
    /// The first line of the error message.
    pub remark: String,
}

impl ErrorResponse {
    /// Returns true if a request failed with `NO_PERMISSION`.
    pub fn is_denial(error: &anyhow::Error) -> bool {
        error.downcast_ref::<Self>().is_some_and(|response| response.code == 16)
    }
}

impl std::fmt::Display for ErrorResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "refused with code {}: {}", self.code, self.remark)
    }
}

impl std::error::Error for ErrorResponse {}

/// A remoting response.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Response {
    code: i32,
    /// RocketMQ's name for the request ID.
    opaque: i32,
    flag: u32,
    remark: Option<String>,
    #[serde(default, rename = "extFields")]
    pub fields: BTreeMap<String, String>,
    #[serde(skip)]
    body: Vec<u8>,
}

impl Response {
    /// Returns true if the body, such as a list of messages, contains this text.
    pub fn contains(&self, text: &str) -> bool {
        String::from_utf8_lossy(&self.body).contains(text)
    }

    /// Parses the body as JSON.
    pub fn body<T: DeserializeOwned>(&self) -> Result<T> {
        loose_json::read(&self.body)
    }

    /// Returns the body as text.
    pub fn text(&self) -> Result<&str> {
        std::str::from_utf8(&self.body).context("an answer that is no text")
    }

    /// Reads one frame. Its total length counts the 4-byte header length field, the header and the body.
    fn read(stream: &mut impl Read) -> Result<Self> {
        let length = read_u32(stream)?;
        ensure!((4..=MAX_FRAME_BYTES).contains(&length), "an answer of {length} bytes is no answer");
        let header_length = read_u32(stream)? & HEADER_LENGTH_MASK;
        let Some(body_length) = (length - 4).checked_sub(header_length) else {
            bail!("the header of {header_length} bytes is longer than the answer of {length}");
        };
        let header = read_bytes(stream, header_length)?;
        let body = read_bytes(stream, body_length)?;
        Ok(Self { body, ..loose_json::read(&header)? })
    }
}

/// Reads a big-endian `u32`.
fn read_u32(stream: &mut impl Read) -> Result<u32> {
    let bytes = read_bytes(stream, 4)?;
    Ok(bytes.iter().fold(0, |number, byte| number << 8 | u32::from(*byte)))
}

fn read_bytes(stream: &mut impl Read, count: u32) -> Result<Vec<u8>> {
    let mut bytes = vec![0; usize::try_from(count)?];
    stream.read_exact(&mut bytes).context("the connection was closed in the middle of the answer")?;
    Ok(bytes)
}

/// Returns the remaining time. Fails if the deadline has passed.
fn time_until(deadline: Instant) -> Result<Duration> {
    let remaining = deadline.saturating_duration_since(Instant::now());
    ensure!(!remaining.is_zero(), "no answer in time");
    Ok(remaining)
}

#[cfg(test)]
mod tests;
