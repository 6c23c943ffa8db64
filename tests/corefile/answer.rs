//! Converts the result of rmq's Corefile parser to JSON. `go-oracle` prints CoreDNS' result in the same format.

use rmq::clients::coredns::corefile::{Corefile, ServerBlock, Zone};
use serde_json::{Map, Value, json};

/// The result for a text that is not a valid Corefile.
pub(crate) const INVALID_RESULT: &str = "refused";
/// The result for a Corefile that depends on imported files.
pub(crate) const NEEDS_IMPORTS_RESULT: &str = "unseen";

/// Parses a Corefile with rmq's parser. Returns an array of server blocks, or `INVALID_RESULT`.
pub(crate) fn parse_to_json(text: &str) -> Value {
    match Corefile::parse(text) {
        Ok(corefile) => corefile.blocks.iter().map(block_to_json).collect(),
        Err(_) => INVALID_RESULT.into(),
    }
}

/// Returns whether rmq's and CoreDNS' parsers agree.
pub(crate) fn parsers_agree(text: &str, rmq_result: &Value, coredns_result: &Value) -> bool {
    // CoreDNS has no result without the imported files. `rmq` must then notice the `import`, or reject the Corefile.
    if coredns_result.as_str() == Some(NEEDS_IMPORTS_RESULT) {
        let Ok(corefile) = Corefile::parse(text) else { return true };
        return !corefile.imports.is_empty();
    }
    rmq_result == coredns_result
}

fn block_to_json(block: &ServerBlock) -> Value {
    let keys: Vec<String> =
        block.keys.iter().map(|key| format!("{}://{}:{}", key.transport, zone_name(&key.zone), key.port)).collect();
    let mut directives = Map::new();
    for directive in &block.directives {
        let tokens = directive.tokens.iter().map(|token| json!([token.line, token.text]));
        let entries = directives.entry(directive.name.clone()).or_insert_with(|| json!([]));
        if let Value::Array(entries) = entries {
            entries.extend(tokens);
        }
    }
    json!({ "keys": keys, "directives": directives })
}

fn zone_name(zone: &Zone) -> &str {
    match zone {
        Zone::Domain(name) | Zone::Reverse(name) => name,
    }
}
