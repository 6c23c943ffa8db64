//! The result of rmq's Corefile parser, in the JSON format that `go-oracle` prints for CoreDNS' parser.

use rmq::clients::coredns::corefile::{Corefile, ServerBlock, Zone};
use serde_json::{Map, Value, json};

/// The result for a text that is not a valid Corefile.
pub(crate) const REFUSED: &str = "refused";
/// The result for a Corefile that depends on imported files.
pub(crate) const UNSEEN: &str = "unseen";

/// Parses a Corefile with rmq's parser.
pub(crate) fn answer(text: &str) -> Value {
    match Corefile::parse(text) {
        Ok(corefile) => corefile.blocks.iter().map(block).collect(),
        Err(_) => REFUSED.into(),
    }
}

/// Returns whether rmq's and CoreDNS' parsers agree. If CoreDNS imports files, rmq must find an `import` or fail.
pub(crate) fn is_same(text: &str, ours: &Value, theirs: &Value) -> bool {
    if theirs.as_str() == Some(UNSEEN) {
        return Corefile::parse(text).map_or(true, |corefile| !corefile.imports.is_empty());
    }
    ours == theirs
}

fn block(block: &ServerBlock) -> Value {
    let keys: Vec<String> =
        block.keys.iter().map(|key| format!("{}://{}:{}", key.transport, zone(&key.zone), key.port)).collect();
    let mut directives = Map::new();
    for directive in &block.directives {
        let tokens = directive.tokens.iter().map(|token| json!([token.line, token.text]));
        let all = directives.entry(directive.name.clone()).or_insert_with(|| json!([]));
        if let Value::Array(all) = all {
            all.extend(tokens);
        }
    }
    json!({ "keys": keys, "directives": directives })
}

fn zone(zone: &Zone) -> &str {
    match zone {
        Zone::Domain(name) | Zone::Reverse(name) => name,
    }
}
