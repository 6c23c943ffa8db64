//! `rmq` as a Helm plugin. Helm parses `-n` itself, and always passes a namespace in `HELM_NAMESPACE`.

use support::{Invocation, TempDir};

use crate::rmq;

/// Returns a command with the environment that Helm sets for a plugin.
fn helm_plugin_command(args: &[&str], namespace: &str) -> Invocation {
    rmq(args).env("HELM_PLUGIN_NAME", "rmq").env("HELM_NAMESPACE", namespace)
}

/// Returns the distinct namespaces of all objects.
fn namespaces(manifests: &str) -> Vec<&str> {
    let mut namespaces: Vec<&str> = manifests.lines().filter_map(|line| line.strip_prefix("  namespace: ")).collect();
    namespaces.sort_unstable();
    namespaces.dedup();
    namespaces
}

#[test]
fn the_helm_namespace_is_used_unless_another_is_specified() {
    let dir = TempDir::new().with_file(
        "prod.yaml",
        "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {namespace: prod}\nspec: {}\n",
    );
    let defaults = &["render"][..];
    let document = &["render", "-f", "prod.yaml"];
    let with_flag = &["render", "--namespace", "given"];
    let both = &["render", "-f", "prod.yaml", "--namespace", "prod"];
    // Columns: the arguments, `HELM_NAMESPACE`, and the rendered namespace, or `None` if the command must fail.
    for (args, from_helm, expected) in [
        (defaults, "mq", Some("mq")),
        (defaults, "default", Some("default")),
        (document, "prod", Some("prod")),
        // The user did not ask for `default`: Helm passes it when no namespace is set.
        (document, "default", Some("prod")),
        (document, "mq", None),
        (with_flag, "mq", Some("given")),
        (both, "mq", Some("prod")),
    ] {
        let output = helm_plugin_command(args, from_helm).current_dir(dir.path()).run();
        match expected {
            Some(expected) => assert_eq!(namespaces(&output.success()), [expected], "{args:?} in {from_helm}"),
            None => insta::assert_snapshot!(output.failure(), @r"
            error[RMQ015]: the namespace is `mq` in Helm, but `prod` in the document
             --> prod.yaml:3:23
              |
            3 | metadata: {namespace: prod}
              |                       ^^^^
              |
              = note: the field is `metadata.namespace`
              = help: pass the document's namespace to Helm with `-n`, or remove it from the document; without `-n`, Helm uses HELM_NAMESPACE or the kube context's namespace
            "),
        }
    }
}

#[test]
fn helm_namespace_is_ignored_unless_rmq_runs_as_the_plugin() {
    let other = rmq(["render"]).env("HELM_NAMESPACE", "mq").env("HELM_PLUGIN_NAME", "another").run().success();
    assert_eq!(namespaces(&other), ["default"]);
}

#[test]
fn init_uses_the_helm_namespace() {
    assert!(helm_plugin_command(&["init"], "mq").run().success().contains("-n mq"));
    assert!(!helm_plugin_command(&["init"], "default").run().success().contains("-n mq"));
}

#[test]
fn usage_shows_the_helm_plugin_name() {
    let help = helm_plugin_command(&["render", "--help"], "default").run().success();
    assert!(help.contains("Usage: helm rmq render") && help.contains("  helm rmq render -f"), "{help}");
    let error = helm_plugin_command(&["--nope"], "default").run().failure();
    assert!(error.contains("Usage: helm rmq"), "{error}");
}

#[test]
fn the_post_renderer_binary_needs_no_arguments() {
    let dir = TempDir::new();
    // Under this file name, the binary runs `post-render` by default.
    let renderer = dir.path().join("rmq-post-renderer");
    std::fs::hard_link(env!("CARGO_BIN_EXE_rmq"), &renderer)
        .or_else(|_| std::fs::copy(env!("CARGO_BIN_EXE_rmq"), &renderer).map(|_| ()))
        .expect("the same program under another name");
    let stream = "kind: A\n";
    let no_args: [&str; 0] = [];
    assert_eq!(Invocation::new(&renderer, no_args).stdin(stream).run().success(), stream);
    assert_eq!(Invocation::new(&renderer, ["post-render", "-"]).stdin(stream).run().success(), stream);
    assert!(Invocation::new(&renderer, ["--nope"]).run().failure().contains("Usage: rmq post-render"));
}

/// `cargo xtask test chart` checks what the real Helm 4 does with this output.
#[test]
fn only_the_helm4_flag_turns_a_failure_into_documents() {
    let invalid =
        "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq}\nspec: {broker: {replicas: 1}}\n";
    for (args, stdin, reason) in [
        (&[][..], invalid, "error[RMQ404]: mq: broker.replicas: "),
        (&["--message-format", "json", "-q"], invalid, "error[RMQ404]: mq: broker.replicas: "),
        (&["post-render"], invalid, "error[RMQ404]"),
        (&[], "", "error[RMQ028]"),
        (&["--config", "missing.yaml"], invalid, "cannot read `missing.yaml`"),
        (&["--hardn"], invalid, "unexpected argument '--hardn'"),
    ] {
        // Child processes of a plugin inherit this variable, so it must not select the output.
        rmq([&["post-render"], args].concat())
            .env("HELM_PLUGIN_NAME", "rmq-post-renderer")
            .stdin(stdin)
            .run()
            .failure();
        let output = rmq([&["post-render", "--helm4"], args].concat()).stdin(stdin).run().success();
        let [_, text, sentinel] = output.split("\n---\n").collect::<Vec<_>>()[..] else { panic!("{output}") };
        assert!(text.starts_with("|\n") && text.contains(reason), "{args:?}: {output}");
        assert!(sentinel.contains("\nkind: InstallWithRmqPostRenderer\n"), "{output}");
    }
}
