use sha2::{Digest, Sha256};
use support::TempDir;

use crate::rmq;

#[test]
fn images_are_listed_with_a_hint_on_stderr() {
    let output = rmq(["images"]).run();
    assert!(
        output.stdout.starts_with("IMAGE ") && output.stdout.contains("\napache/rocketmq:5.5.0 "),
        "{}",
        output.stdout
    );
    assert!(output.stderr.contains("@sha256:DIGEST"), "{}", output.stderr);
    assert_eq!(rmq(["images", "-q"]).run().stderr, "");
}

#[test]
fn script_flag_prints_commands_that_copy_images_to_a_registry() {
    let script = rmq(["images", "--script", "skopeo", "--to", "r.example:5000"]).run().success();
    let line = "skopeo copy --all --preserve-digests docker://docker.io/apache/rocketmq:5.5.0 \
                docker://r.example:5000/apache/rocketmq:5.5.0\n";
    assert!(script.contains(line), "{script}");
}

#[test]
fn copy_targets_match_the_images_that_the_values_pull() {
    let values = "image: {repository: quay.io/a/rocketmq}\nconsole: {image: docker.io/b/console:1}\n";
    let dir =
        TempDir::new().with_file("values.yaml", values).with_file("at.yaml", "image: {registry: r.example/hub}\n");
    let script_args = ["images", "-f", "values.yaml", "--script", "skopeo", "--to", "r.example/hub/"];
    let copy_script = rmq(script_args).current_dir(dir.path()).run().success();
    let pulled = rmq(["render", "-f", "values.yaml", "-f", "at.yaml"]).current_dir(dir.path()).run().success();
    let targets: Vec<&str> =
        copy_script.lines().filter_map(|line| line.rsplit_once(" docker://")).map(|(_, target)| target).collect();
    assert_eq!(targets, ["r.example/hub/a/rocketmq:5.5.0", "r.example/hub/b/console:1"], "{copy_script}");
    for target in targets {
        assert!(pulled.contains(&format!("image: {target}\n")), "{target}: {pulled}");
    }
}

#[test]
fn every_registry_option_rejects_an_invalid_registry_with_the_same_help() {
    for (registry, help) in [
        ("https://r.example", "remove the scheme"),
        ("me@r.example", "remove the credentials"),
        ("r.example/a; rm -rf ~", "such as `registry.example:5000`"),
        ("r.example/$(id)", "such as `registry.example:5000`"),
        ("mirror", "a bare name is treated as a Docker Hub user"),
    ] {
        let dir = TempDir::new()
            .with_file("values.yaml", format!("image: {{registry: '{registry}'}}\n"))
            .with_file("config.yaml", format!("images: {{registry: '{registry}'}}\n"));
        for args in [
            &["images", "--script", "skopeo", "--to", registry][..],
            &["images", "-f", "values.yaml"],
            &["init", "--registry", registry],
            &["post-render", "--config", "config.yaml"],
        ] {
            let stderr = rmq(args.iter().copied()).current_dir(dir.path()).stdin("a: 1\n").run().failure();
            assert!(stderr.contains("RMQ013") && stderr.contains(help), "{args:?}: {stderr}");
        }
    }
}

#[test]
fn an_invalid_image_reference_is_reported_and_not_copied() {
    let values = "broker: {sidecars: [{name: a, image: \"$(x)\\n'\"}]}\n";
    let dir = TempDir::new().with_file("values.yaml", values);
    let args = ["images", "-f", "values.yaml", "--script", "ctr", "--to", "r.example"];
    let script = rmq(args).current_dir(dir.path()).run().success();
    assert!(script.contains("\n# cannot copy \"$(x)\\n'\": invalid image reference\n"), "{script}");
}

#[test]
fn a_copy_script_without_a_target_registry_is_an_error() {
    let stderr = rmq(["images", "--script", "nerdctl"]).run().failure();
    assert!(stderr.contains("specify a registry with `--to`"), "{stderr}");
}

#[test]
fn the_build_context_has_the_jars_and_replaces_only_its_own_files() {
    let dir = TempDir::new().with_file("own/Dockerfile", "FROM scratch\n");
    let write = |directory: &str, values: &str| {
        rmq(["images", "--build-context", directory, "--set", values]).current_dir(dir.path()).run()
    };
    write("image", "version=5.5.1").success();
    write("image", "image.registry=r.example,image.home=/opt/a $b").success();

    let dockerfile = dir.read("image/Dockerfile");
    assert!(dockerfile.contains("\nFROM r.example/apache/rocketmq:5.5.0\n"), "{dockerfile}");
    assert!(dockerfile.contains(r#""/opt/a \\$b/lib/rmq-acl.jar""#), "{dockerfile}");
    let jar = std::fs::read(dir.path().join("image/rmq-agent.jar")).unwrap();
    assert_eq!(jar, include_bytes!("../../agent/rmq-agent.jar"));
    let manifests = rmq(["render", "--set", "agent.inImage=true"]).run().success();
    assert!(manifests.contains(&dir.read("image/version")));
    for (variable, file) in [
        ("RMQ_AGENT_SHA256", "image/rmq-agent.jar"),
        ("RMQ_AGENT_2_SHA256", "image/rmq-agent-2.jar"),
        ("RMQ_ACL_SHA256", "image/rmq-acl.jar"),
    ] {
        let hash = Sha256::digest(std::fs::read(dir.path().join(file)).unwrap());
        let hex = hash.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
        let (_, rest) = manifests.split_once(&format!("name: {variable}\n")).unwrap();
        assert!(rest.lines().next().unwrap().contains(&hex), "{variable}");
    }

    assert!(write("own", "version=5.5.0").stderr.contains("was not written by `rmq`"));
    assert_eq!(dir.list("own"), ["Dockerfile"]);
}
