//! Image references and their components, following the grammar of container runtimes.

use std::net::Ipv6Addr;

use super::rocketmq::{is_name_char, is_port};
use super::{Format, FormatError, has_alphanumeric_ends, is_dns_name, require};

/// An image reference.
pub(crate) const IMAGE: Format = Format {
    expected: "an image reference",
    help: "use `repository:tag` or `repository@sha256:digest`, with a lower-case repository",
    pattern: Some("^[a-zA-Z0-9\\[][^\\s]*$"),
    check: |text| require(parse_unambiguous(text).is_some()),
};

/// A registry host with an optional path. A trailing slash is ignored.
pub(crate) const REGISTRY: Format = Format {
    expected: "an image registry host",
    help: "use `host`, `host:port` or `host/path`, such as `registry.example:5000`",
    pattern: Some("^[a-zA-Z0-9\\[][a-zA-Z0-9.:/_\\]-]*$"),
    check: check_registry,
};

/// The name of an image without registry and tag.
pub(crate) const REPOSITORY: Format = Format {
    expected: "an image repository",
    help: "use a lower-case name such as `apache/rocketmq`; set the tag in `image.tag`",
    pattern: Some("^[a-zA-Z0-9\\[][a-zA-Z0-9.:/_\\]-]*$"),
    check: |text| {
        require(parse_unambiguous(text).is_some_and(|reference| reference.tag.is_none() && reference.digest.is_none()))
    },
};

/// The tag of an image, or a digest.
pub(crate) const TAG: Format = Format {
    expected: "an image tag or digest",
    help: "use a tag (at most 128 letters, digits, `_`, `.` and `-`), a digest (`sha256:` and 64 hex digits), or both \
         joined by `@`",
    pattern: Some("^([A-Za-z0-9_][A-Za-z0-9_.-]{0,127}|([A-Za-z0-9_][A-Za-z0-9_.-]{0,127}@)?sha256:[a-f0-9]{64})$"),
    check: |text| require(is_tag(text) || is_sha256(text) || is_tag_with_digest(text)),
};

/// The components of an image reference, without normalization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reference<'a> {
    /// The registry host and port. `None` means Docker Hub.
    pub(crate) registry: Option<&'a str>,
    /// The path in the registry.
    pub(crate) path: &'a str,
    /// The tag.
    pub(crate) tag: Option<&'a str>,
    /// The digest, including the algorithm prefix.
    pub(crate) digest: Option<&'a str>,
}

impl<'a> Reference<'a> {
    /// Parses a reference. Returns `None` if container runtimes would reject it.
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        let (name_and_tag, digest) = match text.split_once('@') {
            Some((name_and_tag, digest)) => (name_and_tag, Some(digest)),
            None => (text, None),
        };
        // A colon before a slash belongs to the registry's port, not to a tag.
        let (name, tag) = match name_and_tag.rsplit_once(':') {
            Some((name, tag)) if !tag.contains('/') => (name, Some(tag)),
            _ => (name_and_tag, None),
        };
        let has_uppercase = |component: &str| component.bytes().any(|byte| byte.is_ascii_uppercase());
        // A repository path must be lower-case, so a first component with upper-case letters can only be a host.
        let (registry, path) = match name.split_once('/') {
            Some((first, rest)) if is_registry_host(first) || has_uppercase(first) => (Some(first), rest),
            _ => (None, name),
        };
        // Docker interprets 64 hexadecimal digits as the ID of a local image.
        let is_image_id = text.len() == 64 && text.bytes().all(is_lowercase_hex);
        let is_valid = registry.is_none_or(is_host_and_port)
            && is_repository_path(path)
            && tag.is_none_or(is_tag)
            && digest.is_none_or(is_digest)
            && !is_image_id;
        is_valid.then_some(Self { registry, path, tag, digest })
    }

    /// Returns the normalized repository name: `nginx` becomes `docker.io/library/nginx`.
    pub(crate) fn repository(&self) -> String {
        match self.registry {
            Some(registry) if registry != "docker.io" => format!("{registry}/{}", self.path),
            _ if self.path.contains('/') => format!("docker.io/{}", self.path),
            _ => format!("docker.io/library/{}", self.path),
        }
    }
}

/// Returns true if the first path component of an image name is a registry host, not a Docker Hub user name.
fn is_registry_host(component: &str) -> bool {
    component.contains(['.', ':']) || component == "localhost"
}

/// Parses a reference, and rejects it if its registry looks like a Docker Hub user name. For example, container
/// runtimes would pull `Apache/rocketmq` from a host named `Apache`.
fn parse_unambiguous(text: &str) -> Option<Reference<'_>> {
    Reference::parse(text).filter(|reference| reference.registry.is_none_or(is_registry_host))
}

/// Validates a registry of the form `HOST[:PORT][/PATH]`. Common mistakes get specific help.
fn check_registry(text: &str) -> Result<(), FormatError> {
    if text.contains("://") {
        return Err(FormatError::Because(
            "remove the scheme: use `registry.example:5000`, not `https://registry.example:5000`",
        ));
    }
    if text.contains('@') {
        return Err(FormatError::Because(
            "remove the credentials: log in with the tool that copies the images, and use an image pull Secret for \
             Pods",
        ));
    }
    let (host, path) = text.split_once('/').unwrap_or((text, ""));
    let is_valid_path = path.is_empty() || is_repository_path(path.strip_suffix('/').unwrap_or(path));
    require(is_host_and_port(host) && is_valid_path)?;
    if is_registry_host(host) {
        return Ok(());
    }
    Err(FormatError::Because(
        "include a domain or port, such as `registry.example:5000`: a bare name is treated as a Docker Hub user",
    ))
}

/// Returns true for a DNS name or a bracketed IPv6 address, with an optional `:PORT`.
fn is_host_and_port(text: &str) -> bool {
    if let Some(after_bracket) = text.strip_prefix('[')
        && let Some((address, port_suffix)) = after_bracket.split_once(']')
        && address.parse::<Ipv6Addr>().is_ok()
    {
        return port_suffix.is_empty() || port_suffix.strip_prefix(':').is_some_and(is_port);
    }
    let (host, port) = match text.split_once(':') {
        Some((host, port)) => (host, Some(port)),
        None => (text, None),
    };
    is_dns_name(&host.to_ascii_lowercase()) && port.is_none_or(is_port)
}

fn is_repository_path(text: &str) -> bool {
    text.len() <= 255 && text.split('/').all(is_path_component)
}

/// Returns true for one component of a repository path: groups of lower-case letters and digits. Between two groups,
/// the separator is `.`, `_`, `__` or one or more `-`.
fn is_path_component(text: &str) -> bool {
    let is_letter_or_digit = |ch: char| ch.is_ascii_lowercase() || ch.is_ascii_digit();
    let mut separators = text.split(is_letter_or_digit).filter(|separator| !separator.is_empty());
    has_alphanumeric_ends(text)
        && separators.all(|separator| matches!(separator, "." | "_" | "__") || separator.bytes().all(|ch| ch == b'-'))
}

/// Returns true for an image tag: 1 to 128 letters, digits, `_`, `.` and `-`, not starting with `.` or `-`.
fn is_tag(text: &str) -> bool {
    let is_allowed = |byte: u8| is_name_char(byte) || byte == b'.';
    (1..=128).contains(&text.len()) && text.bytes().all(is_allowed) && !text.starts_with(['.', '-'])
}

fn is_tag_with_digest(text: &str) -> bool {
    text.split_once('@').is_some_and(|(tag, digest)| is_tag(tag) && is_sha256(digest))
}

fn is_sha256(text: &str) -> bool {
    text.starts_with("sha256:") && is_digest(text)
}

/// Returns true for `ALGORITHM:HEX` with the number of lower-case hexadecimal digits that the algorithm produces.
fn is_digest(text: &str) -> bool {
    let hex_length = |algorithm| match algorithm {
        "sha256" => Some(64),
        "sha384" => Some(96),
        "sha512" => Some(128),
        _ => None,
    };
    let Some((algorithm, hex)) = text.split_once(':') else { return false };
    hex_length(algorithm) == Some(hex.len()) && hex.bytes().all(is_lowercase_hex)
}

fn is_lowercase_hex(byte: u8) -> bool {
    byte.is_ascii_digit() || matches!(byte, b'a'..=b'f')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_formats_accept_only_well_formed_references() {
        let digest = format!("sha256:{}", "0a".repeat(32));
        let pinned = format!("apache/rocketmq:4.9.7@{digest}");
        for (format, text, want) in [
            (&IMAGE, "apacherocketmq/rocketmq-dashboard:1.0.0", true),
            (&IMAGE, "registry.local:5000/a/b", true),
            (&IMAGE, "registry.local:5000/a/b:1", true),
            (&IMAGE, &pinned, true),
            (&IMAGE, "a b", false),
            (&IMAGE, "Apache/x", false),
            (&IMAGE, "Registry.local/x", true),
            (&IMAGE, "https://a/b", false),
            (&IMAGE, "a:", false),
            (&IMAGE, "a@sha256:12", false),
            (&REGISTRY, "registry.local:5000", true),
            (&REGISTRY, "registry.local/mirror", true),
            (&REGISTRY, "registry.local/", true),
            (&REGISTRY, "[fd00::1]:5000/mirror", true),
            (&REGISTRY, "registry:99999", false),
            (&REGISTRY, "registry:5000", true),
            (&REGISTRY, "localhost/a", true),
            (&REGISTRY, "registry.local/$(id)", false),
            (&REGISTRY, "registry.local 5000", false),
            (&REPOSITORY, "apache/rocketmq", true),
            (&REPOSITORY, "apache/rocketmq:4.9.7", false),
            (&TAG, "4.9.7", true),
            (&TAG, &digest, true),
            (&TAG, &format!("4.9.7@{digest}"), true),
            (&TAG, "4.9.7@sha256:0a", false),
            (&TAG, &format!("@{digest}"), false),
            (&TAG, ":4", false),
            (&TAG, "a b", false),
        ] {
            assert_eq!(format.accepts(text), want, "{} {text}", format.expected);
        }
    }

    #[test]
    fn registry_with_scheme_credentials_or_bare_name_gets_specific_help() {
        for (text, expected) in [
            ("https://registry.local", "remove the scheme"),
            ("user:word@registry.local", "remove the credentials"),
            ("registry", "a bare name"),
            ("registry/mirror", "a bare name"),
        ] {
            let Err(FormatError::Because(help)) = check_registry(text) else { panic!("{text}") };
            assert!(help.contains(expected), "{text}: {help}");
        }
    }

    /// The expected values come from `github.com/distribution/reference`.
    #[test]
    fn references_parse_as_in_container_runtimes() {
        let (sha512, image_id) = (format!("a@sha512:{}", "0".repeat(128)), "0a".repeat(32));
        for (text, want) in [
            ("nginx", Some("docker.io/library/nginx")),
            ("docker.io/nginx:1", Some("docker.io/library/nginx")),
            ("a/b:V_1.0-X", Some("docker.io/a/b")),
            ("localhost/a", Some("localhost/a")),
            ("Host/a", Some("Host/a")),
            ("host:1/a:2", Some("host:1/a")),
            ("[::1]:5000/a", Some("[::1]:5000/a")),
            ("a__b/c---d/e.f", Some("docker.io/a__b/c---d/e.f")),
            (&sha512, Some("docker.io/library/a")),
            (&image_id, None),
            ("", None),
            (" ", None),
            ("nginx ", None),
            ("Nginx", None),
            ("a/B", None),
            ("a___b", None),
            ("a..b", None),
            ("-a", None),
            ("a//b", None),
            ("/a", None),
            ("a:", None),
            ("a:b/c", None),
            ("a@b", None),
            ("$(IMAGE)", None),
            ("${REGISTRY}/a:1", None),
            ("{{ .Values.image }}", None),
            ("ko://example.com/cmd", None),
        ] {
            assert_eq!(Reference::parse(text).map(|reference| reference.repository()).as_deref(), want, "{text}");
        }
    }
}
