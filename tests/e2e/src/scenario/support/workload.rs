//! The clients of a mixed workload, and the kinds of message that each one sends.

use serde_json::json;

use crate::rocketmq::history::mixture_group;

/// A client library, with its default settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Client {
    /// The remoting client of the brokers' version.
    Java,
    /// The remoting client 4.9.7.
    Java4,
    /// rocketmq-spring 2.2.1, which sends every message with `WAIT=false`.
    Spring,
    Go,
    JavaGrpc,
    GoGrpc,
    Python,
    Node,
}

impl Client {
    /// Returns the prefix of the client's topics, which is also its name in [`crate::tools::Tool::Mixture`].
    pub fn name(self) -> &'static str {
        match self {
            Self::Java => "java",
            Self::Java4 => "java-4",
            Self::Spring => "spring",
            Self::Go => "go",
            Self::JavaGrpc => "java-grpc",
            Self::GoGrpc => "go-grpc",
            Self::Python => "python",
            Self::Node => "node",
        }
    }

    pub fn uses_grpc(self) -> bool {
        matches!(self, Self::JavaGrpc | Self::GoGrpc | Self::Python | Self::Node)
    }

    /// A defect that docs/clients.md attributes to the client: it has no keepalive. After its proxy's node loses
    /// power, it uses the dead connection until Linux closes it, so the manual says to restart it.
    pub fn keeps_dead_connections(self) -> bool {
        matches!(self, Self::GoGrpc | Self::Python | Self::Node)
    }

    /// A defect that docs/clients.md attributes to the client: after its proxy stops, it receives no transaction checks
    /// until its next settings sync.
    pub fn reopens_its_stream_late(self) -> bool {
        matches!(self, Self::GoGrpc | Self::Python)
    }
}

/// A client, and the kinds of message that it sends and consumes. Each kind has its own topic.
#[derive(Clone, Copy, Debug)]
pub struct Part(pub Client, pub &'static [&'static str]);

impl Part {
    pub fn topics(self) -> Vec<String> {
        let Self(client, kinds) = self;
        // The released manifests declare the topics of the Java client without a prefix.
        let prefix = if client == Client::Java { String::new() } else { format!("{}-", client.name()) };
        kinds.iter().map(|kind| format!("{prefix}{kind}")).collect()
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Workload(pub &'static [Part]);

impl Workload {
    /// Returns the topics of the clients that satisfy `filter`.
    pub fn topics_of(self, filter: fn(Client) -> bool) -> Vec<String> {
        self.0.iter().filter(|part| filter(part.0)).flat_map(|part| part.topics()).collect()
    }

    pub fn topics(self) -> Vec<String> {
        self.topics_of(|_| true)
    }

    pub fn consumer_groups(self) -> Vec<String> {
        self.topics().iter().map(|topic| mixture_group(topic)).collect()
    }

    /// Returns the `--set-json` argument that declares the topics and the ordered consumer groups.
    ///
    /// The topic sync starts a JVM for each group, so the administrator creates the others.
    pub fn declaration(self) -> String {
        let mut topics = Vec::new();
        let mut groups = Vec::new();
        let grpc_topics = self.topics_of(Client::uses_grpc);
        for name in self.topics() {
            // Only proxies check a topic's type.
            let topic_type = match name.rsplit('-').next() {
                _ if !grpc_topics.contains(&name) => "normal",
                Some("ordered") => "fifo",
                Some("timer") => "delay",
                Some("transactional") => "transaction",
                _ => "normal",
            };
            topics.push(json!({"name": name, "queues": 4, "type": topic_type}));
            if topic_type == "fifo" {
                groups.push(json!({"name": mixture_group(&name), "ordered": true}));
            }
        }
        format!("topics={},groups={}", json!(topics), json!(groups))
    }
}
