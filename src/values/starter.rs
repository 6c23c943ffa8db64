//! Generates the values file for `rmq init`. The file pins the RocketMQ version, and lists the most commonly set fields
//! with their descriptions.

use std::fmt::Write;

use unicode_width::UnicodeWidthStr as _;

use super::{Exposure, Mode, ROOT, default_at};
use crate::i18n::{Language, Localized};
use crate::values::schema::display::clip;
use crate::values::schema::find_path;
use crate::yaml::{Node, Value, write};

/// The options of `rmq init`, from which a starter values file is generated.
#[derive(Clone, Debug)]
pub struct Starter {
    /// The language of the comments.
    pub language: Language,
    /// The name of the cluster, for the command in the header comment.
    pub name: String,
    /// The namespace, for the command in the header comment.
    pub namespace: String,
    /// The shell-quoted name of the output file, for the command in the header comment.
    pub file: String,
    /// The replication mode.
    pub mode: Mode,
    /// Names and addresses of the Kubernetes nodes.
    pub nodes: Vec<(String, String)>,
    /// The image registry, or empty to use the public registries.
    pub registry: String,
    /// The storage for the brokers' message store.
    pub storage: Storage,
    /// How the cluster is exposed to external clients.
    pub external: Exposure,
    /// The path or URL of the JSON Schema, for editors.
    pub schema: Option<String>,
}

impl Starter {
    /// Returns the arguments of the `rmq render` command that the header comment suggests.
    pub(crate) fn render(&self) -> String {
        // An argument that has its default value is omitted.
        let format_arg = |flag: &str, value: &str, default| {
            if value == default { String::new() } else { format!("{flag}{} ", clip(value)) }
        };
        let (name, namespace) = (format_arg("", &self.name, "rocketmq"), format_arg("-n ", &self.namespace, "default"));
        format!("render {name}{namespace}-f {}", clip(&self.file))
    }
}

/// The storage for the brokers' message store.
#[derive(Clone, Debug)]
pub enum Storage {
    /// PVCs of this `StorageClass`, or of the default class if empty.
    Claim(String),
    /// Local volumes in this directory of each node.
    Local(String),
}

/// The features that a starter values file enables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Any client that can connect has full access.
    Basic,
    /// ACL, TLS, a client list, expected traffic and alerts, as in `examples/production.yaml`.
    Production,
}

/// The request covers the default heap of a name server or a controller, and the JVM itself. The limit also covers
/// direct memory, which Java limits to the heap's size.
const SMALL_JVM_RESOURCES: &str = "{requests: {memory: 384Mi}, limits: {memory: 768Mi}}";

/// The memory request and limit of the components that have no limit by default. The image starts `mqadmin` with a heap
/// of 1 GiB.
const HELPER_MEMORY: [(&str, &str, &str); 4] = [
    ("toolbox", "128Mi", "1536Mi"),
    ("topicsJob", "64Mi", "384Mi"),
    ("aclSync", "64Mi", "384Mi"),
    ("smokeTest", "128Mi", "512Mi"),
];

/// Generates the values file for `rmq init`. `zones` is the number of availability zones, if the user specified it.
pub fn starter(options: &Starter, zones: Option<u32>, profile: Profile) -> String {
    let mut writer = StarterWriter { language: options.language, mode: options.mode, out: header_comment(options) };
    writer.write_string("mode", options.mode.as_str());
    writer.write_default("version");
    writer.write_default("timezone");
    writer.write_nodes(options);
    writer.out.push('\n');
    match zones {
        Some(count) => writer.write_field("", "zones", &count.to_string()),
        // The prefix `# ` writes a field as a commented-out example.
        None => writer.write_field("# ", "zones", "3"),
    }
    let optional = if profile == Profile::Production { "" } else { "# " };
    writer.write_field(optional, "traffic", "{perSecond: 50, size: 1Ki}");
    writer.write_section("image");
    writer.write_string("image.registry", &options.registry);
    writer.write_section("broker");
    writer.write_default("broker.groups");
    writer.write_default("broker.replicas");
    if matches!(options.mode, Mode::Controller | Mode::Replicated) {
        writer.write_default("broker.acknowledge");
    }
    writer.write_config();
    writer.write_section("broker.jvm");
    writer.write_default("broker.jvm.heap");
    writer.write_default("broker.jvm.direct");
    writer.write_section("broker.persistence");
    writer.write_storage(&options.storage);
    match profile {
        Profile::Basic => writer.write_default("broker.persistence.size"),
        Profile::Production => writer.write_string("broker.persistence.size", "30Gi"),
    }

    if options.mode == Mode::Controller && matches!(options.storage, Storage::Claim(_)) {
        writer.write_section("controller");
        writer.write_string("controller.size", "20Gi");
    } else if options.mode == Mode::Controller && profile == Profile::Production {
        writer.write_section("controller");
    }
    if profile == Profile::Production {
        if options.mode == Mode::Controller {
            writer.write_field("", "controller.resources", SMALL_JVM_RESOURCES);
        }
        writer.write_section("namesrv");
        writer.write_field("", "namesrv.resources", SMALL_JVM_RESOURCES);
    }
    writer.write_section("external");
    writer.write_string("external.type", options.external.as_str());
    if profile == Profile::Production {
        writer.write_disabled_console();
    } else {
        writer.write_section("console");
        writer.write_default("console.enabled");
    }
    writer.out.push('\n');
    writer.write_field(optional, "topics", "[{name: orders}]");
    writer.write_field(optional, "groups", "[{name: orders-readers}]");
    if options.mode == Mode::Dledger {
        writer.write_section("acl");
        writer.write_field("", "acl.enabled", "false");
    }
    if profile == Profile::Production {
        writer.write_production_sections(options);
        writer.write_helper_limits();
    }
    writer.out
}

/// Returns the comment at the top of the file: the schema for editors, the install command and the mode's description.
fn header_comment(options: &Starter) -> String {
    let mut header = String::new();
    if let Some(schema) = &options.schema {
        header.extend(["# yaml-language-server: $schema=", &clip(schema), "\n"]);
    }
    let _ = write!(header, "# rmq {} | kubectl apply --server-side -f -\n#\n", options.render());
    write_comment(&mut header, 0, mode_description(options.mode).text(options.language));
    header
}

/// Describes the guarantees and limitations of a mode.
fn mode_description(mode: Mode) -> Localized {
    match mode {
        Mode::Controller => Localized(
            "This cluster has automatic failover: each message is replicated to several brokers, and a failed master \
             is replaced within seconds. No acknowledged message is lost if one machine fails.",
            "这个集群支持自动故障切换：每条消息保存在多个 Broker 上，主 Broker 故障时，几秒内由另一个接替。任何一台机器故障，都不会丢失已确认的消息。",
        ),
        Mode::Replicated => Localized(
            "This cluster replicates each message to several brokers, but has no automatic failover. While a master \
             is down, its group is read-only, and new messages go to other broker groups.",
            "每条消息保存在多个 Broker 上，但没有自动故障切换：主 Broker 恢复之前，该组只能读、不能写，新消息写入其他组。",
        ),
        Mode::Standalone => Localized(
            "This cluster has no replication: while a broker is down, its messages are unavailable. You can add \
             broker groups; a topic that spans several groups stays writable when one is down.",
            "这些 Broker 没有副本：Broker 恢复之前，其中的消息无法读取。\
             可以增加组数；分布在多个组上的主题始终可以写入。",
        ),
        Mode::Dledger => Localized(
            "This is a RocketMQ 4.9.7 DLedger cluster: each broker group elects its own leader with Raft. It \
             ignores `SYNC_FLUSH`, so it can lose acknowledged messages if several nodes lose power. On 5.2.0 \
             and later, this mode loses acknowledged messages after an unclean restart, so `rmq` rejects it. Use \
             `mode: controller` for new clusters. The two storage formats are incompatible: switching modes requires \
             migrating to a new cluster.",
            "这是 4.9.7 的 DLedger 集群：基于 Raft，自动选主。它会忽略 `SYNC_FLUSH`，多个节点同时断电时可能丢失已确认的消息。\
             从 5.2.0 起，该模式在非正常重启后会丢失已确认的消息，\
             `rmq` 会拒绝。新集群请用 `mode: controller`；两者数据不互通，只能另建集群迁移。",
        ),
    }
}

/// Writes the values file for `rmq init`, with the description of each field in a comment above it.
struct StarterWriter {
    language: Language,
    mode: Mode,
    out: String,
}

impl StarterWriter {
    /// Starts a section with its description. A top-level section is preceded by a blank line.
    fn write_section(&mut self, path: &str) {
        let indent = indent_of(path);
        if indent == 0 {
            self.out.push('\n');
        }
        self.write_description(path);
        self.write_line(indent, &format!("{}:", last_path_segment(path)));
    }

    fn write_string(&mut self, path: &str, text: &str) {
        self.write_field("", path, &write::scalar(text));
    }

    /// Writes the field at `path` with its default value in the selected mode.
    fn write_default(&mut self, path: &str) {
        let default = default_at(self.mode, path).unwrap_or(Value::Null);
        self.write_field("", path, &write::block(&Node::generated(default), 0));
    }

    /// Writes a field below its description. `comment_prefix` is `# ` for a commented-out example, and empty otherwise.
    fn write_field(&mut self, comment_prefix: &str, path: &str, value: &str) {
        self.write_description(path);
        self.write_line(indent_of(path), &format!("{comment_prefix}{}: {value}", last_path_segment(path)));
    }

    /// Writes `nodes`. The list is commented out if the cluster does not need it, or if it holds only a sample node.
    fn write_nodes(&mut self, options: &Starter) {
        self.out.push('\n');
        self.write_description("nodes");
        let needs_nodes = options.external != Exposure::Inside || matches!(options.storage, Storage::Local(_));
        let has_user_nodes = !options.nodes.is_empty();
        let prefix = if needs_nodes && has_user_nodes { "" } else { "# " };
        let sample = [("node1".to_owned(), "192.168.1.176".to_owned())];
        let nodes = if has_user_nodes { options.nodes.as_slice() } else { sample.as_slice() };
        self.write_line(0, &format!("{prefix}nodes:"));
        for (name, address) in nodes {
            let line =
                format!("{prefix}- {{name: {}, address: {}}}", quote_flow_scalar(name), quote_flow_scalar(address));
            self.write_line(0, &line);
        }
    }

    /// Writes `broker.config`: a commented-out example, or in `dledger` mode a smaller commit log file size.
    /// With `deleteUnconsumed`, DLedger deletes ten commit log files at once, and the file size can never change.
    fn write_config(&mut self) {
        if self.mode != Mode::Dledger {
            self.write_field("# ", "broker.config", "{fileReservedTime: 72}");
            return;
        }
        self.write_section("broker.config");
        let comment = Localized(
            "Smaller commit log files limit how many messages a broker deletes at once when its volume fills up. \
             Remove this key if you reuse existing volumes: the file size of a message store cannot change.",
            "较小的 CommitLog 文件可以减少卷将满时 Broker 一次删除的消息量。沿用已有的卷时请删除此键：消息存储的文件大小不能更改。",
        );
        // The key is two levels deep, so it is indented by four spaces. Its value is 128 MiB.
        write_comment(&mut self.out, 4, comment.text(self.language));
        self.write_line(4, "mappedFileSizeCommitLog: 134217728");
    }

    fn write_production_sections(&mut self, options: &Starter) {
        self.write_section("acl");
        self.write_string("acl.sync", "prune");
        self.write_section("acl.users");
        self.write_line(2, "- name: orders");
        self.write_line(4, "rules: [{topic: orders}, {group: orders-readers, allow: sub}]");
        self.write_section("tls");
        self.write_field("", "tls.enabled", "true");
        self.write_string("tls.secret", &format!("{}-tls", options.name));
        self.write_field("", "tls.verify", "true");
        self.write_section("networkPolicy");
        self.write_section("networkPolicy.clients");
        let comment = Localized(
            "Name your application's namespace. Do not run it in RocketMQ's: whoever can create a Pod there can read \
             the administrator's password.",
            "请填写应用所在的命名空间。不要把应用放在 RocketMQ 的命名空间中：能在其中创建 Pod 的人都能读取管理员密码。",
        );
        write_comment(&mut self.out, 2, comment.text(self.language));
        self.write_line(2, if options.namespace == "shop" { "- namespace: orders" } else { "- namespace: shop" });
        if options.external != Exposure::Inside {
            let comment = Localized(
                "Connections through node ports come from node addresses. Narrow this block to your nodes' networks.",
                "经由节点端口的连接来自节点地址。请把该地址段缩小到节点所在的网段。",
            );
            write_comment(&mut self.out, 2, comment.text(self.language));
            self.write_line(2, "- cidr: 0.0.0.0/0");
        }
        self.write_section("metrics");
        self.write_field("", "metrics.podMonitor", "{enabled: true}");
        self.write_field("", "metrics.alerts", "{enabled: true}");
        let comment = Localized(
            "Prometheus loads these two only if their `labels` match its selectors, as in",
            "只有这两项的 `labels` 符合 Prometheus 的选择器，它们才会被加载，例如：",
        );
        write_comment(&mut self.out, 2, comment.text(self.language));
        self.write_line(2, "# `{enabled: true, labels: {release: kube-prometheus-stack}}`");
    }

    fn write_disabled_console(&mut self) {
        let comment = Localized(
            "RocketMQ Dashboard holds the administrator's password. To enable it, replace the next line with the one \
             below it.",
            "RocketMQ Dashboard 持有管理员密码。要启用它，请用再下一行替换下一行。",
        );
        self.out.push('\n');
        write_comment(&mut self.out, 0, comment.text(self.language));
        self.write_line(0, "console: {enabled: false}");
        self.write_line(0, "# console: {resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}");
    }

    fn write_helper_limits(&mut self) {
        let comment = Localized(
            "Admission policies often require a memory limit in every container. Each of these fits its JVM.",
            "准入策略通常要求每个容器都设置内存上限。以下各项均与其 JVM 相匹配。",
        );
        self.out.push('\n');
        write_comment(&mut self.out, 0, comment.text(self.language));
        for (section, request, limit) in HELPER_MEMORY {
            let resources = format!("{{requests: {{memory: {request}}}, limits: {{memory: {limit}}}}}");
            self.write_line(0, &format!("{section}: {{resources: {resources}}}"));
        }
    }

    fn write_storage(&mut self, storage: &Storage) {
        match storage {
            Storage::Claim(class) => {
                self.write_string("broker.persistence.type", "claim");
                self.write_string("broker.persistence.storageClass", class);
            }
            Storage::Local(path) => {
                self.write_string("broker.persistence.type", "local");
                self.write_string("broker.persistence.path", path);
            }
        }
    }

    fn write_description(&mut self, path: &str) {
        let steps: Vec<&str> = path.split('.').collect();
        let doc = find_path(ROOT, &steps).map_or("", |field| self.language.doc(field));
        write_comment(&mut self.out, indent_of(path), doc);
    }

    fn write_line(&mut self, indent: usize, line: &str) {
        self.out.extend([&" ".repeat(indent), line, "\n"]);
    }
}

/// Writes text as a comment wrapped at 100 columns. A Chinese character counts as two columns.
fn write_comment(out: &mut String, indent: usize, text: &str) {
    let prefix = format!("{}# ", " ".repeat(indent));
    let mut line = String::new();
    // Lines may break after a space or Chinese punctuation.
    for piece in text.split_inclusive([' ', '，', '。', '；', '：', '、']) {
        let width = prefix.len() + line.width() + piece.trim_end().width();
        if width > 100 {
            out.extend([&prefix, line.trim_end(), "\n"]);
            line.clear();
        }
        line.push_str(piece);
    }
    out.extend([&prefix, line.trim_end(), "\n"]);
}

/// Returns the indentation of the field at a dotted path: two spaces per level.
fn indent_of(path: &str) -> usize {
    path.matches('.').count() * 2
}

fn last_path_segment(path: &str) -> &str {
    path.rsplit_once('.').map_or(path, |(_, key)| key)
}

/// Returns the text in double quotes, so that it is safe inside a YAML flow mapping (`{…}`).
fn quote_flow_scalar(text: &str) -> String {
    write::flow(&Node::generated(text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::source::Sources;
    use crate::values::{Input, PersistenceType, load};

    fn sample_options(language: Language) -> Starter {
        Starter {
            language,
            name: "rocketmq".into(),
            namespace: "mq".into(),
            file: "values.yaml".into(),
            nodes: vec![("node1".into(), "192.168.1.176".into()), ("node2".into(), "192.168.1.177".into())],
            mode: Mode::Controller,
            registry: "registry.local:5000".into(),
            storage: Storage::Local("/data/rocketmq".into()),
            external: Exposure::NodePort,
            schema: Some("./rmq.schema.json".into()),
        }
    }

    #[test]
    fn generated_file_loads_and_reflects_options() {
        for language in [Language::English, Language::Chinese] {
            let text = starter(&sample_options(language), None, Profile::Basic);
            let mut sources = Sources::new();
            let file = sources.add("values.yaml", text.as_str());
            let report = load(&sources, &[Input::File(file)]);
            assert!(report.diagnostics.is_empty(), "{:?}\n{text}", report.diagnostics);
            let values = report.value.expect("values").values;
            assert_eq!(values.nodes.len(), 2);
            assert_eq!(values.broker.persistence.r#type, PersistenceType::Local);
            assert_eq!(values.external.r#type, Exposure::NodePort);
            assert_eq!(values.image.registry, "registry.local:5000");
            assert!(text.starts_with("# yaml-language-server: $schema=./rmq.schema.json\n"), "{text}");
            assert!(text.lines().all(|line| line.width() <= 100), "{text}");
            assert!(text.contains("\nmode: controller\n") && text.contains("\nversion: \"5.5.0\"\n"), "{text}");
        }
    }

    #[test]
    fn unused_nodes_are_commented_out() {
        let options = Starter {
            external: Exposure::Inside,
            storage: Storage::Claim(String::new()),
            ..sample_options(Language::English)
        };
        assert!(starter(&options, None, Profile::Basic).contains("\n# nodes:\n# - {name: "));
    }
}
