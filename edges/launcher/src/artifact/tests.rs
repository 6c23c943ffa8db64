use std::io::Write as _;

use super::*;

/// Writes the bytes to a temporary file, and returns its validation error, or an empty string.
fn validation_error(file_suffix: &str, bytes: &[u8]) -> String {
    let path = std::env::temp_dir().join(format!("rmq-launcher-{}-{file_suffix}", std::process::id()));
    File::create(&path).and_then(|mut file| file.write_all(bytes)).unwrap();
    let result = verify_file(&File::open(&path).unwrap());
    std::fs::remove_file(&path).unwrap();
    result.err().unwrap_or_default()
}

fn valid_artifact() -> Vec<u8> {
    append_footer(b"machine code ".repeat(50_000), VERSION, &platform())
}

#[test]
fn intact_artifact_passes_the_check() {
    // The first argument only names the temporary file. An empty error means that the artifact is valid.
    assert_eq!(validation_error("whole", &valid_artifact()), "");
    assert_eq!(validation_error("nothing", &append_footer(Vec::new(), VERSION, &platform())), "");
}

#[test]
fn corruption_and_truncation_are_detected() {
    let intact = valid_artifact();
    let last_code_byte = intact.len() - FOOTER_LENGTH - 1;
    let last_checksum_byte = intact.len() - 1;
    let last_length_field_byte = last_checksum_byte - size_of::<u64>();
    for offset in [0, 1, 100_000, last_code_byte, last_length_field_byte, last_checksum_byte] {
        let mut bytes = intact.clone();
        bytes[offset] ^= 1;
        assert!(validation_error("flipped", &bytes).starts_with("is corrupt"), "byte {offset}");
    }
    for length in [0, 1, FOOTER_LENGTH - 1, FOOTER_LENGTH, intact.len() / 2, intact.len() - 1] {
        assert!(validation_error("cut", &intact[..length]).starts_with("is truncated"), "{length} bytes");
    }
    // The footer is intact, but bytes were removed from the code or added to it.
    assert!(validation_error("middle", &[&intact[..1000], &intact[2000..]].concat()).starts_with("is corrupt"));
    assert!(validation_error("longer", &[b"x", &intact[..]].concat()).starts_with("is corrupt"));
}

#[test]
fn mismatch_error_names_the_version_or_platform() {
    let version = validation_error("version", &append_footer(Vec::new(), "9.9.9", &platform()));
    assert_eq!(version, format!("is from rmq 9.9.9, but this launcher is from rmq {VERSION}"));
    let other = validation_error("machine", &append_footer(Vec::new(), VERSION, "riscv64-linux"));
    assert_eq!(other, format!("was built for riscv64-linux, but this machine is {}", platform()));
}
