//! Formats the addresses of a cluster as tables, CSV, JSON or firewalld commands.

use unicode_width::UnicodeWidthStr as _;

use crate::diagnostic::msg;
use serde::Serialize;

use super::translator::Translator;
use super::{escape, json, one_line};
use crate::clients::addresses::{Address, ExternalPort};

/// The text of a table cell that has no value.
const EMPTY_CELL: &str = "-";
/// The node name shown for a NodePort that clients can reach on every node.
const ANY_NODE: &str = "any node";

/// Returns the tables of in-cluster and external addresses, followed by commands that test external connectivity.
pub fn table(addresses: &[Address], translator: Translator) -> String {
    let translate_text = |english: &str| translator.translate_text(english);
    let suffix = common_domain(addresses);
    let title = translator.message(&if suffix.is_empty() {
        msg!("In-cluster addresses:")
    } else {
        msg!("In-cluster addresses (all names end in {}):", suffix)
    });
    let rows = addresses.iter().map(|address| internal_row(address, &suffix, translator));
    let internal =
        format!("{title}\n{}", format_table(["COMPONENT", "ADDRESS", "SOURCE", "PURPOSE"].map(translate_text), rows));
    let rows = addresses.iter().filter_map(|address| external_row(address, translator));
    if rows.clone().next().is_none() {
        return format!("{internal}\n{}\n", translate_text("External clients cannot connect."));
    }
    let external =
        format_table(["COMPONENT", "EXTERNAL ADDRESS", "EXPOSED AT", "SOURCE", "PURPOSE"].map(translate_text), rows);
    let commands = port_test_commands(addresses);
    let heading = translate_text("Run these checks from the client machines; each must succeed:");
    let checks = if commands.is_empty() { String::new() } else { format!("\n{heading}\n{commands}") };
    format!("{internal}\n{}\n{external}{checks}", translate_text("External addresses:"))
}

/// Returns the cells of an in-cluster address: component, address without the domain `suffix`, source and purpose.
fn internal_row(address: &Address, suffix: &str, translator: Translator) -> [String; 4] {
    let (host, port) = address.inside.rsplit_once(':').unwrap_or((&address.inside, ""));
    let short = format!("{}:{port}", host.strip_suffix(suffix).unwrap_or(host));
    [
        address.component.to_owned(),
        short,
        translator.translate_text(address.source),
        translator.translate_text(address.purpose),
    ]
}

/// Returns the cells of an external address: component, address, node or load balancer, source and purpose.
/// Returns `None` if the address is not exposed.
fn external_row(address: &Address, translator: Translator) -> Option<[String; 5]> {
    let node = address.node.as_ref()?;
    let external = address.outside.clone().unwrap_or_else(|| EMPTY_CELL.to_owned());
    let exposed_at = match node.name.as_str() {
        ANY_NODE => translator.message(&msg!("any node {}", host_and_port(node))),
        name => format!("{name} {}", host_and_port(node)),
    };
    let (source, purpose) = (translator.translate_text(address.source), translator.translate_text(address.purpose));
    Some([address.component.to_owned(), external, exposed_at, source, purpose])
}

/// Returns the longest domain suffix that all in-cluster hosts share, including its leading dot.
fn common_domain(addresses: &[Address]) -> String {
    let hosts = addresses.iter().filter_map(|address| address.inside.rsplit_once(':')).map(|(host, _port)| host);
    let first_host = hosts.clone().next();
    let mut domain = first_host.and_then(from_first_dot).unwrap_or_default();
    for host in hosts {
        while !host.ends_with(domain) {
            // Drop the first label: `.a.b` becomes `.b`.
            domain = domain.strip_prefix('.').and_then(from_first_dot).unwrap_or_default();
        }
    }
    domain.to_owned()
}

/// Returns a DNS name without its first label, such as `.b.c` for `a.b.c`; `None` if the name has no dot.
fn from_first_dot(name: &str) -> Option<&str> {
    name.get(name.find('.')?..)
}

/// Formats a table with aligned columns.
pub(super) fn format_table<const N: usize>(titles: [String; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<[String; N]> =
        std::iter::once(titles).chain(rows.map(|row| row.map(|cell| one_line(&cell)))).collect();
    let width = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.width()).max();
    let widths: Vec<usize> = (0..N).filter_map(width).collect();
    let line = |row: &[String; N]| {
        let pad = |(cell, width): (&String, &usize)| cell.to_owned() + &" ".repeat(width - cell.width());
        let cells: Vec<String> = row.iter().zip(&widths).map(pad).collect();
        cells.join("  ").trim_end().to_owned() + "\n"
    };
    // Several Pods can share one load balancer, which produces identical rows.
    let mut lines: Vec<String> = rows.iter().map(line).collect();
    lines.dedup();
    lines.concat()
}

fn host_and_port(node: &ExternalPort) -> String {
    format!("{}:{}", node.address, node.port)
}

/// Returns the commands that test the external addresses, one per indented line.
fn port_test_commands(addresses: &[Address]) -> String {
    let mut tests: Vec<&str> =
        addresses.iter().filter(|address| address.outside.is_some()).map(|address| address.test.as_str()).collect();
    tests.dedup();
    tests.into_iter().flat_map(|test| ["  ".to_owned(), one_line(test), "\n".to_owned()]).collect()
}

/// Returns CSV with a header line. The format follows RFC 4180, except that lines end in LF.
pub fn csv(addresses: &[Address]) -> String {
    let header = "component,name,inside,outside,node,node address,from,for,test\n".to_owned();
    addresses.iter().fold(header, |text, address| text + &csv_record(address))
}

fn csv_record(address: &Address) -> String {
    let node = address.node.as_ref();
    let fields = [
        address.component,
        &address.name,
        &address.inside,
        address.outside.as_deref().unwrap_or_default(),
        node.map_or("", |node| &node.name),
        &node.map_or_default(host_and_port),
        address.source,
        address.purpose,
        &address.test,
    ];
    fields.map(escape::csv).join(",") + "\n"
}

/// Returns the JSON document `{"addresses": […]}`. Each list item has the fields of [`Address`].
pub fn json(addresses: &[Address]) -> String {
    #[derive(Serialize)]
    struct AddressList<'a> {
        addresses: &'a [Address],
    }
    json::document(&AddressList { addresses })
}

/// Returns firewalld commands grouped by node, or a comment if no node has a port to open.
pub fn firewalld(addresses: &[Address], translator: Translator) -> String {
    let mut nodes: Vec<(&ExternalPort, Vec<&Address>)> = Vec::new();
    for (address, node) in addresses.iter().filter_map(with_node_port) {
        match nodes.iter_mut().find(|(known, _)| known.name == node.name) {
            Some((_, addresses)) => addresses.push(address),
            None => nodes.push((node, vec![address])),
        }
    }
    if nodes.is_empty() {
        let comment = "# no node ports to open: external clients cannot connect";
        return translator.translate_text(comment) + "\n";
    }
    nodes
        .iter()
        .map(|(node, addresses)| node_firewall_commands(node, addresses, translator))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Pairs an address with its node port. Returns `None` for load balancers, which do not run firewalld.
fn with_node_port(address: &Address) -> Option<(&Address, &ExternalPort)> {
    address.node.as_ref().filter(|node| node.is_node).map(|node| (address, node))
}

/// Returns the `firewall-cmd` commands that open the ports of `addresses` on one node.
fn node_firewall_commands(node: &ExternalPort, addresses: &[&Address], translator: Translator) -> String {
    let open_port = |Address { name, purpose, source, node, .. }: &&Address| {
        let comment = translator.message(&msg!("# {}: {}, from {}", name, purpose, source));
        node.as_ref().map(|node| format!("{comment}\nfirewall-cmd --permanent --add-port={}/tcp\n", node.port))
    };
    let ports: String = addresses.iter().filter_map(open_port).collect();
    let heading = match node.name.as_str() {
        ANY_NODE => msg!("# on any node ({})", node.address),
        name => msg!("# on {} ({})", name, node.address),
    };
    format!("{}\n{ports}firewall-cmd --reload\n", translator.message(&heading))
}
