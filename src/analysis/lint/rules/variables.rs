//! Variables that nothing reads.

use super::{Rule, SERVERS, Said, Server};
use crate::analysis::discovery::{Image, Variable};
use crate::analysis::lint::code::IGNORED_VARIABLE;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;

pub(super) const RULES: &[Rule] = &[Rule::Variable(SERVERS, of_server), Rule::Variable(&[Role::Console], of_dashboard)];

/// Words in names of variables by which somebody means to set Java, and RocketMQ.
const FOR_JAVA: [&str; 6] = ["HEAP", "JAVA_OPT", "JAVA_MEM", "JVM", "XMX", "XMS"];
const FOR_ROCKETMQ: [&str; 6] = ["BROKER", "NAMESRV", "NAME_SERVER", "NAMESERVER", "ROCKETMQ", "DLEDGER"];

/// What the scripts of official images read, and what Java reads by itself.
const READ: &str = "NAMESRV_ADDR JAVA_OPT JAVA_OPT_EXT ROCKETMQ_HOME ROCKETMQ_VERSION JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS";

/// Returns true for a key of the config file that is written like a variable, such as `DELETE_WHEN`, or as it is.
fn is_key(variable: &str) -> bool {
    let key = variable.replace('_', "");
    let is_word = variable.len() < 8 || variable.bytes().all(|byte| byte.is_ascii_uppercase());
    !is_word
        && Table::all()
            .last()
            .into_iter()
            .flat_map(Table::broker_keys)
            .any(|known| known.name.eq_ignore_ascii_case(&key))
}

fn of_server(server: &Server<'_>, variable: &Variable) -> Said {
    let (name, upper) = (variable.name.as_str(), variable.name.to_ascii_uppercase());
    let is_read = READ.split(' ').any(|own| own == name)
        || (name == "HEAP_OPTS" && server.version().is_none_or(Version::has_fixed_heap));
    // A ConfigMap that many take their variables from can hold some for others, and files too.
    let is_shared =
        variable.value.as_ref().is_some_and(|value| value.location == variable.location) && name.contains('.');
    let is_seen =
        server.is_stock() || (server.image().is_some_and(Image::is_official) && server.scripts.started.is_some());
    if is_read || is_shared || !is_seen {
        return None;
    }
    let help = if FOR_JAVA.iter().any(|word| upper.contains(word)) || variable.text().trim_start().starts_with("-X") {
        "options of Java belong into `JAVA_OPT_EXT`"
    } else if FOR_ROCKETMQ.iter().any(|word| upper.contains(word)) || is_key(name) {
        "write it into the config file, and name that with `-c`"
    } else {
        return None;
    };
    // This searches all scripts and variables, so it comes last. A script can ask for all variables.
    let is_asked = server.scripts.mention(&[name, "envsubst", "printenv", "env |", "(env", "${!", "eval "]);
    if is_asked || server.environment.uses(name) {
        return None;
    }
    let message = say!("`{}` does nothing: no script of this image reads it", name);
    Some(Diagnostic::warning(IGNORED_VARIABLE, message).at(variable.location).help(help))
}

/// The image of the dashboard reads `JAVA_OPTS`, and asks 127.0.0.1 without it.
fn of_dashboard(server: &Server<'_>, variable: &Variable) -> Said {
    let is_meant = variable.name == "JAVA_OPT" && variable.text().contains("namesrv.addr");
    let is_told = server.environment.get("JAVA_OPTS").or_else(|| server.environment.get("NAMESRV_ADDR")).is_some();
    let message = "the dashboard finds no name server: its image reads `JAVA_OPTS`, not `JAVA_OPT`";
    (is_meant && !is_told && !server.container.start.has_command).then(|| {
        Diagnostic::error(IGNORED_VARIABLE, message).at(variable.location).help("name the variable `JAVA_OPTS`")
    })
}
