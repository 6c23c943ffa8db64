//! Every public item of commit 05cfc9a3 with its type, checked at compile time.
//!
//! The entries were checked against that commit's rustdoc JSON (`--document-hidden-items`, default features). They
//! cover every path, signature, constant, field, variant and trait implementation. The commit exports no macros.
//!
//! This directory is frozen: never edit it. A compile error here means that a program written against that commit
//! no longer compiles, so restore the item.

#![expect(dead_code, reason = "the checks only have to compile")]

use std::fmt::Debug;
use std::marker::PhantomData;
use std::panic::{RefUnwindSafe, UnwindSafe};

/// The traits that nearly every public type implements.
trait Common: Debug + Send + Sync + Unpin + UnwindSafe + RefUnwindSafe {}

impl<T: Debug + Send + Sync + Unpin + UnwindSafe + RefUnwindSafe> Common for T {}

/// Captures the exact type of a value. Stored in a variable first, it rules out coercions such as `Deref`.
const fn type_of<T>(_: &T) -> PhantomData<T> {
    PhantomData
}

macro_rules! has_type {
    ($value:expr, $type:ty) => {
        let found = super::type_of(&$value);
        let _: std::marker::PhantomData<$type> = found;
    };
}

/// Structs that a program can build or destructure: a new field is a breaking change.
///
/// The compiler reports such a field as "pattern requires `..` due to inaccessible fields".
macro_rules! structs {
    ($($name:path { $($field:tt: $type:ty),* $(,)? })+) => {$(
        const _: fn($name) = |value| {
            type Struct = $name;
            $(has_type!(value.$field, $type);)*
            let Struct { $($field: _),* } = value;
        };
    )+};
}

/// Structs that may gain fields: those with private fields, and the sections of the values file.
macro_rules! open_structs {
    ($($name:path { $($field:tt: $type:ty),+ $(,)? })+) => {$(
        const _: fn($name) = |value| {
            $(has_type!(value.$field, $type);)+
        };
    )+};
}

/// Enums, matched exhaustively. The fields of a tuple variant are named `0`, `1` and so on.
macro_rules! enums {
    ($($name:path { $($variant:ident $({ $($field:tt: $type:ty),+ })?),+ $(,)? })+) => {$(
        const _: fn($name) = |value| {
            type Enum = $name;
            $($($(if let Enum::$variant { $field: field, .. } = &value {
                has_type!(*field, $type);
            })+)?)+
            match value {
                $(Enum::$variant { $($($field: _),+)? } => {})+
            }
        };
    )+};
}

macro_rules! aliases {
    ($($name:ty = $type:ty;)+) => {$(
        const _: std::marker::PhantomData<$name> = std::marker::PhantomData::<$type>;
    )+};
}

macro_rules! constants {
    ($($($name:ident)::+: $type:ty;)+) => {$(
        const _: fn() = || {
            has_type!(const { $($name)::+ }, $type);
        };
    )+};
}

/// Functions and methods, each called with its released parameters. Generic parameters come first, in brackets.
///
/// The result is wrapped in an `Option`, so that it cannot be coerced to the released type.
macro_rules! functions {
    ($($([$($generic:tt)+])? $($name:ident)::+($($argument:ident: $type:ty),* $(,)?) -> $result:ty;)+) => {$(
        const _: () = {
            fn call<$($($generic)+)?>($($argument: $type),*) -> Option<$result> {
                let result = Some($($name)::+($($argument),*));
                result
            }
        };
    )+};
}

/// Like `functions!`, for a `const fn`.
macro_rules! const_functions {
    ($($([$($generic:tt)+])? $($name:ident)::+($($argument:ident: $type:ty),* $(,)?) -> $result:ty;)+) => {$(
        const _: () = {
            const fn call<$($($generic)+)?>($($argument: $type),*) -> Option<$result> {
                let result = Some($($name)::+($($argument),*));
                result
            }
        };
    )+};
}

/// Types, and the traits that each of them implements.
macro_rules! traits {
    ($($($name:ty),+: $first:path $(, $more:path)*;)+) => {$(
        const _: () = {
            const fn implements<T: $first $(+ $more)*>() {}
            $(implements::<$name>();)+
        };
    )+};
}

mod clients;
mod cluster;
mod cluster_modules;
mod diagnostic;
mod foreign;
mod generics;
mod output;
mod pipeline;
mod reexports;
mod settings;
mod values;
mod yaml;
