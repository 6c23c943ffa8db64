//! Generates the arguments of `rmq render`: values files, `--set` flags, release name and output format.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::{Map, Value};

use super::object::arbitrary_dns_label;
use super::yaml::{self, Style};
use crate::conformance::parity::case::{Case, File, STDIN_FILE_NAME};

/// The form of a `render` invocation, without the values themselves.
#[derive(Clone, Debug)]
pub struct Invocation {
    values_source: ValuesSource,
    style: Style,
    set: Vec<&'static str>,
    set_string: Vec<&'static str>,
    set_json: Vec<&'static str>,
    name: Option<String>,
    namespace: Option<String>,
    format: &'static str,
}

/// How the values are passed to `rmq`: in one file, on stdin, or split over two files.
#[derive(Clone, Copy, Debug)]
enum ValuesSource {
    File,
    Stdin,
    TwoFiles,
}

/// `--set` arguments that are valid with any generated values.
const SET_ARGS: &[&str] = &[
    "clusterName=fromSet",
    "broker.config.fileReservedTime=48",
    "namesrv.jvm.options={-verbose:gc,-Dx=1}",
    r"namesrv.labels.example\.com/team=mq",
    "broker.rollout.onConfigChange=manual,logs.sizeLimit=3Gi",
];
const SET_STRING_ARGS: &[&str] = &["broker.annotations.number=123", "namesrv.podAnnotations.flag=true"];
const SET_JSON_ARGS: &[&str] = &[r#"broker.tolerations=[{"operator":"Exists"}]"#, r#"image={"pullPolicy":"Always"}"#];

/// Generates a random `rmq render` invocation. A choice that is listed several times is more likely.
pub fn arbitrary_invocation() -> impl Strategy<Value = Invocation> {
    let values_source =
        select(vec![ValuesSource::File, ValuesSource::File, ValuesSource::Stdin, ValuesSource::TwoFiles]);
    let source_and_style = (values_source, select(vec![Style::Block, Style::Block, Style::BlockWithCrlf, Style::Flow]));
    let flags =
        (arbitrary_flag_subset(SET_ARGS), arbitrary_flag_subset(SET_STRING_ARGS), arbitrary_flag_subset(SET_JSON_ARGS));
    let release = (proptest::option::of(arbitrary_dns_label()), proptest::option::of(arbitrary_dns_label()));
    let format = select(vec!["yaml", "yaml", "yaml", "json", "name"]);
    (source_and_style, flags, release, format).prop_map(
        |((values_source, style), (set, set_string, set_json), (name, namespace), format)| Invocation {
            values_source,
            style,
            set,
            set_string,
            set_json,
            name,
            namespace,
            format,
        },
    )
}

/// Selects up to two of `flags`. Usually selects none, so that flags rarely override the generated values.
fn arbitrary_flag_subset(flags: &'static [&'static str]) -> impl Strategy<Value = Vec<&'static str>> {
    let no_flags = vec(Just(""), 0);
    prop_oneof![2 => no_flags, 1 => subsequence(flags.to_vec(), 0..=2)]
}

impl Invocation {
    /// Returns the case that passes these values.
    pub fn into_case(self, values: &Value, id: String) -> Case {
        let owned = |list: Vec<&str>| list.into_iter().map(str::to_owned).collect();
        Case {
            files: self.values_files(values),
            set: owned(self.set),
            set_string: owned(self.set_string),
            set_json: owned(self.set_json),
            name: self.name,
            namespace: self.namespace,
            format: self.format,
            ..Case::from_values(id, String::new())
        }
    }

    fn values_files(&self, values: &Value) -> Vec<File> {
        let file = |name: &str, value: &Value| File { name: name.into(), text: yaml::to_yaml(value, self.style) };
        match self.values_source {
            ValuesSource::File => vec![file("values.yaml", values)],
            ValuesSource::Stdin => vec![file(STDIN_FILE_NAME, values)],
            ValuesSource::TwoFiles => {
                let (first, second) = split_top_level_fields(values);
                vec![file("values.yaml", &first), file("more.yaml", &second)]
            }
        }
    }
}

/// Distributes the top-level fields alternately over two mappings.
fn split_top_level_fields(values: &Value) -> (Value, Value) {
    let (mut first, mut second) = (Map::new(), Map::new());
    for (number, (key, value)) in values.as_object().into_iter().flatten().enumerate() {
        let half = if number % 2 == 0 { &mut first } else { &mut second };
        half.insert(key.clone(), value.clone());
    }
    (first.into(), second.into())
}
