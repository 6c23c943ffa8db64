//! Runs Traefik as the Gateway of docs/platform.md.

use std::fs::File;
use std::net::TcpListener;
use std::process::{Command, Stdio};

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::TIMEOUT;
use crate::client_program::go_program;
use crate::process::{Daemon, wait_for};
use crate::release::Release;
use crate::report::measured::Measurements;

/// The route's host name, which resolves without DNS.
pub(super) const HOST: &str = "localhost";
pub(super) const TOPIC: &str = "go-grpc-normal";

const API_VERSION: &str = "gateway.networking.k8s.io/v1";
const MIN_MESSAGES: usize = 100;

/// Fails unless Traefik accepts both routes, and a gRPC client sends and consumes through it.
pub(super) fn check_routes(release: &Release, measured: &mut Measurements) -> Result<()> {
    let testbed = &release.testbed;
    let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
    create_gateway(release, port)?;
    let mut command = Command::new(testbed.tools.traefik.as_ref().context("the scenario needs `Tool::Traefik`")?);
    command.env("KUBECONFIG", &testbed.control_plane.kubeconfig).env_remove("KUBERNETES_SERVICE_HOST");
    command.arg(format!("--entrypoints.web.address=127.0.0.1:{port}"));
    command.args(["--entrypoints.web.transport.respondingTimeouts.readTimeout=0", "--providers.kubernetesgateway"]);
    command.args(["--global.checkNewVersion=false", "--global.sendAnonymousUsage=false", "--log.level=INFO"]);
    let mut traefik = Daemon::start("traefik", &mut command, &testbed.kubelet.log_dir().join("traefik.log"))?;
    for (kind, name) in [("GRPCRoute", "rocketmq-proxy"), ("HTTPRoute", "rocketmq-console")] {
        wait_for(&format!("an accepted {kind}"), TIMEOUT, || {
            traefik.ensure_running()?;
            let route = testbed.client().get(API_VERSION, kind, Some(&release.namespace), name)?;
            let mut conditions = route["status"]["parents"][0]["conditions"].as_array().into_iter().flatten();
            let is_accepted = |condition: &Value| condition["type"] == "Accepted" && condition["status"] == "True";
            Ok(conditions.any(is_accepted).then_some(()))
        })?;
    }

    let journal = testbed.kubelet.log_dir().join("through-traefik.tsv");
    let mut client = Command::new(go_program(&testbed.tools, "grpc-mixture"));
    client.args([TOPIC, &format!("{HOST}:{port}"), "", "", "50"]).env("HOME", testbed.scratch.dir("traefik-client")?);
    client.stdin(Stdio::piped()).stdout(File::create(&journal)?).stderr(File::create(journal.with_extension("log"))?);
    let mut client = client.spawn()?;
    let consumed = wait_for("messages through the Gateway", TIMEOUT, || {
        let history = std::fs::read_to_string(&journal)?;
        Ok((history.matches("\tconsumed\t").count() >= MIN_MESSAGES).then(|| history.matches("\tfailed\t").count()))
    });
    client.kill()?;
    client.wait()?;
    measured.notes.push(format!("{MIN_MESSAGES} messages consumed through Traefik, {} failed sends", consumed?));
    Ok(())
}

fn create_gateway(release: &Release, port: u16) -> Result<()> {
    release.testbed.create_namespace("gateways")?;
    let class = json!({"controllerName": "traefik.io/gateway-controller"});
    let listener =
        json!({"name": "web", "protocol": "HTTP", "port": port, "allowedRoutes": {"namespaces": {"from": "All"}}});
    let gateway = json!({"gatewayClassName": "traefik", "listeners": [listener]});
    release.apply(&[
        json!({"apiVersion": API_VERSION, "kind": "GatewayClass", "metadata": {"name": "traefik"}, "spec": class}),
        json!({
            "apiVersion": API_VERSION, "kind": "Gateway", "metadata": {"name": "public", "namespace": "gateways"},
            "spec": gateway,
        }),
    ])
}
