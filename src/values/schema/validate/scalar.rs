//! Validates the ranges of numbers and the formats of strings.

use super::{FieldValue, Validator};
use crate::diagnostic::{Diagnostic, Message, code, msg, nearest};
use crate::values::schema::Kind;
use crate::values::schema::defaults::scalar_to_string;
use crate::values::schema::display::{clip, format_alternatives, quote};
use crate::values::schema::format::{
    CONFIG_VALUE, Format, FormatError, SECRET_NAME, USER_NAME, contains_second_option,
};

use crate::yaml::{Entry, Node, Value};

impl Validator<'_> {
    pub(super) fn check_number_range(&mut self, target: FieldValue, min: i64, max: i64) {
        let number = match target.node.value {
            Value::Int(number) => i128::from(number),
            Value::Uint(number) => i128::from(number),
            _ => return,
        };
        if (i128::from(min)..=i128::from(max)).contains(&number) {
            return self.warn_if_octal(target);
        }
        let message = msg!("`{}` is {}, but must be between {} and {}", target.path, number, min, max);
        let help = msg!("use an integer from {} to {}", min, max);
        self.report(target.attach_location(Diagnostic::error(code::OUT_OF_RANGE, message)).help(help));
    }

    /// Validates a string field against `format`. The empty string is also accepted if it is the field's default.
    pub(super) fn check_string(&mut self, target: FieldValue, format: &Format, default: Option<&str>) {
        let Some(text) = target.node.as_str() else { return };
        let is_empty_default = text.is_empty() && default == Some("");
        if !is_empty_default {
            self.check_format(target, format, text, default);
        }
    }

    pub(super) fn check_quantity(&mut self, target: FieldValue, format: &Format) {
        self.warn_if_octal(target);
        self.check_format(target, format, &scalar_to_string(&target.node.value), None);
    }

    /// Warns about a number that YAML reads as octal because of a leading zero.
    fn warn_if_octal(&mut self, target: FieldValue) {
        let Some(literal) = self.number_literal(target.node) else { return };
        let parsed = scalar_to_string(&target.node.value);
        // Rust ignores leading zeros: it reads `010` as 10, whereas YAML reads 8.
        let Ok(read_as_decimal) = literal.parse::<i128>() else { return };
        let decimal = read_as_decimal.to_string();
        if decimal != parsed {
            let message = misread_number_message(target.path, &literal, &parsed);
            let diagnostic = target.attach_location(Diagnostic::warning(code::INVALID_VALUE, message));
            self.report(diagnostic.help(msg!("use `{}`, or `{}` if you meant the decimal number", parsed, decimal)));
        }
    }

    /// Validates an item of a list of strings. Also warns if the item contains two JVM options.
    pub(super) fn check_string_list_item(&mut self, target: FieldValue, format: &'static Format) {
        self.check_string_element(target, format);
        if target.node.as_str().is_some_and(|text| format.accepts(text) && contains_second_option(text)) {
            let message = msg!("`{}` contains two options, but the JVM reads them as one", target.path);
            let diagnostic = target.attach_location(Diagnostic::warning(code::INVALID_VALUE, message));
            self.report(diagnostic.help("use a separate list item for each option"));
        }
    }

    /// Validates a string in a map or list.
    pub(super) fn check_string_element(&mut self, target: FieldValue, format: &'static Format) {
        match target.node.as_str() {
            Some(text) => self.check_format(target, format, text, None),
            None => self.report_type_mismatch(target, &Kind::Text { default: None, format }),
        }
    }

    /// Validates a quantity in a map.
    pub(super) fn check_map_quantity(&mut self, target: FieldValue, format: &'static Format) {
        let kind = Kind::Amount { default: "", format };
        if kind.matches_type(&target.node.value) {
            return self.check_quantity(target, format);
        }
        self.report_type_mismatch(target, &kind);
    }

    /// Validates a value for a properties file. Rejects a number that YAML parsing changes, such as `1.10` to `1.1`.
    pub(super) fn check_config_value(&mut self, target: FieldValue) {
        if matches!(target.node.value, Value::Sequence(_) | Value::Mapping(_)) {
            self.report_type_mismatch(target, &Kind::Text { default: None, format: &CONFIG_VALUE });
            return;
        }
        let text = scalar_to_string(&target.node.value);
        if let Some(literal) = self.number_literal(target.node)
            && literal != text
        {
            // `04` may become `4`, except in a secret, where every character matters.
            let is_harmless = !target.is_secret && is_same_number(&literal, &text);
            if !is_harmless {
                self.report_misread_number(target, &literal, &text);
                return;
            }
        }
        self.check_format(target, &CONFIG_VALUE, &text, None);
    }

    /// Returns the source text of a number in a file, which may differ from its parsed value: `1.10`, `010`, `1_000`.
    fn number_literal(&self, node: &Node) -> Option<String> {
        let location = node.location?;
        let is_number = matches!(node.value, Value::Int(_) | Value::Uint(_) | Value::Float(_));
        // A source for a command-line value is named after its option, such as `--set[0]`.
        let is_in_file = !self.sources.get(location.source)?.name.starts_with("--");
        let literal = self.sources.slice(location)?;
        let looks_numeric = literal.starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first));
        (is_number && is_in_file && looks_numeric).then(|| literal.to_owned())
    }

    /// Reports an unquoted number whose source text (`literal`) differs from its text after YAML parsing (`parsed`).
    fn report_misread_number(&mut self, target: FieldValue, literal: &str, parsed: &str) {
        let message = if target.is_secret {
            msg!("`{}` is an unquoted number, and YAML parsing changes its text", target.path)
        } else {
            misread_number_message(target.path, literal, parsed)
        };
        let help = "quote the value, or use a plain decimal number";
        self.report(target.attach_location(Diagnostic::error(code::INVALID_VALUE, message)).help(help));
    }

    pub(super) fn check_map_key(&mut self, format: &Format, entry: &Entry, path: &str) {
        let Err(error) = (format.check)(&entry.key) else { return };
        let message = msg!("`{}` has the key {}, but {} is expected", path, quote(&entry.key), format.expected);
        let diagnostic = Diagnostic::error(code::INVALID_VALUE, message)
            .at(entry.key_location.or(entry.value.location))
            .path(path)
            .help(format_help(format, error));
        self.report_invalid(&entry.key, diagnostic, |key| format.accepts(key));
    }

    pub(super) fn check_choice(&mut self, target: FieldValue, choices: &[&str]) {
        let Some(text) = target.node.as_str() else { return };
        if choices.contains(&text) {
            return;
        }
        let message = msg!("`{}` is {}, but {} is expected", target.path, quote(text), format_alternatives(choices));
        let case_insensitive_match = choices.iter().copied().find(|choice| choice.eq_ignore_ascii_case(text));
        let help = match case_insensitive_match.or_else(|| nearest(text, choices.iter().copied())) {
            Some(choice) if !choice.is_empty() => Message::suggestion(text, choice),
            _ => msg!("use {}", format_alternatives(choices)),
        };
        let diagnostic = target.attach_location(Diagnostic::error(code::INVALID_VALUE, message)).help(help);
        self.report_invalid(text, diagnostic, |corrected| choices.contains(&corrected));
    }

    /// Reports `text` if it does not match `format`. The message omits a value that may be secret. The help suggests
    /// `default` if `text` is a prefix of it.
    fn check_format(&mut self, target: FieldValue, format: &Format, text: &str, default: Option<&str>) {
        let Err(error) = (format.check)(text) else {
            self.warn_if_invisible_ends(target, text);
            return;
        };
        // An invalid Secret name may be the secret itself, pasted by mistake.
        let is_secret_name_field = format.expected == SECRET_NAME.expected
            // So may a user name of the form `name:password`.
            || (format.expected == USER_NAME.expected && text.contains([':', '：', '=', '/', '@']));
        let message = if target.is_secret || is_secret_name_field {
            msg!("`{}` is not {}", target.path, format.expected)
        } else if text.is_empty() {
            msg!("`{}` is empty, but {} is expected", target.path, format.expected)
        } else {
            msg!("`{}` is `{}`, but {} is expected", target.path, clip(text), format.expected)
        };
        let diagnostic = target.attach_location(Diagnostic::error(code::INVALID_VALUE, message));
        let help_text =
            default.and_then(|default| suggest_default(default, text)).unwrap_or_else(|| format_help(format, error));
        let diagnostic = Diagnostic { secret: is_secret_name_field, ..diagnostic.help(help_text) };
        // A full-width comma joins several list items into one string, so check each corrected item.
        let is_valid_once_corrected = |corrected: &str| corrected.split(',').all(|item| format.accepts(item.trim()));
        self.report_invalid(text, diagnostic, is_valid_once_corrected);
    }
}

fn misread_number_message(path: &str, literal: &str, parsed: &str) -> Message {
    msg!("`{}` is {}, which YAML reads as {}", path, quote(literal), quote(parsed))
}

/// Suggests the default if `text` is a prefix of it, such as `5.5` for `5.5.0`.
pub(super) fn suggest_default(default: &str, text: &str) -> Option<String> {
    // Only zero components may be added: `10` does not mean `100Gi`, and `5` does not mean `5.5.0`.
    matches!(default.strip_prefix(text), Some("" | ".0")).then(|| format!("use `{default}`"))
}

/// Returns true if both strings denote the same integer, such as `04` and `4`.
fn is_same_number(literal: &str, parsed: &str) -> bool {
    literal.parse::<i128>().is_ok_and(|number| parsed.parse() == Ok(number))
}

fn format_help(format: &Format, error: FormatError) -> String {
    match error {
        FormatError::Plain => format.help.to_owned(),
        FormatError::Because(help) => help.to_owned(),
    }
}
