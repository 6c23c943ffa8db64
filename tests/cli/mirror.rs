//! `rmq post-render` with a mirror registry: every image is either rewritten or reported.

use support::{CommandOutput, TempDir};

use crate::rmq;

/// Runs `post-render` with the mirror registry `r.example`. Returns its output and the content of its report file.
fn run_with_mirror(stream: &str) -> (CommandOutput, String) {
    let dir = TempDir::new().with_file("config.yaml", "images: {registry: r.example}\n");
    let command = rmq(["post-render", "--config", "config.yaml", "--report", "report"]).current_dir(dir.path());
    let output = command.stdin(stream).run();
    (output, dir.read("report"))
}

fn pod_manifest(image: &str) -> String {
    format!("kind: Pod\nmetadata: {{name: a}}\nspec:\n  containers:\n  - name: b\n    image: {image}\n")
}

#[test]
fn image_placeholders_are_left_unchanged_and_reported() {
    for image in ["auto", "\"\"", "\" \"", "\"{{ image }}\"", "\"$(IMAGE)\"", "PLACEHOLDER"] {
        let (output, report) = run_with_mirror(&pod_manifest(image));
        assert_eq!(output.success(), pod_manifest(image));
        let reason = format!("`spec.containers[0].image` remains `{image}`: the image is a placeholder");
        assert!(report.contains(&reason), "{report}");
    }
}

#[test]
fn image_volumes_are_mirrored_too() {
    let stream =
        pod_manifest("a") + "  volumes: [{name: v, image: {reference: quay.io/a/b:1}}, {name: w, emptyDir: {}}]\n";
    let (output, _) = run_with_mirror(&stream);
    let rewritten = stream.replace("image: a", "image: r.example/a").replace("quay.io/a/b:1", "\"r.example/a/b:1\"");
    assert_eq!(output.success(), rewritten);
}

#[test]
fn unicode_line_breaks_do_not_hide_an_image() {
    for text in
        ["'a\u{2028}    b'", "\"a\u{85}b\"", "|\n      a\u{2028}\n      b\u{2029}\n      c", "a # b\u{85}    # c"]
    {
        let stream = pod_manifest("nginx") + &format!("    args:\n    - {text}\n");
        let (output, _) = run_with_mirror(&stream);
        assert_eq!(output.success(), stream.replace("nginx", "r.example/nginx"));
    }
}

#[test]
fn an_unparsable_document_that_may_contain_images_is_an_error() {
    let broken = pod_manifest("nginx") + "    args: [a\n";
    let (output, _) = run_with_mirror(&broken);
    let stderr = output.failure();
    assert!(stderr.contains("error[RMQ001]") && stderr.contains("may contain image references"), "{stderr}");
    let broken_without_images = "kind: ConfigMap\ndata: [a\n";
    let (output, _) = run_with_mirror(broken_without_images);
    assert_eq!(output.success(), broken_without_images);
}

#[test]
fn a_carriage_return_in_a_helm_source_comment_cannot_inject_a_key() {
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq, namespace: prod}\n";
    let text = rmq(["post-render"]).stdin(format!("# Source: a/b.yaml\rstatus: {{x: 1}}\n{cluster}")).run().success();
    assert!(text.starts_with("---\n# Source: a/b.yaml\n") && !text.contains("status:"), "{text}");
}
