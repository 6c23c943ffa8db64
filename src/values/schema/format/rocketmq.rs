//! String formats for RocketMQ names and settings, JVM options, durations and paths.

use super::{Format, FormatError, has_no_control_chars, is_dns_name, is_number, require};
use crate::k8s::PortRange;

/// A RocketMQ version.
pub(crate) const VERSION: Format = Format {
    expected: "a `MAJOR.MINOR.PATCH` version",
    help: "use the full version, such as `4.9.7`; to select an image, set `image.repository` and `image.tag`",
    pattern: Some("^[0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4}$"),
    check: check_version,
};

/// The name of a RocketMQ cluster or broker. RocketMQ creates a topic with this name.
pub(crate) const BROKER_NAME: Format = Format {
    expected: "a valid RocketMQ name",
    help: "use at most 127 letters, digits, `-` and `_`, and do not start with `-`: RocketMQ creates a topic with \
         this name",
    pattern: Some("^[A-Za-z0-9_][A-Za-z0-9_-]{0,126}$"),
    check: |text| require((1..=127).contains(&text.len()) && text.bytes().all(is_name_char) && !text.starts_with('-')),
};

/// The name of an ACL user.
pub(crate) const USER_NAME: Format = Format {
    expected: "a valid ACL user name",
    help: "use at most 64 letters, digits, `-`, `_` and `.`",
    pattern: Some("^[A-Za-z0-9_.-]{1,64}$"),
    check: |text| {
        require((1..=64).contains(&text.len()) && text.bytes().all(|byte| is_name_char(byte) || byte == b'.'))
    },
};

/// The resource of an ACL rule: a topic, a consumer group, a prefix of these that ends with `*`, or `*`.
pub(crate) const RESOURCE: Format = Format {
    expected: "a valid RocketMQ name or `*`",
    help: "use letters, digits, `-` and `_`, such as `orders`; `*` may only come last, as in `pay*`",
    pattern: Some("^[A-Za-z0-9_-]*[*]?$"),
    check: |text| require(text.len() <= 127 && text.strip_suffix('*').unwrap_or(text).bytes().all(is_name_char)),
};

/// The topic of an ACL rule, which can also be a dead-letter topic.
pub(crate) const TOPIC_RESOURCE: Format = Format {
    help: "use letters, digits, `-` and `_`, such as `orders` or `%DLQ%billing`; `*` may only come last, as in `pay*`",
    pattern: Some("^([A-Za-z0-9_-]*[*]?|%DLQ%([A-Za-z0-9_-]+[*]?|[*]))$"),
    check: |text| match text.strip_prefix(DEAD_LETTER_PREFIX) {
        Some(group) => require(text.len() <= 127 && !group.is_empty() && RESOURCE.accepts(group)),
        None => (RESOURCE.check)(text),
    },
    ..RESOURCE
};

/// The start of the name of a consumer group's dead-letter topic.
pub(crate) const DEAD_LETTER_PREFIX: &str = "%DLQ%";

/// The name of a rebuild, which becomes part of a directory's name.
pub(crate) const REBUILD_ID: Format = Format {
    expected: "a valid name for a rebuild",
    help: "use at most 64 letters, digits, `-`, `_` and `.`, such as `incident-42`",
    ..USER_NAME
};

/// A topic that applications may use.
pub(crate) const TOPIC: Format = Format {
    expected: "a valid topic name",
    help: "use at most 127 letters, digits, `-` and `_`, such as `orders`; system topic names are reserved",
    pattern: Some("^[A-Za-z0-9_-]{1,127}$"),
    check: |text| match text {
        "RMQ_SYS_TRACE_TOPIC" => Err(FormatError::Because(
            "remove the topic, and set `broker.config.traceTopicEnable: true`: the brokers then create it",
        )),
        _ => require((1..=127).contains(&text.len()) && text.bytes().all(is_name_char) && !is_system_topic(text)),
    },
};

/// The name of a consumer group.
pub(crate) const CONSUMER_GROUP: Format = Format {
    expected: "a valid consumer group name",
    help: "use at most 120 letters, digits, `-` and `_`, such as `order-workers`",
    pattern: Some("^[A-Za-z0-9_-]{1,120}$"),
    check: |text| require((1..=120).contains(&text.len()) && text.bytes().all(is_name_char)),
};

/// The name of a consumer group, or a prefix that ends with `*`.
pub(crate) const GROUP_PATTERN: Format = Format {
    expected: "a consumer group name or prefix",
    help: "use at most 120 letters, digits, `-` and `_`; `*` may only come last, as in `anonymous_*`",
    pattern: Some("^([A-Za-z0-9_-]{1,120}[*]?|[*])$"),
    check: |text| require(text == "*" || CONSUMER_GROUP.accepts(text.strip_suffix('*').unwrap_or(text))),
};

/// The key of an entry that has no name of its own.
pub(crate) const ENTRY_NAME: Format = Format { expected: "a name", ..USER_NAME };

/// Returns true for RocketMQ's reserved system topics, which brokers do not let users create.
fn is_system_topic(topic: &str) -> bool {
    const NAMES: [&str; 7] = [
        "TBW102",
        "BenchmarkTest",
        "SCHEDULE_TOPIC_XXXX",
        "TRANS_CHECK_MAX_TIME_TOPIC",
        "SELF_TEST_TOPIC",
        "OFFSET_MOVED_EVENT",
        "CHECKPOINT_TOPIC",
    ];
    NAMES.contains(&topic) || ["rmq_sys_", "RMQ_SYS_"].iter().any(|start| topic.starts_with(start))
}

/// A path in a container or on a node.
pub(crate) const ABSOLUTE_PATH: Format = Format {
    expected: "an absolute path",
    help: "use a path that starts with `/` and contains no `..` or `:`, such as `/var/lib/rocketmq`",
    pattern: Some("^/"),
    check: |text| require(is_absolute_path(text)),
};

/// A directory inside a volume.
pub(crate) const RELATIVE_PATH: Format = Format {
    expected: "a relative path",
    help: "use a path without a leading `/`, `..` or `:`, such as `broker/store`",
    pattern: Some("^[^/]"),
    check: |text| require(!text.starts_with('/') && is_absolute_path(&format!("/{text}"))),
};

/// A key in a properties file.
pub(crate) const CONFIG_KEY: Format = Format {
    expected: "a config key",
    help: "use a RocketMQ config key, such as `flushDiskType`: only letters, digits, `.`, `_` and `-` are allowed",
    pattern: Some("^[A-Za-z][A-Za-z0-9_.-]*$"),
    check: |text| require(is_config_key(text)),
};

/// A value in a properties file. Surrounding whitespace is rejected: RocketMQ keeps it, which breaks numbers and names.
pub(crate) const CONFIG_VALUE: Format = Format {
    expected: "a single-line config value",
    help: "put the value on one line, without leading or trailing whitespace",
    pattern: None,
    check: |text| require(has_no_control_chars(text) && text.trim() == text),
};

/// The index of a broker group.
pub(crate) const GROUP_INDEX: Format = Format {
    expected: "a broker group index",
    help: "use the zero-based group index as the key: `\"0\": {brokerName: broker-a}`",
    pattern: Some("^(0|[1-9][0-9]{0,3})$"),
    check: |text| require(is_group_index(text)),
};

/// A single JVM option.
pub(crate) const JVM_OPTION: Format = Format {
    expected: "a single JVM option",
    help: "use one list item per option, starting with `-`, such as `-XX:+UseG1GC`",
    pattern: Some("^-\\S"),
    check: check_jvm_option,
};

/// Validates one JVM option. Heap and direct memory options are rejected, because they would bypass the check against
/// the container's memory limit.
fn check_jvm_option(text: &str) -> Result<(), FormatError> {
    if ["-Xms", "-Xmx"].iter().any(|option| text.starts_with(option)) {
        return Err(FormatError::Because("set `heap` instead, which `rmq` checks against the memory limit"));
    }
    if text.starts_with("-XX:MaxDirectMemorySize") {
        return Err(FormatError::Because(
            "set `broker.jvm.direct` instead, which `rmq` checks against the memory limit",
        ));
    }
    let first_word = text.split(char::is_whitespace).next().unwrap_or_default();
    let has_space = first_word != text;
    let is_bare_long_option = first_word.starts_with("--") && !first_word.contains('=');
    if has_space && is_bare_long_option {
        return Err(FormatError::Because(
            "replace the space with `=`, as in `--add-opens=java.base/java.nio=ALL-UNNAMED`",
        ));
    }
    let is_single_option = !has_space || option_allows_spaces(first_word);
    let has_dash_and_name = text.starts_with('-') && text.len() > 1;
    let is_trimmed = text.trim() == text;
    require(is_single_option && has_dash_and_name && is_trimmed && has_no_control_chars(text))
}

/// Returns true if the JVM option takes a string value. Only such options may contain spaces: a space in another option
/// stops the JVM from starting.
fn option_allows_spaces(first_word: &str) -> bool {
    let Some(xx_option) = first_word.strip_prefix("-XX:") else {
        // System properties (`-D`) and options with a value, such as `-Xlog:gc`, take strings.
        return first_word.starts_with("-D") || first_word.contains([':', '=']);
    };
    // An `-XX:NAME=VALUE` option takes a string unless its value is a number or a size, such as `512m`.
    let Some((_name, value)) = xx_option.split_once('=') else { return false };
    let without_size_suffix = value.trim_end_matches(['k', 'K', 'm', 'M', 'g', 'G', 't', 'T']);
    let is_numeric = without_size_suffix.parse::<f64>().is_ok();
    !is_numeric
}

/// Returns true if the string contains a second option, which the JVM would read as part of the first.
pub(crate) fn contains_second_option(text: &str) -> bool {
    text.starts_with('-') && [" -D", " -X", " --"].iter().any(|start| text.contains(start))
}

/// A Raft peer in DLedger's notation.
pub(crate) const PEER: Format = Format {
    expected: "a Raft peer",
    help: "use `ID-HOST:PORT`, where ID is a letter followed by a number, such as `n0-broker-0.example.svc:40911`",
    pattern: Some("^[a-z][0-9]{1,4}-[a-z0-9.-]+:[0-9]{1,5}$"),
    check: |text| require(is_dledger_peer(text)),
};

/// A Prometheus duration with a single unit.
pub(crate) const DURATION: Format = Format {
    expected: "a duration",
    help: "use an integer followed by `s`, `m` or `h`, such as `30s` or `10m`",
    pattern: Some("^[1-9][0-9]{0,4}[smh]$"),
    check: |text| require(seconds(text).is_some()),
};

/// A Prometheus scrape interval. It must be well below five minutes, because Prometheus treats a series as stale after
/// five minutes without a sample.
pub(crate) const INTERVAL: Format = Format {
    expected: "a duration of at most two minutes",
    help: "use an integer followed by `s`, such as `30s`",
    pattern: Some("^[1-9][0-9]{0,2}[sm]$"),
    check: |text| require(seconds(text).is_some_and(|seconds| seconds <= 120)),
};

/// Converts a [`DURATION`], such as `10m`, to seconds. Returns `None` if the text is not a valid duration.
pub(crate) fn seconds(text: &str) -> Option<u32> {
    let unit_start = text.len().checked_sub(1)?;
    let (number, unit) = text.split_at_checked(unit_start)?;
    let unit_seconds = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3600,
        _ => return None,
    };
    let count: u32 = number.parse().ok()?;
    let max_digits = 5;
    (is_number(number, max_digits) && !number.starts_with('0')).then(|| count * unit_seconds)
}

/// A port range, such as `30000-32767`.
pub(crate) const PORT_RANGE: Format = Format {
    expected: "a port range",
    help: "use `MIN-MAX`, such as `30000-32767`",
    pattern: Some("^[0-9]{1,5}-[0-9]{1,5}$"),
    check: |text| require(PortRange::parse(text).is_some()),
};

/// Validates `MAJOR.MINOR.PATCH`: three numbers of at most four digits each.
fn check_version(text: &str) -> Result<(), FormatError> {
    if text.split('.').count() == 3 && text.split('.').all(|part| is_number(part, 4)) {
        return Ok(());
    }
    if text.strip_prefix('v').is_some_and(|rest| check_version(rest).is_ok()) {
        return Err(FormatError::Because("remove the leading `v`"));
    }
    Err(FormatError::Plain)
}

/// Returns true for an ASCII letter, a digit, `-` or `_`.
pub(super) fn is_name_char(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_')
}

pub(super) fn is_port(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit()) && text.parse::<u16>().is_ok_and(|port| port > 0)
}

/// Returns true for an absolute path of at most 4,096 bytes without `..`, `:`, backslashes, control characters or
/// surrounding whitespace.
fn is_absolute_path(text: &str) -> bool {
    let is_well_formed =
        has_no_control_chars(text) && !text.contains([':', '\\']) && text.trim() == text && text.len() <= 4096;
    is_well_formed && text.starts_with('/') && !text.split('/').any(|part| part == "..")
}

/// Returns true for a letter followed by letters, digits, `-`, `_` and `.`, with at most 128 characters in total.
fn is_config_key(text: &str) -> bool {
    let is_valid = text.starts_with(|c: char| c.is_ascii_alphabetic()) && text.len() <= 128;
    is_valid && text.bytes().all(|byte| is_name_char(byte) || byte == b'.')
}

/// Returns true for a number from 0 to 9999 without leading zeros.
fn is_group_index(text: &str) -> bool {
    is_number(text, 4) && (text == "0" || !text.starts_with('0'))
}

/// Returns true for `ID-HOST:PORT`, where the ID is a lower-case letter and a number, such as `n0`.
fn is_dledger_peer(text: &str) -> bool {
    let Some((id, address)) = text.split_once('-') else { return false };
    let Some((host, port)) = address.split_once(':') else { return false };
    let number = id.strip_prefix(|c: char| c.is_ascii_lowercase()).unwrap_or_default();
    // The number in a peer ID has the same syntax as a broker group index.
    is_group_index(number) && is_dns_name(host) && is_port(port)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_accept_only_valid_names_and_settings() {
        for (format, text, want) in [
            (&VERSION, "4.9.7", true),
            (&VERSION, "5.5.0", true),
            (&VERSION, "v4.9.7", false),
            (&VERSION, "4.9", false),
            (&VERSION, "4.9.x", false),
            (&VERSION, "latest", false),
            (&BROKER_NAME, "DefaultCluster", true),
            (&BROKER_NAME, "a b", false),
            (&BROKER_NAME, "-x", false),
            (&BROKER_NAME, "集群", false),
            (&USER_NAME, "orders.eu-1", true),
            (&USER_NAME, "a b", false),
            (&TOPIC, "orders_eu-1", true),
            (&TOPIC, "orders.eu", false),
            (&TOPIC, "SELF_TEST_TOPIC", false),
            (&TOPIC, "rmq_sys_orders", false),
            (&CONSUMER_GROUP, "order-workers", true),
            (&CONSUMER_GROUP, "%RETRY%order-workers", false),
            (&RESOURCE, "orders", true),
            (&RESOURCE, "orders-*", true),
            (&RESOURCE, "*", true),
            (&RESOURCE, "o*s", false),
            (&RESOURCE, "%DLQ%billing", false),
            (&TOPIC_RESOURCE, "%DLQ%billing", true),
            (&TOPIC_RESOURCE, "%DLQ%*", true),
            (&TOPIC_RESOURCE, "%DLQ%", false),
            (&TOPIC_RESOURCE, "%DLQ%%DLQ%a", false),
            (&TOPIC_RESOURCE, "%RETRY%billing", false),
            (&CONFIG_KEY, "flushDiskType", true),
            (&CONFIG_KEY, "a b", false),
            (&CONFIG_KEY, "a=b", false),
            (&CONFIG_VALUE, "ASYNC_FLUSH", true),
            (&CONFIG_VALUE, "", true),
            (&CONFIG_VALUE, " x", false),
            (&CONFIG_VALUE, "a\nb", false),
            (&CONFIG_VALUE, "a\\b", true),
            (&GROUP_INDEX, "0", true),
            (&GROUP_INDEX, "12", true),
            (&GROUP_INDEX, "01", false),
            (&GROUP_INDEX, "a", false),
            (&JVM_OPTION, "-Xss1m", true),
            (&JVM_OPTION, "Xss1m", false),
            (&JVM_OPTION, "-", false),
            (&PEER, "n0-broker-0.broker.mq.svc:40911", true),
            (&PEER, "n0-10.0.0.1:40911", true),
            (&PEER, "broker-0:40911", false),
            (&PEER, "n0-broker", false),
            (&PORT_RANGE, "30000-32767", true),
            (&PORT_RANGE, "32767-30000", false),
            (&PORT_RANGE, "0-10", false),
            (&PORT_RANGE, "30000", false),
            (&PORT_RANGE, "30000-70000", false),
            (&DURATION, "10m", true),
            (&DURATION, "99999h", true),
            (&DURATION, "0s", false),
            (&DURATION, "10", false),
            (&DURATION, "1h30m", false),
            (&DURATION, "三m", false),
            (&INTERVAL, "2m", true),
            (&INTERVAL, "121s", false),
        ] {
            assert_eq!(format.accepts(text), want, "{} {text}", format.expected);
        }
    }

    #[test]
    fn jvm_option_allows_spaces_only_in_string_values() {
        for (text, want) in [
            ("-Xss1m -XX:+UseG1GC", false),
            ("-XX:+UseG1GC -Xss1m", false),
            ("-XX:MaxGCPauseMillis=200 -Xss1m", false),
            ("--add-opens java.base/java.nio=ALL-UNNAMED", false),
            ("-Dtitle=our brokers", true),
            ("-XX:OnOutOfMemoryError=kill -9 %p", true),
            ("-Xlog:gc*:file=/home/rocketmq/logs/a b.log", true),
        ] {
            assert_eq!(JVM_OPTION.accepts(text), want, "{text}");
        }
    }

    #[test]
    fn absolute_path_rejects_relative_and_parent_paths() {
        for (format, text, want) in [
            (&ABSOLUTE_PATH, "/var/lib/rocketmq", true),
            (&ABSOLUTE_PATH, "/", true),
            (&ABSOLUTE_PATH, "var/lib", false),
            (&ABSOLUTE_PATH, "/a/../b", false),
            (&ABSOLUTE_PATH, "C:\\data", false),
        ] {
            assert_eq!(format.accepts(text), want, "{} {text}", format.expected);
        }
    }
}
