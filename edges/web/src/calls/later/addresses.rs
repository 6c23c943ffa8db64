//! The web UI's equivalent of `rmq addresses`: lists the addresses of a cluster.

use rmq::clients::addresses::{Address, addresses as list_addresses};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::addresses;
use serde::{Deserialize, Serialize};

use super::translator;
use crate::request::Cluster;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Request {
    cluster: Cluster,
    /// The output format, as for `-o`.
    format: Format,
    /// The language of the table, the firewalld comments and `Response::purposes`.
    language: Option<Language>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Format {
    #[default]
    Table,
    Csv,
    Json,
    /// The firewalld commands to run on each node.
    Firewalld,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The addresses as text, in the requested format.
    output: String,
    addresses: Vec<Address>,
    /// The translated purpose of each address.
    purposes: Vec<String>,
}

/// Lists the addresses of the requested cluster, both as data and as text in the requested format and language.
pub(crate) fn handle(request: Request, sources: &mut Sources) -> Report<Response> {
    request.cluster.access(sources).map(|cluster| {
        let addresses = list_addresses(&cluster);
        let translator = translator(request.language);
        let translated_purpose =
            |address: &Address| (translator.text)(address.purpose).unwrap_or_else(|| address.purpose.to_owned());
        let output = match request.format {
            Format::Table => addresses::table(&addresses, translator),
            Format::Csv => addresses::csv(&addresses),
            Format::Json => addresses::json(&addresses),
            Format::Firewalld => addresses::firewalld(&addresses, translator),
        };
        Response { output, purposes: addresses.iter().map(translated_purpose).collect(), addresses }
    })
}
