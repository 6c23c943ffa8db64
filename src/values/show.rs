//! `--show-values`: the merged values with defaults, and where each came from.

use super::load::{Input, completed};
use super::{Loaded, ROOT, document};
use crate::diagnostic::source::{Location, Sources, Span};
use crate::values::schema::{secret, set, shown};
use crate::yaml::{Mapping, Node, Value, write};

/// Returns the values as YAML; behind each stands a comment with its source: a file with its line and column, the
/// option that it was given with, or `default`. Secrets are masked.
pub fn show(loaded: &Loaded, sources: &Sources) -> String {
    let mut tree = completed(&loaded.tree);
    secret::mask(ROOT, &mut tree);
    let mut printer = Printer { sources, out: String::new() };
    printer.node(&tree, 0);
    printer.out
}

/// Returns the places of all secrets in the inputs, whether the inputs are right or not.
///
/// What prints a source window masks them. A file that cannot be read gives none; of an expression that cannot be read,
/// all that might be a value is one.
pub fn secret_locations(sources: &Sources, inputs: &[Input]) -> Vec<Location> {
    inputs.iter().flat_map(|input| secrets_of(sources, input)).collect()
}

fn secrets_of(sources: &Sources, input: &Input) -> Vec<Location> {
    let Some(source) = sources.get(input.source()) else { return Vec::new() };
    let mut values = Mapping::new();
    match input.reading() {
        None => values = document::read_input(input, &source.text).value.map_or(values, |read| read.values),
        Some(reading) if set::apply(&mut values, &source.text, input.source(), &reading).is_ok() => {}
        Some(_) => return vec![values_of(input, &source.text)],
    }
    secret::mask(ROOT, &mut Node::generated(values))
}

/// All that stands behind the first `=` of an expression that cannot be read.
fn values_of(input: &Input, text: &str) -> Location {
    let start = text.find('=').map_or(text.len(), |equals| equals + 1);
    Location { source: input.source(), span: Span::new(start, text.len()) }
}

struct Printer<'a> {
    sources: &'a Sources,
    out: String,
}

impl Printer<'_> {
    /// Writes a value whose first line is indented already; the others get `indent` blanks.
    fn node(&mut self, node: &Node, indent: usize) {
        if is_leaf(node) {
            return self.leaf(node);
        }
        for (number, entry) in node.as_mapping().into_iter().flatten().enumerate() {
            self.indent(if number > 0 { indent } else { 0 });
            self.out.extend([&write::scalar(&entry.key), ":"]);
            let below = if entry.value.as_sequence().is_some() { indent } else { indent + 2 };
            self.out.push(if is_leaf(&entry.value) { ' ' } else { '\n' });
            self.indent(if is_leaf(&entry.value) { 0 } else { below });
            self.node(&entry.value, below);
        }
        for (number, item) in node.as_sequence().into_iter().flatten().enumerate() {
            self.indent(if number > 0 { indent } else { 0 });
            let is_list = item.as_sequence().is_some_and(|items| !items.is_empty());
            self.out.push_str(if is_list { "-\n" } else { "- " });
            self.indent(if is_list { indent + 2 } else { 0 });
            self.node(item, indent + 2);
        }
    }

    fn leaf(&mut self, node: &Node) {
        let value = match &node.value {
            Value::String(text) if text.contains('\n') => write::quoted(text),
            _ => write::block(node, 0),
        };
        let origin = self.origin(node.location);
        self.out.extend([&value, "  # ", &origin, "\n"]);
    }

    fn origin(&self, location: Option<Location>) -> String {
        let found = location.and_then(|at| Some((self.sources.get(at.source)?, at)));
        let Some((source, at)) = found else { return "default".to_owned() };
        let name = shown::clip(&source.name);
        if source.name.starts_with("--") {
            return name;
        }
        let position = source.position(at.span.start);
        format!("{name}:{}:{}", position.line, position.column)
    }

    fn indent(&mut self, indent: usize) {
        self.out.extend(std::iter::repeat_n(' ', indent));
    }
}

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
        let shown = show(&load(&sources, &inputs).value.expect("values"), &sources);
        for line in [
            "mode: controller  # default\n",
            "  groups: 2  # values.yaml:2:11\n",
            "nodes:\n- name: a  # values.yaml:7:9\n  address: \"10.0.0.1\"  # --set[0]\n",
            "  extraEnv:\n  - name: A  # values.yaml:4:11\n    value: \"********\"  # values.yaml:5:12\n",
            "    accessKey: \"********\"  # --set[0]\n",
            "  configUnchecked: {}  # default\n",
            "      memory: 3Gi  # default\n",
        ] {
            assert!(shown.contains(line), "{line}\n{shown}");
        }
        assert!(!shown.contains("marker"), "{shown}");
        let secrets: Vec<_> = secret_locations(&sources, &inputs).iter().map(|at| sources.slice(*at)).collect();
        assert_eq!(secrets, [Some("marker"), Some("marker")]);
    }

    #[test]
    fn what_is_shown_loads_again_as_it_was() {
        let mut sources = Sources::new();
        let terms = "[{matchExpressions: [{key: a, operator: In, values: [x, \"1\"]}]}]";
        let affinity = format!(
            "{{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {{nodeSelectorTerms: {terms}}}}}}}"
        );
        let annotations = "{a: \"1\", b: \"two\\nlines\"}";
        let file = sources.add("values.yaml", format!("broker: {{affinity: {affinity}, annotations: {annotations}}}"));
        let first = load(&sources, &[Input::File(file)]).value.expect("values");
        let again = sources.add("shown.yaml", show(&first, &sources));
        let second = load(&sources, &[Input::File(again)]).value.expect("values");
        assert_eq!(first.values, second.values);
    }
}
