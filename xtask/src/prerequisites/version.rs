//! Parses the version numbers that programs print.

use std::fmt;

/// A major and minor version. Prerequisites ignore patch versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version(pub u32, pub u32);

impl fmt::Display for Version {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self(major, 0) => write!(out, "{major}"),
            Self(major, minor) => write!(out, "{major}.{minor}"),
        }
    }
}

/// Returns the first version in a program's output: `go version go1.26.8 linux/amd64` gives 1.26.
pub fn parse(output: &str) -> Option<Version> {
    let stripped = strip_colours(output);
    let start = stripped.find(|c: char| c.is_ascii_digit())?;
    let dotted: String = stripped[start..].chars().take_while(|c| c.is_ascii_digit() || *c == '.').collect();
    let mut numbers = dotted.split('.');
    let major = numbers.next()?.parse().ok()?;
    let minor = numbers.next().and_then(|number| number.parse().ok()).unwrap_or(0);
    Some(Version(major, minor))
}

/// Returns the version that Debian's `apt-cache policy` offers: `2:1.19~1` is 1.19.
pub fn parse_apt_candidate(policy: &str) -> Option<Version> {
    let candidate = policy.lines().find_map(|line| line.trim().strip_prefix("Candidate:"))?.trim();
    let without_epoch = candidate.split_once(':').map_or(candidate, |(_, rest)| rest);
    parse(without_epoch)
}

/// Removes ANSI colour codes, which Maven prints and which contain digits.
fn strip_colours(output: &str) -> String {
    let mut stripped = String::new();
    let mut parts = output.split("\u{1b}[");
    stripped.push_str(parts.next().unwrap_or_default());
    for part in parts {
        stripped.push_str(part.split_once('m').map_or("", |(_, text)| text));
    }
    stripped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_version_output() {
        for (output, expected) in [
            ("v20.20.2\n", Some(Version(20, 20))),
            ("go version go1.26.8 linux/amd64", Some(Version(1, 26))),
            ("go version go1.27rc1 linux/amd64", Some(Version(1, 27))),
            ("openjdk version \"17.0.15\" 2025-04-15\nOpenJDK 64-Bit Server VM", Some(Version(17, 0))),
            ("javac 21", Some(Version(21, 0))),
            ("\u{1b}[1mApache Maven 3.8.7\u{1b}[m\nMaven home: /usr", Some(Version(3, 8))),
            ("cc (Debian 12.2.0-14+deb12u1) 12.2.0", Some(Version(12, 2))),
            ("command not found", None),
            ("", None),
        ] {
            assert_eq!(parse(output), expected, "{output:?}");
        }
    }

    #[test]
    fn parses_apt_candidate() {
        for (policy, expected) in [
            ("golang-go:\n  Installed: (none)\n  Candidate: 2:1.19~1\n", Some(Version(1, 19))),
            ("nodejs:\n  Candidate: 20.19.2+dfsg-1\n", Some(Version(20, 19))),
            ("nodejs:\n  Candidate: (none)\n", None),
            ("", None),
        ] {
            assert_eq!(parse_apt_candidate(policy), expected, "{policy:?}");
        }
    }
}
