//! The public API that commit 38ad1d4a added to that of 05cfc9a3, checked at compile time.
//!
//! The entries were generated from both commits' rustdoc JSON (`--document-hidden-items`, default features). A moved
//! function or constant has its type pinned again at the new path, because the old path may become a wrapper.
//!
//! This directory is frozen: never edit it. A compile error here means that a program written against that commit
//! no longer compiles, so restore the item.

#![expect(dead_code, reason = "the checks only have to compile")]

mod command_line;

use std::fmt::Debug;
use std::marker::PhantomData;
use std::panic::{RefUnwindSafe, UnwindSafe};

// The macros come from `v05cfc9a3`. `Common` and `type_of` are private to that frozen module, so they are repeated.

/// The traits that nearly every public type implements.
trait Common: Debug + Send + Sync + Unpin + UnwindSafe + RefUnwindSafe {}

impl<T: Debug + Send + Sync + Unpin + UnwindSafe + RefUnwindSafe> Common for T {}

/// Captures the exact type of a value for `has_type!`.
const fn type_of<T>(_: &T) -> PhantomData<T> {
    PhantomData
}

mod aliases;
mod analysis;
mod cluster;
mod k8s;
mod output;
mod paths;
mod pipeline;
mod values;
