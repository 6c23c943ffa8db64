//! The steps after the manifests are applied: verification and first use.

use super::{Phase, Step, step};
use crate::clients::code::topic_command;
use crate::cluster::consumer_groups::AUTO_CREATE_KEY;
use crate::cluster::publication::Route;
use crate::cluster::reach::Access;
use crate::cluster::secrets::read_password_command;
use crate::cluster::{Cluster, Console, Login, Role, naming};
use crate::i18n::Localized;
use crate::render::{deadline, shell_quote, status_command};
use crate::values::{Exposure, ServiceType};

pub(super) const SMOKE_TEST_TITLE: Localized = Localized("Send and consume a test message", "发送并消费一条消息");

/// Returns the steps that are the same for every installation tool: topics, a first client and the Dashboard.
pub(super) fn first_use_steps(cluster: &Cluster) -> impl Iterator<Item = Step> + use<> {
    let access = Access::from(cluster);
    let topics = wait_for_topics_step(cluster).or_else(|| create_topic_step(&access));
    [topics, declare_groups_step(cluster), password_step(cluster), open_console_step(cluster, &access)]
        .into_iter()
        .flatten()
}

/// Returns the step that prints the password of the first ACL user.
fn password_step(cluster: &Cluster) -> Option<Step> {
    let user = cluster.acl.as_ref()?.users.first()?;
    let description = Localized(
        "Print the password of the ACL user {}. Clients use the name as their access key, and the password as their \
         secret key. `rmq client` writes a program that sends a first message",
        "查看 ACL 用户 {} 的密码。客户端以用户名为 access key，以密码为 secret key。`rmq client` 可生成发送第一条消息的程序",
    );
    Some(step(Phase::Try, description, &[&user.name], read_password_command(&cluster.release.namespace, &user.secret)))
}

/// Returns the commands that wait for the brokers.
pub(super) fn rollout_status_commands(cluster: &Cluster) -> String {
    let namespace = shell_quote(&cluster.release.namespace);
    let status = |group: &crate::cluster::BrokerGroup| {
        format!("kubectl -n {namespace} rollout status statefulset/{}", shell_quote(&group.stateful_set))
    };
    cluster.groups.iter().map(status).collect::<Vec<_>>().join("\n")
}

/// Returns the label selector for a component's Jobs and their Pods.
fn job_selector(cluster: &Cluster, role: Role) -> String {
    format!("app.kubernetes.io/instance={},app.kubernetes.io/component={}", cluster.release.name, role.label())
}

/// Returns the step that runs the smoke test. `create_command` is the command that creates the Job.
/// The step first deletes earlier smoke test Jobs, so that `kubectl wait` and `kubectl logs` see only the new one.
pub(super) fn smoke_test_step(cluster: &Cluster, create_command: &str) -> Step {
    let namespace = &cluster.release.namespace;
    let selector = job_selector(cluster, Role::SmokeTest);
    let text = format!(
        "kubectl -n {namespace} delete job --cascade=foreground -l {selector}\n\
         {create_command}\n\
         kubectl -n {namespace} wait --for=condition=complete --timeout={}s job -l {selector}\n\
         kubectl -n {namespace} logs -l {selector}",
        deadline(cluster)
    );
    step(Phase::Try, SMOKE_TEST_TITLE, &[], text)
}

/// Returns the step that runs the smoke test in the toolbox, if the cluster has one.
pub(super) fn toolbox_smoke_test_step(cluster: &Cluster) -> Option<Step> {
    cluster.toolbox.as_ref()?;
    let (namespace, toolbox) = (&cluster.release.namespace, naming::toolbox(&cluster.release.name));
    Some(step(
        Phase::Try,
        SMOKE_TEST_TITLE,
        &[],
        format!("kubectl -n {namespace} exec deploy/{toolbox} -- sh smoke-test"),
    ))
}

/// Returns the step that checks the cluster's health. `program` is the command that runs `rmq`.
pub(super) fn status_step(cluster: &Cluster, program: &str) -> Option<Step> {
    let description = Localized("Check that the cluster is healthy", "检查集群是否健康");
    Some(step(Phase::Try, description, &[], status_command(cluster, program)?))
}

/// Returns the names of the `LoadBalancer` Services whose addresses must be set in the values.
fn load_balancer_services(cluster: &Cluster) -> Vec<String> {
    let release = &cluster.release.name;
    let mut services = Vec::new();
    if *cluster.external.exposure == Exposure::LoadBalancer {
        services.push(naming::name_servers(release));
        // Each broker's Service has the name of its Pod.
        services.extend(cluster.groups.iter().flat_map(|group| &group.members).map(|member| member.pod.clone()));
    }
    if cluster.proxies.as_ref().is_some_and(|proxies| *proxies.service == ServiceType::LoadBalancer) {
        services.push(naming::proxies(release));
    }
    services
}

/// Returns the step that collects load balancer addresses, if any are missing from the values.
///
/// Brokers must know these addresses, but Kubernetes assigns them only after the first apply.
pub(super) fn load_balancer_address_step(cluster: &Cluster) -> Option<Step> {
    let has_address = |service: &String| cluster.external.load_balancer_at(service).is_some();
    if load_balancer_services(cluster).iter().all(has_address) {
        return None;
    }
    let description = Localized(
        "Enable external clients: run this once `kubectl -n {} get services` shows an address for every load \
         balancer. Then apply again: add `-f addresses.yaml` after `-f values.yaml`, or in the web UI enter the \
         addresses under external",
        "让集群外的客户端能够连接：`kubectl -n {} get services` 显示每个负载均衡器都有地址后运行此命令。\
         然后再部署一次：在命令行中，在 `-f values.yaml` 之后加上 `-f addresses.yaml`；在网页中，把这些地址填入表单的 external",
    );
    let (namespace, release) = (&cluster.release.namespace, &cluster.release.name);
    let text = format!(
        "kubectl -n {namespace} get services -l app.kubernetes.io/instance={release} -o jsonpath='\
         {{\"external: {{loadBalancer: {{addresses: {{\"}}\
         {{range .items[?(@.spec.type==\"LoadBalancer\")]}}{{.metadata.name}}{{\": \"}}\
         {{.status.loadBalancer.ingress[0].ip}}{{.status.loadBalancer.ingress[0].hostname}}{{\", \"}}{{end}}\
         {{\"}}}}}}\\n\"}}' > addresses.yaml"
    );
    Some(step(Phase::Apply, description, &[namespace], text))
}

/// Returns the step that waits for the topics Job, or `None` if the values list no topic or consumer group.
fn wait_for_topics_step(cluster: &Cluster) -> Option<Step> {
    if cluster.values.topics.is_empty() && cluster.values.groups.is_empty() {
        return None;
    }
    let description = Localized(
        "Wait until the topics exist on every broker, then list what was created",
        "等待主题在所有 Broker 上生效，并查看创建了哪些主题",
    );
    let namespace = &cluster.release.namespace;
    let selector = job_selector(cluster, Role::Topics);
    let mut text = format!(
        "kubectl -n {namespace} wait --for=condition=complete --timeout=600s job -l {selector}\n\
         kubectl -n {namespace} logs -l {selector} --tail=-1"
    );
    if cluster.has_agent() {
        let sync = naming::topic_sync(&cluster.release.name);
        text = format!("{text}\nkubectl -n {namespace} logs deploy/{sync}");
    }
    Some(step(Phase::Try, description, &[], text))
}

/// Returns the reminder to declare consumer groups, if brokers need that and the values have none.
fn declare_groups_step(cluster: &Cluster) -> Option<Step> {
    let has_none = cluster.transient_groups()?.patterns.is_empty()
        && cluster.topics.as_ref().is_none_or(|declared| declared.groups.is_empty());
    let description = Localized(
        "List your consumer groups in the values, in `groups` or `transientGroups`; brokers reject other groups",
        "在 values 的 `groups` 或 `transientGroups` 中列出你的消费组；Broker 会拒绝其他消费组",
    );
    let is_needed = has_none && cluster.brokers.config_switch(AUTO_CREATE_KEY) != Some(true);
    is_needed.then(|| step(Phase::Try, description, &[], ""))
}

fn create_topic_step(access: &Access) -> Option<Step> {
    let description = Localized(
        "Create your topics; sending to a topic that does not exist fails",
        "创建主题；向不存在的主题发送会失败",
    );
    Some(step(Phase::Try, description, &[], topic_command(access, "my-topic")?))
}

/// Returns the step that opens RocketMQ Dashboard, with a login hint if it uses ACL users.
fn open_console_step(cluster: &Cluster, access: &Access) -> Option<Step> {
    let console = cluster.console.as_ref()?;
    let mut console_step = console_address_step(cluster, console, access);
    if console.login == Login::Accounts
        && let Some(acl) = cluster.acl.as_ref()
    {
        let (english, secret) = (&console_step.about, &acl.admin_secret);
        console_step.about = format!("{english}. Log in as the ACL administrator in Secret {secret}");
        console_step.about_zh = format!("{}。以 Secret {secret} 中的 ACL 管理员登录", console_step.about_zh);
    }
    Some(console_step)
}

const OPEN_CONSOLE: Localized = Localized("Open RocketMQ Dashboard: {}", "打开控制台：{}");

/// Returns the step that tells the user how to reach RocketMQ Dashboard: by route, external address or port-forward.
fn console_address_step(cluster: &Cluster, console: &Console, access: &Access) -> Step {
    let (namespace, name) = (&cluster.release.namespace, naming::console(&cluster.release.name));
    let endpoint = access.services.iter().find(|endpoint| endpoint.role == Role::Console);
    let outside = endpoint.and_then(|endpoint| endpoint.outside.as_ref());
    let make_step = |description, address: &str, text: String| step(Phase::Try, description, &[address], text);
    if let Some(publication) = console.publications().first() {
        let arguments = match publication.route {
            Route::Ingress { .. } => format!("-n {namespace} get ingress {name}"),
            Route::Gateway(gateway) if gateway.create_route => {
                let namespace = if gateway.namespace.is_empty() { namespace } else { &gateway.namespace };
                format!("-n {namespace} get gateways.gateway.networking.k8s.io {}", gateway.name)
            }
            Route::Gateway(_) => return make_step(OPEN_CONSOLE, &publication.url(), String::new()),
        };
        let description = Localized(
            "Open RocketMQ Dashboard at {} once its host name resolves to the address that this command shows",
            "在 {} 打开控制台；你的 DNS 须将此名称指向以下命令显示的地址",
        );
        return make_step(description, &publication.url(), format!("kubectl {arguments}"));
    }
    match (*console.service, outside) {
        (_, Some(outside)) => {
            let address = format!("http://{}:{}", outside.address, outside.port);
            make_step(OPEN_CONSOLE, &address, String::new())
        }
        (ServiceType::NodePort | ServiceType::LoadBalancer, None) => {
            let description =
                Localized("Find the address or node port of RocketMQ Dashboard", "查看控制台的地址或节点端口");
            make_step(description, "", format!("kubectl -n {namespace} get service {name}"))
        }
        (ServiceType::ClusterIp, None) => {
            let description = Localized(
                "Open RocketMQ Dashboard at {} while this command runs",
                "保持下面的命令运行，然后在浏览器中打开控制台：{}",
            );
            let text = format!("kubectl -n {namespace} port-forward service/{name} {}", console.port);
            make_step(description, &format!("http://localhost:{}", console.port), text)
        }
    }
}
