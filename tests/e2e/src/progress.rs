//! Progress output on stderr.

use std::sync::OnceLock;
use std::time::Instant;

static START: OnceLock<Instant> = OnceLock::new();

/// Prints a line, prefixed with the time since the first line.
pub fn log_progress(text: &str) {
    let begin = START.get_or_init(Instant::now);
    eprintln!("{:7.1} s  {text}", begin.elapsed().as_secs_f64());
}
