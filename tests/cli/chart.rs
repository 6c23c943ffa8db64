//! `rmq render -o chart`: the files on disk. `cargo xtask prove helm-chart` checks the chart with Helm.

use std::collections::BTreeMap;
use std::fs;

use support::{Invocation, TempDir};

use crate::rmq;

fn export(dir: &TempDir, args: &[&str]) -> Invocation {
    rmq([&["render", "-o", "chart", "--output-dir", "chart"], args].concat()).current_dir(dir.path())
}

fn chart_files(dir: &TempDir) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    for directory in ["chart", "chart/files", "chart/templates"] {
        for name in dir.list(directory) {
            let path = format!("{directory}/{name}");
            if dir.path().join(&path).is_file() {
                files.insert(path.clone(), dir.read(&path));
            }
        }
    }
    files
}

fn version(dir: &TempDir) -> String {
    support::render::parse_object(&dir.read("chart/Chart.yaml")).get("version").unwrap().as_str().unwrap().to_owned()
}

#[test]
fn the_chart_depends_only_on_the_values() {
    let from_file = TempDir::new().with_file("a.yaml", "topics: [{name: a}]\nexternal:\n  type: loadBalancer\n");
    export(&from_file, &["-f", "a.yaml"]).run().success();
    let from_flags = TempDir::new();
    let flags = ["--set", "external.type=loadBalancer,topics[0].name=a"];
    export(&from_flags, &flags).env("LANG", "zh_CN.UTF-8").run().success();
    assert_eq!(chart_files(&from_file), chart_files(&from_flags));
    assert!(from_file.read("chart/export.yaml").contains("warning[RMQ710] external.type: "));
}

#[test]
fn the_version_follows_the_content_unless_it_is_given() {
    let dir = TempDir::new();
    let mut versions = Vec::new();
    for args in [&[][..], &["-n", "mq"], &["--set", "broker.jvm.heap=900Mi"], &[], &["--chart-version", "2.0.0-rc.1"]] {
        export(&dir, args).run().success();
        versions.push(version(&dir));
    }
    assert!(versions[0].starts_with(concat!(env!("CARGO_PKG_VERSION"), "+")), "{versions:?}");
    assert!(versions[0] != versions[1] && versions[0] != versions[2], "{versions:?}");
    assert_eq!(versions[3..], [&versions[0], "2.0.0-rc.1"]);
}

#[test]
fn a_second_export_deletes_only_its_own_stale_files() {
    let dir = TempDir::new();
    export(&dir, &["old", "--set", "broker.groups=2"]).run().success();
    // Git on Windows, or an editor, can add carriage returns and a byte order mark.
    for (path, text) in chart_files(&dir) {
        fs::write(dir.path().join(path), format!("\u{feff}{}", text.replace('\n', "\r\n"))).unwrap();
    }
    let own_files = [
        ("chart/README.md", "mine".to_owned()),
        ("chart/templates/secret.yaml", "kind: Secret\n".to_owned()),
        ("chart/files/copy.yaml", dir.read("chart/files/StatefulSet-old-broker.yaml")),
        ("chart/files/StatefulSet-old-broker-g1.yaml", "# replaced by hand\n".to_owned()),
    ];
    for (path, text) in &own_files {
        fs::write(dir.path().join(path), text).unwrap();
    }
    export(&dir, &["new"]).run().success();

    let fresh = TempDir::new();
    export(&fresh, &["new"]).run().success();
    let mut expected = chart_files(&fresh);
    expected.extend(own_files.map(|(path, text)| (path.to_owned(), text)));
    assert_eq!(chart_files(&dir), expected);
}

#[test]
fn an_edited_index_deletes_nothing_outside_the_chart() {
    let dir = TempDir::new();
    export(&dir, &[]).run().success();
    let index = dir.read("chart/export.yaml");
    let dir = dir.with_file("kept.yaml", &index);
    let dir = dir.with_file("chart/export.yaml", index + "- files/../../kept.yaml\n- ../kept.yaml\n");
    export(&dir, &[]).run().success();
    assert!(dir.path().join("kept.yaml").exists());
}

#[test]
fn a_foreign_file_in_the_way_stops_the_export() {
    for name in ["Chart.yaml", "values.yaml", "export.yaml", "files", "templates"] {
        let dir = TempDir::new();
        fs::create_dir(dir.path().join("chart")).unwrap();
        let dir = dir.with_file(&format!("chart/{name}"), "mine");
        let error = export(&dir, &[]).run().failure();
        assert!(error.contains(&format!("{name}` already exists")), "{error}");
        assert_eq!(dir.list("chart"), [name]);
        assert_eq!(dir.read(&format!("chart/{name}")), "mine");
    }
}

#[test]
fn invalid_calls_write_nothing() {
    let dir = TempDir::new();
    for (args, reason) in [
        (&["--only", "broker"][..], "Helm would delete"),
        (&["--show-values"], "prints no manifests"),
        (&["--chart-version", "1.2"], "semantic version"),
        (&["--set", "broker.replicas=1"], "RMQ404"),
    ] {
        assert!(export(&dir, args).run().failure().contains(reason), "{args:?}");
    }
    assert!(!dir.path().join("chart").exists());
    assert!(rmq(["render", "-o", "chart"]).run().failure().contains("add `--output-dir DIR`"));
    assert!(rmq(["render", "--chart-version", "1.2.3"]).run().failure().contains("needs `-o chart`"));
}

#[test]
fn replacing_the_chart_of_another_cluster_is_reported() {
    let dir = TempDir::new();
    export(&dir, &["orders", "-n", "mq"]).run().success();
    for (args, is_reported) in [(&["orders", "-n", "mq"][..], false), (&["orders"], true), (&[], true)] {
        assert_eq!(export(&dir, args).run().stderr.contains("replaces that of"), is_reported, "{args:?}");
    }
}
