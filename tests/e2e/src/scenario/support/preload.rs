//! Makes servers load a shared library that replaces functions of the C library.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde_json::{Value, json};

use crate::process::capture_stdout;
use crate::testbed::Testbed;

/// Compiles a C file of tests/e2e, and preloads it in the `StatefulSets` whose name has this prefix.
pub fn add(testbed: &Testbed, objects: &mut Vec<Value>, source: &str, prefix: &str) -> Result<()> {
    let library = testbed.scratch.path("preload.so");
    let source = testbed.tools.project.join("tests/e2e").join(source);
    capture_stdout(Command::new("cc").args(["-shared", "-fPIC", "-Wall", "-Werror", "-o"]).arg(&library).arg(source))?;

    let is_selected = |object: &&mut Value| {
        object["kind"] == "StatefulSet" && object["metadata"]["name"].as_str().is_some_and(|it| it.starts_with(prefix))
    };
    let mut namespace = None;
    for servers in objects.iter_mut().filter(is_selected) {
        let pod = &mut servers["spec"]["template"]["spec"];
        for (pointer, entry) in [
            ("/volumes", json!({"name": "preload", "configMap": {"name": "preload"}})),
            ("/containers/0/volumeMounts", json!({"name": "preload", "mountPath": "/preload"})),
            ("/containers/0/env", json!({"name": "LD_PRELOAD", "value": "/preload/library.so"})),
        ] {
            pod.pointer_mut(pointer).and_then(Value::as_array_mut).context(pointer)?.push(entry);
        }
        namespace = Some(servers["metadata"]["namespace"].clone());
    }

    let metadata = json!({"name": "preload", "namespace": namespace.context("no such StatefulSet")?});
    let files = json!({"library.so": BASE64_STANDARD.encode(fs::read(library)?)});
    objects.insert(0, json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "binaryData": files}));
    Ok(())
}
