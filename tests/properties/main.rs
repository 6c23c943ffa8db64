//! Properties of `post-render`: it keeps third-party bytes, it is idempotent, and its fast and full paths agree.

#![allow(clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]

mod large_streams;
mod line_endings;
mod obfuscated;
mod scalar_styles;

use support::post_render::{FAST_PATH, FULL_PATH, harden_config, mirror_config, run};
