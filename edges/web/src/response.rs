//! Parses a JSON request, runs its handler, and serialises the response.

use rmq::diagnostic::source::{Location, Sources};
use rmq::diagnostic::{Diagnostics, Report};
use rmq::output::json;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::utf16::Utf16Index;

/// The envelope of every response.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Response<'a, T> {
    /// The handler's result. Absent if the handler failed, or if [`OnError::Drop`] discards it after an error.
    #[serde(flatten)]
    value: Option<T>,
    diagnostics: Vec<Finding<'a>>,
    /// The CLI's exit code: 0 on success, or 2 on an error.
    exit_code: u8,
}

/// A finding in the CLI's JSON format, plus its range in UTF-16 code units.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Finding<'a> {
    #[serde(flatten)]
    finding: json::Finding<'a>,
    #[serde(flatten)]
    range: Option<Range>,
}

/// A half-open range of UTF-16 code units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Range {
    /// The inclusive start.
    pub(crate) from: usize,
    /// The exclusive end.
    pub(crate) to: usize,
}

/// Whether a response keeps its result when a finding is an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnError {
    /// The result is dropped, as in the CLI.
    Drop,
    /// The result is returned despite errors. `lint` and `status` need this: their results summarise the findings.
    #[cfg(feature = "later")]
    Keep,
}

/// Parses a request, runs the handler, and serialises its response.
pub(crate) fn handle_json_request<Q: DeserializeOwned, T: Serialize>(
    request: &str,
    handler: impl FnOnce(Q, &mut Sources) -> Report<T>,
    on_error: OnError,
) -> serde_json::Result<String> {
    const CLI_ERROR_EXIT_CODE: u8 = 2;
    let request: Q = serde_json::from_str(request)?;
    let mut sources = Sources::new();
    let Report { value, mut diagnostics } = handler(request, &mut sources);
    diagnostics.sort();
    let succeeded = value.is_some() && !diagnostics.has_errors();
    let exit_code = if succeeded { 0 } else { CLI_ERROR_EXIT_CODE };
    let value = value.filter(|_| succeeded || on_error != OnError::Drop);
    serde_json::to_string(&Response { value, diagnostics: findings_with_ranges(&sources, &diagnostics), exit_code })
}

/// Runs a handler on a JSON request in a test, and returns the JSON response. An error finding drops the result.
#[cfg(test)]
pub(crate) fn respond<Q: DeserializeOwned, T: Serialize>(
    request: &str,
    handler: impl FnOnce(Q, &mut Sources) -> Report<T>,
) -> serde_json::Result<String> {
    handle_json_request(request, handler, OnError::Drop)
}

/// Converts diagnostics to JSON findings, and adds the UTF-16 range of each one that has a location.
fn findings_with_ranges<'a>(sources: &'a Sources, diagnostics: &'a Diagnostics) -> Vec<Finding<'a>> {
    let utf16_indexes: Vec<Utf16Index<'_>> = sources.iter().map(|source| Utf16Index::new(&source.text)).collect();
    let range = |location: Location| {
        // `utf16_indexes` has the same order as `sources`, so find the position of the location's source.
        let source_position = sources
            .iter()
            .position(|source| sources.get(location.source).is_some_and(|located| std::ptr::eq(located, source)))?;
        let utf16 = utf16_indexes.get(source_position)?;
        Some(utf16.range(&location.span.range()))
    };
    let ranges = diagnostics.iter().map(|diagnostic| diagnostic.location.and_then(range));
    let pairs = json::findings(sources, diagnostics).into_iter().zip(ranges);
    pairs.map(|(finding, range)| Finding { finding, range }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use rmq::values::Input;

    #[derive(Deserialize)]
    struct TextRequest {
        text: String,
    }

    #[derive(Serialize)]
    struct Empty {}

    /// A request handler for tests, which loads the text as a values file and returns only the diagnostics.
    fn load(request: TextRequest, sources: &mut Sources) -> Report<Empty> {
        let file = sources.add("values.yaml", request.text);
        rmq::values::load(sources, &[Input::File(file)]).map(|_| Empty {})
    }

    #[test]
    fn findings_also_have_utf16_offsets() {
        let request = serde_json::json!({"text": "# 中文 🚀\nmodus: dledger\n"}).to_string();
        let response: serde_json::Value = serde_json::from_str(&respond(&request, load).unwrap()).unwrap();
        let finding = &response["diagnostics"][0];
        // The finding marks the unknown key `modus`. It starts at UTF-8 byte 14 (`offset`), which is UTF-16 code
        // unit 8 (`from`), and is 5 units long.
        assert_eq!((&finding["offset"], &finding["from"], &finding["to"]), (&14.into(), &8.into(), &13.into()));
        assert_eq!((&response["exitCode"], &finding["code"]), (&2.into(), &"RMQ010".into()));
    }

    #[test]
    fn malformed_request_is_rejected() {
        assert!(respond(r#"{"txt": ""}"#, load).is_err());
        assert!(respond("{", load).is_err());
    }
}
