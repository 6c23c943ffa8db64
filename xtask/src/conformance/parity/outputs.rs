//! The outputs of a build, and their comparison with those of another build.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};

use super::case::Case;

/// The raw output of one case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// The manifests.
    pub stdout: Vec<u8>,
    /// The findings, as JSON.
    pub stderr: Vec<u8>,
    /// The exit code, in digits.
    pub code: Vec<u8>,
}

impl Output {
    /// Returns stdout, stderr and the exit code, in this order.
    fn parts_mut(&mut self) -> [&mut Vec<u8>; 3] {
        [&mut self.stdout, &mut self.stderr, &mut self.code]
    }
}

/// The outputs of one build, by case id.
pub type Outputs = BTreeMap<String, Output>;

/// Reads `ID.stdout`, `ID.stderr` and `ID.code` for each case from a directory.
pub fn read(dir: &Path, cases: &[Case]) -> Result<Outputs> {
    let mut outputs = Outputs::new();
    for case in cases {
        outputs.insert(case.id.clone(), read_case_output(dir, &case.id)?);
    }
    Ok(outputs)
}

fn read_case_output(dir: &Path, id: &str) -> Result<Output> {
    let file = |kind: &str| {
        let path = dir.join(format!("{id}.{kind}"));
        std::fs::read(&path).with_context(|| format!("no output at {}", path.display()))
    };
    Ok(Output { stdout: file("stdout")?, stderr: file("stderr")?, code: file("code")? })
}

/// Returns one line per difference. A case that is missing on either side counts as a difference.
pub fn describe_differences(expected: &Outputs, actual: &Outputs) -> Vec<String> {
    let unknown = actual.keys().filter(|id| !expected.contains_key(*id)).map(|id| format!("{id}: unknown case"));
    let different = expected.iter().flat_map(|(id, expected)| match actual.get(id) {
        None => vec![format!("{id}: no output")],
        Some(actual) => describe_case_differences(id, expected, actual),
    });
    different.chain(unknown).collect()
}

fn describe_case_differences(id: &str, expected: &Output, actual: &Output) -> Vec<String> {
    let parts = [
        ("stdout", &expected.stdout, &actual.stdout),
        ("stderr", &expected.stderr, &actual.stderr),
        ("exit code", &expected.code, &actual.code),
    ];
    let different = parts.into_iter().filter(|(_, expected, actual)| expected != actual);
    different
        .map(|(part, expected, actual)| {
            format!("{id}: {part} differs: {}", describe_first_difference(expected, actual))
        })
        .collect()
}

fn describe_first_difference(expected: &[u8], actual: &[u8]) -> String {
    let equal_length = expected.iter().zip(actual).take_while(|(expected, actual)| expected == actual).count();
    let excerpt_end = equal_length + 60;
    let excerpt =
        |bytes: &[u8]| String::from_utf8_lossy(&bytes[equal_length..bytes.len().min(excerpt_end)]).into_owned();
    format!("byte {equal_length}, wanted {:?}, got {:?}", excerpt(expected), excerpt(actual))
}

/// Tests the comparison: alters stdout, stderr and the exit code in turn, and expects exactly one difference each time.
pub fn self_test_comparison(outputs: &Outputs) -> Result<()> {
    let (id, output) = outputs.iter().max_by_key(|(_, output)| output.stdout.len()).context("there are no outputs")?;
    for part in 0..3 {
        let mut altered = output.clone();
        corrupt_one_byte(altered.parts_mut()[part]);
        let mut altered_outputs = outputs.clone();
        altered_outputs.insert(id.clone(), altered);
        let differences = describe_differences(outputs, &altered_outputs);
        anyhow::ensure!(
            differences.len() == 1,
            "an injected difference in {id} was detected {} times: {differences:?}",
            differences.len()
        );
    }
    Ok(())
}

/// Flips one bit in the middle, or appends a byte if the output is empty.
fn corrupt_one_byte(bytes: &mut Vec<u8>) {
    let middle = bytes.len() / 2;
    match bytes.get_mut(middle) {
        Some(byte) => *byte ^= 1,
        None => bytes.push(b'x'),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds successful outputs from pairs of case id and stdout.
    fn outputs(list: &[(&str, &str)]) -> Outputs {
        let output = |text: &str| Output { stdout: text.into(), stderr: "[]".into(), code: "0".into() };
        list.iter().map(|(id, text)| ((*id).to_owned(), output(text))).collect()
    }

    #[test]
    fn differences_include_their_offset() {
        let expected = outputs(&[("a", "same"), ("b", "kind: Job"), ("c", "")]);
        let actual = outputs(&[("a", "same"), ("b", "kind: Pod"), ("d", "")]);
        assert_eq!(
            describe_differences(&expected, &actual),
            ["b: stdout differs: byte 6, wanted \"Job\", got \"Pod\"", "c: no output", "d: unknown case",]
        );
        assert_eq!(describe_differences(&expected, &expected), [] as [std::string::String; 0]);
    }

    #[test]
    fn detects_injected_differences() {
        self_test_comparison(&outputs(&[("a", "text"), ("b", "")])).unwrap();
        self_test_comparison(&outputs(&[("empty", "")])).unwrap();
        assert!(self_test_comparison(&Outputs::new()).is_err());
    }
}
