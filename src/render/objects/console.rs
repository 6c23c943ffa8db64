//! The objects of RocketMQ Dashboard.

use minijinja::context;

use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::pod::{ContainerSettings, Env, PodSettings, file_mount};
use super::probe::{ProbeHandlers, SPRING_BOOT_PROBE_TIMINGS};
use super::routes::{self, Backend};
use super::spring_boot::{self, ConfigFiles};
use super::{Object, ObjectRenderer, network, workload_object};
use crate::cluster::console::{LISTEN_ADDRESS_VARIABLE, LOOPBACK};
use crate::cluster::{Cluster, Console, Login, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, port_or_null, sequence, subtree, text_or_null};
use crate::values::{AntiAffinity, ServiceType};
use crate::yaml;

const COMPONENT: Component = Component::Part(Role::Console);

/// The directory of the users file. Every RocketMQ Dashboard version uses this path by default.
const DATA_PATH: &str = "/tmp/rocketmq-console/data";
const USERS_FILE: &str = "users.properties";

/// The names and contents of the files in `DATA_PATH` that reserve the Dashboard for ACL super users.
const ACL_LOGIN_FILES: [(&str, &str); 2] = [
    // The Dashboard reads messages and much of the metadata as the administrator, regardless of who is logged in.
    ("role-permission.yml", "rolePerms:\n  Normal: []\n"),
    // Images before 2.1.0 have no ACL login. Without this file, they accept their publicly known default users.
    (USERS_FILE, "# Only ACL users can log in.\n"),
];

/// With the ACL login, the task that collects topic statistics has no credentials. This JVM option suppresses the
/// warning that the task logs every minute for each topic and consumer group.
const QUIET_TOPIC_STATISTICS: &str = "-Dlogging.level.org.apache.rocketmq.dashboard.task.CollectTaskRunnble=ERROR";

/// The directory of the config volume whose files the Dashboard serves instead of its own, without a login.
const PUBLIC_DIR: &str = "public";

/// The variables that select the peers whose forwarded headers Tomcat reads, in Dashboard 1.0.0 and in later versions.
const TRUSTED_PROXY_VARIABLES: [&str; 2] = ["SERVER_TOMCAT_INTERNALPROXIES", "SERVER_TOMCAT_REMOTEIP_INTERNALPROXIES"];

/// The Ingress annotation that enables sticky sessions in ingress-nginx. Other Ingress controllers ignore it.
///
/// The Service's session affinity is not enough, because Ingress controllers route directly to Pods.
const STICKY_INGRESS_ANNOTATION: (&str, &str) = ("nginx.ingress.kubernetes.io/affinity", "cookie");
/// The Service annotation that enables sticky sessions in Traefik. Other Ingress controllers ignore it.
const STICKY_SERVICE_ANNOTATION: (&str, &str) = ("traefik.ingress.kubernetes.io/service.sticky.cookie", "true");

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(console) = &cluster.console else { return Ok(()) };
    renderer.emit(service(cluster, console))?;
    routes::render(cluster, &backend(cluster, console), &console.publications(), renderer)?;
    let files = config_files(cluster, console, renderer)?;
    let deployment = deployment(cluster, console, &files);
    renderer.emit(files.into_config_map(cluster)?)?;
    renderer.emit(deployment)
}

fn config_files<'a>(
    cluster: &Cluster,
    console: &'a Console,
    renderer: &mut ObjectRenderer,
) -> Result<ConfigFiles<'a>, Diagnostics> {
    let mut files = ConfigFiles::new(cluster, &console.process, &naming::console(&cluster.release.name), renderer)?;
    if console.login == Login::Accounts {
        for (name, text) in ACL_LOGIN_FILES {
            files.add(name, text.to_owned());
        }
    }
    if replaces_index_page(console) {
        let page = renderer.templates.render("console-index.html.j2", context! {})?;
        files.add(&format!("{PUBLIC_DIR}/index.html"), page);
    }
    Ok(files)
}

/// Returns true if the image's `index.html` works only with port forwarding, but the Dashboard is exposed.
fn replaces_index_page(console: &Console) -> bool {
    console.is_outside() && console.calls_localhost()
}

fn service(cluster: &Cluster, console: &Console) -> Object {
    let node_port = if *console.service == ServiceType::NodePort { console.node_port.as_ref() } else { None };
    let extra_context = context! {
        session_affinity => subtree(text_or_null(if console.has_sessions() { "ClientIP" } else { "" })),
        selector => string_map_subtree(selector(cluster, COMPONENT)),
        port => console.port,
        node_port => subtree(port_or_null(node_port.map(|port| **port))),
    };
    let mut meta = Metadata::new(cluster, COMPONENT, naming::console(&cluster.release.name));
    meta.annotations.extend(sticky_session_annotation(console, STICKY_SERVICE_ANNOTATION));
    network::service(cluster, "console-service.yaml.j2", meta, *console.service, extra_context)
}

fn backend(cluster: &Cluster, console: &Console) -> Backend {
    let mut ingress_annotations = StringMap::new();
    ingress_annotations.extend(sticky_session_annotation(console, STICKY_INGRESS_ANNOTATION));
    let service = naming::console(&cluster.release.name);
    Backend { role: Role::Console, service, port: console.port, ingress_annotations }
}

/// Returns the annotation `(name, value)` if RocketMQ Dashboard is behind a route and needs sticky login sessions.
fn sticky_session_annotation(console: &Console, (name, value): (&str, &str)) -> Option<(String, String)> {
    (!console.publications().is_empty() && console.has_sessions()).then(|| (name.to_owned(), value.to_owned()))
}

fn deployment(cluster: &Cluster, console: &Console, files: &ConfigFiles<'_>) -> Object {
    let settings = PodSettings {
        anti_affinity: AntiAffinity::Preferred,
        annotations: files.checksum_annotation(),
        ..PodSettings::new(&console.process)
    };
    let users_secret = if let Login::Users(secret) = &console.login { Some(secret) } else { None };
    let users_mount = users_secret.map(|_| file_mount("users", format!("{DATA_PATH}/{USERS_FILE}"), USERS_FILE));
    let mut config_mounts = vec![files.mount()];
    if console.login == Login::Accounts {
        for (name, _) in ACL_LOGIN_FILES {
            config_mounts.extend(files.file_mount(DATA_PATH, name));
        }
    }
    let extra_context = context! {
        replicas => *console.replicas,
        config_mounts => subtree(sequence(config_mounts)),
        config_volume => subtree(sequence([files.volume()])),
        users_mount => subtree(sequence(users_mount)),
        users_volume => subtree(sequence(users_secret.map(|secret| users_volume(secret)))),
    };
    let name = naming::console(&cluster.release.name);
    let container = container(cluster, console, files);
    workload_object("console-deployment.yaml.j2", cluster, name, settings, container, extra_context)
}

fn users_volume(secret: &str) -> yaml::Value {
    let item = mapping([("key", USERS_FILE.into()), ("path", USERS_FILE.into())]);
    let secret = mapping([("secretName", secret.into()), ("items", sequence([item]))]);
    mapping([("name", "users".into()), ("secret", secret)])
}

/// Returns the settings of the RocketMQ Dashboard container.
///
/// The Dashboard is a Spring Boot application, so environment variables configure it regardless of the entrypoint.
///
/// The Actuator endpoints stay disabled. In version 2.1.0, they serve a heap dump to anyone who knows a default
/// password, and the dump contains the administrator's password.
fn container(cluster: &Cluster, console: &Console, files: &ConfigFiles<'_>) -> ContainerSettings {
    let (servers, port) = (&cluster.name_servers.address_list, u32::from(console.port));
    let is_login_required = console.login != Login::None;
    let mut jvm_options = spring_boot::jvm_options(cluster, files);
    if console.login == Login::Accounts {
        jvm_options = format!("{jvm_options} {QUIET_TOPIC_STATISTICS}");
    }
    let mut env = Env::default()
        .set("JAVA_TOOL_OPTIONS", &jvm_options)
        .set("SERVER_PORT", &console.port.to_string())
        .set("NAMESRV_ADDR", servers)
        .set("ROCKETMQ_CONFIG_NAMESRVADDR", servers)
        .set("ROCKETMQ_CONFIG_NAMESRVADDRS_0", servers)
        .set("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_EXCLUDE", "*")
        .set("ROCKETMQ_CONFIG_ISVIPCHANNEL", "false")
        .set("ROCKETMQ_CONFIG_DATAPATH", DATA_PATH)
        .set("ROCKETMQ_CONFIG_LOGINREQUIRED", &is_login_required.to_string());
    if !console.publications().is_empty() {
        // The Dashboard rejects logins that appear to be cross-site. Behind a route, it must read the browser's host
        // from the forwarded headers. The strategy `framework` is unsafe: it copies these headers unchecked into the
        // request's URL, on which the Dashboard bases its login and permission checks.
        env = env.set("SERVER_FORWARDHEADERSSTRATEGY", "native");
        // By default, Tomcat ignores the headers of an ingress controller that has no private IP address.
        for name in TRUSTED_PROXY_VARIABLES {
            env = env.set_default(name, ".*", &console.process.workload.extra_env);
        }
    }
    if cluster.uses_internal_tls() {
        env = env.set("ROCKETMQ_CONFIG_USETLS", "true");
    }
    if console.login == Login::Accounts {
        env = env.set("ROCKETMQ_CONFIG_AUTHMODE", "acl");
    }
    if let Some(acl) = &cluster.acl {
        env = env.set_from_secret("ROCKETMQ_CONFIG_ACCESSKEY", &acl.admin_secret, "username");
        env = env.set_from_secret("ROCKETMQ_CONFIG_SECRETKEY", &acl.admin_secret, "password");
    }
    env = spring_boot::with_logging_env(cluster, files, env);
    if replaces_index_page(console) {
        let locations = format!("file:{}/,classpath:/public/", files.absolute_path(PUBLIC_DIR));
        env = env.set_default("SPRING_WEB_RESOURCES_STATICLOCATIONS", &locations, &console.process.workload.extra_env);
    }
    let mut handlers = ProbeHandlers::tcp(port);
    if console.is_on_loopback() {
        env = env.set_default(LISTEN_ADDRESS_VARIABLE, LOOPBACK, &console.process.workload.extra_env);
        handlers = ProbeHandlers::listening(port);
    }
    let ports = vec![("http".to_owned(), port)];
    ContainerSettings {
        env,
        ports,
        probes: Some((handlers, &SPRING_BOOT_PROBE_TIMINGS)),
        ..ContainerSettings::default()
    }
}
