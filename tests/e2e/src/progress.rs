//! Progress output on stderr.

use std::sync::OnceLock;
use std::time::Instant;

/// The time of the first progress message.
static START: OnceLock<Instant> = OnceLock::new();

/// Prints a progress message to stderr, prefixed with the seconds since the first message.
pub fn log_progress(text: &str) {
    let begin = START.get_or_init(Instant::now);
    eprintln!("{:7.1} s  {text}", begin.elapsed().as_secs_f64());
}
