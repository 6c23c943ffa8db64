//! A volume that hides the `conf` directory of the image.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::volume::{Mount, VolumeSource};
use crate::lint::shared::SERVER_ROLES;

pub(crate) const CODE: Code = Code { number: 321, name: "config-folder-hidden" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Mount(SERVER_ROLES, check_hidden_conf_directory)],
    suppresses: &[],
};

/// Reports a mount that hides a required file in `conf`. RocketMQ 4 needs its logging config to start, and a proxy
/// needs its default config.
fn check_hidden_conf_directory(context: &LintContext<'_>, server: &Server<'_>, mount: &Mount) -> Option<Diagnostic> {
    let version = server.config.version?;
    if mount.sub_path.is_some() {
        return None;
    }
    let install_parent = mount.path.strip_suffix(&format!("/rocketmq-{version}/conf"))?;
    // Skip a mount outside the directories in which images install RocketMQ.
    if !matches!(install_parent, "/home/rocketmq" | "/opt") {
        return None;
    }
    let may_pass_config_path = server.program().is_none_or(|program| program.config_path().is_some());
    let required_file = match server.role {
        Role::Broker if !version.is_v5() => "logback_broker.xml",
        Role::NameServer if !version.is_v5() => "logback_namesrv.xml",
        Role::Proxy if !may_pass_config_path => "rmq-proxy.json",
        _ => return None,
    };
    let volume = server.volume(mount)?;
    let maps: Vec<_> = volume
        .config_maps()
        .iter()
        .map(|source| context.inventory.config_map(server.workload, &source.name))
        .collect::<Option<_>>()?;
    let is_empty_volume = volume.source == VolumeSource::EmptyDir && !server.has_init_containers();
    let mut files = maps.iter().flat_map(|map| &map.entries).map(|file| file.key.as_str());
    let is_content_unknown = maps.is_empty() && !is_empty_volume;
    let is_file_provided = files.any(|name| name == required_file)
        || server.container.mounts.iter().any(|other| other.path.ends_with(required_file));
    if is_content_unknown || is_file_provided {
        return None;
    }
    let message = msg!(
        "{} exits at startup: this volume hides the required file `{}` in `conf`",
        server.role.noun_phrase(),
        required_file
    );
    let help = "mount only the file: add `subPath`, and append the file name to `mountPath`";
    Some(Diagnostic::error(CODE, message).at(mount.location).help(help))
}
