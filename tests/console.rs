//! Checks the rendered settings of RocketMQ Dashboard and the exporter.

use rmq::yaml::Node;
use support::render::{parse_object, render_valid};

const ACL: &str = "acl: {enabled: true, adminSecret: admin}\n";
const EXPORTER: &str = "version: 4.9.7\nacl: {enabled: false}\nmode: standalone\nmetrics:\n  exporter:\n    image: rocketmq-exporter:0.0.2\n";
const ROLES_PATH: &str = "/tmp/rocketmq-console/data/role-permission.yml";
const STATIC_LOCATIONS: &str = "SPRING_WEB_RESOURCES_STATICLOCATIONS";

/// The Pod spec and the ConfigMap of the Dashboard or the exporter.
struct Application {
    pod: Node,
    config_map: Node,
}

impl Application {
    fn new(component: &str, values: &str) -> Self {
        let (mut pod, mut config_map) = (None, None);
        for object in render_valid(values).objects {
            if object.kind == "Deployment" && object.name == format!("rocketmq-{component}") {
                pod = Some(field(&parse_object(&object.text), "spec.template.spec").clone());
            } else if object.name == format!("rocketmq-{component}-rmq-config") {
                config_map = Some(parse_object(&object.text));
            }
        }
        Self { pod: pod.unwrap(), config_map: config_map.unwrap() }
    }

    fn container(&self) -> &Node {
        &field(&self.pod, "containers").as_sequence().unwrap()[0]
    }

    fn env(&self, name: &str) -> Option<&str> {
        Some(text(find(self.container(), "env", "name", name)?, "value"))
    }

    /// Returns the rest of the JVM option that starts with `prefix`.
    fn jvm_option(&self, prefix: &str) -> Option<&str> {
        self.env("JAVA_TOOL_OPTIONS")?.split(' ').find_map(|option| option.strip_prefix(prefix))
    }

    /// Returns the file of the ConfigMap that the container sees at `path`.
    fn file(&self, path: &str) -> Option<&str> {
        for mount in field(self.container(), "volumeMounts").as_sequence()? {
            let Some(rest) = path.strip_prefix(text(mount, "mountPath")) else { continue };
            let volume = find(&self.pod, "volumes", "name", text(mount, "name")).unwrap();
            let Some(source) = volume.get("configMap") else { continue };
            assert_eq!(text(source, "name"), text(&self.config_map, "metadata.name"));
            let relative = mount.get("subPath").and_then(Node::as_str).unwrap_or(rest.trim_start_matches('/'));
            let item = find(source, "items", "path", relative)?;
            return field(&self.config_map, "data").get(text(item, "key"))?.as_str();
        }
        None
    }
}

fn field<'a>(mut node: &'a Node, path: &str) -> &'a Node {
    for key in path.split('.') {
        node = node.get(key).unwrap();
    }
    node
}

fn text<'a>(node: &'a Node, path: &str) -> &'a str {
    field(node, path).as_str().unwrap()
}

/// Returns the item of `list` whose `key` is `value`, and asserts that it is unique.
fn find<'a>(node: &'a Node, list: &str, key: &str, value: &str) -> Option<&'a Node> {
    let mut matches = node.get(list)?.as_sequence()?.iter().filter(|item| text(item, key) == value);
    let first = matches.next();
    assert!(matches.next().is_none(), "{value} is duplicated in {list}");
    first
}

#[test]
fn with_acl_ordinary_users_have_no_pages_and_default_users_do_not_exist() {
    let console = Application::new("console", ACL);
    assert_eq!(console.file(ROLES_PATH), Some("rolePerms:\n  Normal: []\n"));
    assert_eq!(console.file("/tmp/rocketmq-console/data/users.properties"), Some("# Only ACL users can log in.\n"));
}

#[test]
fn users_from_a_secret_keep_the_default_roles() {
    assert_eq!(
        Application::new("console", "console: {auth: {existingSecret: users}}\nacl: {enabled: false}").file(ROLES_PATH),
        None
    );
}

#[test]
fn behind_an_ingress_tomcat_validates_the_forwarded_headers() {
    let console = Application::new(
        "console",
        &format!("{ACL}console: {{ingress: {{host: console.example.com, tlsSecret: tls}}}}"),
    );
    assert_eq!(console.env("SERVER_FORWARDHEADERSSTRATEGY"), Some("native"));
    assert_eq!(console.env("SERVER_TOMCAT_REMOTEIP_INTERNALPROXIES"), Some(".*"));
}

#[test]
fn every_dashboard_client_uses_tls_if_it_is_required() {
    for (mode, expected) in [("required", Some("true")), ("offered", None)] {
        let console = Application::new("console", &format!("{ACL}tls: {{enabled: true, issuer: ca, mode: {mode}}}"));
        assert_eq!(console.jvm_option("-Dtls.enable="), expected);
    }
}

#[test]
fn the_heap_follows_the_resources_unless_the_user_sets_it() {
    for (setting, expected) in [
        ("extraEnv: []", Some("1024m")),
        ("resources: {requests: {memory: 4Gi}}", Some("2048m")),
        ("resources: {limits: {memory: 400Mi}}", Some("128m")),
        ("resources: {limits: {memory: 600Mi}}", Some("216m")),
        ("resources: {limits: {memory: 1Gi}}", Some("512m")),
        ("extraEnv: [{name: JAVA_OPTS, value: -Da=b}]", Some("1024m")),
        ("extraEnv: [{name: JAVA_OPTS, value: -Xms2g}]", None),
        ("extraEnv: [{name: _JAVA_OPTIONS, value: '-XX:MaxRAMPercentage=60.0'}]", None),
        ("extraEnv: [{name: JAVA_OPTS, valueFrom: {configMapKeyRef: {name: a, key: b}}}]", None),
    ] {
        let console = Application::new("console", &format!("console: {{{setting}}}"));
        assert_eq!(console.jvm_option("-Xmx"), expected, "{setting}");
        let exporter = Application::new("exporter", &format!("{EXPORTER}    {setting}"));
        assert_eq!(exporter.jvm_option("-Xmx"), expected, "{setting}");
    }
}

#[test]
fn applications_and_their_clients_log_only_to_stdout() {
    for (component, values) in [("console", ""), ("console", EXPORTER), ("exporter", EXPORTER)] {
        let application = Application::new(component, values);
        let path = application.env("LOGGING_CONFIG").unwrap();
        let logback = application.file(path).unwrap();
        assert!(logback.contains("ConsoleAppender") && !logback.contains("FileAppender"));
        assert_eq!(application.jvm_option("-Drmq.logback.configurationFile="), Some(path));
        assert_eq!(application.jvm_option("-Drocketmq.client.logUseSlf4j="), Some("true"));
    }
}

#[test]
fn only_an_exposed_dashboard_2_1_0_gets_another_index_page() {
    let digest = "0".repeat(64);
    for (settings, is_replaced) in [
        ("service: ClusterIP", false),
        ("service: NodePort", true),
        ("ingress: {host: console.example.com}", true),
        (&format!("service: NodePort, image: 'registry.example/dashboard:2.1.0@sha256:{digest}'"), true),
        ("service: NodePort, image: 'registry.example/dashboard:2.0.0'", false),
    ] {
        let console = Application::new("console", &format!("{ACL}console: {{auth: {{plaintext: true}}, {settings}}}"));
        let locations = is_replaced.then_some("file:/etc/rmq-config/public/,classpath:/public/");
        assert_eq!(console.env(STATIC_LOCATIONS), locations, "{settings}");
        assert_eq!(console.file("/etc/rmq-config/public/index.html").is_some(), is_replaced, "{settings}");
    }
}

#[test]
fn user_variables_volumes_and_mounts_take_precedence() {
    let values = format!(
        "{ACL}console:
  service: NodePort
  auth: {{plaintext: true}}
  extraEnv: [{{name: LOGGING_CONFIG, value: /a.xml}}, {{name: {STATIC_LOCATIONS}, value: /b/}}]
  extraVolumes: [{{name: rmq-config, secret: {{secretName: mine}}}}]
  extraVolumeMounts:
  - {{name: rmq-config, mountPath: /etc/rmq-config}}
  - {{name: rmq-config, mountPath: {ROLES_PATH}, subPath: roles}}"
    );
    let console = Application::new("console", &values);
    assert_eq!((console.env("LOGGING_CONFIG"), console.env(STATIC_LOCATIONS)), (Some("/a.xml"), Some("/b/")));
    assert_eq!(console.file(ROLES_PATH), None);
    assert!(console.file("/etc/rmq-config-2/logback.xml").is_some());
}

#[test]
fn a_user_container_named_wait_for_broker_keeps_its_name() {
    let values = format!("{EXPORTER}    initContainers: [{{name: wait-for-broker, image: x}}]");
    let pod = Application::new("exporter", &values).pod;
    assert_eq!(text(find(&pod, "initContainers", "name", "wait-for-broker").unwrap(), "image"), "x");
    assert!(find(&pod, "initContainers", "name", "wait-for-broker-2").is_some());
}

#[cfg(unix)]
#[test]
fn the_exporter_waits_until_every_responding_name_server_lists_a_broker() {
    // The last argument of `java` is the name server.
    const STUBS: &str = "java() {
          [ ${!#} = down ] || echo '#Cluster Name  #Broker Name  #BID  #Addr'
          [ ${!#} != ready ] || echo 'DefaultCluster  broker  0  broker-0:10911'
        }
        sleep() { exit 3; }";
    let pod = Application::new("exporter", EXPORTER).pod;
    let container = find(&pod, "initContainers", "name", "wait-for-broker").unwrap();
    let script = format!("{STUBS}\n{}", field(container, "args").as_sequence().unwrap()[0].as_str().unwrap());
    for (servers, expected) in [("ready", 0), ("down;ready", 0), ("down", 3), ("empty", 3), ("ready;empty", 3)] {
        let bash = support::Invocation::new("bash", ["-c", &script]).env("NAMESRV_ADDR", servers);
        assert_eq!(bash.run_bytes().0, expected, "{servers}");
    }
}

#[test]
fn a_dashboard_without_a_login_listens_only_on_loopback() {
    for (values, address) in [
        ("acl: {enabled: false}", Some("127.0.0.1")),
        ("acl: {enabled: false}\nconsole: {auth: {open: true}}", None),
        ("acl: {enabled: false}\nconsole: {auth: {existingSecret: users}}", None),
        ("", None),
    ] {
        let console = Application::new("console", &format!("mode: controller\n{values}"));
        assert_eq!(console.env("SERVER_ADDRESS"), address, "{values}");
    }
}
