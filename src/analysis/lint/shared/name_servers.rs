//! The name server list that a server is configured with.

use crate::analysis::discovery::Variable;
use crate::analysis::lint::server::Server;
use crate::cluster::Role;
use crate::diagnostic::source::Location;

/// The roles that connect to name servers.
pub(crate) const NAME_SERVER_CLIENTS: &[Role] = &[Role::Broker, Role::Proxy, Role::Console, Role::Exporter];

/// A list of name server addresses, and where it is set.
pub(crate) struct NameServerList {
    pub(crate) list: String,
    pub(crate) location: Option<Location>,
}

/// Returns the effective name server list. The command line overrides the config file, which overrides the environment.
pub(crate) fn name_server_list(server: &Server<'_>) -> Option<NameServerList> {
    let new_list = |list: &str, location| Some(NameServerList { list: list.to_owned(), location });
    let from_option = || {
        server
            .program()?
            .option(&["-n", "--namesrvAddr"])
            .and_then(|list| new_list(list, server.argument_location(list)))
    };
    let from_file = || server.config.get("namesrvAddr").and_then(|entry| new_list(&entry.value, entry.value.location));
    let from_variable = || {
        let holds_name_servers = |variable: &&Variable| {
            let normalized = variable.name.replace(['_', '.'], "").to_ascii_lowercase();
            variable.name == "NAMESRV_ADDR"
                || (server.role == Role::Console && normalized.starts_with("rocketmqconfignamesrvaddr"))
        };
        server
            .environment
            .variables
            .iter()
            .rfind(holds_name_servers)
            .and_then(|variable| new_list(variable.text(), variable.location))
    };
    let from_jvm_option = || {
        const OPTIONS: [&str; 3] = ["namesrv.addr=", "config.namesrvAddr=", "config.namesrvAddrs="];
        let variables = server.environment.variables.iter().map(|variable| (variable.text(), variable.location));
        let args = server.environment.words.iter().map(|arg| (arg.as_str(), server.command_location()));
        variables.chain(args).find_map(|(text, location)| {
            let (_, list) = OPTIONS.iter().find_map(|option| text.rsplit_once(option))?;
            new_list(list.trim_start_matches(['"', '\'']).split([' ', '"', '\'', '\n']).next()?, location)
        })
    };
    let mut configured = from_option().or_else(from_file).or_else(from_variable).or_else(from_jvm_option)?;
    // The list may be a reference such as `$(NAME)` or `$NAME`, which the kubelet or a shell expands.
    let variable_name = configured.list.strip_prefix('$').map(|name| name.trim_matches(['{', '}', '(', ')']));
    if let Some(variable) = variable_name.and_then(|name| server.environment.get(name))
        && server.shell_script().is_some()
        && from_file().is_none()
    {
        configured = NameServerList { list: variable.text().to_owned(), location: variable.location };
    }
    Some(configured)
}
