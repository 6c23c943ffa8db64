//! Large generated third-party streams.

use crate::{FAST_PATH, FULL_PATH, harden_config, mirror_config, run};

/// Returns large YAML streams that contain no container image, each with a name for failure messages.
fn generate_large_streams() -> Vec<(&'static str, String)> {
    let map = |name: usize, value: &str| {
        format!("---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a{name}\ndata:\n  a: {value}\n")
    };
    let config_maps = |count: usize, value: &str| (0..count).map(|name| map(name, value)).collect::<String>();
    let description = "  Long words: with colons, # marks and \"quotes\".\n".repeat(400);
    let certificate =
        format!("|\n    -----BEGIN CERTIFICATE-----\n    {}\n    -----END CERTIFICATE-----", "QUJD".repeat(16));
    vec![
        ("long descriptions", config_maps(100, &format!("|\n  {}", description.replace('\n', "\n  ").trim_end()))),
        ("scripts", config_maps(200, "|-\n    #!/bin/sh\n    cat <<EOF\n      $(a) \\\\n \\t\n    EOF")),
        ("certificates", config_maps(200, &certificate)),
        ("json", "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"data\": {\"a\": \"1\"}}\n---\n".repeat(200)),
        ("anchors", config_maps(200, "&a b\n  <<: {c: d}\n  e: *a")),
        ("crlf", config_maps(200, "'b'").replace('\n', "\r\n")),
        ("no final newline", config_maps(200, "b").trim_end().to_owned()),
        ("byte order mark", "\u{feff}".to_owned() + &config_maps(200, "b")),
        ("separators in texts", config_maps(200, "|\n    ---\n    a: b\n    ...")),
        ("odd line breaks", config_maps(200, "\"b\u{85}c\u{2028}d\u{2029}e\"")),
        ("chinese", config_maps(200, "消息队列：中文 # 注释")),
        ("ten thousand documents", config_maps(10_000, "y")),
    ]
}

#[test]
fn third_party_streams_keep_their_bytes() {
    for (name, stream) in generate_large_streams() {
        assert!(run(FAST_PATH, &stream, &harden_config()).as_ref() == Some(&stream), "{name}: fast");
        // The full path parses every document, so skip it for the largest streams.
        let is_huge = stream.len() > 600_000;
        if !is_huge {
            assert!(run(FULL_PATH, &stream, &harden_config()).as_ref() == Some(&stream), "{name}: full");
            assert!(run(FULL_PATH, &stream, &mirror_config()).as_ref() == Some(&stream), "{name}: images");
        }
    }
}
