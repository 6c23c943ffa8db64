//! RocketMQ images and commands in every YAML scalar style.

use proptest::prelude::*;

use crate::{FAST_PATH, FULL_PATH, harden_config, mirror_config, run};

/// Formats `text` as a YAML scalar. The scalar's key must be indented by eight spaces.
///
/// `style` selects a plain, quoted, escaped, block, tagged or anchored scalar. Style 11 is a fixed `!!binary` value.
fn format_scalar(text: &str, style: u8) -> String {
    let escaped = |write: fn(u32) -> String| text.chars().map(|c| write(u32::from(c))).collect::<String>();
    match style {
        0 => text.to_owned(),
        1 => format!("'{text}'"),
        2 => format!("\"{text}\""),
        3 => format!("\"{}\"", escaped(|c| format!("\\x{c:02x}"))),
        4 => format!("\"{}\"", escaped(|c| format!("\\u{c:04x}"))),
        5 => format!("\"{}\"", escaped(|c| format!("\\U{c:08X}"))),
        6 => format!("\"{}\"", text.replacen('q', "\\\n            q", 1)),
        7 => format!(">-\n            {text}"),
        8 => format!("|-\n            {text}"),
        9 => format!("!!str {text}"),
        10 => format!("&a {text}"),
        11 => "!!binary YXBhY2hlL3JvY2tldG1xOjUuMy4z".to_owned(),
        _ => format!("{text} # comment"),
    }
}

/// Returns a `CustomResourceDefinition` with the text as the value of a key that is indented by eight spaces.
fn crd_manifest(text: &str) -> String {
    format!(
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: a.b.c\nspec:\n  \
         group: b.c\n  versions:\n  - schema:\n      containers:\n        description: {text}\n"
    )
}

/// Generates a Deployment whose image and command are in random scalar styles. `shape` varies its YAML syntax, or
/// replaces it with a Pod, a CRD or a ConfigMap.
fn any_document() -> impl Strategy<Value = String> {
    let image = prop::sample::select(vec!["apache/rocketmq:5.3.3", "nginx:1", "Apache/RocketMQ:4.9.7", "busybox"]);
    let command = prop::sample::select(vec!["mqnamesrv", "mqbroker", "sleep"]);
    (image, command, 0..13_u8, 0..13_u8, 0..9_u8).prop_map(|(image, command, image_style, command_style, shape)| {
        // Styles 10 (the anchor `&a`) and 11 (an image name in base64) are only for the image.
        let is_image_only_style = matches!(command_style, 10 | 11);
        let image_text = format_scalar(image, image_style);
        let command_text = format_scalar(command, if is_image_only_style { 0 } else { command_style });
        let text = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: a}}\nspec:\n  selector: {{matchLabels: {{a: b}}}}\n  template:\n    metadata: {{labels: {{a: b}}}}\n    spec:\n      containers:\n      - name: a\n        image: {image_text}\n        command:\n        - sh\n        - {command_text}\n"
        );
        match shape {
            0 => text.replace('\n', "\r\n"),
            1 => format!("{{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {{\"name\": \"a\"}}, \"spec\": {{\"containers\": [{{\"name\": \"a\", \"image\": \"{image}\"}}]}}}}\n"),
            2 => text.replace("image:", "image: old\n        image:"),
            3 => text.replace("      containers:", "      ? containers\n      :"),
            4 => text + "...\n",
            5 => crd_manifest(&image_text),
            6 => crd_manifest(&image_text).replace("  group", "  template: {spec: {containers: [{name: a, image: b}]}}\n  group"),
            7 => format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata:\n  containers: {command_text}\n"),
            _ => text,
        }
    })
}

fn any_stream() -> impl Strategy<Value = String> {
    let separator =
        prop::sample::select(vec!["---\n", "--- # comment\n", "---\n# Source: a/templates/b.yaml\n", "---\n---\n"]);
    let part = (separator, any_document()).prop_map(|(separator, document)| format!("{separator}{document}"));
    (any::<bool>(), prop::collection::vec(part, 1..4))
        .prop_map(|(has_bom, parts)| if has_bom { format!("\u{feff}{}", parts.concat()) } else { parts.concat() })
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(150) })]

    #[test]
    fn the_fast_path_equals_the_full_path_and_is_idempotent(stream in any_stream()) {
        for config in [mirror_config(), harden_config()] {
            let once = run(FAST_PATH, &stream, &config);
            prop_assert_eq!(&once, &run(FULL_PATH, &stream, &config));
            if let Some(once) = once {
                prop_assert_eq!(run(FAST_PATH, &once, &config), Some(once));
            }
        }
    }
}
