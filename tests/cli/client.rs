use support::{Invocation, TempDir};

use crate::rmq;

/// The languages whose clients use gRPC, which needs proxies.
const GRPC_LANGUAGES: [&str; 4] = ["java-grpc", "go-grpc", "python", "node"];

/// Returns an `rmq client` command. It uses example values with proxies if `args` names a gRPC language.
fn client_command(args: &[&str]) -> Invocation {
    let is_grpc = args.iter().any(|arg| GRPC_LANGUAGES.contains(arg));
    let example = if is_grpc { "examples/proxies.yaml" } else { "examples/three-nodes.yaml" };
    rmq(["client", "-f", example, "-n", "mq"].iter().chain(args))
}

/// Returns the lines that occur in only one of the two texts.
fn differing_lines<'a>(left: &'a str, right: &'a str) -> Vec<&'a str> {
    let has = |text: &str, line: &str| text.lines().any(|candidate| candidate == line);
    let only_left = left.lines().filter(|line| !has(right, line));
    only_left.chain(right.lines().filter(|line| !has(left, line))).collect()
}

#[test]
fn all_files_of_a_language_are_printed_with_a_header() {
    for (language, names) in [
        ("java", &["pom.xml", "Client.java"][..]),
        ("spring", &["pom.xml", "application.yml", "Application.java"]),
        ("go", &["go.mod", "go.sum", "main.go"]),
        ("java-grpc", &["pom.xml", "Client.java"]),
        ("go-grpc", &["go.mod", "go.sum", "main.go"]),
        ("python", &["requirements.txt", "client.py"]),
        ("node", &["package.json", "package-lock.json", "client.js"]),
    ] {
        let all = client_command(&["--lang", language, "--from", "outside"]).run().success();
        let headers: Vec<&str> =
            all.lines().filter_map(|line| line.strip_prefix("==> ")?.strip_suffix(" <==")).collect();
        assert_eq!(headers, names);
        for name in names {
            let file = client_command(&["--lang", language, "--from", "outside", "--file", name]).run().success();
            assert!(all.contains(&format!("==> {name} <==\n{file}\n")), "{language} {name}");
        }
    }
}

#[test]
fn an_unknown_file_name_is_rejected_with_the_valid_names() {
    let stderr = client_command(&["--lang", "go", "--from", "outside", "--file", "main.c"]).run().failure();
    assert!(stderr.contains("go.mod, go.sum, main.go"), "{stderr}");
}

#[test]
fn each_client_location_gets_its_name_server_addresses() {
    let main_go = |from| client_command(&["--lang", "go", "--from", from, "--file", "main.go"]).run().success();
    let (inside, other, outside) = (main_go("same-namespace"), main_go("other-namespace"), main_go("outside"));
    assert!(outside.contains("\t\"192.168.1.178:29872\",\n"), "{outside}");
    let fqdn = "\t\"rocketmq-namesrv-2.rocketmq-namesrv-headless.mq.svc.cluster.local:9876\",\n";
    assert!(inside.contains(fqdn) && other.contains(fqdn), "{inside}");
    assert!(outside.contains("//   192.168.1.177 rocketmq-broker-1\n") && outside.contains("rmq hosts"), "{outside}");
    assert!(other.contains("rmq coredns merge") && !inside.contains("must resolve"), "{other}");
}

/// The generated code is the same for all client locations, so compiling it for one location covers the others.
#[test]
fn client_locations_differ_only_in_comments_and_addresses() {
    for (language, file) in [
        ("java", "Client.java"),
        ("spring", "application.yml"),
        ("spring", "Application.java"),
        ("go", "main.go"),
        ("java-grpc", "Client.java"),
        ("go-grpc", "main.go"),
        ("python", "client.py"),
        ("node", "client.js"),
    ] {
        let print = |from| client_command(&["--lang", language, "--from", from, "--file", file]).run().success();
        let (inside, outside) = (print("same-namespace"), print("outside"));
        let differing = differing_lines(&inside, &outside);
        assert!(!differing.is_empty(), "{file}");
        for line in differing {
            let line = line.trim_start();
            let is_literal = line.starts_with('"') && line.trim_end_matches(',').ends_with('"');
            let is_proxy_list = line.to_lowercase().contains("proxies = \"");
            let is_comment_or_name_server = ["//", "#", "name-server: "].iter().any(|start| line.starts_with(start));
            assert!(is_comment_or_name_server || is_proxy_list || is_literal, "{file}: {line}");
        }
    }
}

#[test]
fn output_dir_is_idempotent_and_never_overwrites_a_changed_file() {
    let dir = TempDir::new();
    let path = dir.path().join("client");
    let args = ["--lang", "go", "--from", "outside", "--output-dir", path.to_str().unwrap()];
    assert_eq!(client_command(&args).run().success(), "");
    assert_eq!(client_command(&args).run().success(), "", "identical files are not an error");
    std::fs::write(path.join("main.go"), "package main\n").unwrap();
    std::fs::remove_file(path.join("go.sum")).unwrap();
    let stderr = client_command(&args).run().failure();
    assert!(stderr.contains("main.go") && stderr.contains("has different content"), "{stderr}");
    assert!(!path.join("go.sum").exists(), "all files are written, or none");
    assert_eq!(std::fs::read_to_string(path.join("main.go")).unwrap(), "package main\n");
}

#[test]
fn an_unreachable_client_location_is_rejected_with_help() {
    let stderr = rmq(["client", "--lang", "java", "--from", "outside"]).run().failure();
    assert!(stderr.contains("RMQ060") && stderr.contains("external.type: nodePort"), "{stderr}");
    assert_eq!(rmq(["client", "--lang", "java", "--from", "other-namespace"]).run().code, 0);
}

#[test]
fn the_warning_for_a_restricted_load_balancer_lists_its_source_ranges() {
    let output = rmq(["client", "-f", "examples/load-balancers.yaml", "--lang", "java", "--from", "outside"]).run();
    assert!(output.stderr.contains("can connect only from 192.168.0.0/16, 10.0.0.0/8"), "{}", output.stderr);
}

#[test]
fn an_unknown_language_or_a_missing_flag_is_rejected() {
    for args in [&["--lang", "cobol", "--from", "same-namespace"][..], &["--lang", "go"], &["--from", "same-namespace"]]
    {
        client_command(args).run().failure();
    }
}
