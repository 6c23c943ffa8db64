//! The Java code that `rmq` adds to RocketMQ.

use crate::values::schema::Kind;

section! {
    /// The agent's settings.
    Agent;
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether Pods run the agent. Without it, failovers take longer and can lose messages, and brokers delete \
         unconsumed messages. The ACL provider does not depend on this setting.",
        "Pod 是否运行 agent。不运行时，故障切换更慢、可能丢失消息，Broker 也会删除未消费的消息。ACL provider 不受此设置影响。";
    "embed" embed: bool = Kind::Switch(true),
        "Whether the output includes the ConfigMaps with the jars. If not, apply the output of `--only agent` first.",
        "输出中是否包含存放 jar 的 ConfigMap。不包含时，须先应用 `--only agent` 的输出。";
    "inImage" in_image: bool = Kind::Switch(false),
        "Whether the image contains the jars, so that no ConfigMap does. Build it with `rmq images --build-context`.",
        "镜像中是否已包含 jar，从而无需用 ConfigMap 存放。请用 `rmq images --build-context` 构建该镜像。";
}
