//! Dashboards that let everybody in. One behind a Service or an Ingress is a rule about values too.

use super::{Rule, Said, Scene, Server};
use crate::analysis::discovery::entries_of;
use crate::analysis::lint::checks;
use crate::analysis::lint::code::DEFAULT_LOGIN;
use crate::cluster::Role;
use crate::diagnostic::Diagnostic;

const DASHBOARDS: &[Role] = &[Role::Console];

pub(super) const RULES: &[Rule] = &[
    Rule::Server(DASHBOARDS, on_node),
    Rule::Server(DASHBOARDS, without_users),
    Rule::Server(DASHBOARDS, with_example),
];

fn has_door(scene: &Scene<'_>, server: &Server<'_>) -> bool {
    scene.found.services_of(server.workload).any(|service| service.door().is_some())
        || scene.found.ingress_to(server.workload).is_some()
}

fn on_node(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let port = server.host_port().or_else(|| server.host_network())?;
    let is_guarded = server.container.asks_for_login || scene.found.can_ask_for_login(server.part);
    (!is_guarded && !has_door(scene, server)).then(|| {
        Diagnostic::error(
            checks::CONSOLE_WITHOUT_LOGIN,
            "everyone who reaches the console from outside can use it without a login",
        )
        .at(port.location)
        .help("make the dashboard ask for a login, or take it off the ports of its node")
    })
}

/// The login that stands in every manual.
fn without_users(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let has_users = server
        .container
        .mounts
        .iter()
        .any(|mount| !mount.path.ends_with("logs") && !mount.path.starts_with("/etc/localtime"));
    let is_own = server.environment.mentions(&["oauth"]) || server.pod.items("containers").len() > 1;
    let message = "everyone knows this login: without a file `users.properties`, it is the one of the manual";
    (server.container.asks_for_login && has_door(scene, server) && !has_users && !is_own).then(|| {
        Diagnostic::warning(DEFAULT_LOGIN, message)
            .at(server.command())
            .help("mount `users.properties` with accounts of your own, from a Secret")
    })
}

fn with_example(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let file = scene.found.files_in(server.part)?.into_iter().find(|file| file.key == "users.properties")?;
    let users = entries_of(scene.sources, file);
    let user = users.iter().find(|user| user.key.value == "admin" && user.value.split(',').next() == Some("admin"))?;
    Some(
        user.value
            .warning(DEFAULT_LOGIN, "everyone knows this login: it is the one of the manual")
            .help("choose another password, in a Secret"),
    )
}
