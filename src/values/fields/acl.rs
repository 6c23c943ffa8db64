//! ACL users and their permissions.

use serde::{Deserialize, Serialize};

use super::common::{AGENT_RESOURCES, COMMON, Resources, Workload};
use crate::values::schema::{Fields, Kind, defaults, format};
use crate::values::{Permission, StringMap, SyncMode};
use crate::yaml::{Node, Value, list, mapping};

/// Returns the users of values that have neither `acl.users` nor `acl.adminSecret`.
pub(crate) fn default_users() -> Value {
    let rules = ["topic", "group"].map(|resource| mapping([(resource, "*".into())]));
    let app = Node::generated(mapping([("name", "app".into()), ("rules", list(rules))]));
    vec![defaults::section_with_defaults(&[User::FIELDS], Some(&app))].into()
}

/// The fields of `aclSync`: resources, metadata and scheduling.
pub(super) const ACL_SYNC_FIELDS: Fields = &[AGENT_RESOURCES, COMMON.split_at(8).0];

/// The settings of the ACL sync's Pod, which also apply to the Secrets Job. They are a part of a [`Workload`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AclPod {
    resources: Resources,
    labels: StringMap,
    annotations: StringMap,
    pod_annotations: StringMap,
    node_selector: StringMap,
    tolerations: Vec<Node>,
    affinity: Node,
    topology_spread: Vec<Node>,
    priority_class_name: String,
}

impl From<AclPod> for Workload {
    fn from(pod: AclPod) -> Self {
        Self {
            resources: pod.resources,
            probes: None,
            labels: pod.labels,
            annotations: pod.annotations,
            pod_annotations: pod.pod_annotations,
            node_selector: pod.node_selector,
            tolerations: pod.tolerations,
            affinity: pod.affinity,
            topology_spread: pod.topology_spread,
            priority_class_name: pod.priority_class_name,
            extra_env: Vec::new(),
            extra_volumes: Vec::new(),
            extra_volume_mounts: Vec::new(),
            init_containers: Vec::new(),
            sidecars: Vec::new(),
            service_account: String::new(),
        }
    }
}

section! {
    /// The ACL settings.
    Acl;
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether clients must authenticate (ACL 2.0). If disabled, anyone who can reach a broker has full access. \
         Before RocketMQ 5.3.0, you must set it to false.",
        "客户端是否必须认证（ACL 2.0）。关闭后，能连上 Broker 的人拥有全部权限。RocketMQ 5.3.0 之前的版本必须设为 false。";
    "adminSecret" admin_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with the ACL administrator's `username` and `password`. The cluster's components also \
         authenticate to each other as this user. If empty, a Job creates `RELEASE-admin`.",
        "保存管理员 `username` 和 `password` 的 Secret。集群各组件之间也使用此 ACL 用户。留空则由 Job 创建 `RELEASE-admin`。";
    "enforce" enforce: bool = Kind::Switch(true),
        "Whether servers check requests. Set it to false only while you enable ACL on a running cluster: see \
         docs/security.md.",
        "服务端是否检查请求。仅在为运行中的集群启用 ACL 期间设为 false：见 docs/zh/security.md。";
    "openReplication" open_replication: bool = Kind::Switch(false),
        "Whether the brokers' replication port admits every source. Set it only if the network translates Pod \
         addresses, because any Pod can then read all messages: see docs/security.md.",
        "Broker 的复制端口是否接受任何来源。仅在网络会转换 Pod 地址时设置，因为此后任何 Pod 都能读取全部消息：见 docs/zh/security.md。";
    "sync" sync: SyncMode = Kind::Choice { default: "managed", words: SyncMode::NAMES },
        "How far brokers follow `users`. `managed` applies changed rules and passwords, and deletes the users that you \
         remove. `prune` also deletes users made by hand, and `update` deletes none. `create` only creates missing \
         users, when a broker starts.",
        "Broker 在多大程度上遵循 `users`。`managed` 应用规则和密码的变更，并删除被移除的用户；`prune` 还会删除手动创建的用户，\
         `update` 不删除任何用户；`create` 只在 Broker 启动时创建缺少的用户。";
    "users" users: Vec<User> = Kind::Named { key: &format::USER_NAME, fields: &[User::FIELDS] },
        "ACL users for clients. `sync` says which changes to them take effect. If neither this nor `adminSecret` is \
         set, the user `app` may use all topics and consumer groups.",
        "客户端使用的 ACL 用户。哪些变更会生效由 `sync` 决定。此项和 `adminSecret` 都未设置时，会有一个可使用所有主题和消费组的用户 `app`。";
}

section! {
    /// An ACL user for a client application.
    User;
    "name" name: String = Kind::required_text(&format::USER_NAME),
        "The ACL user name, which clients use as their access key.",
        "ACL 用户名，即客户端的 access key。";
    "secret" secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with the ACL user's `password`, which clients use as their secret key. If empty, a Job creates \
         `RELEASE-user-NAME`.",
        "保存该 ACL 用户 `password` 的 Secret；该密码即客户端的 secret key。留空则由 Job 创建 `RELEASE-user-NAME`。";
    "rules" rules: Vec<AccessRule> = Kind::Rows(&[AccessRule::FIELDS]),
        "The ACL user's permissions. A consumer needs one rule for its topic and one for its consumer group.",
        "该 ACL 用户的全部权限。消费者需要一条针对主题的规则和一条针对消费组的规则。";
    "monitor" monitor: bool = Kind::Switch(false),
        "Whether the user may read statistics and list all topics and consumer groups, but no messages, users or \
         broker settings. Not available with `acl.sync: create`.",
        "该用户能否读取统计信息、列出所有主题和消费组；不含消息、用户和 Broker 配置。`acl.sync: create` 不支持此项。";
}

section! {
    /// A permission of an ACL user on one topic or consumer group. A rule sets either `topic` or `group`, not both.
    AccessRule;
    "topic" topic: String = Kind::optional_text(&format::TOPIC_RESOURCE),
        "The topic that the rule applies to, `%DLQ%GROUP` for a consumer group's dead letters, or `*` for all. A \
         prefix such as `pay*` is not available with `acl.sync: create`.",
        "主题名；`%DLQ%GROUP` 表示某个消费组的死信，`*` 表示全部。`acl.sync: create` 不支持 `pay*` 这样的前缀。";
    "group" group: String = Kind::optional_text(&format::RESOURCE),
        "The consumer group that the rule applies to, a prefix, or `*` for all. Set either `topic` or `group`.",
        "消费组名或前缀；`*` 表示全部。每条规则只写主题或消费组之一。";
    "allow" allow: Permission = Kind::Choice { default: "pubSub", words: Permission::NAMES },
        "The permission to grant: produce (`pub`), consume (`sub`) or both (`pubSub`).",
        "授予的权限：生产（`pub`）、消费（`sub`），或两者皆可（`pubSub`）。";
}
