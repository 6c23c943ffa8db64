//! A fast byte scan for RocketMQ keywords. If the input has none, the caller can skip YAML parsing.
//!
//! The scan covers the entire input, because a `PodDisruptionBudget` or ConfigMap without a keyword can belong to a
//! workload that has one. Keywords match even if they contain YAML or JSON escapes, or are assembled by shell quoting
//! or container variables. Similar strings do not match: `rabbitmq`, `mqtt`, base64.

use std::cell::LazyCell;
use std::ops::Range;

use memchr::memmem;
use memchr::{memchr2_iter, memchr3_iter};

use super::resource_list;
use crate::yaml;

/// The length of the longest string that is searched for within a chunk. Adjacent chunks overlap by this many bytes.
const MAX_KEYWORD_LEN: usize = 16;
/// The number of input bytes that are scanned at a time: 16 KiB, which fits the L1 cache.
const CHUNK_SIZE: usize = 16 << 10;

/// The suffixes after `mq` in the names of RocketMQ's start scripts.
const START_SCRIPT_SUFFIXES: [&[u8]; 4] = [b"namesrv", b"broker", b"controller", b"proxy"];

/// Returns true if no document in the input can relate to RocketMQ. Escapes and quoting cannot hide a keyword from this
/// scan.
pub(crate) fn is_unrelated(stream: &[u8]) -> bool {
    let name_server_keyword = memmem::Finder::new("namesrv");
    let has_function_api_group = LazyCell::new(|| memmem::find(stream, resource_list::API_GROUP.as_bytes()).is_some());
    let text = Haystack(stream);
    // A kustomize `ResourceList` may carry a function config that applies to unrelated objects.
    let is_resource_list = |offset| text.is_between(offset, "Resource", "List") && *has_function_api_group;
    overlapping_chunks(stream.len()).all(|chunk| {
        let bytes = stream.get(chunk.clone()).unwrap_or_default();
        let to_input_offset = |offset: usize| chunk.start + offset;
        // `L` and `N` are rare, so one search for them is faster than a search for each keyword that contains them.
        let mut capitals = memchr2_iter(b'L', b'N', bytes).map(to_input_offset);
        name_server_keyword.find(bytes).is_none()
            && !capitals.any(|offset| text.is_config_keyword(offset) || is_resource_list(offset))
            && !memchr2_iter(b'q', b'Q', bytes).map(to_input_offset).any(|offset| text.may_be_keyword(offset))
            && !memchr3_iter(b'\\', b'!', b'$', bytes).map(to_input_offset).any(|offset| text.may_hide_keyword(offset))
    })
}

/// Substrings of RocketMQ config keys, for a fast check that runs before config file discovery.
///
/// Discovery recognizes a config file only if it has at least two known keys. In every such pair, at least one key
/// contains one of these substrings or a keyword such as `namesrv`.
const CONFIG_KEY_FRAGMENTS: [&str; 23] = [
    "brokerName",
    "brokerId",
    "brokerRole",
    "brokerIP",
    "storePath",
    "mappedFile",
    "autoCreate",
    "flushDisk",
    "fileReserved",
    "deleteWhen",
    "enableController",
    "haListen",
    "kvConfig",
    "orderMessage",
    "ActingMaster",
    "BrokerId",
    "ElectUnclean",
    "jRaft",
    "controllerType",
    "remoting",
    "proxyMode",
    "AllTopic",
    "useEndpoint",
];

/// Returns true if the input may contain a RocketMQ config file under any name.
pub(crate) fn may_contain_config_file(stream: &[u8]) -> bool {
    let finders = CONFIG_KEY_FRAGMENTS.map(memmem::Finder::new);
    overlapping_chunks(stream.len()).any(|chunk| {
        let bytes = stream.get(chunk).unwrap_or_default();
        finders.iter().any(|keyword| keyword.find(bytes).is_some())
    })
}

/// Splits the input into chunks that fit the L1 cache, because each chunk is searched several times. Chunks overlap so
/// that no keyword is missed at a boundary.
fn overlapping_chunks(length: usize) -> impl Iterator<Item = Range<usize>> {
    (0..length.max(1)).step_by(CHUNK_SIZE).map(move |start| start..length.min(start + CHUNK_SIZE + MAX_KEYWORD_LEN))
}

/// Returns true if nothing in an unparsable document looks like RocketMQ, so it may be passed through unchanged.
///
/// Comments are ignored, because Helm's `# Source:` comment contains the chart name.
pub(crate) fn can_pass_through(document: &str) -> bool {
    let lines = document.split_inclusive(yaml::is_break).map(|line| if line.starts_with('#') { "#\n" } else { line });
    is_unrelated(lines.collect::<String>().as_bytes())
}

/// The input bytes, with methods that inspect the context of a candidate match.
///
/// Shell quoting and container variables can assemble a keyword from fragments, so a fragment such as `mqbro` matches
/// too.
#[derive(Clone, Copy)]
struct Haystack<'a>(&'a [u8]);

impl<'a> Haystack<'a> {
    fn bytes_before(self, offset: usize) -> &'a [u8] {
        self.0.get(..offset).unwrap_or_default()
    }

    fn bytes_from(self, offset: usize) -> &'a [u8] {
        self.0.get(offset..).unwrap_or_default()
    }

    /// Returns true if `before` ends at `offset`, and `after` starts there.
    fn is_between(self, offset: usize, before: &str, after: &str) -> bool {
        self.bytes_from(offset).starts_with(after.as_bytes()) && self.bytes_before(offset).ends_with(before.as_bytes())
    }

    /// Returns true if the `L` or `N` at `offset` belongs to a variable or config key such as `NAMESRV_ADDR`,
    /// `dLegerPeers` or `brokerClusterName`. Matching is case-sensitive, as in RocketMQ.
    fn is_config_keyword(self, offset: usize) -> bool {
        let rest = self.bytes_from(offset);
        rest.starts_with(b"NAMESRV") || rest.starts_with(b"Leger") || self.is_between(offset, "brokerCluster", "Name")
    }

    /// Returns true if the `q` at `offset` may belong to `rocketmq`, a script name such as `mqbroker`, or `rmq.dev`.
    fn may_be_keyword(self, offset: usize) -> bool {
        let before = match self.bytes_before(offset) {
            [before @ .., b'm' | b'M'] => before,
            [.., b'\'' | b'"' | b'\\' | b')'] => return may_end_with_m(self.bytes_before(offset)),
            _ => return false,
        };
        match trailing_alphanumerics(before) {
            [] => START_SCRIPT_SUFFIXES
                .iter()
                .any(|script| prefix_matches(self.bytes_from(offset + 1).iter(), script.iter())),
            [b'r' | b'R'] => true,
            letters => prefix_matches(letters.iter().rev(), b"rocket".iter().rev()),
        }
    }

    /// Returns true if an escape, tag or variable at this offset may hide a character of a keyword.
    fn may_hide_keyword(self, offset: usize) -> bool {
        match self.bytes_from(offset) {
            // A non-ASCII byte after a backslash may be an escaped Unicode line break.
            [b'\\'] | [b'\\', 0x80..=0xff, ..] | [b'!', b'<', ..] | [b'!', b'!', b'b' | b'%', ..] => true,
            [b'$', b'(', ..] => may_end_with_m(self.bytes_before(offset)),
            [b'\\', b'x', code @ ..] => escape_may_hide_keyword(code, 2),
            [b'\\', b'u', code @ ..] => escape_may_hide_keyword(code, 4),
            [b'\\', b'U', code @ ..] => escape_may_hide_keyword(code, 8),
            // In a double-quoted scalar, `\\\n` is a shell line continuation.
            [b'\\', b'n', next @ ..] if self.bytes_before(offset).ends_with(b"\\\\") => {
                may_join_into_keyword(self.bytes_before(offset), next)
            }
            [b'\\', line @ ..] => {
                let next = line.trim_ascii_start();
                let whitespace = line.get(..line.len() - next.len()).unwrap_or_default();
                whitespace.iter().any(|byte| b"\r\n".contains(byte))
                    && may_join_into_keyword(self.bytes_before(offset), next)
            }
            _ => false,
        }
    }
}

/// Returns the alphanumeric bytes at the end of `text`. At most eight are returned, which is enough to compare them
/// with `rocket`. The `n` of an escape such as `\n` is not included.
fn trailing_alphanumerics(text: &[u8]) -> &[u8] {
    let text = text.get(text.len().saturating_sub(8)..).unwrap_or_default();
    let start = text.iter().rposition(|byte| !byte.is_ascii_alphanumeric()).map_or(0, |boundary| boundary + 1);
    let is_escape = text.get(..start).is_some_and(|before| before.ends_with(b"\\"));
    text.get(start + usize::from(is_escape)..).unwrap_or_default()
}

/// Compares the leading alphanumeric bytes of `text` with `keyword`, ignoring case. Returns true if one is a prefix of
/// the other.
fn prefix_matches<'a>(text: impl Iterator<Item = &'a u8>, keyword: impl Iterator<Item = &'a u8>) -> bool {
    text.take_while(|byte| byte.is_ascii_alphanumeric())
        .zip(keyword)
        .all(|(left, right)| left.eq_ignore_ascii_case(right))
}

/// Returns true if `text` ends in `m`, or in a variable `$(NAME)` whose value may. A following `q` then forms `mq`.
/// Trailing quotes and backslashes are ignored.
fn may_end_with_m(text: &[u8]) -> bool {
    matches!(text.iter().rfind(|byte| !b"'\"\\".contains(byte)), Some(b'm' | b'M' | b')'))
}

/// Returns true if a line continuation between `before` and `after` could be in the middle of a keyword.
fn may_join_into_keyword(before: &[u8], after: &[u8]) -> bool {
    let can_join = |byte: &u8| byte.is_ascii_alphanumeric() || b"'\"$)".contains(byte);
    before.iter().rfind(|byte| **byte != b'\\').is_some_and(can_join)
        && after.trim_ascii_start().first().is_some_and(can_join)
}

/// Returns true if a hexadecimal escape may be part of a keyword, or may directly precede one.
///
/// `text` starts at the digits of the escape, and runs to the end of the input.
fn escape_may_hide_keyword(text: &[u8], digit_count: usize) -> bool {
    let Some((code, next)) = text.split_at_checked(digit_count) else { return true };
    let code = std::str::from_utf8(code).ok().and_then(|code| u32::from_str_radix(code, 16).ok());
    let is_keyword_char = |code| char::from_u32(code).is_some_and(|ch| ch.is_ascii_alphanumeric() || ch == '.');
    // `m` and `r` are the first letters of `mq`, `rmq` and `rocketmq`.
    code.is_none_or(is_keyword_char) || next.first().is_some_and(|next| b"mMrR".contains(next))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keywords_match_in_every_yaml_spelling() {
        for text in [
            "image: apache/rocketmq:4.9.7",
            "image: Apache/RocketMQ",
            "image: \"apache/rocket\\x6dq\"",
            "image: \"apache/rocket\\u006dq\"",
            "image: \"apache/rocket\\U0000006dq\"",
            "image: \"apache/rocketm\\\n  q\"",
            "image: \"apache/rocketm\\\r\n  q\"",
            "image: \"apache/rocketm\\  \n  q\"",
            "image: !!binary YXBhY2hlL3JvY2tldG1x",
            "image: !<tag:yaml.org,2002:binary> YXBhY2hlL3JvY2tldG1x",
            "image: !!%62inary YXBhY2hlL3JvY2tldG1x",
            "apiVersion: rmq.dev/v1",
            "apiVersion: config.kubernetes.io/v1\nkind: ResourceList",
            "command: [sh, -c, 'm\"\"qbroker']",
            "command: [\"a\\nmqbroker\"]",
            "command: [\"\\u002fmqbroker\"]",
            "value: mq",
            "value: mqbro",
            "value: tmq",
            "command: [m$(REST)]",
            "command: [$(START)qbroker]",
            "command: [$(ONE)$(TWO)]",
            "command: [sh, mqbroker]",
            "name: NAMESRV_ADDR",
            "dLegerPeers=n0-a:40911",
            "brokerClusterName = a",
            "kind: RocketMQCluster",
            "\\",
        ] {
            assert!(!is_unrelated(text.as_bytes()), "{text:?}");
        }
    }

    #[test]
    fn keywords_match_across_chunk_boundaries() {
        for keyword in ["/mqbroker", "namesrv", "NAMESRV", "brokerClusterName", "\\x6d"] {
            for before in CHUNK_SIZE - MAX_KEYWORD_LEN..=CHUNK_SIZE + 1 {
                let text = "a".repeat(before) + keyword + &"a".repeat(9);
                assert!(!is_unrelated(text.as_bytes()), "{keyword} at {before}");
            }
        }
        assert!(is_unrelated(("a".repeat(CHUNK_SIZE - 1) + "\\\"" + &"a".repeat(CHUNK_SIZE)).as_bytes()));
    }

    #[test]
    fn config_key_fragments_fit_the_chunk_overlap() {
        assert_eq!(CONFIG_KEY_FRAGMENTS.map(str::len).into_iter().max(), Some(MAX_KEYWORD_LEN));
    }

    #[test]
    fn unrelated_input_does_not_match() {
        for text in [
            "",
            "q",
            "Q: quick",
            "image: nginx",
            "path: C:\\\\temp",
            "a: \"x\\n\\\"y\\\"\"",
            "\u{feff}a: b",
            "image: rabbitmq:3",
            "port: {name: mqtt}",
            "key: AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsa",
            "description: the binary of a ResourceList",
            "annotations: {config.kubernetes.io/local-config: true}\nkind: List",
            "clusterName: Ledger",
            "binaryData: {a: bXFicm9rZXI=}",
            "pattern: \"^(\\\\.[0-9]+)$\"",
            "json: '{\"a\": \"\\u003cb\\u003e\"}'",
            "run: |\n  curl \\\n    --silent $(cat a)\n",
            "long: \"a line\\\n  \\ that goes on\"",
        ] {
            assert!(is_unrelated(text.as_bytes()), "{text:?}");
        }
        assert!(is_unrelated(&[0xff, 0xfe, b'a']));
    }
}
