//! `--show-values`: prints the merged values with defaults, and the origin of each value.

use super::load::{Input, with_defaults};
use super::{Loaded, ROOT, document};
use crate::diagnostic::source::{Location, Sources, Span};
use crate::values::schema::{display, secret, set};
use crate::yaml::{Mapping, Node, Value, write};

/// Formats the values as YAML, with secrets masked. A comment after each value gives its origin: a file position, a
/// command-line option, or `default`.
pub fn show(loaded: &Loaded, sources: &Sources) -> String {
    let mut tree = with_defaults(&loaded.tree);
    secret::mask(ROOT, &mut tree);
    let mut printer = Printer { sources, out: String::new() };
    printer.write_node(&tree, 0);
    printer.out
}

/// Returns the locations of all secrets in the inputs, valid or not, so that source excerpts can mask them.
///
/// An unparsable file yields no locations. In an unparsable expression, everything after the first `=` counts as
/// secret.
pub fn secret_locations(sources: &Sources, inputs: &[Input]) -> Vec<Location> {
    inputs.iter().flat_map(|input| input_secret_locations(sources, input)).collect()
}

fn input_secret_locations(sources: &Sources, input: &Input) -> Vec<Location> {
    let Some(source) = sources.get(input.source()) else { return Vec::new() };
    let mut values = Mapping::new();
    if let Some(set_syntax) = input.syntax() {
        let applied = set::apply(&mut values, &source.text, input.source(), &set_syntax);
        if applied.is_err() {
            // The expression is invalid, so any part of its value may be a secret.
            return vec![location_after_equals(input, &source.text)];
        }
    } else if let Some(values_file) = document::read_input(input, &source.text).value {
        values = values_file.values;
    }
    // `mask` returns the locations that it masked. The masked values are not needed.
    secret::mask(ROOT, &mut Node::generated(values))
}

/// Returns the location of everything after the first `=` of an expression.
fn location_after_equals(input: &Input, text: &str) -> Location {
    let start = text.find('=').map_or(text.len(), |equals| equals + 1);
    Location { source: input.source(), span: Span::new(start, text.len()) }
}

/// Writes values as YAML, with the origin of each value in a trailing comment.
struct Printer<'a> {
    sources: &'a Sources,
    out: String,
}

impl Printer<'_> {
    /// Writes a value at the current position. Lines after the first are indented by `indent` spaces.
    fn write_node(&mut self, node: &Node, indent: usize) {
        if is_leaf(node) {
            return self.write_leaf(node);
        }
        // A node is a mapping or a list, so only one of the two loops runs.
        // The first entry or item continues the current line, so it is not indented.
        for (index, entry) in node.as_mapping().into_iter().flatten().enumerate() {
            if index > 0 {
                self.write_indent(indent);
            }
            self.write_mapping_entry(&entry.key, &entry.value, indent);
        }
        for (index, item) in node.as_sequence().into_iter().flatten().enumerate() {
            if index > 0 {
                self.write_indent(indent);
            }
            self.write_list_item(item, indent);
        }
    }

    fn write_mapping_entry(&mut self, key: &str, value: &Node, indent: usize) {
        self.out.extend([&write::scalar(key), ":"]);
        // The dashes of a list are aligned with its key.
        let value_indent = if value.as_sequence().is_some() { indent } else { indent + 2 };
        if is_leaf(value) {
            self.out.push(' ');
        } else {
            self.out.push('\n');
            self.write_indent(value_indent);
        }
        self.write_node(value, value_indent);
    }

    fn write_list_item(&mut self, item: &Node, indent: usize) {
        let is_nested_list = item.as_sequence().is_some_and(|items| !items.is_empty());
        if is_nested_list {
            self.out.push_str("-\n");
            self.write_indent(indent + 2);
        } else {
            self.out.push_str("- ");
        }
        self.write_node(item, indent + 2);
    }

    fn write_leaf(&mut self, node: &Node) {
        let value = match &node.value {
            Value::String(text) if text.contains('\n') => write::quoted(text),
            _ => write::block(node, 0),
        };
        let origin = self.describe_origin(node.location);
        self.out.extend([&value, "  # ", &origin, "\n"]);
    }

    /// Returns where a value comes from: `FILE:LINE:COLUMN`, a command-line option, or `default` if it has no location.
    fn describe_origin(&self, location: Option<Location>) -> String {
        let Some(Location { source: source_id, span }) = location else { return "default".to_owned() };
        let Some(source) = self.sources.get(source_id) else { return "default".to_owned() };
        let name = display::clip(&source.name);
        // The source is a command-line option, such as `--set[0]`, so it has no file position.
        if source.name.starts_with("--") {
            return name;
        }
        let position = source.position(span.start);
        format!("{name}:{}:{}", position.line, position.column)
    }

    fn write_indent(&mut self, indent: usize) {
        self.out.extend(std::iter::repeat_n(' ', indent));
    }
}

/// Returns true for a scalar, an empty mapping or an empty list.
fn is_leaf(node: &Node) -> bool {
    match &node.value {
        Value::Mapping(mapping) => mapping.is_empty(),
        Value::Sequence(items) => items.is_empty(),
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::load;

    #[test]
    fn values_are_shown_with_their_sources() {
        let mut sources = Sources::new();
        let text = "broker:\n  groups: 2\n  extraEnv:\n  - name: A\n    value: marker\nnodes:\n- name: a\n";
        let file = sources.add("values.yaml", text);
        let set = sources.add("--set[0]", "nodes[0].address=10.0.0.1,broker.config.accessKey=marker");
        let inputs = [Input::File(file), Input::Set(set)];
        let output = show(&load(&sources, &inputs).value.expect("values"), &sources);
        for line in [
            "mode: controller  # default\n",
            "  groups: 2  # values.yaml:2:11\n",
            "nodes:\n- name: a  # values.yaml:7:9\n  address: \"10.0.0.1\"  # --set[0]\n",
            "  extraEnv:\n  - name: A  # values.yaml:4:11\n    value: \"********\"  # values.yaml:5:12\n",
            "    accessKey: \"********\"  # --set[0]\n",
            "  configUnchecked: {}  # default\n",
            "      memory: 3Gi  # default\n",
        ] {
            assert!(output.contains(line), "{line}\n{output}");
        }
        assert!(!output.contains("marker"), "{output}");
        let secrets: Vec<_> = secret_locations(&sources, &inputs).iter().map(|at| sources.slice(*at)).collect();
        assert_eq!(secrets, [Some("marker"), Some("marker")]);
    }

    #[test]
    fn printed_values_round_trip() {
        let mut sources = Sources::new();
        let terms = "[{matchExpressions: [{key: a, operator: In, values: [x, \"1\"]}]}]";
        let affinity = format!(
            "{{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {{nodeSelectorTerms: {terms}}}}}}}"
        );
        let annotations = "{a: \"1\", b: \"two\\nlines\"}";
        let file = sources.add("values.yaml", format!("broker: {{affinity: {affinity}, annotations: {annotations}}}"));
        let first = load(&sources, &[Input::File(file)]).value.expect("values");
        let printed_file = sources.add("shown.yaml", show(&first, &sources));
        let second = load(&sources, &[Input::File(printed_file)]).value.expect("values");
        assert_eq!(first.values, second.values);
    }
}
