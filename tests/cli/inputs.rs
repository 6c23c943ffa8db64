use insta::assert_snapshot;
use support::TempDir;

use crate::rmq;

#[test]
fn every_unreadable_file_is_reported() {
    let dir = TempDir::new().with_file("file", "");
    let command =
        rmq(["render", "-f", "missing.yaml", "-f", ".", "-f", "file/below.yaml", "--set-file", "patches=gone"]);
    assert_snapshot!(command.current_dir(dir.path()).run().failure(), @r"
    error[RMQ007]: `.` contains no YAML or JSON file
     |
     = help: specify a file, or a directory that contains values files

    error[RMQ007]: cannot read `file/below.yaml`: a component of the path is not a directory
     |
     = help: check the path

    error[RMQ007]: cannot read `gone`: no such file or directory
     |
     = help: check the path

    error[RMQ007]: cannot read `missing.yaml`: no such file or directory
     |
     = help: check the path
    ");
}

#[test]
fn binary_or_invalidly_encoded_input_is_rejected() {
    let dir = TempDir::new().with_file("latin1.yaml", b"a: 1\nb: caf\xe9\n").with_file("utf16.yaml", b"\xff\xfea\0:");
    let command = rmq(["render", "-f", "latin1.yaml", "-f", "utf16.yaml", "--message-format", "concise"]);
    assert_snapshot!(command.current_dir(dir.path()).run().failure(), @r"
    rmq: error[RMQ006] the bytes at latin1.yaml:2:7 are not valid UTF-8
    rmq: error[RMQ006] the bytes at utf16.yaml:1:2 are not valid UTF-16LE
    ");
    let stderr = rmq(["render", "-f", "-"]).stdin(b"\x1f\x8b\x08\0".to_vec()).run().failure();
    assert!(stderr.contains("a NUL indicates a binary file"), "{stderr}");
}

#[test]
fn an_input_of_50_megabytes_is_rejected() {
    let large = vec![b'#'; 50 << 20];
    let stderr = rmq(["render", "-f", "-"]).stdin(large).run().failure();
    assert!(stderr.contains("error[RMQ005]: `<stdin>` is larger than 8 MiB"), "{stderr}");
}

#[cfg(unix)]
#[test]
fn an_endless_input_is_rejected() {
    let stderr = rmq(["render", "-f", "/dev/zero"]).run().failure();
    assert!(stderr.contains("RMQ005"), "{stderr}");
}

#[test]
fn empty_values_render_the_default_cluster() {
    let dir = TempDir::new().with_file("empty.yaml", "");
    let none = rmq(["render"]).run().success();
    assert!(none.starts_with("---\n# Source: rmq/templates/"), "{none}");
    assert_eq!(rmq(["render", "-f", "-"]).stdin("{}").run().success(), none);
    assert_eq!(rmq(["render", "-f", "empty.yaml"]).current_dir(dir.path()).run().success(), none);
}

#[test]
fn empty_stdin_is_an_error_instead_of_the_default_cluster() {
    for args in [&["render", "-f", "-"][..], &["survives", "-f", "-"], &["lint", "-"]] {
        let stderr = rmq(args.to_vec()).stdin("").run().failure();
        assert!(stderr.contains("no input received on stdin"), "{args:?}: {stderr}");
    }
}

#[test]
fn passing_stdin_twice_is_an_error() {
    let stderr = rmq(["render", "-f", "-", "-f", "-"]).run().failure();
    assert!(stderr.contains("error[RMQ015]: `-f -` is specified more than once"), "{stderr}");
}

#[test]
fn a_url_is_not_fetched() {
    let stderr = rmq(["render", "-f", "https://example.invalid/values.yaml"]).run().failure();
    assert!(stderr.contains("`rmq` does not fetch"), "{stderr}");
}

#[test]
fn an_invalid_set_file_expression_is_reported_at_the_expression() {
    let stderr = rmq(["render", "--set-file", "patches", "--message-format", "concise"]).run().failure();
    assert!(stderr.starts_with("--set-file[0]:1:1: error[RMQ014]"), "{stderr}");
}

#[test]
fn an_image_tag_that_contradicts_version_needs_image_home() {
    // An empty `expected_error` means that the values are accepted.
    for (image, expected_error) in [
        ("{tag: 5.3.0}", "error[RMQ015] `image.tag` specifies RocketMQ 5.3.0, but `version` is 5.5.0"),
        ("{tag: 5.3.0-alpine}", "error[RMQ015]"),
        ("{tag: 5.5.0-alpine}", ""),
        ("{tag: our-build-7}", ""),
        ("{tag: 5.3.0, home: /opt/rocketmq}", ""),
    ] {
        let output = rmq(["render", "-f", "-", "--message-format", "concise"]).stdin(format!("image: {image}\n")).run();
        assert_eq!(output.code == 0, expected_error.is_empty(), "{image}: {}", output.stderr);
        assert!(output.stderr.contains(expected_error), "{image}: {}", output.stderr);
    }
}

#[test]
fn values_for_another_chart_get_a_single_error() {
    let values = "fullnameOverride: mq\nglobal: {}\nservice: {}\nbroker: {size: {master: 3}}\n";
    let stderr = rmq(["render", "-f", "-", "--message-format", "concise"]).stdin(values).run().failure();
    assert_eq!(stderr.lines().count(), 1, "{stderr}");
    assert!(stderr.contains("these values are for another chart"), "{stderr}");
    // Typos are reported individually.
    let typos =
        rmq(["render", "-f", "-", "--message-format", "concise"]).stdin("brokr: {}\nnamesrvs: {}\nconsol: {}\n");
    assert_eq!(typos.run().failure().lines().count(), 3);
}

#[test]
fn a_newer_patch_release_is_rendered_with_a_warning() {
    let output =
        rmq(["render", "-f", "-", "--message-format", "concise"]).stdin("mode: standalone\nversion: 5.5.999\n").run();
    assert!(output.code == 0 && output.stdout.contains("image: apache/rocketmq:5.5.999\n"), "{}", output.stderr);
    assert!(output.stderr.contains("warning[RMQ019]"), "{}", output.stderr);
}
