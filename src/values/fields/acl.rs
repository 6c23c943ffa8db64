//! ACL users and their permissions.

use crate::values::Permission;
use crate::values::schema::{Kind, format};

section! {
    /// The ACL settings.
    Acl;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether clients must authenticate (ACL 2.0). If disabled, anyone who can reach a broker has full access. \
         Requires RocketMQ 5.3.0 or later.",
        "客户端是否必须认证（ACL 2.0）。未启用时，能连上 Broker 的人拥有全部权限。需要 RocketMQ 5.3.0 及以上版本。";
    "adminSecret" admin_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with the ACL administrator's `username` and `password`. The cluster's components also \
         authenticate to each other as this user.",
        "保存管理员 `username` 和 `password` 的 Secret。集群各组件之间也使用此 ACL 用户。";
    "enforce" enforce: bool = Kind::Switch(true),
        "Whether servers check requests. Set it to false only while you enable ACL on a running cluster: see \
         docs/security.md.",
        "服务端是否检查请求。仅在为运行中的集群启用 ACL 期间设为 false：见 docs/zh/security.md。";
    "users" users: Vec<User> = Kind::Rows(&[User::FIELDS]),
        "ACL users for clients. Brokers create missing users at startup, but never update existing ones.",
        "客户端使用的 ACL 用户。Broker 启动时创建缺少的用户，但不会修改已有的用户。";
}

section! {
    /// An ACL user for a client application.
    User;
    "name" name: String = Kind::required_text(&format::USER_NAME),
        "The ACL user name, which clients use as their access key.",
        "ACL 用户名，即客户端的 access key。";
    "secret" secret: String = Kind::required_text(&format::SECRET_NAME),
        "The Secret with the ACL user's `password`, which clients use as their secret key.",
        "保存该 ACL 用户 `password` 的 Secret；该密码即客户端的 secret key。";
    "rules" rules: Vec<AccessRule> = Kind::Rows(&[AccessRule::FIELDS]),
        "The ACL user's permissions. A consumer needs one rule for its topic and one for its consumer group.",
        "该 ACL 用户的全部权限。消费者需要一条针对主题的规则和一条针对消费组的规则。";
}

section! {
    /// A permission of an ACL user on one topic or consumer group. A rule sets either `topic` or `group`, not both.
    AccessRule;
    "topic" topic: String = Kind::optional_text(&format::RESOURCE),
        "The topic that the rule applies to, or `*` for all topics.",
        "主题名；`*` 表示所有主题。";
    "group" group: String = Kind::optional_text(&format::RESOURCE),
        "The consumer group that the rule applies to, or `*` for all. Set either `topic` or `group`, not both.",
        "消费组名；`*` 表示全部。每条规则只写主题或消费组之一。";
    "allow" allow: Permission = Kind::Choice { default: "pubSub", words: Permission::NAMES },
        "The permission to grant: produce (`pub`), consume (`sub`) or both (`pubSub`).",
        "授予的权限：生产（`pub`）、消费（`sub`），或两者皆可（`pubSub`）。";
}
