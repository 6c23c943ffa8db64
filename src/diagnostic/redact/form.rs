//! Secrets that are known by their own form, whatever stands before them.

use std::ops::Range;

/// How private keys begin, and what their base64 begins with.
const BEGIN: &str = "-----BEGIN";
const ENCODED_BEGIN: &str = "LS0tLS1CRUdJTi";
/// What follows in the base64 of a certificate and of a public key.
const ENCODED_PUBLIC: [&str; 2] = ["BDRVJU", "BQVUJM"];

/// How keys and tokens of well-known services begin: AWS, Alibaba Cloud, GitHub, GitLab, Google, Slack, and any JWT.
const KEYS: [&str; 10] = ["AKIA", "ASIA", "LTAI", "ghp_", "ghs_", "github_pat_", "glpat-", "AIza", "xox", "eyJ"];
/// Shorter words that begin like a key are none.
const SHORTEST_KEY: usize = 16;
/// A password further from the name of its user is not looked for: a hostile text would take for ever.
const LONGEST_PASSWORD: usize = 512;

/// Returns the place of the secret that this word begins or announces.
pub(super) fn place(text: &str, word: &Range<usize>) -> Option<Range<usize>> {
    let (name, rest) = (text.get(word.clone())?, text.get(word.end..)?);
    if name.ends_with(BEGIN) {
        return private_key(rest).map(|length| word.end - BEGIN.len()..word.end + length);
    }
    if name.len() >= SHORTEST_KEY {
        if let Some((before, behind)) = name.split_once(ENCODED_BEGIN) {
            let is_public = ENCODED_PUBLIC.iter().any(|next| behind.starts_with(next));
            return (!is_public).then(|| word.start + before.len()..word.end + encoded(rest));
        }
        if KEYS.iter().any(|key| name.starts_with(key)) {
            return Some(word.start..word.end + end_of_word(rest));
        }
    }
    let is = |scheme: &str| name.eq_ignore_ascii_case(scheme);
    let secret = if is("bearer") || is("basic") { credentials(rest, is("basic")) } else { password(rest) };
    secret.map(|secret| word.end + secret.start..word.end + secret.end)
}

/// Returns the length up to the end of a private key, from behind its `BEGIN` on.
fn private_key(rest: &str) -> Option<usize> {
    rest.split_once("-----").filter(|(label, _)| label.contains("PRIVATE"))?;
    let end = rest.find("-----END").map(|end| end + "-----END".len());
    let end = end.and_then(|end| Some(end + rest.get(end..)?.find("-----")? + 5));
    Some(end.unwrap_or(rest.len()))
}

/// Returns the length of the base64 that goes on here, over whole lines.
fn encoded(rest: &str) -> usize {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter.is_whitespace() || "+/=".contains(letter);
    let Some(end) = rest.find(|letter| !is_part(letter)) else { return rest.len() };
    rest.get(..end).and_then(|part| part.rfind('\n')).unwrap_or(end)
}

fn end_of_word(rest: &str) -> usize {
    rest.find(|letter: char| letter.is_whitespace() || "\"'\\,;`{}[]()".contains(letter)).unwrap_or(rest.len())
}

/// The credentials behind `Bearer` or `Basic`; `basic settings` and `bearer token` are prose.
fn credentials(rest: &str, is_basic: bool) -> Option<Range<usize>> {
    let value = rest.trim_start_matches(' ');
    let start = rest.len() - value.len();
    let length = end_of_word(value);
    let is_lower = value.get(..length)?.bytes().all(|letter| letter.is_ascii_lowercase());
    let is_prose = is_lower && (is_basic || value.starts_with("token"));
    (start > 0 && !is_prose).then(|| start..start + length)
}

/// The password of `user:password@host`, with or without a scheme before it.
fn password(rest: &str) -> Option<Range<usize>> {
    if !rest.starts_with(':') {
        return None;
    }
    let near = rest.get(..rest.floor_char_boundary(LONGEST_PASSWORD))?;
    let word = near.split(|letter: char| letter.is_whitespace() || "\"'`".contains(letter)).next()?;
    let (user, host) = word.rsplit_once('@')?;
    let start = match user.find("://") {
        Some(scheme) => scheme + 3 + user.get(scheme + 3..)?.find(':')? + 1,
        None => 1,
    };
    let password = user.get(start..)?;
    // `registry:5000/image:tag@sha256:…` names an image.
    let is_port = password.split_once('/').is_some_and(|(port, _)| port.bytes().all(|digit| digit.is_ascii_digit()));
    (!is_port && !host.starts_with("sha256:")).then_some(start..user.len())
}
