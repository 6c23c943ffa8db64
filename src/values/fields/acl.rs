//! ACL users and their permissions.

use crate::values::Permission;
use crate::values::schema::{Kind, format};

section! {
    /// The ACL settings.
    Acl;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether clients need an account. Without it, everyone who reaches a broker may do everything. Needs \
         RocketMQ 5.3.0.",
        "客户端是否需要账号。未启用时，能连上 Broker 的人可以做任何事。需要 RocketMQ 5.3.0。";
    "adminSecret" admin_secret: String = Kind::optional_text(&format::SECRET_NAME),
        "The Secret with `username` and `password` of the administrator. The components use this account among \
         themselves.",
        "保存管理员 `username` 和 `password` 的 Secret。集群各组件之间也使用此账号。";
    "users" users: Vec<User> = Kind::Rows(&[User::FIELDS]),
        "The accounts of clients. Brokers create missing ones when they start, and never change existing ones.",
        "客户端的账号。Broker 启动时创建缺少的账号，从不修改已有的账号。";
}

section! {
    /// An ACL user for a client application.
    User;
    "name" name: String = Kind::required_text(&format::USER_NAME),
        "The name of the account: the access key of a client.",
        "账号名称，即客户端的 access key。";
    "secret" secret: String = Kind::required_text(&format::SECRET_NAME),
        "The Secret with its `password`: the secret key of a client.",
        "保存其 `password` 的 Secret，即客户端的 secret key。";
    "rules" rules: Vec<AccessRule> = Kind::Rows(&[AccessRule::FIELDS]),
        "All that the account may do. A consumer needs a rule for its topic and one for its group.",
        "该账号可以做的全部事情。消费者需要一条针对主题的规则和一条针对消费组的规则。";
}

section! {
    /// A permission of an ACL user. Either `topic` or `group` is empty.
    AccessRule;
    "topic" topic: String = Kind::optional_text(&format::RESOURCE),
        "A topic, or `*` for all.",
        "主题名；`*` 表示所有主题。";
    "group" group: String = Kind::optional_text(&format::RESOURCE),
        "A consumer group, or `*` for all. A rule has a topic or a group, not both.",
        "消费组名；`*` 表示全部。每条规则只写主题或消费组之一。";
    "allow" allow: Permission = Kind::Choice { default: "pubSub", words: Permission::NAMES },
        "Send (`pub`), receive (`sub`), or both (`pubSub`).",
        "发送（`pub`）、接收（`sub`），或两者皆可（`pubSub`）。";
}
