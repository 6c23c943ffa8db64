//! Numbers and texts: their ranges and forms.

use super::{Check, Spot};
use crate::diagnostic::{Diagnostic, Sentence, code, nearest, say};
use crate::values::schema::Kind;
use crate::values::schema::complete::scalar_text;
use crate::values::schema::format::{CONFIG_VALUE, Format, Refusal, SECRET_NAME, hides_option};
use crate::values::schema::shown::{clip, either, quote};

use crate::yaml::{Entry, Node, Value};

impl Check<'_> {
    pub(super) fn number(&mut self, spot: Spot, min: i64, max: i64) {
        let number = match spot.node.value {
            Value::Int(number) => i128::from(number),
            Value::Uint(number) => i128::from(number),
            _ => return,
        };
        if (i128::from(min)..=i128::from(max)).contains(&number) {
            return self.octal(spot);
        }
        let message = say!("`{}` is {}, but it must lie between {} and {}", spot.path, number, min, max);
        let help = say!("write a whole number from {} to {}", min, max);
        self.report(spot.at(Diagnostic::error(code::OUT_OF_RANGE, message)).help(help));
    }

    pub(super) fn text(&mut self, spot: Spot, format: &Format, default: Option<&str>) {
        let Some(text) = spot.node.as_str() else { return };
        if !(text.is_empty() && default == Some("")) {
            self.form(spot, format, text, default);
        }
    }

    pub(super) fn amount(&mut self, spot: Spot, format: &Format) {
        self.octal(spot);
        self.form(spot, format, &scalar_text(&spot.node.value), None);
    }

    /// Warns of a number that a zero before it makes octal.
    fn octal(&mut self, spot: Spot) {
        let (Some(written), read) = (self.number_as_written(spot.node), scalar_text(&spot.node.value)) else { return };
        let Some(decimal) = written.parse::<i128>().ok().map(|number| number.to_string()) else { return };
        if decimal != read {
            let message = other_text(spot.path, &written, &read);
            let found = spot.at(Diagnostic::warning(code::INVALID_VALUE, message));
            self.report(found.help(say!("write `{}`, or `{}` if that is meant", read, decimal)));
        }
    }

    /// An item of a list of texts.
    pub(super) fn item_text(&mut self, spot: Spot, format: &'static Format) {
        self.map_text(spot, format);
        if spot.node.as_str().is_some_and(|text| format.accepts(text) && hides_option(text)) {
            let message = say!("`{}` holds a second option, which Java takes for a part of the first", spot.path);
            let found = spot.at(Diagnostic::warning(code::INVALID_VALUE, message));
            self.report(found.help("write each option as an item of its own"));
        }
    }

    /// A text inside a mapping or a list.
    pub(super) fn map_text(&mut self, spot: Spot, format: &'static Format) {
        match spot.node.as_str() {
            Some(text) => self.form(spot, format, text, None),
            None => self.wrong_type(spot, &Kind::Text { default: None, format }),
        }
    }

    /// An amount inside a mapping.
    pub(super) fn map_amount(&mut self, spot: Spot, format: &'static Format) {
        let kind = Kind::Amount { default: "", format };
        if kind.fits(&spot.node.value) {
            return self.amount(spot, format);
        }
        self.wrong_type(spot, &kind);
    }

    /// A value of a properties file.
    pub(super) fn setting(&mut self, spot: Spot) {
        match &spot.node.value {
            Value::Sequence(_) | Value::Mapping(_) => {
                self.wrong_type(spot, &Kind::Text { default: None, format: &CONFIG_VALUE });
            }
            value => {
                let text = scalar_text(value);
                let is_same = |written: &str| written == text || (!spot.is_secret && is_same_number(written, &text));
                match self.number_as_written(spot.node) {
                    Some(written) if !is_same(&written) => self.other_number(spot, &written, &text),
                    _ => self.form(spot, &CONFIG_VALUE, &text, None),
                }
            }
        }
    }

    /// A number that YAML reads as another text: `1.10`, `010` in octal, `1_000`.
    fn number_as_written(&self, node: &Node) -> Option<String> {
        let location = node.location?;
        let is_number = matches!(node.value, Value::Int(_) | Value::Uint(_) | Value::Float(_));
        let is_in_file = !self.sources.get(location.source)?.name.starts_with("--");
        let written = self.sources.slice(location)?;
        let begins_so = written.starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first));
        (is_number && is_in_file && begins_so).then(|| written.to_owned())
    }

    fn other_number(&mut self, spot: Spot, written: &str, read: &str) {
        let message = if spot.is_secret {
            say!("`{}` is a number that YAML reads as another text", spot.path)
        } else {
            other_text(spot.path, written, read)
        };
        let help = "put it in quotes, or write the number that is meant in plain digits";
        self.report(spot.at(Diagnostic::error(code::INVALID_VALUE, message)).help(help));
    }

    pub(super) fn key(&mut self, format: &Format, entry: &Entry, path: &str) {
        let Err(refusal) = (format.check)(&entry.key) else { return };
        let message = say!("`{}` has the key {}, but {} is expected", path, quote(&entry.key), format.expected);
        let found = Diagnostic::error(code::INVALID_VALUE, message)
            .at(entry.key_location.or(entry.value.location))
            .path(path)
            .help(help(format, refusal));
        self.refuse(&entry.key, found, |key| format.accepts(key));
    }

    pub(super) fn choice(&mut self, spot: Spot, words: &[&str]) {
        let Some(text) = spot.node.as_str().filter(|text| !words.contains(text)) else { return };
        let message = say!("`{}` is {}, but {} is expected", spot.path, quote(text), either(words));
        let same = words.iter().copied().find(|word| word.eq_ignore_ascii_case(text));
        let help = match same.or_else(|| nearest(text, words.iter().copied())) {
            Some(word) if !word.is_empty() => say!("did you mean `{}`?", word),
            _ => say!("write {}", either(words)),
        };
        let found = spot.at(Diagnostic::error(code::INVALID_VALUE, message)).help(help);
        self.refuse(text, found, |text| words.contains(&text));
    }

    fn form(&mut self, spot: Spot, format: &Format, text: &str, default: Option<&str>) {
        let Err(refusal) = (format.check)(text) else { return self.warn_of_ends(spot, text) };
        // A text that is not the name of a Secret may be its content.
        let is_content = format.expected == SECRET_NAME.expected;
        let message = match (spot.is_secret || is_content, text.is_empty()) {
            (true, _) => say!("`{}` is not {}", spot.path, format.expected),
            (false, true) => say!("`{}` is empty, but {} is expected", spot.path, format.expected),
            (false, false) => say!("`{}` is `{}`, but {} is expected", spot.path, clip(text), format.expected),
        };
        let found = spot.at(Diagnostic::error(code::INVALID_VALUE, message));
        let help = default.and_then(|default| begun(default, text)).unwrap_or_else(|| help(format, refusal));
        let found = Diagnostic { secret: is_content, ..found.help(help) };
        self.refuse(text, found, |text| text.split(',').all(|text| format.accepts(text.trim())));
    }
}

fn other_text(path: &str, written: &str, read: &str) -> Sentence {
    say!("`{}` is {}, which YAML reads as {}", path, quote(written), quote(read))
}

/// Returns what to write for a text that ends too early: `5.5` for `5.5.0`.
pub(super) fn begun(default: &str, text: &str) -> Option<String> {
    (!text.is_empty() && default.starts_with(text)).then(|| format!("write `{default}`"))
}

/// Returns true for `04` and `4`: the same number, though not the same password.
fn is_same_number(written: &str, read: &str) -> bool {
    written.parse::<i128>().is_ok_and(|number| read.parse() == Ok(number))
}

fn help(format: &Format, refusal: Refusal) -> String {
    match refusal {
        Refusal::Plain => format.help.to_owned(),
        Refusal::Because(help) => help.to_owned(),
    }
}
