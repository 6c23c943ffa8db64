//! The name server list that a server is configured with.

use crate::analysis::discovery::Variable;
use crate::analysis::lint::server::Server;
use crate::cluster::Role;
use crate::diagnostic::source::Location;
use crate::rocketmq::jvm;

/// The roles that connect to name servers.
pub(crate) const NAME_SERVER_CLIENTS: &[Role] = &[Role::Broker, Role::Proxy, Role::Console, Role::Exporter];

/// A list of name server addresses, and where it is set.
pub(crate) struct NameServerList {
    pub(crate) list: String,
    pub(crate) location: Option<Location>,
}

impl NameServerList {
    fn new(list: &str, location: Option<Location>) -> Self {
        Self { list: list.to_owned(), location }
    }
}

/// Returns the effective name server list. The first of these sources wins: the `-n` option, the config file, an
/// environment variable, a Java system property.
pub(crate) fn name_server_list(server: &Server<'_>) -> Option<NameServerList> {
    let configured = list_from_option(server)
        .or_else(|| list_from_config_file(server))
        .or_else(|| list_from_variable(server))
        .or_else(|| list_from_system_property(server))?;
    // The list may be a reference such as `$(NAME)` or `$NAME`, which the kubelet or a shell expands.
    let variable_name = configured.list.strip_prefix('$').map(|name| name.trim_matches(['{', '}', '(', ')']));
    if let Some(variable) = variable_name.and_then(|name| server.environment.get(name))
        && server.shell_script().is_some()
        && server.config.get("namesrvAddr").is_none()
    {
        return Some(NameServerList::new(variable.text(), variable.location));
    }
    Some(configured)
}

fn list_from_option(server: &Server<'_>) -> Option<NameServerList> {
    let list = server.program()?.option(&["-n", "--namesrvAddr"])?;
    Some(NameServerList::new(list, server.argument_location(list)))
}

fn list_from_config_file(server: &Server<'_>) -> Option<NameServerList> {
    let entry = server.config.get("namesrvAddr")?;
    Some(NameServerList::new(&entry.value, entry.value.location))
}

/// Reads `NAMESRV_ADDR` or, for a dashboard, any spelling of `rocketmq.config.namesrvAddr`. The last variable wins.
fn list_from_variable(server: &Server<'_>) -> Option<NameServerList> {
    let holds_name_servers = |variable: &&Variable| {
        let normalized = variable.name.replace(['_', '.'], "").to_ascii_lowercase();
        variable.name == "NAMESRV_ADDR"
            || (server.role == Role::Console && normalized.starts_with("rocketmqconfignamesrvaddr"))
    };
    let variable = server.environment.variables.iter().rfind(holds_name_servers)?;
    Some(NameServerList::new(variable.text(), variable.location))
}

/// Reads a property such as `-Drocketmq.namesrv.addr=LIST` from the value of a variable, or from the command line.
fn list_from_system_property(server: &Server<'_>) -> Option<NameServerList> {
    const PROPERTY_SUFFIXES: [&str; 3] = ["namesrv.addr=", "config.namesrvAddr=", "config.namesrvAddrs="];
    let variables = server.environment.variables.iter().map(|variable| (variable.text(), variable.location));
    let args = server.environment.words.iter().map(|arg| (arg.as_str(), server.command_location()));
    variables.chain(args).find_map(|(text, location)| {
        let list = PROPERTY_SUFFIXES.iter().find_map(|suffix| jvm::property(text, suffix))?;
        Some(NameServerList::new(list, location))
    })
}
