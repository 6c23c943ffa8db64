//! The memory resources of a container, and its JVM heap.

use std::collections::BTreeMap;

use super::fact::fact;
use crate::cluster::{Fact, Jvm, Memory, Resources};
use crate::k8s::Quantity;
use crate::rocketmq::jvm::java_size;
use crate::yaml::{FieldPath, Mapping, Node, Value};

impl Memory {
    /// Reads the resource requests and limits of a container.
    pub(super) fn from_resources(node: &Node, path: &FieldPath) -> Self {
        let amounts = |name: &str| {
            let path = path.clone().key("resources").key(name);
            parse_quantities(node.get_path(&["resources", name]), &path)
        };
        Self { resources: Resources { requests: amounts("requests"), limits: amounts("limits") }, jvm: None }
    }

    /// Sets the heap and direct memory sizes from JVM options. Later options win.
    pub(super) fn set_heap<'a>(&mut self, options: impl Iterator<Item = &'a Fact<String>>) {
        let options: Vec<&Fact<String>> = options.collect();
        // `with` gives the parsed size the source location of its option.
        let last_size = |name: &str| options.iter().rev().find_map(|text| Some(text.with(java_size(text, name)?)));
        let direct = last_size("-XX:MaxDirectMemorySize=");
        self.jvm = last_size("-Xmx").map(|heap| Jvm { heap, direct, options: Vec::new() });
    }
}

fn parse_quantities(node: Option<&Node>, path: &FieldPath) -> BTreeMap<String, Fact<Quantity>> {
    let mut amounts = BTreeMap::new();
    for entry in node.and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter) {
        let text = match &entry.value.value {
            Value::String(text) => text.clone(),
            Value::Int(number) => number.to_string(),
            Value::Float(number) => number.to_string(),
            _ => continue,
        };
        let Some(amount) = Quantity::parse(&text) else { continue };
        let amount = fact(amount, &path.clone().key(entry.key.as_str()), &entry.value);
        amounts.insert(entry.key.clone(), amount);
    }
    amounts
}
