//! The fast way around reading: a text in which nothing can concern RocketMQ.
//!
//! It is decided for a whole stream, because a budget or a ConfigMap without a telling word can belong to a workload
//! that has one. A word of RocketMQ counts in every spelling: with the escapes of YAML and JSON, or put together by a
//! shell or from the variables of a container. Similar letters do not count: `rabbitmq`, `mqtt`, Base64.

use std::cell::LazyCell;
use std::ops::Range;

use memchr::memmem;
use memchr::{memchr2_iter, memchr3_iter};

use super::resource_list;
use crate::yaml;

/// What every manifest of RocketMQ has somewhere beside `mq`: variables, and keys of its configuration, which it reads
/// in this spelling alone.
const WORDS: [&str; 4] = ["namesrv", "NAMESRV", "Leger", "brokerClusterName"];
const LONGEST_WORD: usize = resource_list::GROUP.len();
const PART: usize = 128 << 10;

/// What stands behind `mq` in the names of the scripts that start its servers.
const SCRIPTS: [&[u8]; 4] = [b"namesrv", b"broker", b"controller", b"proxy"];

/// Returns true when no document of a stream can concern RocketMQ, in any spelling that YAML allows.
pub fn is_foreign(stream: &[u8]) -> bool {
    let words = WORDS.map(memmem::Finder::new);
    let group = memmem::Finder::new(resource_list::GROUP);
    // A list of kustomize may say what to do with the objects of others.
    let has_list = LazyCell::new(|| memmem::find(stream, resource_list::KIND.as_bytes()).is_some());
    let text = Text(stream);
    parts(stream.len()).all(|part| {
        let bytes = stream.get(part.clone()).unwrap_or_default();
        words.iter().all(|word| word.find(bytes).is_none())
            && (group.find(bytes).is_none() || !*has_list)
            && !memchr2_iter(b'q', b'Q', bytes).any(|place| text.tells(part.start + place))
            && !memchr3_iter(b'\\', b'!', b'$', bytes).any(|place| text.hides(part.start + place))
    })
}

/// A config file of RocketMQ is recognised by two keys. Of any such pair, one contains a word of this list or [`WORDS`].
const SETTINGS: [&str; 23] = [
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

/// Returns true when a config file of RocketMQ can stand in a stream, by whatever name.
pub fn has_settings(stream: &[u8]) -> bool {
    let words = SETTINGS.map(memmem::Finder::new);
    parts(stream.len()).any(|part| {
        let bytes = stream.get(part).unwrap_or_default();
        words.iter().any(|word| word.find(bytes).is_some())
    })
}

/// Cuts a stream into parts that fit the processor's cache, because each is searched several times. They overlap, so
/// that every word is whole in one of them.
fn parts(length: usize) -> impl Iterator<Item = Range<usize>> {
    (0..length.max(1)).step_by(PART).map(move |start| start..length.min(start + PART + LONGEST_WORD))
}

/// Returns true when a document that cannot be read may pass as it is: nothing in it looks like RocketMQ.
///
/// Comments do not count: the `# Source:` of Helm begins with the name of the chart.
pub fn is_passable(document: &str) -> bool {
    let lines = document.split_inclusive(yaml::is_break).map(|line| if line.starts_with('#') { "#\n" } else { line });
    is_foreign(lines.collect::<String>().as_bytes())
}

/// A stream, looked at around one place.
///
/// The quotes of a shell and the variables of a container put words together out of parts. So a part of a word, such as
/// `mqbro`, counts too.
#[derive(Clone, Copy)]
struct Text<'a>(&'a [u8]);

impl<'a> Text<'a> {
    fn before(self, place: usize) -> &'a [u8] {
        self.0.get(..place).unwrap_or_default()
    }

    fn from(self, place: usize) -> &'a [u8] {
        self.0.get(place..).unwrap_or_default()
    }

    /// Returns true when the `q` here can be that of `rocketmq`, of a script such as `mqbroker`, or of our own group.
    fn tells(self, q: usize) -> bool {
        let before = match self.before(q) {
            [before @ .., b'm' | b'M'] => before,
            [.., b'\'' | b'"' | b'\\' | b')'] => return ends_with_m(self.before(q)),
            _ => return false,
        };
        match last_letters(before) {
            [] => SCRIPTS.iter().any(|script| agree(self.from(q + 1).iter(), script.iter())),
            [b'r' | b'R'] => true,
            letters => agree(letters.iter().rev(), b"rocket".iter().rev()),
        }
    }

    /// Returns true when what stands here can hide a letter of a word: an escape, a tag or a variable.
    fn hides(self, place: usize) -> bool {
        match self.from(place) {
            // Kubernetes has line breaks outside of ASCII.
            [b'\\'] | [b'\\', 0x80..=0xff, ..] | [b'!', b'<', ..] | [b'!', b'!', b'b' | b'%', ..] => true,
            [b'$', b'(', ..] => ends_with_m(self.before(place)),
            [b'\\', b'x', code @ ..] => is_telling_code(code, 2),
            [b'\\', b'u', code @ ..] => is_telling_code(code, 4),
            [b'\\', b'U', code @ ..] => is_telling_code(code, 8),
            // In double quotes this is a backslash at the end of a line.
            [b'\\', b'n', next @ ..] if self.before(place).ends_with(b"\\\\") => joins(self.before(place), next),
            [b'\\', line @ ..] => {
                let next = line.trim_ascii_start();
                let blanks = line.get(..line.len() - next.len()).unwrap_or_default();
                blanks.iter().any(|blank| b"\r\n".contains(blank)) && joins(self.before(place), next)
            }
            _ => false,
        }
    }
}

/// Returns up to eight letters and digits at the end of a text, without the letter of an escape such as `\n`.
fn last_letters(text: &[u8]) -> &[u8] {
    let text = text.get(text.len().saturating_sub(8)..).unwrap_or_default();
    let start = text.iter().rposition(|byte| !byte.is_ascii_alphanumeric()).map_or(0, |border| border + 1);
    let is_escape = text.get(..start).is_some_and(|before| before.ends_with(b"\\"));
    text.get(start + usize::from(is_escape)..).unwrap_or_default()
}

/// Returns true when the letters at the start of a text are those of a word, as far as both go.
fn agree<'a>(text: impl Iterator<Item = &'a u8>, word: impl Iterator<Item = &'a u8>) -> bool {
    text.take_while(|byte| byte.is_ascii_alphanumeric()).zip(word).all(|(one, other)| one.eq_ignore_ascii_case(other))
}

/// Returns true when a text, without its quotes, ends in `m` or in a variable `$(NAME)`, which may end in `m`.
fn ends_with_m(text: &[u8]) -> bool {
    matches!(text.iter().rfind(|byte| !b"'\"\\".contains(byte)), Some(b'm' | b'M' | b')'))
}

/// Returns true when two texts that are read as one can make a word together.
fn joins(before: &[u8], next: &[u8]) -> bool {
    let can_join = |byte: &u8| byte.is_ascii_alphanumeric() || b"'\"$)".contains(byte);
    before.iter().rfind(|byte| **byte != b'\\').is_some_and(can_join)
        && next.trim_ascii_start().first().is_some_and(can_join)
}

/// Returns true when an escape with these digits is a letter, or stands where it hides that a word begins.
fn is_telling_code(code: &[u8], digits: usize) -> bool {
    let Some((code, next)) = code.split_at_checked(digits) else { return true };
    let code = std::str::from_utf8(code).ok().and_then(|code| u32::from_str_radix(code, 16).ok());
    let is_letter = |code| char::from_u32(code).is_some_and(|found| found.is_ascii_alphanumeric() || found == '.');
    code.is_none_or(is_letter) || next.first().is_some_and(|next| b"mMrR".contains(next))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_seen_in_every_form_that_yaml_has() {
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
            assert!(!is_foreign(text.as_bytes()), "{text:?}");
        }
    }

    #[test]
    fn a_word_is_seen_across_the_border_of_two_parts() {
        for word in ["/mqbroker", "brokerClusterName", "\\x6d"] {
            for before in PART - LONGEST_WORD..=PART + 1 {
                let text = "a".repeat(before) + word + &"a".repeat(9);
                assert!(!is_foreign(text.as_bytes()), "{word} at {before}");
            }
        }
        assert!(is_foreign(("a".repeat(PART - 1) + "\\\"" + &"a".repeat(PART)).as_bytes()));
    }

    #[test]
    fn other_texts_are_foreign() {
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
            "binaryData: {a: bXFicm9rZXI=}",
            "pattern: \"^(\\\\.[0-9]+)$\"",
            "json: '{\"a\": \"\\u003cb\\u003e\"}'",
            "run: |\n  curl \\\n    --silent $(cat a)\n",
            "long: \"a line\\\n  \\ that goes on\"",
        ] {
            assert!(is_foreign(text.as_bytes()), "{text:?}");
        }
        assert!(is_foreign(&[0xff, 0xfe, b'a']));
    }
}
