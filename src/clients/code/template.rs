//! Renders the program templates. Every value becomes a string literal that is valid in all supported languages.

use minijinja::syntax::SyntaxConfig;
use minijinja::value::Serde;
use minijinja::{Environment, Error, ErrorKind, Output, State, UndefinedBehavior, Value};
use serde::Serialize;

use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The values available to a template.
#[derive(Default, Serialize)]
pub(super) struct Context {
    /// The lines of the header comment.
    pub(super) about: Vec<String>,
    /// The name servers, or for gRPC the proxies: each `host:port`.
    pub(super) servers: Vec<String>,
    /// `servers`, joined with `;`.
    pub(super) server_list: String,
    /// What a remoting program that only connects tries: `servers`, and the brokers.
    pub(super) addresses: Vec<String>,
    /// This field and the next five are those of a `Scope`.
    pub(super) user: String,
    pub(super) topic: String,
    pub(super) group: String,
    pub(super) sends: bool,
    pub(super) connect_note: String,
    pub(super) receive_note: String,
    /// True if the client authenticates with ACL credentials.
    pub(super) accounts: bool,
    pub(super) tls: bool,
    /// Troubleshooting hints that the program prints on failure, one per line.
    pub(super) advice: Vec<String>,
}

/// The instruction limit (minijinja "fuel") for rendering one template. It stops a runaway loop.
const MAX_TEMPLATE_INSTRUCTIONS: u64 = 1_000_000;

/// Renders the Jinja template `text`. `name` is its file name, for the error message.
pub(super) fn render(name: &str, text: &str, context: &Context) -> Result<String, Diagnostics> {
    let mut environment = Environment::empty();
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_fuel(Some(MAX_TEMPLATE_INSTRUCTIONS));
    let syntax = SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).keep_trailing_newline(true).build();
    environment.set_syntax(syntax.map_err(|error| render_error(name, &error))?);
    environment.set_formatter(write_string_literal);
    environment.add_filter("comment", sanitize_comment);
    environment.render_str(text, Value::from(Serde(context))).map_err(|error| render_error(name, &error))
}

/// Writes a value as a JSON string, which for printable text is also a Java, Go, Python, JavaScript and YAML literal.
fn write_string_literal(output: &mut Output<'_>, _: &mut State<'_, '_>, value: &Value) -> Result<(), Error> {
    let text = value.as_str().ok_or_else(|| Error::new(ErrorKind::BadEscape, "not a string"))?;
    // Only the `comment` filter marks a value as safe. Comment text is written without quotes.
    if value.is_safe() {
        return output.write_str(text).map_err(Error::from);
    }
    let quoted =
        serde_json::to_string(text).map_err(|_| Error::new(ErrorKind::BadEscape, "cannot write a string literal"))?;
    output.write_str(&quoted).map_err(Error::from)
}

/// Removes characters that could end a comment in the generated program. These include backslashes, because Java
/// processes Unicode escapes in comments. They also include Unicode separators, which are line breaks in JavaScript.
fn sanitize_comment(text: &str) -> Value {
    let is_kept = |character: &char| !character.is_control() && !['\\', '\u{2028}', '\u{2029}'].contains(character);
    Value::from_safe_string(text.chars().filter(is_kept).collect())
}

fn render_error(name: &str, error: &Error) -> Diagnostics {
    let line = error.line().unwrap_or(0);
    Diagnostic::error(code::TEMPLATE_FAILURE, msg!("cannot generate {}:{}: {}", name, line, error.kind()))
        .help("this is a bug in rmq: please report it and attach your values, without secrets")
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_cannot_escape_literals_or_comments() {
        let hostile = "a\"; panic(\"\\u0022)\n*/\u{2028} # {{ topic }}";
        let context =
            Context { about: vec![hostile.to_owned()], server_list: hostile.to_owned(), ..Context::default() };
        let text = "{% for line in about %}\n// {{ line | comment }}\n{% endfor %}\n= {{ server_list }};\n";
        let rendered = render("x", text, &context).unwrap();
        // In the comment, the backslash and both line breaks are removed. In the literal, the text is JSON-escaped.
        assert_eq!(
            rendered,
            "// a\"; panic(\"u0022)*/ # {{ topic }}\n= \"a\\\"; panic(\\\"\\\\u0022)\\n*/\u{2028} # {{ topic }}\";\n"
        );
    }

    #[test]
    fn undefined_variable_error_leaks_no_value() {
        let context = Context { server_list: "s3cret".into(), ..Context::default() };
        let errors = render("main.go", "{{ nothing }}", &context).unwrap_err();
        let text = format!("{errors:?}");
        assert!(text.contains("cannot generate main.go:1") && !text.contains("s3cret"), "{text}");
    }
}
