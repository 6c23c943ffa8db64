//! Cluster-wide fields.

use super::acl::ACL_SYNC_FIELDS;
use super::common::{
    AGENT_RESOURCES, ANNOTATIONS_KIND, MQADMIN_RESOURCES, PROBES_FIELD, SELECTOR_KIND, SMALL_RESOURCES,
    SPRING_BOOT_RESOURCES,
};
use super::patches::PATCH_FIELDS;
use super::{
    Acl, AclPod, Agent, Broker, COMMON, Console, ConsumerGroup, Controller, Dns, External, Logs, Metrics, Namesrv,
    NetworkPolicy, Proxy, SmokeTest, Tls, Toolbox, Topic, TopicsJob, Traffic,
};
use crate::values::schema::{Fragment, Kind, format};
use crate::values::{IpFamilyPolicy, Mode, PullPolicy, StringMap};
use crate::yaml::{FieldPath, Node, Value};

/// Returns the default that `mode` overrides, as (field path, default in this mode). A mode overrides at most one.
pub(in crate::values) fn mode_default(mode: Mode) -> Option<(FieldPath, Value)> {
    match mode {
        Mode::Controller | Mode::Replicated => None,
        Mode::Standalone => Some((FieldPath::from(["broker", "replicas"]), 1.into())),
        Mode::Dledger => Some((FieldPath::from(["version"]), "4.9.7".into())),
    }
}

/// Returns the mode to use if `mode` is unset: `dledger` for RocketMQ 4, which has no controllers, and `controller`
/// otherwise.
pub(in crate::values) fn implied_mode(version: Option<&str>) -> Mode {
    if version.is_some_and(|version| version.starts_with("4.")) { Mode::Dledger } else { Mode::Controller }
}

section! {
    /// The root of a values file.
    Values;
    "mode" mode: Mode = Kind::Choice { default: "controller", words: Mode::NAMES },
        "The replication mode, which determines what happens when a master fails. `controller`: automatic failover \
         within seconds. `replicated`: the group is read-only until its master returns. `standalone`: no replicas; \
         messages are unavailable until the broker returns. `dledger`: Raft-based failover for RocketMQ 4.9; the \
         default if `version` is 4.x. `dledger` acknowledges messages before it flushes them, so a power loss on \
         several nodes can lose some. Cannot be changed later. See docs/modes.md.",
        "复制模式，决定主 Broker 故障时的行为。`controller`：几秒内自动故障切换。`replicated`：主 Broker 恢复前，该组只读。`standalone`：没有副本，Broker 恢复前无法读写。`dledger`：基于 Raft 的故障切换，用于 RocketMQ 4.9，`version` 为 4.x 时默认使用。`dledger` 先确认消息再刷盘，多个节点同时断电时可能丢失消息。之后不能更改：见 docs/zh/modes.md。";
    "version" version: String = Kind::text("5.5.0", &format::VERSION),
        "The RocketMQ version, which determines the images and the valid `broker.config` keys. Defaults to 4.9.7 with \
         `mode: dledger`. Pin it: a change restarts all Pods.",
        "RocketMQ 版本，镜像和 `broker.config` 中可用的键由它决定。`mode: dledger` 时默认为 4.9.7。请固定此值：\
         修改会重启所有 Pod。";
    "acceptKnownDataLoss" accept_known_data_loss: bool = Kind::Switch(false),
        "Whether to allow settings that can lose acknowledged messages, such as `emptyDir` storage. Do not enable in \
         production.",
        "允许可能丢失已确认消息的设置，例如 `emptyDir` 存储。生产环境请保持关闭。";
    "acceptUntestedVersion" accept_untested_version: String = Kind::text("", &format::VERSION),
        "Set this to the value of `version` to use a minor version of RocketMQ that is newer than `rmq`. Then \
         `rmq survives` gives no verdict, and `rmq lint --production` fails. Patch releases do not need it. See \
         docs/guides/upgrade.md.",
        "要使用比 `rmq` 更新的 RocketMQ 次版本，请把此项设为与 `version` 相同的值。此时 `rmq survives` 不给出结论，\
         `rmq lint --production` 无法通过。补丁版本不需要此项。见 docs/zh/guides/upgrade.md。";
    "clusterName" cluster_name: String = Kind::text("DefaultCluster", &format::BROKER_NAME),
        "The RocketMQ cluster name (`brokerClusterName`), used by `mqadmin -c` and RocketMQ Dashboard. It does not \
         affect Kubernetes object names. With `mode: controller`, do not change it on a running cluster: the first \
         restarted broker cannot rejoin, and the rollout stalls.",
        "`mqadmin -c` 和控制台中的集群名（`brokerClusterName`），与 Kubernetes 对象的名称无关。\
         `mode: controller` 的集群运行后不能更改：更改后，第一个重启的 Broker 无法重新加入，滚动更新会停在那里。";
    "image" image: Image = Kind::Section(&[Image::FIELDS]),
        "Container image settings.",
        "容器镜像的设置。";
    "timezone" timezone: String = Kind::text("UTC", &format::TIMEZONE),
        "The time zone of all containers, as a tz database name. Expired messages are deleted at hour `deleteWhen` \
         (default 04) in this zone; 04:00 UTC is noon in Beijing.",
        "所有容器的时区（tz 数据库名称）。`deleteWhen` 按此时区执行：时区为 `UTC` 时，默认值 `04` 是北京时间 12 点。";
    "podSecurity" pod_security: PodSecurity = Kind::Section(&[PodSecurity::FIELDS]),
        "The user and group that the Pods run as.",
        "Pod 以什么用户运行。";
    "initResources" init_resources: super::Resources =
        Kind::Section(&[&[super::requests_field(&[]), super::limits_field(&[])]]),
        "Resource requests and limits for all init containers that `rmq` adds. Each entry replaces their default. A \
         ResourceQuota may require them: see docs/sizing.md.",
        "`rmq` 添加的所有 init 容器的资源请求和限制，逐项覆盖默认值。ResourceQuota 可能要求设置它们：见 docs/zh/sizing.md。";
    "nodes" nodes: Vec<ClusterNode> = Kind::Rows(&[ClusterNode::FIELDS]),
        "An ordered list of Kubernetes nodes: replica i of each broker group is assigned to node i. Required for \
         local volumes, and for external clients that connect through nodes.",
        "按顺序列出 Kubernetes 节点：每个 Broker 组的第 i 个副本对应第 i 个节点。使用本地卷，或集群外的客户端经由节点连接时，必须设置。";
    "zones" zones: Option<u32> = Kind::Number { default: None, min: 2, max: 9 },
        "The number of availability zones to spread the brokers of each group, the controllers, the name servers and \
         the proxies across. Surviving a zone outage requires 3. If unset, zones are ignored. Existing volumes stay \
         in their zone: see docs/guides/zones.md.",
        "可用区的数量：每组的 Broker、控制器、NameServer 和 Proxy 会分散到这些可用区。容忍一个可用区故障需要 3 个。不设置则不考虑可用区。已有的卷仍留在原可用区：见 docs/zh/guides/zones.md。";
    "traffic" traffic: Traffic = Kind::Section(&[Traffic::FIELDS]),
        "The expected load. `rmq` reports how long a backlog of it the volumes hold. It does not change the \
         manifests. See docs/sizing.md.",
        "预期的负载。`rmq` 据此给出卷能容纳多久的堆积。它不改变清单：见 docs/zh/sizing.md。";
    "namesrv" namesrv: Namesrv = Kind::Section(&[Namesrv::FIELDS, SMALL_RESOURCES, PROBES_FIELD, COMMON]),
        "The name servers, which clients query to find brokers.",
        "NameServer（路由注册中心）：客户端从这里得知 Broker 的地址。";
    "controller" controller: Controller = Kind::Section(&[Controller::FIELDS, SMALL_RESOURCES, PROBES_FIELD, COMMON]),
        "The controllers, which elect a new master when a master fails. Only used with `mode: controller`. They carry \
         no message traffic.",
        "`mode: controller` 的控制器：主 Broker 故障时选出新的。消息不经过它们。";
    "broker" broker: Broker = Kind::Section(&[Broker::FIELDS, PROBES_FIELD, COMMON]),
        "The brokers, which store messages. All brokers in a group are replicas of each other.",
        "Broker：存储消息，按组部署，同组的 Broker 保存相同的消息。";
    "proxy" proxy: Proxy = Kind::Section(&[Proxy::FIELDS, PROBES_FIELD, COMMON]),
        "The RocketMQ 5 proxies. They are required for gRPC clients and optional for remoting clients.",
        "RocketMQ 5 的 Proxy：使用 gRPC 的客户端经由它连接，其他客户端也可以。";
    "acl" acl: Acl = Kind::Section(&[Acl::FIELDS]),
        "Authentication and authorization for clients. See docs/accounts.md.",
        "客户端的认证与授权：见 docs/zh/accounts.md。";
    "aclSync" acl_sync: AclPod = Kind::Section(ACL_SYNC_FIELDS),
        "The Deployment that applies `acl.users` to running brokers, unless `acl.sync` is `create`. These \
         settings also apply to the Job that generates Secrets.",
        "在 `acl.sync` 不是 `create` 时，把 `acl.users` 应用到运行中 Broker 的 Deployment。这些设置也用于生成 Secret 的 Job。";
    "tls" tls: Tls = Kind::Section(&[Tls::FIELDS]),
        "TLS for client connections and between components. See docs/tls.md.",
        "客户端连接以及集群内部连接的 TLS：见 docs/zh/tls.md。";
    "console" console: Console = Kind::Section(&[Console::FIELDS, SPRING_BOOT_RESOURCES, PROBES_FIELD, COMMON]),
        "RocketMQ Dashboard, a web console for topics, consumers and messages.",
        "RocketMQ Dashboard 网页控制台，可查看主题、消费者和消息。";
    "metrics" metrics: Metrics = Kind::Section(&[Metrics::FIELDS]),
        "Prometheus metrics. They are built into RocketMQ 5.1 and later; 4.9 needs an exporter.",
        "Prometheus 指标。RocketMQ 从 5.1 起内置；4.9 需要 exporter。";
    "logs" logs: Logs = Kind::Section(&[Logs::FIELDS]),
        "Logging for the servers. `level` and `format` also apply to RocketMQ Dashboard and the exporter.",
        "各服务端的日志。`level` 和 `format` 也适用于控制台和 exporter。";
    "toolbox" toolbox: Toolbox = Kind::Section(&[Toolbox::FIELDS, MQADMIN_RESOURCES, COMMON]),
        "A separate Pod for `mqadmin`, which would otherwise use a broker's memory.",
        "用来运行 `mqadmin` 的 Pod。在 Broker 中运行会占用 Broker 的内存。";
    "smokeTest" smoke_test: SmokeTest = Kind::Section(&[SmokeTest::FIELDS, MQADMIN_RESOURCES, COMMON]),
        "A Job that produces and consumes a test message. Rendered only with `--only smoke-test`.",
        "发送并消费一条消息的 Job。仅由 `--only smoke-test` 输出。";
    "topics" topics: Vec<Topic> = Kind::Named { key: &format::TOPIC, fields: &[Topic::FIELDS] },
        "Topics to create. Only `absent: true` deletes one. See docs/topics.md.",
        "应用需要的主题。只有 `absent: true` 才会删除主题：见 docs/zh/topics.md。";
    "groups" groups: Vec<ConsumerGroup> = Kind::Named { key: &format::CONSUMER_GROUP, fields: &[ConsumerGroup::FIELDS] },
        "Consumer groups to create. Brokers keep a message until these groups have consumed it. A group that an ACL \
         rule names without a wildcard needs no entry. See docs/topics.md.",
        "要创建的消费组。消息在被这些消费组消费之前会一直保留。ACL 规则中不带通配符写出的消费组无需在此列出：\
         见 docs/zh/topics.md。";
    "transientGroups" transient_groups: Vec<String> = Kind::Names(&format::GROUP_PATTERN),
        "Consumer groups that need no backlog: names, or prefixes such as `anonymous_*`. Brokers create them on first \
         use, keep no unread messages for them, and remove them after 7 days without a consumer. A change restarts no \
         broker.",
        "不需要保留积压消息的临时消费组：写名称，或 `anonymous_*` 这样的前缀。Broker 在首次使用时创建它们，\
         不为其保留未读消息，并在连续 7 天没有消费者后将其删除。修改此项不会重启 Broker。";
    "topicsJob" topics_job: TopicsJob = Kind::Section(&[TopicsJob::FIELDS, AGENT_RESOURCES, COMMON]),
        "The Job and the Deployment that apply `topics` and `groups` to the brokers.",
        "把 `topics` 和 `groups` 应用到 Broker 的 Job 和 Deployment。";
    "external" external: External = Kind::Section(&[External::FIELDS]),
        "Access for clients outside the Kubernetes cluster. See docs/addresses.md.",
        "Kubernetes 集群外的客户端如何连接：见 docs/zh/addresses.md。";
    "networkPolicy" network_policy: NetworkPolicy = Kind::Section(&[NetworkPolicy::FIELDS]),
        "NetworkPolicies that restrict incoming connections to the Pods.",
        "用 NetworkPolicy 限制 Pod 的入站连接。";
    "dns" dns: Dns = Kind::Section(&[Dns::FIELDS]),
        "Cluster DNS settings.",
        "集群 DNS 的设置。";
    "agent" agent: Agent = Kind::Section(&[Agent::FIELDS]),
        "The Java agent that `rmq` adds to RocketMQ. See docs/coordinator.md.",
        "`rmq` 为 RocketMQ 添加的 Java agent：见 docs/zh/coordinator.md。";
    "patches" patches: Vec<Node> = Kind::Rows(&[PATCH_FIELDS]),
        "Patches to rendered objects, for changes that no other field supports. They apply in order, and each must \
         match an object.",
        "对渲染出的对象打补丁，用于其他字段不支持的改动。按顺序应用；没有匹配的对象时报错。";
    "commonLabels" common_labels: StringMap =
        Kind::TextMap { key: &format::COMMON_LABEL_KEY, value: &format::LABEL_VALUE },
        "Labels for every object and Pod, but not for selectors or PVCs. Changing them restarts all Pods. See \
         docs/platform.md.",
        "所有对象和 Pod 的标签，不会加入选择器和 PVC。修改会重启所有 Pod。见 docs/zh/platform.md。";
    "commonAnnotations" common_annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations for every object, except Pods and PVCs.",
        "所有对象（不含 Pod 和 PVC）的注解。";
    "podAnnotations" pod_annotations: StringMap = ANNOTATIONS_KIND,
        "Annotations for every Pod. A component's own `podAnnotations` override them, key by key.",
        "所有 Pod 的注解。组件自己的 `podAnnotations` 会逐键覆盖它们。";
    "nodeSelector" node_selector: StringMap = SELECTOR_KIND,
        "Node labels that every Pod requires. A component's own `nodeSelector` overrides them, key by key.",
        "所有 Pod 要求节点具备的标签。组件自己的 `nodeSelector` 会逐键覆盖它们。";
    "tolerations" tolerations: Vec<Node> = Kind::Objects(Fragment::Tolerations),
        "Tolerations for the Pods of every component that does not set its own.",
        "Pod 容忍的污点，适用于所有未自行设置的组件。";
    "priorityClassName" priority_class_name: String = Kind::optional_text(&format::NAME),
        "The PriorityClass for the Pods of every component that does not set its own.",
        "Pod 的 PriorityClass，适用于所有未自行设置的组件。";
    "ipFamilyPolicy" ip_family_policy: IpFamilyPolicy =
        Kind::Choice { default: "SingleStack", words: IpFamilyPolicy::NAMES },
        "The `ipFamilyPolicy` of every Service.",
        "所有 Service 的 `ipFamilyPolicy`。";
    "protectClaims" protect_claims: bool = Kind::Switch(true),
        "Keeps Argo CD and Flux from deleting the PVCs. It cannot change in a running cluster, so set it to false \
         for one that was created without it. See docs/guides/argo-cd.md.",
        "阻止 Argo CD 和 Flux 删除 PVC。运行中的集群不能修改此项；创建时未启用的集群请设为 false。见 docs/zh/guides/argo-cd.md。";
}

/// Returns true for a top-level key that many charts have, so that it does not identify `rmq`'s values.
pub(crate) fn is_shared_key(key: &str) -> bool {
    let of_metadata = ["commonLabels", "commonAnnotations", "podAnnotations", "protectClaims"];
    let of_placement = ["nodeSelector", "tolerations", "priorityClassName", "ipFamilyPolicy"];
    of_metadata.contains(&key) || of_placement.contains(&key)
}

section! {
    /// The container image settings.
    Image;
    "registry" registry: String = Kind::optional_text(&format::REGISTRY),
        "A private registry or mirror for all images. If empty, images are pulled from their public registries.",
        "所有镜像使用的私有仓库。留空则从公共仓库拉取。";
    "repository" repository: String = Kind::text("apache/rocketmq", &format::REPOSITORY),
        "The RocketMQ image repository, without registry or tag. A custom image must include `bash` and `awk`.",
        "RocketMQ 镜像，不含仓库地址和标签。自制镜像须包含 `bash` 和 `awk`。";
    "tag" tag: String = Kind::optional_text(&format::TAG),
        "The RocketMQ image tag, a `sha256:` digest, or both as `TAG@sha256:DIGEST`. Defaults to `version`.",
        "该镜像的标签或 `sha256:` 摘要，也可写作 `TAG@sha256:DIGEST`。留空则取 `version`。";
    "home" home: String = Kind::optional_text(&format::ABSOLUTE_PATH),
        "The RocketMQ installation directory in the image, which contains `lib` and `conf`. Defaults to \
         `/home/rocketmq/rocketmq-VERSION`.",
        "镜像中包含 `lib` 和 `conf` 的目录。留空则取 `/home/rocketmq/rocketmq-VERSION`。";
    "pullPolicy" pull_policy: PullPolicy = Kind::Choice { default: "IfNotPresent", words: PullPolicy::NAMES },
        "The image pull policy.",
        "镜像拉取策略。";
    "pullSecrets" pull_secrets: Vec<String> = Kind::Texts(&format::SECRET_NAME),
        "Image pull Secrets (`kubernetes.io/dockerconfigjson`) for a private registry.",
        "`kubernetes.io/dockerconfigjson` 类型的 Secret，用于需要登录的镜像仓库。";
}

section! {
    /// The user and group IDs that Pods run as.
    PodSecurity;
    "fixedIds" fixed_ids: bool = Kind::Switch(true),
        "Whether Pods run with UID and GID 3000. Set to `false` on OpenShift, which assigns its own IDs.",
        "Pod 是否指定用户和组 3000。在 OpenShift 上请设为 `false`，由它分配。";
}

section! {
    /// A Kubernetes node and the address at which external clients reach it.
    ClusterNode;
    "name" name: String = Kind::required_text(&format::NAME),
        "The node's `kubernetes.io/hostname` label, usually the node name.",
        "节点标签 `kubernetes.io/hostname` 的值，通常就是节点名。";
    "address" address: String = Kind::optional_text(&format::ADDRESS),
        "The IPv4 address or DNS name that external clients use to reach the node.",
        "集群外的客户端访问该节点所用的 IPv4 地址或域名。";
}
