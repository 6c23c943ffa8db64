//! The enums for fields that accept one of a fixed set of strings.

use crate::macros::string_enum;

string_enum! {
    /// The replication mode of the broker groups.
    Mode {
        /// Controllers elect the master of each group from its replicas.
        Controller = "controller",
        /// Each group has a fixed master, and the other brokers replicate from it. There is no automatic failover.
        Replicated = "replicated",
        /// No replication: each group is a single broker.
        Standalone = "standalone",
        /// DLedger: the commit log is replicated with Raft, and each group elects its own leader.
        Dledger = "dledger",
    }
    /// How many replicas must store a message before it is acknowledged to its producer.
    Acknowledge {
        /// Acknowledge a message only after two brokers have stored it.
        TwoCopies = "twoCopies",
        /// Acknowledge a message even if only one broker of the group is available.
        OneCopy = "oneCopy",
    }
    /// Whether controllers run in their own Pods or inside the name servers.
    Placement {
        /// In dedicated Pods.
        Own = "own",
        /// Embedded in the name servers.
        NameServers = "namesrv",
    }
    /// When the kubelet pulls an image.
    PullPolicy {
        /// Every time the container starts.
        Always = "Always",
        /// Only if the image is not on the node.
        IfNotPresent = "IfNotPresent",
        /// The image is never pulled; it must already be on the node.
        Never = "Never",
    }
    /// The type of volume that holds a broker's message store.
    PersistenceType {
        /// A PVC per Pod, provisioned by a `StorageClass`.
        Claim = "claim",
        /// A local volume per Pod, pinned to a node.
        Local = "local",
        /// A `hostPath` directory on whichever node runs the Pod.
        HostPath = "hostPath",
        /// An `emptyDir` volume, which is deleted with the Pod.
        EmptyDir = "emptyDir",
    }
    /// The Pod anti-affinity between the replicas of a group.
    AntiAffinity {
        /// Replicas never share a node.
        Required = "required",
        /// Replicas share a node only if they cannot be scheduled otherwise.
        Preferred = "preferred",
        /// No anti-affinity.
        None = "none",
    }
    /// What happens to running brokers when their config changes.
    OnConfigChange {
        /// A rolling restart applies the change.
        Restart = "restart",
        /// The change takes effect when the user restarts the brokers.
        Manual = "manual",
    }
    /// How far brokers follow `acl.users`. Each mode includes the one before it.
    SyncMode {
        /// Brokers create missing users at startup.
        Create = "create",
        /// The rules and passwords of the listed users are kept equal to the values.
        Update = "update",
        /// Users that were listed earlier are deleted.
        Managed = "managed",
        /// Ordinary users that are not listed are deleted.
        Prune = "prune",
    }
    /// The format of the servers' log lines.
    LogFormat {
        /// Plain text.
        Text = "text",
        /// One JSON object per line.
        Json = "json",
    }
    /// The IP families of a Service.
    IpFamilyPolicy {
        /// The cluster's first family.
        SingleStack = "SingleStack",
        /// Both families, if the cluster has both.
        PreferDualStack = "PreferDualStack",
        /// Both families.
        RequireDualStack = "RequireDualStack",
    }
    /// The message type of a topic. gRPC clients can send only messages of that type to it.
    MessageType {
        /// Unordered messages.
        Normal = "normal",
        /// Messages that are delivered in order within a message group.
        Fifo = "fifo",
        /// Messages that are delivered at a time set by the producer.
        Delay = "delay",
        /// Messages that are delivered after the producer commits its transaction.
        Transaction = "transaction",
    }
    /// The permission of an ACL user on a topic or consumer group.
    Permission {
        /// Produce.
        Publish = "pub",
        /// Consume.
        Subscribe = "sub",
        /// Produce and consume.
        Both = "pubSub",
    }
    /// The permission of a topic, which applies to all clients.
    TopicAccess {
        /// A new topic is readable and writable; an existing topic keeps its permission.
        Unchanged = "",
        /// Write-only: messages accumulate until the topic becomes readable.
        Publish = "pub",
        /// Read-only.
        Subscribe = "sub",
        /// Readable and writable.
        Both = "pubSub",
    }
    /// Which connections use TLS.
    Encryption {
        /// Clients may use TLS.
        Offered = "offered",
        /// Clients may use TLS, and the cluster's components use it with each other.
        Preferred = "preferred",
        /// All connections must use TLS.
        Required = "required",
    }
    /// The kind of a cert-manager issuer.
    IssuerKind {
        /// A cluster-scoped issuer.
        ClusterIssuer = "ClusterIssuer",
        /// An issuer in the namespace of the certificate.
        Issuer = "Issuer",
    }
    /// The type of a Service that users or clients connect to.
    ServiceType {
        /// Reachable inside the Kubernetes cluster.
        ClusterIp = "ClusterIP",
        /// Reachable at a port of every node.
        NodePort = "NodePort",
        /// Reachable at the address of a load balancer.
        LoadBalancer = "LoadBalancer",
    }
    /// The `externalTrafficPolicy` of a Service: which nodes accept external connections.
    TrafficPolicy {
        /// Every node.
        Cluster = "Cluster",
        /// Only nodes that run one of the Service's Pods.
        Local = "Local",
    }
    /// How the cluster is exposed to clients outside Kubernetes.
    Exposure {
        /// Not exposed: only clients inside the Kubernetes cluster can connect.
        Inside = "none",
        /// Through `NodePort` Services.
        NodePort = "nodePort",
        /// Through a `LoadBalancer` Service for each broker.
        LoadBalancer = "loadBalancer",
        /// Through the host network of the brokers' nodes.
        HostNetwork = "hostNetwork",
    }
    /// The address that a broker advertises to clients.
    Advertise {
        /// Automatic (the field is unset): the address is chosen from `external.type`.
        ByType = "",
        /// The Pod's cluster-internal DNS name.
        Service = "service",
        /// The address of the broker's node or load balancer.
        Address = "address",
        /// The Pod's name, qualified with `external.domain` if that is set.
        Name = "name",
    }
    /// How CoreDNS is configured to resolve the advertised broker names.
    DnsStrategy {
        /// Automatic (the field is unset): the `rmq coredns` command chooses the strategy.
        ByCommand = "",
        /// With `hosts` entries in the default server block.
        Hosts = "hosts",
        /// With a dedicated server block.
        Zone = "zone",
        /// With `rewrite` rules that map each name to a Service.
        Rewrite = "rewrite",
    }
}

impl Exposure {
    /// Returns true if the brokers are exposed to external clients.
    pub(crate) fn is_exposed(self) -> bool {
        self != Self::Inside
    }

    /// Returns true if each replica of a group needs a distinct port, because clients tell replicas apart by port.
    ///
    /// This includes load balancers: they may share an address, which is unknown until they are provisioned.
    pub(crate) fn has_port_per_replica(self) -> bool {
        match self {
            Self::Inside | Self::HostNetwork => false,
            Self::NodePort | Self::LoadBalancer => true,
        }
    }

    /// Returns true if the brokers are exposed through node ports.
    pub(crate) fn has_node_ports(self) -> bool {
        self == Self::NodePort
    }

    /// Returns true if external clients connect to node addresses (node ports or the host network).
    pub(crate) fn uses_node_addresses(self) -> bool {
        match self {
            Self::Inside | Self::LoadBalancer => false,
            Self::NodePort | Self::HostNetwork => true,
        }
    }
}
