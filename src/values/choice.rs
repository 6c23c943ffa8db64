//! Values that are one of a few words.

use crate::macros::words;

words! {
    /// How the members of a broker group stay equal.
    Mode {
        /// Controllers elect the master of each group among its copies.
        Controller = "controller",
        /// One member is the master for ever, the others copy from it.
        Replicated = "replicated",
        /// No copies: each group is one broker.
        Standalone = "standalone",
        /// Raft commit log: a new leader is elected without help.
        Dledger = "dledger",
    }
    /// When a producer is told that its message is stored.
    Acknowledge {
        /// Never before a second broker has it.
        TwoCopies = "twoCopies",
        /// Also while one broker is alone.
        OneCopy = "oneCopy",
    }
    /// Where controllers run.
    Placement {
        /// In Pods of their own.
        Own = "own",
        /// Inside the name servers.
        NameServers = "namesrv",
    }
    /// When the kubelet pulls an image.
    PullPolicy {
        /// At every start.
        Always = "Always",
        /// When the node does not have it.
        IfNotPresent = "IfNotPresent",
        /// Not at all.
        Never = "Never",
    }
    /// What a broker's store is made of.
    PersistenceType {
        /// A claim per Pod, provisioned by a storage class.
        Claim = "claim",
        /// A local volume per Pod, pinned to a node.
        Local = "local",
        /// A folder of the node on which the Pod happens to run.
        HostPath = "hostPath",
        /// Nothing that outlives the Pod.
        EmptyDir = "emptyDir",
    }
    /// Whether members of one group may share a node.
    AntiAffinity {
        /// Never.
        Required = "required",
        /// Only when there is no other way.
        Preferred = "preferred",
        /// As the scheduler likes.
        None = "none",
    }
    /// What happens to running brokers when their config changes.
    OnConfigChange {
        /// They are restarted one after another.
        Restart = "restart",
        /// Nothing, until someone restarts them.
        Manual = "manual",
    }
    /// What messages of a topic are. Clients that speak gRPC send no others to it.
    MessageType {
        /// They come in any order.
        Normal = "normal",
        /// Those of one message group come in their order.
        Fifo = "fifo",
        /// They come at a time that the sender gives.
        Delay = "delay",
        /// They come when a transaction of the sender has succeeded.
        Transaction = "transaction",
    }
    /// What an account may do with a topic or a group.
    Permission {
        /// Send.
        Publish = "pub",
        /// Receive.
        Subscribe = "sub",
        /// Both.
        Both = "pubSub",
    }
    /// What clients may do with a topic.
    TopicAccess {
        /// Both for a new topic; an existing topic stays as it is.
        Unchanged = "",
        /// Send: what is sent waits until somebody may receive it.
        Publish = "pub",
        /// Receive what is there.
        Subscribe = "sub",
        /// Both.
        Both = "pubSub",
    }
    /// Who speaks TLS.
    Encryption {
        /// Clients that want to.
        Offered = "offered",
        /// Those, and the parts of the cluster among themselves.
        Preferred = "preferred",
        /// Everybody.
        Required = "required",
    }
    /// Where cert-manager looks for an issuer.
    IssuerKind {
        /// It is for all namespaces.
        ClusterIssuer = "ClusterIssuer",
        /// It is in the namespace of the certificate.
        Issuer = "Issuer",
    }
    /// The type of a Service that people or clients open.
    ServiceType {
        /// Reachable inside the Kubernetes cluster.
        ClusterIp = "ClusterIP",
        /// Reachable at a port of every node.
        NodePort = "NodePort",
        /// Reachable at an address that a load balancer has.
        LoadBalancer = "LoadBalancer",
    }
    /// Which nodes pass a connection from outside on.
    TrafficPolicy {
        /// All of them.
        Cluster = "Cluster",
        /// Those on which a Pod runs that takes it.
        Local = "Local",
    }
    /// How clients outside the Kubernetes cluster come in.
    Exposure {
        /// Not at all.
        Inside = "none",
        /// At a port of the nodes.
        NodePort = "nodePort",
        /// At a load balancer for each broker.
        LoadBalancer = "loadBalancer",
        /// At the nodes, in whose network the brokers themselves are.
        HostNetwork = "hostNetwork",
    }
    /// What a broker tells clients to connect to.
    Advertise {
        /// What fits `external.type`.
        ByType = "",
        /// The Pod's name in the Kubernetes cluster.
        Service = "service",
        /// The address of the broker's node.
        Address = "address",
        /// The Pod's name, or that name in `external.domain`.
        Name = "name",
    }
    /// How the cluster DNS is made to answer the names of a cluster.
    DnsStrategy {
        /// What the command takes by itself.
        ByCommand = "",
        /// By lines of addresses in the server block that answers everything else.
        Hosts = "hosts",
        /// By a server block of their own.
        Zone = "zone",
        /// By leading each to a Service.
        Rewrite = "rewrite",
    }
}

impl Exposure {
    /// Returns true when clients outside come in at all, each broker at an address that the values give.
    pub fn is_open(self) -> bool {
        self != Self::Inside
    }

    /// Returns true when each member of a group has a port of its own, because clients tell them apart by it.
    ///
    /// Load balancers count too: they may share an address, and that is not known before they exist.
    pub fn numbers_members(self) -> bool {
        match self {
            Self::Inside | Self::HostNetwork => false,
            Self::NodePort | Self::LoadBalancer => true,
        }
    }

    /// Returns true when Services take ports of every node for the brokers.
    pub fn has_node_ports(self) -> bool {
        self == Self::NodePort
    }

    /// Returns true when clients outside dial the address of the node that the values give to a broker.
    pub fn leads_to_nodes(self) -> bool {
        match self {
            Self::Inside | Self::LoadBalancer => false,
            Self::NodePort | Self::HostNetwork => true,
        }
    }
}
