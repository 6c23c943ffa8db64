//! The `include` list of Cargo.toml covers every file that the build reads.

#![cfg(feature = "cli")]
#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::Path;
use std::process::Command;

#[test]
fn the_package_has_every_embedded_file_and_no_tests() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let args = ["package", "--list", "--allow-dirty", "--locked", "--package", "rmq"];
    let output = Command::new(env!("CARGO")).args(args).current_dir(root).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let listed = String::from_utf8(output.stdout).unwrap();
    let packaged: Vec<_> = listed.lines().filter_map(|file| root.join(file).canonicalize().ok()).collect();
    assert!(!listed.lines().any(|file| file.starts_with("tests/")), "{listed}");

    let mut embedded_files = 0;
    for source in packaged.iter().filter(|file| file.extension().is_some_and(|extension| extension == "rs")) {
        let text = std::fs::read_to_string(source).unwrap();
        let non_test_code =
            if source.ends_with("tests.rs") { "" } else { text.split("#[cfg(test)]\nmod tests {").next().unwrap() };
        // Each of these pieces starts with the path of an embedded file.
        let text_includes = non_test_code.split("include_str!(\"").skip(1);
        let byte_includes = non_test_code.split("include_bytes!(\"").skip(1);
        let included = text_includes.chain(byte_includes).map(|rest| (source.parent().unwrap(), rest));
        let embedded = non_test_code.split("embed!(\"").skip(1).map(|rest| (root, rest));
        for (directory, rest) in included.chain(embedded) {
            let path = rest.split("\")").next().unwrap().replace("{code}", "RMQ201");
            let file = directory.join(path).canonicalize().unwrap();
            assert!(packaged.contains(&file), "{} is not in the package", file.display());
            embedded_files += 1;
        }
    }
    assert!(embedded_files > 20, "{embedded_files}");
}
