//! Helpers that edit rendered objects. Each fails if its target is missing.

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::release::Release;

/// Returns an object by its kind and its name without the release prefix.
pub fn find_object<'a>(objects: &'a mut [Value], kind: &str, name: &str) -> Result<&'a mut Value> {
    let full_name = format!("{}-{name}", Release::DEFAULT_NAME);
    let object = objects.iter_mut().find(|object| object["kind"] == kind && object["metadata"]["name"] == full_name);
    object.with_context(|| format!("no {kind} {full_name}"))
}

/// Returns the value at a JSON pointer.
pub fn value_at<'a>(object: &'a mut Value, pointer: &str) -> Result<&'a mut Value> {
    object.pointer_mut(pointer).with_context(|| format!("nothing at {pointer}"))
}

/// Returns the Pod spec of the brokers' StatefulSet.
pub fn broker_pod_spec(objects: &mut [Value]) -> Result<&mut Value> {
    value_at(find_object(objects, "StatefulSet", "broker")?, "/spec/template/spec")
}

/// Removes a field.
pub fn remove_field(object: &mut Value, field: &str) -> Result<()> {
    let removed = object.as_object_mut().and_then(|fields| fields.remove(field));
    removed.with_context(|| format!("there is no {field}")).map(drop)
}

/// Removes the arguments with this prefix from a container's `command` and `args`.
pub fn remove_argument(container: &mut Value, prefix: &str) -> Result<()> {
    let before = container.clone();
    for field in ["command", "args"] {
        if let Some(args) = container.get_mut(field).and_then(Value::as_array_mut) {
            args.retain(|arg| !arg.as_str().is_some_and(|arg| arg.starts_with(prefix)));
        }
    }
    ensure!(*container != before, "container {} has no argument {prefix}", before["name"]);
    Ok(())
}

/// Returns the per-broker Services, whose names end in the Pod's ordinal, such as `rocketmq-broker-0`.
pub fn broker_services(objects: &mut [Value]) -> Vec<&mut Value> {
    let prefix = format!("{}-broker-", Release::DEFAULT_NAME);
    let is_per_broker = |object: &&mut Value| {
        let name = object["metadata"]["name"].as_str().and_then(|name| name.strip_prefix(&prefix));
        object["kind"] == "Service" && name.is_some_and(|name| name.parse::<u16>().is_ok())
    };
    objects.iter_mut().filter(is_per_broker).collect()
}

/// Rewrites the lines of a key in every broker's config file. Fails if a file lacks the key.
///
/// `edit_line` receives the broker's index and the line. If it returns `None`, the line is removed.
pub fn rewrite_config(
    objects: &mut [Value],
    key: &str,
    mut edit_line: impl FnMut(usize, &str) -> Option<String>,
) -> Result<()> {
    let first_file = format!("{}-broker-0.conf", Release::DEFAULT_NAME);
    let config_map =
        objects.iter_mut().find(|object| object["data"][&first_file].is_string()).context("no broker's file")?;
    let files = value_at(config_map, "/data")?.as_object_mut().context("no files")?;
    let broker_files = files.iter_mut().filter(|(file, _)| file.strip_suffix(".conf").is_some());
    let has_key = |line: &str| line.split_once('=').is_some_and(|(line_key, _)| line_key == key);
    let mut rewritten_count = 0;
    for (index, (file, text)) in broker_files.enumerate() {
        let old_text = text.as_str().with_context(|| format!("{file} is no text"))?;
        ensure!(old_text.lines().any(has_key), "{file} has no {key}");
        let rewrite = |line: &str| if has_key(line) { edit_line(index, line) } else { Some(line.to_owned()) };
        let lines: Vec<String> = old_text.lines().filter_map(rewrite).collect();
        *text = Value::String(lines.join("\n") + "\n");
        rewritten_count += 1;
    }
    ensure!(rewritten_count > 0, "no broker has a file");
    Ok(())
}
