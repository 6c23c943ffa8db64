//! Names and addresses from the input cannot inject lines, control sequences or commands into any output format.

use support::TempDir;

use crate::rmq;

const HEALTHY_MANIFESTS: &str = include_str!("../data/lint/healthy-outside.yaml");

/// A name with terminal, CI, shell and Markdown injections, escaped for use in a double-quoted YAML scalar.
const INJECTION_PAYLOAD: &str = r"x\e[31m\n::error::INJECTED $(touch a) <b> [c](d) @e {} \u202e";

/// The commands that print names from manifests. `old` is the healthy file, and `new` has the injected text.
const COMMANDS: &[&[&str]] = &[
    &["lint", "new"],
    &["lint", "new", "--message-format", "concise"],
    &["lint", "new", "--message-format", "github"],
    &["survives", "-f", "new"],
    &["addresses", "-f", "new"],
    &["addresses", "-f", "new", "-o", "csv"],
    &["addresses", "-f", "new", "-o", "firewalld"],
    &["addresses", "-f", "new", "--from", "same-namespace"],
    &["addresses", "-f", "new", "--from", "outside"],
    &["hosts", "-f", "new"],
    &["plan", "old", "new"],
    &["plan", "old", "new", "-o", "markdown"],
];

/// Returns variants of the healthy manifests. Each has injected text in a different name or address.
fn hostile_manifests() -> Vec<String> {
    let with_injected_name = |name: &str| {
        HEALTHY_MANIFESTS.replace(&format!("{{name: {name},"), &format!("{{name: \"{INJECTION_PAYLOAD}\","))
    };
    let variants = vec![
        with_injected_name("mq-broker"),
        with_injected_name("mq-namesrv"),
        with_injected_name("mq-proxy"),
        HEALTHY_MANIFESTS.replace("namespace: shop", &format!("namespace: \"{INJECTION_PAYLOAD}\"")),
        HEALTHY_MANIFESTS.replace("brokerIP1=192.0.2.11", r"brokerIP1=$(touch a)\n::error::INJECTED\u001b"),
        HEALTHY_MANIFESTS.replace("brokerName=", r"brokerName=\n::error::INJECTED\u001b"),
    ];
    assert!(variants.iter().all(|text| text != HEALTHY_MANIFESTS));
    variants
}

#[test]
fn names_cannot_inject_lines_control_sequences_or_commands() {
    for manifests in hostile_manifests() {
        let dir = TempDir::new().with_file("old", HEALTHY_MANIFESTS).with_file("new", manifests);
        for args in COMMANDS {
            let output = rmq(*args).current_dir(dir.path()).run();
            let printed = output.transcript();
            assert!(!printed.contains(['\u{1b}', '\u{202e}']), "{args:?}: {printed}");
            for line in printed.lines().map(str::trim_start) {
                assert!(!line.starts_with("::error::INJECTED"), "{args:?}: {printed}");
                // A suggested `nc` command must quote an argument that contains `$`.
                if line.starts_with("nc ") && line.contains('$') {
                    assert!(line.contains(" '"), "{args:?}: {line}");
                }
            }
            if args.contains(&"firewalld") {
                let is_safe =
                    |line: &str| line.is_empty() || line.starts_with("# ") || line.starts_with("firewall-cmd --");
                assert!(output.stdout.lines().all(is_safe), "{printed}");
            }
        }
    }
}

#[test]
#[cfg(unix)]
fn file_names_are_escaped_in_every_message_format() {
    let name = "a\n::error::x $(b) #1.yaml";
    let dir = TempDir::new().with_file(name, "replicaCount: 1\na: 1\nb: 1\n");
    let run = |format| rmq(["lint", name, "--message-format", format]).current_dir(dir.path()).run();
    assert!(run("text").stdout.contains("helm template . -f 'a ::error::x $(b) #1.yaml' |"));
    assert!(run("text").stderr.lines().all(|line| !line.starts_with("::")));
    assert_eq!(run("github").stdout.lines().count(), 1);
    assert!(run("sarif").stdout.contains(r#""uri": "a%0A%3A%3Aerror%3A%3Ax%20%24%28b%29%20%231.yaml""#));
}
