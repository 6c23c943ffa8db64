//! String formats that the Kubernetes API server requires.

use super::{Format, FormatError, has_alphanumeric_ends, is_dns_label, is_dns_name, require};
use crate::k8s::Quantity;

/// Any single-line or multi-line string.
pub(crate) const TEXT: Format = Format {
    expected: "text without control characters",
    help: "remove all control characters except newlines and tabs",
    pattern: None,
    check: |text| require(!text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t'))),
};

/// The name of an object.
pub(crate) const NAME: Format = Format {
    expected: "a valid Kubernetes name",
    help: "use at most 253 lower-case letters, digits, `-` and `.`; start and end with a letter or digit",
    pattern: Some("^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"),
    check: |text| require(is_dns_name(text)),
};

/// The name of a StorageClass, or `-` for none.
pub(crate) const STORAGE_CLASS: Format = Format {
    pattern: Some("^(-|[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?)$"),
    check: |text| require(text == "-" || is_dns_name(text)),
    ..NAME
};

/// An access mode of a PVC that allows writing.
pub(crate) const ACCESS_MODE: Format = Format {
    expected: "a writable access mode",
    help: "use `ReadWriteOnce`, `ReadWriteOncePod` or `ReadWriteMany`",
    pattern: Some("^ReadWrite(Once|OncePod|Many)$"),
    check: |text| require(matches!(text, "ReadWriteOnce" | "ReadWriteOncePod" | "ReadWriteMany")),
};

/// The name of a namespace, or `*`.
pub(crate) const NAMESPACE_OR_ALL: Format = Format {
    expected: "a namespace name or `*`",
    help: "use one name of at most 63 lower-case letters, digits and `-`; select several namespaces with \
           `namespaceLabels`",
    pattern: Some("^([*]|[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)$"),
    check: |text| require(text == "*" || is_dns_label(text)),
};

/// The name of a namespace.
pub(crate) const NAMESPACE: Format = Format {
    expected: "a namespace name",
    help: "use at most 63 lower-case letters, digits and `-`",
    pattern: Some("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"),
    check: |text| require(is_dns_label(text)),
};

/// The name of a Pod.
pub(crate) const POD_NAME: Format = Format {
    expected: "a Pod name",
    help: "use the name that `kubectl get pods` prints, such as `rocketmq-broker-2`",
    ..NAME
};

/// The name of an existing Secret.
pub(crate) const SECRET_NAME: Format = Format {
    expected: "a valid Secret name",
    help: "use the name of a Secret in the release namespace, not its content",
    ..NAME
};

/// A label key in a selector, such as `nodeSelector`. Reserved prefixes are allowed here.
pub(crate) const LABEL_KEY: Format = Format {
    expected: "a label key",
    help: "use `name` or `domain/name`, where `name` has at most 63 letters, digits, `-`, `_` and `.`",
    pattern: Some("^([a-z0-9][a-z0-9.-]*/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$"),
    check: |text| require(is_qualified_name(text)),
};

/// The key of a user-defined label that `rmq` adds to objects.
pub(crate) const USER_LABEL_KEY: Format = Format { check: check_user_label_key, ..LABEL_KEY };

/// The key of a label for every object and Pod.
pub(crate) const COMMON_LABEL_KEY: Format = Format { check: check_common_label_key, ..LABEL_KEY };

/// The key of an annotation.
pub(crate) const ANNOTATION_KEY: Format = Format { expected: "an annotation key", ..LABEL_KEY };

/// The value of a label.
pub(crate) const LABEL_VALUE: Format = Format {
    expected: "a label value",
    help: "use at most 63 letters, digits, `-`, `_` and `.`; start and end with a letter or digit",
    pattern: Some("^([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?$"),
    check: |text| require(text.is_empty() || is_label_name(text)),
};

/// The name of a container resource, such as `cpu`.
pub(crate) const RESOURCE_NAME: Format = Format {
    expected: "a resource name",
    help: "use `cpu`, `memory`, `ephemeral-storage`, `hugepages-SIZE`, or an extended resource such as `vendor.com/nic`",
    pattern: LABEL_KEY.pattern,
    check: check_resource_name,
};

/// A non-negative quantity.
pub(crate) const QUANTITY: Format = Format {
    expected: "a quantity",
    help: "use a number with an optional suffix: `m`, `k`, `M`, `G`, `T`, `Ki`, `Mi`, `Gi`, `Ti`",
    pattern: Some("^\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"),
    check: check_quantity,
};

/// A size in bytes of at least 1Mi. A smaller value almost certainly lacks its suffix.
pub(crate) const SIZE: Format = Format {
    expected: "a size of at least 1Mi",
    help: "use a number with a unit suffix, such as `512Mi` or `20Gi`",
    pattern: QUANTITY.pattern,
    check: check_size,
};

/// The size of a message body.
pub(crate) const MESSAGE_SIZE: Format = Format {
    expected: "a size from 1 byte to 1Gi",
    help: "use a number of bytes, optionally with a unit suffix: `512`, `1Ki` or `2Mi`",
    pattern: QUANTITY.pattern,
    check: check_message_size,
};

/// Validates a message size: a Kubernetes quantity from 1 byte to 1Gi.
fn check_message_size(text: &str) -> Result<(), FormatError> {
    if text.ends_with(['B', 'b', 'K']) {
        return Err(FormatError::Because("use the suffix `Ki` or `Mi`, such as `1Ki`; a bare number means bytes"));
    }
    check_quantity(text)?;
    // The suffix `m` means thousandths, and is a typo for `M` here.
    if text.ends_with('m') {
        return Err(FormatError::Plain);
    }
    let Some(size) = Quantity::parse(text) else { return Err(FormatError::Plain) };
    let is_at_least_one_byte = size.milli() >= 1000;
    let is_at_most_one_gibibyte = size.units() <= 1 << 30;
    require(is_at_least_one_byte && is_at_most_one_gibibyte)
}

fn check_quantity(text: &str) -> Result<(), FormatError> {
    if Quantity::parse(text).is_some() {
        return Ok(());
    }
    let help = if text.starts_with('-') {
        "use a non-negative quantity"
    } else if text.ends_with(['b', 'B']) {
        "remove the `B`: Kubernetes uses `Gi` for 1024^3 bytes and `G` for 1000^3 bytes"
    } else if text.contains(char::is_whitespace) {
        "remove the space between the number and the suffix"
    } else if has_known_suffix_ignoring_case(text) {
        "suffixes are case-sensitive: use `Ki`, `Mi`, `Gi`, `Ti`, `k` or `m`"
    } else {
        return Err(FormatError::Plain);
    };
    Err(FormatError::Because(help))
}

/// Returns true if the suffix of an invalid quantity matches a known suffix when case is ignored, as in `2gi`.
fn has_known_suffix_ignoring_case(text: &str) -> bool {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let suffix = text.get(number.len()..).unwrap_or_default().to_ascii_lowercase();
    // `M` and `m` are omitted because both are valid, so their case is never the fault.
    // `E` is omitted too: a trailing `e` may instead be an incomplete exponent, as in `2e3`.
    let valid_suffixes = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei", "k", "G", "T", "P"];
    valid_suffixes.iter().any(|valid| valid.to_ascii_lowercase() == suffix)
}

/// Validates a Kubernetes quantity of at least 1Mi (2^20 bytes).
fn check_size(text: &str) -> Result<(), FormatError> {
    check_quantity(text)?;
    let quantity = Quantity::parse(text);
    if text.ends_with('m') {
        return Err(FormatError::Because("use `M` or `Mi`: the suffix `m` means a thousandth of a byte"));
    }
    if quantity.is_some_and(|quantity| quantity.units() >= 1 << 20) {
        return Ok(());
    }
    let lacks_suffix = text.bytes().all(|byte| byte.is_ascii_digit());
    let missing_suffix = FormatError::Because("add a suffix, such as `Mi` or `Gi`: a bare number means bytes");
    Err(if lacks_suffix { missing_suffix } else { FormatError::Plain })
}

fn check_user_label_key(text: &str) -> Result<(), FormatError> {
    let is_reserved = ["app.kubernetes.io/", "rmq.dev/"].iter().any(|prefix| text.starts_with(prefix));
    if is_reserved {
        return Err(FormatError::Because(
            "remove the label: `rmq` reserves the prefixes `app.kubernetes.io/` and `rmq.dev/` for its own labels and \
             selectors",
        ));
    }
    require(is_qualified_name(text))
}

fn check_common_label_key(text: &str) -> Result<(), FormatError> {
    let is_ours = matches!(
        text.strip_prefix("app.kubernetes.io/"),
        Some("name" | "instance" | "component" | "managed-by" | "version")
    );
    let prefixes = ["rmq.dev/", "statefulset.kubernetes.io/", "apps.kubernetes.io/", "batch.kubernetes.io/"];
    if is_ours
        || prefixes.iter().any(|prefix| text.starts_with(prefix))
        || ["pod-template-hash", "controller-revision-hash", "controller-uid", "job-name"].contains(&text)
    {
        return Err(FormatError::Because("remove the label: `rmq` or Kubernetes sets it"));
    }
    require(is_qualified_name(text))
}

fn check_resource_name(text: &str) -> Result<(), FormatError> {
    let is_native = matches!(text, "cpu" | "memory" | "ephemeral-storage") || text.starts_with("hugepages-");
    require((is_native || text.contains('/')) && is_qualified_name(text))
}

fn is_qualified_name(text: &str) -> bool {
    match text.split_once('/') {
        Some((domain, name)) => is_dns_name(domain) && is_label_name(name),
        None => is_label_name(text),
    }
}

fn is_label_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
    text.len() <= 63 && text.bytes().all(is_allowed) && has_alphanumeric_ends(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_accept_only_valid_names_labels_and_quantities() {
        // One character more than Kubernetes allows in a DNS label, label name or label value.
        let too_long = "a".repeat(64);
        for (format, text, want) in [
            (&NAME, "fast-ssd", true),
            (&NAME, "a.b", true),
            (&NAME, "Fast", false),
            (&NAME, "", false),
            (&NAME, &too_long, false),
            (&LABEL_KEY, "kubernetes.io/hostname", true),
            (&LABEL_KEY, "team", true),
            (&LABEL_KEY, "a/b/c", false),
            (&LABEL_KEY, "/b", false),
            (&LABEL_KEY, &too_long, false),
            (&USER_LABEL_KEY, "team", true),
            (&USER_LABEL_KEY, "app.kubernetes.io/name", false),
            (&USER_LABEL_KEY, "rmq.dev/group", false),
            (&LABEL_VALUE, "", true),
            (&LABEL_VALUE, "v1.2_x-y", true),
            (&LABEL_VALUE, "a b", false),
            (&LABEL_VALUE, &too_long, false),
            (&RESOURCE_NAME, "cpu", true),
            (&RESOURCE_NAME, "hugepages-2Mi", true),
            (&RESOURCE_NAME, "nvidia.com/gpu", true),
            (&RESOURCE_NAME, "ram", false),
            (&QUANTITY, "0", true),
            (&QUANTITY, "500m", true),
            (&QUANTITY, "2GB", false),
            (&SIZE, "20Gi", true),
            (&SIZE, "0", false),
            (&SIZE, "512", false),
            (&SIZE, "1048576", true),
            (&SIZE, "512Ki", false),
            (&SIZE, "512m", false),
            (&SIZE, "20gi", false),
        ] {
            assert_eq!(format.accepts(text), want, "{} {text}", format.expected);
        }
    }

    #[test]
    fn wrong_suffixes_get_specific_help() {
        for (text, expected) in
            [("2GB", "remove the `B`"), ("2gi", "case-sensitive"), ("2 Gi", "remove the space"), ("-1", "non-negative")]
        {
            let Err(FormatError::Because(help)) = check_quantity(text) else { panic!("{text}") };
            assert!(help.contains(expected), "{text}: {help}");
        }
    }
}
