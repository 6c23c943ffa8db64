//! Cluster-wide fields.

use super::common::{AGENT_RESOURCES, MQADMIN_RESOURCES, PROBES_FIELD, SMALL_RESOURCES};
use super::patches::PATCH_FIELDS;
use super::{
    Acl, Broker, COMMON, Console, ConsumerGroup, Controller, Dns, External, Logs, Metrics, Namesrv, NetworkPolicy,
    Proxy, SmokeTest, Tls, Toolbox, Topic, TopicsJob,
};
use crate::values::schema::{Kind, format};
use crate::values::{Mode, PullPolicy};
use crate::yaml::{FieldPath, Node, Value};

/// Returns the field whose default differs in this mode, as (field path, default), if there is one.
pub(in crate::values) fn mode_default(mode: Mode) -> Option<(FieldPath, Value)> {
    match mode {
        Mode::Controller | Mode::Replicated => None,
        Mode::Standalone => Some((FieldPath::from(["broker", "replicas"]), 1.into())),
        Mode::Dledger => Some((FieldPath::from(["version"]), "4.9.7".into())),
    }
}

/// Returns the mode to use if `mode` is unset. RocketMQ 4 has no controllers, so it defaults to DLedger.
pub(in crate::values) fn implied_mode(version: Option<&str>) -> Mode {
    if version.is_some_and(|version| version.starts_with("4.")) { Mode::Dledger } else { Mode::Controller }
}

section! {
    /// The root of a values file.
    Values;
    "mode" mode: Mode = Kind::Choice { default: "controller", words: Mode::NAMES },
        "What happens to your messages when a broker fails. `controller`: another broker takes over within seconds. \
         `replicated`: they can be read, but sending waits for the master. `standalone`: they wait until the broker \
         is back. `dledger`: as `controller`, for RocketMQ 4.9; the default if `version` is 4.x. It cannot change \
         later: docs/modes.md.",
        "Broker 故障时消息会怎样。`controller`：几秒内由另一个 Broker 接替。`replicated`：可以读取，\
         但主 Broker 恢复前不能写入。`standalone`：Broker 恢复前无法读写。`dledger`：与 `controller` 类似，\
         用于 RocketMQ 4.9，`version` 为 4.x 时默认使用。之后不能更改：见 docs/zh/modes.md。";
    "version" version: String = Kind::text("5.5.0", &format::VERSION),
        "The RocketMQ version. Images and the known keys of `broker.config` follow it. With `mode: dledger` the \
         default is 4.9.7. Pin it: a change restarts all Pods.",
        "RocketMQ 版本，镜像和 `broker.config` 中可用的键由它决定。`mode: dledger` 时默认为 4.9.7。请固定此值：\
         修改会重启所有 Pod。";
    "acceptKnownDataLoss" accept_known_data_loss: bool = Kind::Switch(false),
        "Allows settings that can lose acknowledged messages, such as an `emptyDir` store. Leave it off in production.",
        "允许可能丢失已确认消息的设置，例如 `emptyDir` 存储。生产环境请保持关闭。";
    "clusterName" cluster_name: String = Kind::text("DefaultCluster", &format::BROKER_NAME),
        "The name in `mqadmin -c` and in the console (`brokerClusterName`); Kubernetes objects have another. With \
         `mode: controller` it is fixed once the cluster runs: after a change, the first broker that restarts does \
         not rejoin, and the rollout stops there.",
        "`mqadmin -c` 和控制台中的集群名（`brokerClusterName`），与 Kubernetes 对象的名称无关。\
         `mode: controller` 的集群运行后不能更改：更改后，第一个重启的 Broker 无法重新加入，滚动更新会停在那里。";
    "image" image: Image = Kind::Section(&[Image::FIELDS]),
        "Where images are pulled from.",
        "镜像从哪里拉取。";
    "timezone" timezone: String = Kind::text("UTC", &format::TIMEZONE),
        "The time zone of all containers, as in the tz database. `deleteWhen` follows it: with `UTC`, its default 04 \
         is noon in Beijing.",
        "所有容器的时区（tz 数据库名称）。`deleteWhen` 按此时区执行：时区为 `UTC` 时，默认值 `04` 是北京时间 12 点。";
    "podSecurity" pod_security: PodSecurity = Kind::Section(&[PodSecurity::FIELDS]),
        "The user that the Pods run as.",
        "Pod 以什么用户运行。";
    "nodes" nodes: Vec<ClusterNode> = Kind::Rows(&[ClusterNode::FIELDS]),
        "Your Kubernetes nodes, in order: member i of every broker group belongs to node i. Needed for clients \
         outside and for local volumes.",
        "按顺序列出 Kubernetes 节点：每个 Broker 组的第 i 个成员对应第 i 个节点。集群外的客户端和本地卷需要。";
    "namesrv" namesrv: Namesrv = Kind::Section(&[Namesrv::FIELDS, SMALL_RESOURCES, PROBES_FIELD, COMMON]),
        "The name servers tell clients where the brokers are.",
        "NameServer（路由注册中心）：客户端从这里得知 Broker 的地址。";
    "controller" controller: Controller = Kind::Section(&[Controller::FIELDS, SMALL_RESOURCES, PROBES_FIELD, COMMON]),
        "The controllers of `mode: controller` elect a master when one fails. Messages do not pass through them.",
        "`mode: controller` 的控制器：主 Broker 故障时选出新的。消息不经过它们。";
    "broker" broker: Broker = Kind::Section(&[Broker::FIELDS, PROBES_FIELD, COMMON]),
        "The brokers store the messages. The brokers of a group all hold the same ones.",
        "Broker：存储消息，按组部署，同组的 Broker 保存相同的消息。";
    "proxy" proxy: Proxy = Kind::Section(&[Proxy::FIELDS, PROBES_FIELD, COMMON]),
        "The proxies of RocketMQ 5. Clients that speak gRPC connect through them, and others can.",
        "RocketMQ 5 的 Proxy：使用 gRPC 的客户端经由它连接，其他客户端也可以。";
    "acl" acl: Acl = Kind::Section(&[Acl::FIELDS]),
        "Who may send and receive what: docs/accounts.md.",
        "谁可以发送和接收什么：见 docs/zh/accounts.md。";
    "tls" tls: Tls = Kind::Section(&[Tls::FIELDS]),
        "TLS for clients, and between the parts of the cluster: docs/tls.md.",
        "客户端连接以及集群内部连接的 TLS：见 docs/zh/tls.md。";
    "console" console: Console = Kind::Section(&[Console::FIELDS, SMALL_RESOURCES, PROBES_FIELD, COMMON]),
        "The RocketMQ dashboard, a web page for topics, consumers and messages.",
        "RocketMQ Dashboard 网页控制台，可查看主题、消费者和消息。";
    "metrics" metrics: Metrics = Kind::Section(&[Metrics::FIELDS]),
        "Prometheus metrics. RocketMQ has them from 5.1; 4.9 needs an exporter.",
        "Prometheus 指标。RocketMQ 从 5.1 起内置；4.9 需要 exporter。";
    "logs" logs: Logs = Kind::Section(&[Logs::FIELDS]),
        "Logs of name servers and brokers.",
        "NameServer 和 Broker 的日志。";
    "toolbox" toolbox: Toolbox = Kind::Section(&[Toolbox::FIELDS, MQADMIN_RESOURCES, COMMON]),
        "A Pod in which you run `mqadmin`. In a broker, it would take the memory of the broker.",
        "用来运行 `mqadmin` 的 Pod。在 Broker 中运行会占用 Broker 的内存。";
    "smokeTest" smoke_test: SmokeTest = Kind::Section(&[SmokeTest::FIELDS, MQADMIN_RESOURCES, COMMON]),
        "A Job that sends a message and reads it back. Only `--only smoke-test` prints it.",
        "发送并消费一条消息的 Job。仅由 `--only smoke-test` 输出。";
    "topics" topics: Vec<Topic> = Kind::Rows(&[Topic::FIELDS]),
        "Topics that your applications need. A Job creates missing ones in every broker group, and never deletes \
         any: docs/topics.md.",
        "应用需要的主题。由一个 Job 在每个 Broker 组中创建缺少的主题，从不删除：见 docs/zh/topics.md。";
    "groups" groups: Vec<ConsumerGroup> = Kind::Rows(&[ConsumerGroup::FIELDS]),
        "Consumer groups that must exist before the first consumer connects. RocketMQ creates others by itself, \
         unless `autoCreateSubscriptionGroup` is off.",
        "在第一个消费者连接之前就必须存在的消费组。其余由 RocketMQ 自动创建，\
         除非关闭了 `autoCreateSubscriptionGroup`。";
    "topicsJob" topics_job: TopicsJob = Kind::Section(&[TopicsJob::FIELDS, AGENT_RESOURCES, COMMON]),
        "The Job that creates both.",
        "创建以上两者的 Job。";
    "external" external: External = Kind::Section(&[External::FIELDS]),
        "How clients outside the Kubernetes cluster connect: docs/addresses.md.",
        "Kubernetes 集群外的客户端如何连接：见 docs/zh/addresses.md。";
    "networkPolicy" network_policy: NetworkPolicy = Kind::Section(&[NetworkPolicy::FIELDS]),
        "Which connections the Pods take.",
        "Pod 接受哪些连接。";
    "dns" dns: Dns = Kind::Section(&[Dns::FIELDS]),
        "Names inside the Kubernetes cluster.",
        "Kubernetes 集群内的域名。";
    "patches" patches: Vec<Node> = Kind::Rows(&[PATCH_FIELDS]),
        "Changes to single objects, for what no other value does. They are applied in order, and each must fit an \
         object.",
        "对单个对象的改动，用于其他值做不到的事。按顺序应用；找不到对象时报错。";
}

section! {
    /// The container image settings.
    Image;
    "registry" registry: String = Kind::optional_text(&format::REGISTRY),
        "A registry of your own for all images, such as a mirror. Empty takes the public ones.",
        "所有镜像使用的私有仓库。留空则从公共仓库拉取。";
    "repository" repository: String = Kind::text("apache/rocketmq", &format::REPOSITORY),
        "The RocketMQ image, without registry and tag. One of your own needs `bash` and `awk`.",
        "RocketMQ 镜像，不含仓库地址和标签。自制镜像须包含 `bash` 和 `awk`。";
    "tag" tag: String = Kind::optional_text(&format::TAG),
        "Its tag or `sha256:` digest, or both as `TAG@sha256:DIGEST`. Empty takes `version`.",
        "该镜像的标签或 `sha256:` 摘要，也可写作 `TAG@sha256:DIGEST`。留空则取 `version`。";
    "home" home: String = Kind::optional_text(&format::ABSOLUTE_PATH),
        "The folder with `lib` and `conf` in the image. Empty takes `/home/rocketmq/rocketmq-VERSION`.",
        "镜像中包含 `lib` 和 `conf` 的目录。留空则取 `/home/rocketmq/rocketmq-VERSION`。";
    "pullPolicy" pull_policy: PullPolicy = Kind::Choice { default: "IfNotPresent", words: PullPolicy::NAMES },
        "When Kubernetes pulls images.",
        "何时拉取镜像。";
    "pullSecrets" pull_secrets: Vec<String> = Kind::Texts(&format::SECRET_NAME),
        "Secrets of type `kubernetes.io/dockerconfigjson`, for a registry that needs a login.",
        "`kubernetes.io/dockerconfigjson` 类型的 Secret，用于需要登录的镜像仓库。";
}

section! {
    /// The user and group IDs that Pods run as.
    PodSecurity;
    "fixedIds" fixed_ids: bool = Kind::Switch(true),
        "Whether Pods ask for user and group 3000. Set it to `false` on OpenShift, which chooses both itself.",
        "Pod 是否指定用户和组 3000。在 OpenShift 上请设为 `false`，由它分配。";
}

section! {
    /// A Kubernetes node and the address at which external clients reach it.
    ClusterNode;
    "name" name: String = Kind::required_text(&format::NAME),
        "The label `kubernetes.io/hostname` of the node, usually its name.",
        "节点标签 `kubernetes.io/hostname` 的值，通常就是节点名。";
    "address" address: String = Kind::optional_text(&format::ADDRESS),
        "The IPv4 address or DNS name at which clients outside reach the node.",
        "集群外的客户端访问该节点所用的 IPv4 地址或域名。";
}
