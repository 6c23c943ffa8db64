//! From the text of a request to the text of its response.

use rmq::diagnostic::source::{Location, Sources};
use rmq::diagnostic::{Diagnostics, Report};
use rmq::output::json;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::utf16::Units;

/// What every call returns.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Response<'a, T> {
    /// The result; its fields are absent if [`OnError`] drops it.
    #[serde(flatten)]
    value: Option<T>,
    /// What was found.
    diagnostics: Vec<Finding<'a>>,
    /// 0 or 2.
    exit_code: u8,
}

/// A finding as the command line prints it, with its places in units of UTF-16 too.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Finding<'a> {
    #[serde(flatten)]
    printed: json::Finding<'a>,
    /// The first unit and the one after the last.
    #[serde(flatten)]
    range: Option<Range>,
}

/// A range of units of UTF-16.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Range {
    /// The first one.
    pub(crate) from: usize,
    /// The one after the last.
    pub(crate) to: usize,
}

/// What happens to the result of a call when a finding is an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnError {
    /// The result is dropped, as the command line prints none.
    Drop,
    /// The result is kept, because it describes the findings.
    #[cfg(feature = "later")]
    Keep,
}

/// Parses a request, runs the call, and serialises its response.
pub(crate) fn answer<Q: DeserializeOwned, T: Serialize>(
    request: &str,
    work: impl FnOnce(Q, &mut Sources) -> Report<T>,
    on_error: OnError,
) -> serde_json::Result<String> {
    let request: Q = serde_json::from_str(request)?;
    let mut sources = Sources::new();
    let Report { value, mut diagnostics } = work(request, &mut sources);
    diagnostics.sort();
    let exit_code = if value.is_some() && !diagnostics.has_errors() { 0 } else { 2 };
    let value = value.filter(|_| exit_code == 0 || on_error != OnError::Drop);
    serde_json::to_string(&Response { value, diagnostics: findings(&sources, &diagnostics), exit_code })
}

#[cfg(test)]
pub(crate) fn respond<Q: DeserializeOwned, T: Serialize>(
    request: &str,
    work: impl FnOnce(Q, &mut Sources) -> Report<T>,
) -> serde_json::Result<String> {
    answer(request, work, OnError::Drop)
}

fn findings<'a>(sources: &'a Sources, diagnostics: &'a Diagnostics) -> Vec<Finding<'a>> {
    let texts: Vec<Units<'_>> = sources.iter().map(|source| Units::of(&source.text)).collect();
    let range = |location: Location| {
        let number = sources
            .iter()
            .position(|source| sources.get(location.source).is_some_and(|at| std::ptr::eq(at, source)))?;
        let units = texts.get(number)?;
        Some(units.range(&location.span.range()))
    };
    let places = diagnostics.iter().map(|diagnostic| diagnostic.location.and_then(range));
    let pairs = json::findings(sources, diagnostics).into_iter().zip(places);
    pairs.map(|(printed, range)| Finding { printed, range }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use rmq::values::Input;

    #[derive(Deserialize)]
    struct Text {
        text: String,
    }

    #[derive(Serialize)]
    struct Nothing {}

    fn load(request: Text, sources: &mut Sources) -> Report<Nothing> {
        let file = sources.add("values.yaml", request.text);
        rmq::values::load(sources, &[Input::File(file)]).map(|_| Nothing {})
    }

    #[test]
    fn places_are_units_of_utf16_too() {
        let request = serde_json::json!({"text": "# 中文 🚀\nmodus: dledger\n"}).to_string();
        let response: serde_json::Value = serde_json::from_str(&respond(&request, load).unwrap()).unwrap();
        let finding = &response["diagnostics"][0];
        // 11 bytes of UTF-8 and 6 units of UTF-16 stand before the line end.
        assert_eq!((&finding["offset"], &finding["from"], &finding["to"]), (&14.into(), &8.into(), &13.into()));
        assert_eq!((&response["exitCode"], &finding["code"]), (&2.into(), &"RMQ010".into()));
    }

    #[test]
    fn a_request_of_another_form_is_refused() {
        assert!(respond(r#"{"txt": ""}"#, load).is_err());
        assert!(respond("{", load).is_err());
    }
}
