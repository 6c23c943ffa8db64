//! The checks of `support::chinese`, for the suites that include this module.

#[allow(unused_imports, reason = "each suite uses only some of them")]
pub(crate) use support::chinese::{assert_translated as assert_said_in_chinese, is_chinese, is_translated as is_known};
