//! An environment variable that the image does not read.

mod values;

use super::{Check, ModelCheck, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::{Image, Variable};
use crate::lint::shared::SERVER_ROLES;
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;

pub(crate) const CODE: Code = Code { number: 323, name: "ignored-variable" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(values::check, "a separate check reads the start scripts of manifests")),
    manifest_checks: &[
        Check::Variable(SERVER_ROLES, check_server_variable),
        Check::Variable(&[Role::Console], check_dashboard_variable),
    ],
    suppresses: &[],
};

/// Substrings of a variable name that suggest that the variable is meant to configure the JVM.
const JVM_KEYWORDS: [&str; 6] = ["HEAP", "JAVA_OPT", "JAVA_MEM", "JVM", "XMX", "XMS"];

/// Substrings of a variable name that suggest that the variable is meant to configure RocketMQ.
const ROCKETMQ_KEYWORDS: [&str; 6] = ["BROKER", "NAMESRV", "NAME_SERVER", "NAMESERVER", "ROCKETMQ", "DLEDGER"];

/// The environment variables that the JVM, RocketMQ or the start scripts of official images read.
const KNOWN_VARIABLES: &str = "NAMESRV_ADDR JAVA_OPT JAVA_OPT_EXT ROCKETMQ_HOME ROCKETMQ_VERSION JDK_JAVA_OPTIONS \
     JAVA_TOOL_OPTIONS _JAVA_OPTIONS ROCKETMQ_SERIALIZE_TYPE";

/// Reports a variable that looks like a JVM or RocketMQ setting, but that neither the image nor any script reads.
fn check_server_variable(server: &Server<'_>, variable: &Variable) -> Option<Diagnostic> {
    let name = variable.name.as_str();
    let is_read_by_image = KNOWN_VARIABLES.split(' ').any(|known| known == name)
        || (name == "HEAP_OPTS" && server.version().is_none_or(Version::has_fixed_heap));
    // A ConfigMap that several containers use in `envFrom` can also hold files and variables for other containers.
    let is_file_in_env_from =
        variable.value.as_ref().is_some_and(|value| value.location == variable.location) && name.contains('.');
    let are_scripts_known = server.uses_official_start_scripts()
        || (server.image().is_some_and(Image::is_official) && server.scripts.started.is_some());
    if is_read_by_image || is_file_in_env_from || !are_scripts_known {
        return None;
    }
    let help = help_for_intended_setting(variable)?;
    // This search of all scripts and variables is slow, so it runs last. A script that reads the whole environment, as
    // `envsubst` does, counts as using the variable.
    let is_read_by_script = server.scripts.mention(&[name, "envsubst", "printenv", "env |", "(env", "${!", "eval "]);
    if is_read_by_script || server.environment.uses(name) {
        return None;
    }
    let message = msg!("`{}` has no effect: no script in this image reads it", name);
    Some(Diagnostic::warning(CODE, message).at(variable.location).help(help))
}

/// Returns how to set what `variable` was probably meant to set; `None` unless it looks like a JVM or RocketMQ setting.
fn help_for_intended_setting(variable: &Variable) -> Option<&'static str> {
    let upper_name = variable.name.to_ascii_uppercase();
    let name_contains_any = |keywords: &[&str]| keywords.iter().any(|keyword| upper_name.contains(keyword));
    if name_contains_any(&JVM_KEYWORDS) || variable.text().trim_start().starts_with("-X") {
        Some("put JVM options in `JAVA_OPT_EXT`")
    } else if name_contains_any(&ROCKETMQ_KEYWORDS) || is_config_key(variable.name.as_str()) {
        Some("set this in a config file, and pass it with `-c`")
    } else {
        None
    }
}

/// Reports a name server address in `JAVA_OPT`. The RocketMQ Dashboard image reads only `JAVA_OPTS`, and would connect
/// to 127.0.0.1.
fn check_dashboard_variable(server: &Server<'_>, variable: &Variable) -> Option<Diagnostic> {
    let sets_name_servers = variable.name == "JAVA_OPT" && variable.text().contains("namesrv.addr");
    let is_configured =
        server.environment.get("JAVA_OPTS").or_else(|| server.environment.get("NAMESRV_ADDR")).is_some();
    let message = "the dashboard finds no name server: its image reads `JAVA_OPTS`, not `JAVA_OPT`";
    (sets_name_servers && !is_configured && !server.container.start.has_command)
        .then(|| Diagnostic::error(CODE, message).at(variable.location).help("rename the variable to `JAVA_OPTS`"))
}

/// Returns true if a variable is named after a config key, such as `DELETE_WHEN` or `deleteWhen`.
fn is_config_key(variable_name: &str) -> bool {
    const MIN_DISTINCTIVE_LENGTH: usize = 8;
    let key = variable_name.replace('_', "");
    // A short name or a single upper-case word may match a key by coincidence.
    let is_generic =
        variable_name.len() < MIN_DISTINCTIVE_LENGTH || variable_name.bytes().all(|byte| byte.is_ascii_uppercase());
    if is_generic {
        return false;
    }
    let newest_table = Table::all().last();
    newest_table.into_iter().flat_map(Table::broker_keys).any(|known| known.name.eq_ignore_ascii_case(&key))
}
