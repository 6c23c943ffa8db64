//! Masks the output that changes with each build of the agent. `tests/agent.rs` checks those parts.

/// The hashes in object names that change with the agent build, as `(text before the hash, hash length)`.
const HASH_PREFIXES: [(&str, usize); 4] = [("-agent-", 10), ("-acl-", 10), ("-topics-", 6), ("-secrets-", 6)];

/// The annotation and the comment with a jar's hash. Each line is replaced whole: its quoting depends on the hash.
const CHECKSUM_LINES: [&str; 2] = ["    rmq.dev/agent-sha256: ", "  # SHA-256: "];

const FILE_KEYS: [&str; 5] = ["probe.sh: ", "run.sh: ", "rmq-agent.jar: ", "rmq-agent-2.jar: ", "rmq-acl.jar: "];

/// Zeroes the hashes that depend on the agent, and empties the files in the agent's ConfigMaps. Manifests stay valid.
pub fn mask_agent_build(text: &str) -> String {
    zero_name_hashes(mask_agent_files_and_checksum(text))
}

fn mask_agent_files_and_checksum(text: &str) -> String {
    let mut out = String::new();
    // Whether the current line belongs to the content of an agent file, which is indented by four spaces.
    let mut is_in_file = false;
    for line in text.split_inclusive('\n') {
        let can_continue_file = line.starts_with("    ") || line == "\n";
        is_in_file = is_in_file && can_continue_file;
        let starts_file = |name: &&str| line.strip_prefix("  ").is_some_and(|rest| rest.starts_with(name));
        if let Some(name) = FILE_KEYS.into_iter().find(starts_file) {
            out.extend(["  ", name, "\"\"\n"]);
            is_in_file = true;
        } else if let Some(start) = CHECKSUM_LINES.into_iter().find(|start| line.starts_with(start)) {
            out.extend([start, "\"", &"0".repeat(64), "\"\n"]);
        } else if !is_in_file {
            out.push_str(line);
        }
    }
    out
}

fn zero_name_hashes(mut text: String) -> String {
    for (prefix, length) in HASH_PREFIXES {
        let hash_starts: Vec<usize> = text.match_indices(prefix).map(|(start, _)| start + prefix.len()).collect();
        for start in hash_starts {
            let hex_digit_count = text.bytes().skip(start).take_while(u8::is_ascii_hexdigit).count();
            if hex_digit_count == length {
                text.replace_range(start..start + length, &"0".repeat(length));
            }
        }
    }
    text
}
