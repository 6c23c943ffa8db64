//! The public API, flags and values that commit ab1fae3b added to those of b9631158.
//!
//! This directory is frozen: never edit it. A compile error here means that a program written against that commit
//! no longer compiles, so restore the item.

#![expect(dead_code, reason = "the checks only have to compile")]

mod command_line;
mod items;

/// Captures the exact type of a value for `has_type!`.
const fn type_of<T>(_: &T) -> std::marker::PhantomData<T> {
    std::marker::PhantomData
}
