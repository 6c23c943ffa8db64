//! Checks that programs written against a released commit of `rmq` still compile.
//!
//! Each module is named after the commit whose public API it pins. A compile error here is a breaking change:
//! restore the item, or re-export it at its released path, instead of editing the test.

/// Imports each listed item from its module, so that removing or moving the item is a compile error.
macro_rules! released {
    ($($($module:ident)::+ { $($name:ident)+ })+) => {$(
        const _: () = {
            use rmq::$($module)::+ as module;
            #[expect(unused_imports, reason = "it only has to compile")]
            use module::{$($name),+};
        };
    )+};
}

#[macro_use]
mod v05cfc9a3;
mod v23f0c703;
mod v38ad1d4a;
mod vab1fae3b;
mod vb9631158;
