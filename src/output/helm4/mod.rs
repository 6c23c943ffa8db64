//! Passes messages to the user of Helm 4, which discards a post-renderer's stderr.
//!
//! Helm quotes a document that is not an object in its error, and logs a hook of an unknown type. Both behaviours are
//! undocumented. Helm 3 has neither, so only the plugin manifests for Helm 4 request this output.
//!
//! **Invariant:** every document has a kind that no API server knows, or is no object. If Helm stops treating them
//! specially, it fails before it applies anything.

mod fields;

use std::ffi::OsString;

use super::one_line;
use crate::render::helm::HOOK_ANNOTATION;
use crate::values::API_VERSION;
use crate::values::resource::SENTINEL;
use crate::yaml::write;
pub(crate) use fields::name_fields;

/// The first arguments of a call from a Helm 4 plugin manifest. Helm appends the user's `--post-renderer-args`.
const ARGUMENTS: [&str; 2] = ["post-render", "--helm4"];

/// Returns the command line without the flag that requests this output, or `None` if it has no such flag.
pub fn strip_flag(args: &[OsString]) -> Option<Vec<OsString>> {
    let [program, subcommand, flag, rest @ ..] = args else { return None };
    if [subcommand, flag] != ARGUMENTS {
        return None;
    }
    // Users may repeat the subcommand, as Helm 3 requires for the native program.
    let rest = rest.strip_prefix(std::slice::from_ref(subcommand)).unwrap_or(rest);
    Some([program, subcommand].into_iter().chain(rest).cloned().collect())
}

/// Returns the output that makes Helm fail and print `text`. The post-renderer must then exit with 0.
pub fn failure(text: &str) -> String {
    let mut output = "\n---\n|\n".to_owned();
    for line in text.trim().lines() {
        // Helm prints the text as one escaped line if it has a trailing space or an unusual character.
        let printable: String = one_line(line).chars().map(escape_unprintable).collect();
        output.push_str(format!("  {printable}").trim_end());
        output.push('\n');
    }
    output + &format!("---\napiVersion: {API_VERSION}\nkind: {SENTINEL}\nmetadata:\n  name: rmq-post-renderer-failed\n")
}

/// Returns the document that makes Helm log `line`, without adding anything to the release.
pub(crate) fn notice(line: &str) -> String {
    // With the prefix, the text never starts with a real hook type.
    let hook = write::quoted(&format!("rmq: {}", one_line(line)));
    format!(
        "\n---\napiVersion: notices.rmq.dev/v1alpha1\nkind: RmqNotice\nmetadata:\n  name: rmq\n  annotations:\n    \
         {HOOK_ANNOTATION}: {hook}\n"
    )
}

/// Escapes the characters that Go's YAML library does not write in a block scalar, such as emoji.
fn escape_unprintable(character: char) -> String {
    match character {
        '\u{feff}' | '\u{fffe}'.. => character.escape_unicode().to_string(),
        _ => character.to_string(),
    }
}
