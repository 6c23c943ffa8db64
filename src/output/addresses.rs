//! Formats the addresses of a cluster as tables, CSV, JSON or firewalld commands.

use crate::diagnostic::say;
use serde::Serialize;

use super::report::Translate;
use super::{escape, json, one_line};
use crate::clients::addresses::{Address, AtNode};

const NOBODY: &str = "-";

/// Returns the tables of in-cluster and external addresses, followed by commands that test external connectivity.
pub fn table(addresses: &[Address], translate: Translate) -> String {
    let say = sayer(translate);
    let suffix = common_domain(addresses);
    let title = say(&say!("Inside the Kubernetes cluster, where these names end in {}:", suffix));
    let rows = addresses.iter().map(|one| inside(one, &suffix, say));
    let inside = format!("{title}\n{}", columns(["COMPONENT", "INSIDE", "FROM", "FOR"].map(say), rows));
    let at_nodes = addresses.iter().filter_map(|one| outside(one, say));
    if at_nodes.clone().next().is_none() {
        return format!("{inside}\n{}\n", say("Clients outside of the Kubernetes cluster cannot connect."));
    }
    let outside = columns(["COMPONENT", "OUTSIDE", "AT", "FROM", "FOR"].map(say), at_nodes);
    let tests = tests(addresses);
    let about = say("From where the clients run, each of these must succeed:");
    let tests = if tests.is_empty() { tests } else { format!("\n{about}\n{tests}") };
    format!("{inside}\n{}\n{outside}{tests}", say("Outside:"))
}

fn inside(address: &Address, suffix: &str, say: impl Fn(&str) -> String) -> [String; 4] {
    let (host, port) = address.inside.rsplit_once(':').unwrap_or((&address.inside, ""));
    let short = format!("{}:{port}", host.strip_suffix(suffix).unwrap_or(host));
    [address.component.to_owned(), short, say(address.source), say(address.purpose)]
}

fn outside(address: &Address, say: impl Fn(&str) -> String) -> Option<[String; 5]> {
    let node = address.node.as_ref()?;
    let outside = address.outside.clone().unwrap_or_else(|| NOBODY.to_owned());
    let at = say(&format!("{} {}", node.name, socket(node)));
    Some([address.component.to_owned(), outside, at, say(address.source), say(address.purpose)])
}

/// Returns the longest domain suffix that all in-cluster hosts share, including its leading dot.
fn common_domain(addresses: &[Address]) -> String {
    let hosts = addresses.iter().filter_map(|address| Some(address.inside.rsplit_once(':')?.0));
    let common = |known: String, host: &str| {
        let mut rest = known.as_str();
        while !host.ends_with(rest) {
            rest = rest.get(1..).and_then(|rest| rest.find('.').and_then(|at| rest.get(at..))).unwrap_or_default();
        }
        rest.to_owned()
    };
    let first = hosts.clone().next().and_then(|host| host.find('.').and_then(|at| host.get(at..))).unwrap_or_default();
    hosts.fold(first.to_owned(), common)
}

pub(super) fn sayer(translate: Translate) -> impl Fn(&str) -> String + Copy {
    move |english| one_line(translate(english).as_deref().unwrap_or(english))
}

/// Formats a table with aligned columns.
pub(super) fn columns<const N: usize>(titles: [String; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<[String; N]> =
        std::iter::once(titles).chain(rows.map(|row| row.map(|cell| one_line(&cell)))).collect();
    let width = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| shown(cell)).max();
    let widths: Vec<usize> = (0..N).filter_map(width).collect();
    let line = |row: &[String; N]| {
        let pad = |(cell, width): (&String, &usize)| cell.to_owned() + &" ".repeat(width - shown(cell));
        let cells: Vec<String> = row.iter().zip(&widths).map(pad).collect();
        cells.join("  ").trim_end().to_owned() + "\n"
    };
    // Several Pods can share one load balancer, which produces identical rows.
    let mut lines: Vec<String> = rows.iter().map(line).collect();
    lines.dedup();
    lines.concat()
}

/// Returns the width of a text in terminal columns. Chinese characters are two columns wide.
fn shown(text: &str) -> usize {
    text.chars().map(|letter| if letter < '\u{2e80}' { 1 } else { 2 }).sum()
}

fn socket(node: &AtNode) -> String {
    format!("{}:{}", node.address, node.port)
}

fn tests(addresses: &[Address]) -> String {
    let mut tests: Vec<&str> =
        addresses.iter().filter(|address| address.outside.is_some()).map(|one| one.test.as_str()).collect();
    tests.dedup();
    tests.into_iter().flat_map(|test| ["  ".to_owned(), one_line(test), "\n".to_owned()]).collect()
}

/// Returns CSV with a header line. The format follows RFC 4180, except that lines end in LF.
pub fn csv(addresses: &[Address]) -> String {
    let head = "component,name,inside,outside,node,node address,from,for,test\n".to_owned();
    addresses.iter().fold(head, |text, address| text + &record(address))
}

fn record(address: &Address) -> String {
    let node = address.node.as_ref();
    let fields = [
        address.component,
        &address.name,
        &address.inside,
        address.outside.as_deref().unwrap_or_default(),
        node.map_or("", |node| &node.name),
        &node.map(socket).unwrap_or_default(),
        address.source,
        address.purpose,
        &address.test,
    ];
    fields.map(escape::csv).join(",") + "\n"
}

/// Returns JSON: `{"addresses": […]}`, each with the fields of [`Address`].
pub fn json(addresses: &[Address]) -> String {
    #[derive(Serialize)]
    struct All<'a> {
        addresses: &'a [Address],
    }
    json::document(&All { addresses })
}

/// Returns firewalld commands grouped by node, or a comment if no node has a port to open.
pub fn firewalld(addresses: &[Address], translate: Translate) -> String {
    let say = sayer(translate);
    let mut nodes: Vec<(&AtNode, Vec<&Address>)> = Vec::new();
    for (address, node) in addresses.iter().filter_map(at_node) {
        match nodes.iter_mut().find(|(known, _)| known.name == node.name) {
            Some((_, of_node)) => of_node.push(address),
            None => nodes.push((node, vec![address])),
        }
    }
    if nodes.is_empty() {
        return say("# no node has a port to open: clients outside of the Kubernetes cluster cannot connect") + "\n";
    }
    nodes.iter().map(|(node, addresses)| zone(node, addresses, say)).collect::<Vec<_>>().join("\n")
}

/// Skips load balancers, which do not run firewalld.
fn at_node(address: &Address) -> Option<(&Address, &AtNode)> {
    address.node.as_ref().filter(|node| node.is_node).map(|node| (address, node))
}

fn zone(node: &AtNode, addresses: &[&Address], say: impl Fn(&str) -> String) -> String {
    let port = |Address { name, purpose, source, node, .. }: &&Address| {
        let about = say(&say!("# {}: {}, from {}", name, purpose, source));
        node.as_ref().map(|node| format!("{about}\nfirewall-cmd --permanent --add-port={}/tcp\n", node.port))
    };
    let ports: String = addresses.iter().filter_map(port).collect();
    format!("{}\n{ports}firewall-cmd --reload\n", say(&say!("# on {} ({})", node.name, node.address)))
}
