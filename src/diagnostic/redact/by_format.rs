//! Detects secrets by their format: private keys, access tokens, and passwords in URLs.

use std::ops::Range;

/// The start of a PEM block.
const PEM_BEGIN: &str = "-----BEGIN";
/// The start of a base64-encoded PEM block, as in the `data` of a Secret.
const BASE64_PEM_BEGIN: &str = "LS0tLS1CRUdJTi";
/// The base64 text after `BASE64_PEM_BEGIN` in a certificate and in a public key. These PEM blocks are not secret.
const BASE64_PUBLIC_PEM_LABELS: [&str; 2] = ["BDRVJU", "BQVUJM"];

/// The prefixes of well-known keys and tokens: AWS, Alibaba Cloud, GitHub, GitLab, Google, Slack, and any JWT.
const ACCESS_TOKEN_PREFIXES: [&str; 10] =
    ["AKIA", "ASIA", "LTAI", "ghp_", "ghs_", "github_pat_", "glpat-", "AIza", "xox", "eyJ"];
/// The minimum length of an access token. A shorter word is not treated as a token, even if it has a known prefix.
const MIN_ACCESS_TOKEN_LENGTH: usize = 16;
/// The maximum length of a password in a URL. Without this limit, the search for the `@` would take quadratic time on
/// hostile input.
const MAX_PASSWORD_LENGTH: usize = 512;

/// Returns the byte range of a secret that starts in `word` or directly follows it. `word` is a byte range in `text`.
pub(super) fn find_secret(text: &str, word: &Range<usize>) -> Option<Range<usize>> {
    let word_text = text.get(word.clone())?;
    let rest = text.get(word.end..)?;
    if word_text.ends_with(PEM_BEGIN) {
        return private_key_length(rest).map(|length| word.end - PEM_BEGIN.len()..word.end + length);
    }
    if word_text.len() >= MIN_ACCESS_TOKEN_LENGTH {
        if let Some((before, after)) = word_text.split_once(BASE64_PEM_BEGIN) {
            let is_public = BASE64_PUBLIC_PEM_LABELS.iter().any(|next| after.starts_with(next));
            return (!is_public).then(|| word.start + before.len()..word.end + base64_length(rest));
        }
        if ACCESS_TOKEN_PREFIXES.iter().any(|prefix| word_text.starts_with(prefix)) {
            return Some(word.start..word.end + end_of_word(rest));
        }
    }
    let is_scheme = |scheme: &str| word_text.eq_ignore_ascii_case(scheme);
    let secret = if is_scheme("bearer") || is_scheme("basic") {
        find_auth_credentials(rest, is_scheme("basic"))
    } else {
        find_url_password(rest)
    };
    secret.map(|secret| word.end + secret.start..word.end + secret.end)
}

/// Returns the number of bytes in `rest` that belong to a PEM private key; `None` for other PEM blocks. `rest` is the
/// text after `-----BEGIN`.
fn private_key_length(rest: &str) -> Option<usize> {
    let (label, _) = rest.split_once("-----")?;
    if !label.contains("PRIVATE") {
        return None;
    }
    // The key ends with the dashes that close `-----END LABEL-----`. A truncated key extends to the end of the text.
    let after_end_keyword = rest.split_once("-----END").map_or("", |(_, after)| after);
    let after_key = after_end_keyword.split_once("-----").map_or("", |(_, after)| after);
    Some(rest.len() - after_key.len())
}

/// Returns the length of the base64 text at the start of `rest`. Later lines are included only if they are entirely
/// base64.
fn base64_length(rest: &str) -> usize {
    let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || ch.is_whitespace() || "+/=".contains(ch);
    let Some(end) = rest.find(|ch| !is_allowed(ch)) else { return rest.len() };
    // The character at `end` is not base64, so its line is excluded, unless that is the first line.
    let previous_line_end = rest.get(..end).and_then(|base64| base64.rfind('\n'));
    previous_line_end.unwrap_or(end)
}

/// Returns the offset of the first whitespace or delimiter in `rest`, or the length of `rest` if it has none.
fn end_of_word(rest: &str) -> usize {
    rest.find(|ch: char| ch.is_whitespace() || "\"'\\,;`{}[]()".contains(ch)).unwrap_or(rest.len())
}

/// Finds the credentials after `Bearer` or `Basic`. Prose such as `basic settings` and `bearer token` is ignored.
///
/// `rest` is the text after the scheme, and the returned range is relative to it.
fn find_auth_credentials(rest: &str, is_basic: bool) -> Option<Range<usize>> {
    let value = rest.trim_start_matches(' ');
    let start = rest.len() - value.len();
    let length = end_of_word(value);
    let is_lower = value.get(..length)?.bytes().all(|ch| ch.is_ascii_lowercase());
    let is_prose = is_lower && (is_basic || value.starts_with("token"));
    let follows_space = start > 0;
    (follows_space && !is_prose).then(|| start..start + length)
}

/// Finds the password in `user:password@host`, with or without a scheme.
///
/// `rest` is the text after the user name or scheme, and the returned range is relative to it.
fn find_url_password(rest: &str) -> Option<Range<usize>> {
    if !rest.starts_with(':') {
        return None;
    }
    let prefix = rest.get(..rest.floor_char_boundary(MAX_PASSWORD_LENGTH))?;
    let word = prefix.split(|ch: char| ch.is_whitespace() || "\"'`".contains(ch)).next()?;
    let (before_host, host) = word.rsplit_once('@')?;
    let start = match before_host.find("://") {
        Some(scheme_end) => {
            let name_start = scheme_end + "://".len();
            let (user_name, _) = before_host.get(name_start..)?.split_once(':')?;
            name_start + user_name.len() + 1
        }
        // Without a scheme, the password starts after the leading colon.
        None => ":".len(),
    };
    let password = before_host.get(start..)?;
    // Ignore image references such as `registry:5000/image:tag@sha256:…`, which resemble `user:password@host`.
    let is_port = password.split_once('/').is_some_and(|(port, _)| port.bytes().all(|digit| digit.is_ascii_digit()));
    let is_image_reference = is_port || host.starts_with("sha256:");
    if is_image_reference { None } else { Some(start..before_host.len()) }
}
