//! Files with a byte order mark, UTF-16 or CRLF: every command reads them, and edited output is UTF-8.

use support::TempDir;

use crate::rmq;

const VALUES: &str = "# 三个节点 😀\nbroker: {groups: 2}\n";
const CLUSTER_DOCUMENT: &str = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq}\n";
const UNRELATED_CONFIG_MAP: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a} # 中文 😀\r\ndata: {a: \"1\"}\n";
const COREFILE: &str = ".:53 {\r\n    errors # 错误\r\n}\r\n";

/// Encodes a text as an editor would save it.
type Encode = fn(&str) -> Vec<u8>;

/// UTF-8, and then UTF-8, UTF-16LE and UTF-16BE with a byte order mark.
const ENCODERS: [Encode; 4] = [
    |text| text.into(),
    |text| ["\u{feff}", text].concat().into_bytes(),
    utf16_le_with_bom,
    |text| utf16_be(&["\u{feff}", text].concat()),
];

fn utf16_le(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn utf16_le_with_bom(text: &str) -> Vec<u8> {
    utf16_le(&["\u{feff}", text].concat())
}

fn utf16_be(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

#[test]
fn every_command_reads_values_in_every_encoding() {
    for args in [
        &["render", "-f", "-"][..],
        &["render", "-f", "-", "--show-values"],
        &["addresses", "-f", "-"],
        &["survives", "-f", "-"],
        &["lint", "-"],
    ] {
        let expected = rmq(args).stdin(VALUES).run().transcript();
        for encode in ENCODERS {
            assert_eq!(rmq(args).stdin(encode(VALUES)).run().transcript(), expected, "{args:?}");
        }
    }
}

#[test]
fn set_file_strips_the_byte_order_mark() {
    let args = ["render", "--set-file", "clusterName=name", "--show-values", "--message-format", "concise"];
    let render = |name: &[u8]| rmq(args).current_dir(TempDir::new().with_file("name", name).path()).run().success();
    for encode in ENCODERS {
        assert_eq!(render(&encode("shop")), render(b"shop"));
    }
}

#[test]
fn line_and_column_are_independent_of_the_encoding() {
    for encode in ENCODERS {
        for (text, expected) in
            [("brokr: 1\n", "<stdin>:1:1: "), ("# 中文 😀\r\n{a: 😀, brokr: 1}\r\n", "<stdin>:2:8: ")]
        {
            let stderr = rmq(["render", "-f", "-", "--message-format", "concise"]).stdin(encode(text)).run().failure();
            assert!(stderr.contains(&format!("{expected}error[RMQ010] unknown key `brokr`")), "{stderr}");
            let stderr = rmq(["render", "-f", "-"]).stdin(encode(text)).run().failure();
            assert!(stderr.contains(expected.trim_end_matches(": ")), "{stderr}");
        }
    }
}

#[test]
fn post_render_keeps_unrelated_bytes_and_edits_as_utf8() {
    let dir = TempDir::new().with_file("images.yaml", utf16_le_with_bom("images: {registry: registry.example:5000}\n"));
    let expanded = rmq(["post-render"]).stdin(CLUSTER_DOCUMENT).run().success();
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec:\n  containers:\n  - image: nginx:1\n";
    for encode in ENCODERS {
        let run = |args: &[&str], text: &str| {
            rmq(["post-render"].iter().chain(args)).current_dir(dir.path()).stdin(encode(text)).run_bytes()
        };
        // `run` returns the exit code and the bytes of stdout.
        assert_eq!(run(&[], UNRELATED_CONFIG_MAP), (0, encode(UNRELATED_CONFIG_MAP)));
        assert_eq!(run(&["--harden"], UNRELATED_CONFIG_MAP), (0, encode(UNRELATED_CONFIG_MAP)));
        let stream = |middle: &str| format!("{UNRELATED_CONFIG_MAP}---\n{middle}---\n{UNRELATED_CONFIG_MAP}");
        let expanded_in_stream = stream(expanded.strip_prefix("---\n").unwrap());
        assert_eq!(run(&[], &stream(CLUSTER_DOCUMENT)), (0, expanded_in_stream.into()));
        assert_eq!(run(&[], CLUSTER_DOCUMENT), (0, expanded.clone().into()));
        let mirrored = pod.replace("nginx:1", "registry.example:5000/nginx:1");
        assert_eq!(run(&["--config", "images.yaml"], &stream(pod)), (0, stream(&mirrored).into()));
    }
}

#[test]
fn hosts_files_and_corefiles_are_never_written_back_with_losses() {
    let config_map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: coredns}\ndata:\n  Corefile: |\n    .:53 {\n        errors # 错误\n    }\n";
    let values = ["-f", "examples/three-nodes.yaml", "-n", "mq"];
    for (args, text) in [
        (&["hosts", "--apply", "-"][..], "127.0.0.1 localhost # 本机\r\n"),
        (&["coredns", "merge", "x", "-"], COREFILE),
        (&["coredns", "merge", "x", "-"], config_map),
    ] {
        let run = |extra_args: &[&str], text: Vec<u8>| {
            rmq(args.iter().chain(&values).chain(extra_args)).stdin(text).run_bytes()
        };
        let (code, expected) = run(&[], text.into());
        let expected = String::from_utf8(expected).unwrap();
        assert!(code == 0 && (expected.contains("rocketmq-broker-2") || expected.contains("x-broker-2")), "{expected}");
        for encode in ENCODERS {
            assert_eq!(run(&[], encode(text)), (0, expected.clone().into()));
            assert_eq!(run(&["--remove"], encode(&expected)), (0, text.into()));
        }
        let gbk = [text.as_bytes(), b"# \xb1\xbe\xbb\xfa\r\n"].concat();
        let stderr = rmq(args.iter().chain(&values)).stdin(gbk).run().failure();
        assert!(stderr.contains("RMQ006") && stderr.contains(":3 are not valid UTF-8"), "{stderr}");
    }
}

#[test]
fn a_diff_is_printed_as_utf8() {
    let args = ["coredns", "merge", "-f", "examples/three-nodes.yaml", "-n", "mq", "-", "--diff"];
    let expected = rmq(args).stdin(COREFILE).run().success();
    for encode in ENCODERS {
        assert_eq!(rmq(args).stdin(encode(COREFILE)).run().success(), expected);
    }
}

#[test]
fn truncated_or_unsupported_encodings_are_rejected_with_a_location() {
    let lone_surrogate = [0xd800_u16, 0x41].map(u16::to_le_bytes).concat();
    let text = utf16_le_with_bom(&format!("{CLUSTER_DOCUMENT}# 中"));
    let utf32 = |text: &str| text.chars().flat_map(|ch| u32::from(ch).to_le_bytes()).collect::<Vec<u8>>();
    for (bytes, expected) in [
        // A single extra byte is half of a UTF-16 code unit.
        ([text.clone(), vec![b'\n']].concat(), ":4:4 are not valid UTF-16"),
        ([text.clone(), lone_surrogate].concat(), ":4:4 are not valid UTF-16"),
        (utf32("\u{feff}a: b\n"), "recreate the file as UTF-8"),
        (utf16_le(CLUSTER_DOCUMENT), "UTF-16"),
        (utf16_be(CLUSTER_DOCUMENT), "UTF-16"),
        ([CLUSTER_DOCUMENT.as_bytes(), b"# \xd6\xd0\n"].concat(), ":4:3 are not valid UTF-8"),
    ] {
        let dir = TempDir::new().with_file("file", &bytes);
        for args in [&["render", "-f", "file"][..], &["lint", "file"], &["post-render", "--config", "file"]] {
            let stderr = rmq(args).current_dir(dir.path()).run().failure();
            assert!(stderr.contains("RMQ006") && stderr.contains(expected), "{args:?}: {stderr}");
        }
    }
}

/// PowerShell appends UTF-16 to a file of any encoding, and encodes a program's UTF-16 output a second time.
#[test]
fn encodings_mixed_by_powershell_are_rejected_with_that_cause() {
    let append_utf16 = |first: &str, then: &str| [first.as_bytes(), &utf16_le(then)].concat();
    // UTF-16LE bytes that were misread as Latin-1: `ÿþ` is the byte order mark, and a NUL follows each character.
    let double_encoded: String = "ÿþ".chars().chain(CLUSTER_DOCUMENT.chars().flat_map(|ch| [ch, '\0'])).collect();
    for (args, bytes, expected) in [
        (
            &["render", "-f", "-"][..],
            append_utf16("broker: {groups: 2}\n", "mode: controller\n"),
            ":2:2 are not valid UTF-8",
        ),
        (
            &["post-render"],
            append_utf16(UNRELATED_CONFIG_MAP, &format!("---\n{CLUSTER_DOCUMENT}")),
            ":5:2 are not valid UTF-8",
        ),
        (&["post-render"], utf16_le_with_bom(&double_encoded), ":1:4 are not valid UTF-16"),
        (&["hosts", "-f", "examples/three-nodes.yaml", "--apply", "-"], append_utf16("::1 a\n", "::1 b\n"), ":2:2 are"),
    ] {
        let stderr = rmq(args).stdin(bytes).run().failure();
        assert!(stderr.contains(expected) && stderr.contains("`>>` in PowerShell"), "{args:?}: {stderr}");
    }
}

#[test]
fn a_truncated_stream_without_rocketmq_objects_passes_through_unchanged() {
    let third_party = [utf16_le_with_bom(UNRELATED_CONFIG_MAP), vec![b'\n']].concat();
    assert_eq!(rmq(["post-render"]).stdin(third_party.clone()).run_bytes(), (0, third_party));
}
