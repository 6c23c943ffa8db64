//! The lines that each strategy puts into a Corefile.

use super::{Record, Strategy, format_as_comments, records, records_with_addresses, title_comment};
use crate::cluster::reach::Access;
use crate::diagnostic::Diagnostics;
use crate::i18n::{Language, Localized};

/// Where to paste the lines of the `hosts` strategy.
const HOSTS_INSTRUCTIONS: Localized = Localized(
    "Add this to the default server block, `.:53 {`. A server block can have only one hosts block:\nif it already has \
     one, add the entries there (`rmq coredns merge` does this).",
    "放入应答其余所有域名的 server block，即 `.:53 {`。每个 server block 只能有一个 hosts 块；\n\
     已有时请把这些行加进去（`rmq coredns merge` 会自动处理）。",
);
const ZONE_INSTRUCTIONS: Localized = Localized(
    "Add this server block at the end of the Corefile. It serves only the zones that it lists.",
    "放在 Corefile 末尾，与其他 server block 并列；只用于解析下列名称。",
);
const REWRITE_INSTRUCTIONS: Localized = Localized(
    "Add this to the server block with the `kubernetes` plugin, `.:53 {`. The names resolve to Services, so there \
     are\nno addresses to maintain. Clients then reach name servers on port {}, not on their node ports.",
    "放入带有 `kubernetes` 插件的 server block，即 `.:53 {`。名称指向 Service，无需维护地址；\n\
     此时 NameServer 的端口是 {}，不是节点端口。",
);

/// The TTL of the DNS records, in seconds. Clients see a changed hosts entry within a minute.
const TTL: u32 = 60;

/// Lines of a Corefile, without the outer indentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Snippet {
    /// A plugin block for `hosts`, a server block for `zone`, or one line per name for `rewrite`.
    pub(crate) lines: Vec<String>,
    /// Only the address entries of the `hosts` block, for merging into an existing block.
    pub(crate) entries: Vec<String>,
}

/// Returns the Corefile lines for a strategy. Only `zone` uses `port`, as the port of its server block.
///
/// # Errors
///
/// RMQ029 when there is no name to resolve; RMQ030 when a line needs an address that the values do not give.
pub(crate) fn snippet(access: &Access, strategy: Strategy, port: u16) -> Result<Snippet, Diagnostics> {
    if strategy == Strategy::Rewrite {
        let rule = |Record { name, service, .. }| format!("rewrite name exact {name} {service} answer auto");
        return Ok(Snippet { lines: records(access)?.into_iter().map(rule).collect(), entries: Vec::new() });
    }
    let entries: Vec<String> =
        records_with_addresses(access)?.iter().map(|(address, record)| format!("{address} {}", record.name)).collect();
    let mut lines = hosts_block(&entries);
    if strategy == Strategy::Zone {
        // Forward other names in the domain to the node's resolver, so that they resolve as before.
        let body = ["errors", "cache 30"].map(str::to_owned).into_iter().chain(lines);
        lines = server_block(access, port, body.chain(["forward . /etc/resolv.conf".to_owned()]).collect())?;
    }
    Ok(Snippet { lines, entries })
}

/// Returns the snippet as text to paste, with comments that say what it is and where it goes.
///
/// # Errors
///
/// Returns the errors of [`snippet`].
pub(crate) fn snippet_with_comments(
    access: &Access,
    strategy: Strategy,
    port: u16,
    language: Language,
) -> Result<String, Diagnostics> {
    let Snippet { lines, .. } = snippet(access, strategy, port)?;
    let instructions = match strategy {
        Strategy::Hosts => HOSTS_INSTRUCTIONS,
        Strategy::Zone => ZONE_INSTRUCTIONS,
        Strategy::Rewrite => REWRITE_INSTRUCTIONS,
    };
    let name_server_port = records(access)?.first().map_or_default(|record| record.service_port.to_string());
    let comments = format_as_comments(&[
        title_comment(&access.release, language),
        instructions.format(language, &[&name_server_port]),
    ]);
    Ok(lines.iter().fold(comments, |text, line| text + line + "\n"))
}

/// Returns a `hosts` block. `fallthrough` comes last, because CoreDNS rejects addresses after it.
fn hosts_block(entries: &[String]) -> Vec<String> {
    braced_block("hosts", entries.iter().cloned().chain([format!("ttl {TTL}"), "fallthrough".to_owned()]))
}

/// Returns a server block for `NodeLocal DNSCache`. The block forwards the advertised names to CoreDNS at `servers`.
/// `bind` holds the addresses to listen on. If it is empty, the block has no `bind` directive.
pub(super) fn forwarding_block(
    access: &Access,
    port: u16,
    bind: &str,
    servers: &str,
) -> Result<Vec<String>, Diagnostics> {
    let bind = Some(bind).filter(|bind| !bind.is_empty()).map(|bind| format!("bind {bind}"));
    let plugins = ["errors", "cache 30", "reload"].map(str::to_owned);
    let forward = [format!("forward . {servers} {{"), "    force_tcp".to_owned(), "}".to_owned()];
    server_block(access, port, plugins.into_iter().chain(bind).chain(forward).collect())
}

/// Returns a server block with this `body` that serves the cluster's DNS zones on `port`. Each zone has its own line.
fn server_block(access: &Access, port: u16, body: Vec<String>) -> Result<Vec<String>, Diagnostics> {
    let keys: Vec<String> = zones(access)?.iter().map(|zone| format!("{zone}:{port}")).collect();
    Ok(braced_block(&keys.join(",\n"), body))
}

/// Returns the zones to serve: the domain, or each name if there is no domain.
pub(super) fn zones(access: &Access) -> Result<Vec<String>, Diagnostics> {
    let domain = &access.external.domain;
    let names = records(access)?.into_iter().map(|record| record.name);
    Ok(if domain.is_empty() { names.collect() } else { vec![domain.value.clone()] })
}

/// Returns the lines of `header { body }`, with the body indented. `header` may contain line breaks.
fn braced_block(header: &str, body: impl IntoIterator<Item = String>) -> Vec<String> {
    let body = body.into_iter().map(|line| format!("    {line}"));
    format!("{header} {{").split('\n').map(str::to_owned).chain(body).chain(["}".to_owned()]).collect()
}
