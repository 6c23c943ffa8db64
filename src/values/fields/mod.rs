//! The field table, which defines every key of the values once, with its Rust type, default and description.

/// Declares a section of the values: a struct, and the `FIELDS` that drive its validation, defaults and documentation.
///
/// Each field is written as `"key" field: Type = kind, "English", "Chinese";`. A trailing `hidden` marks the field as
/// secret. Users see both descriptions.
///
/// A struct field in braces after the section's name gets no entry in `FIELDS`. Components declare their shared
/// `workload` field this way.
///
/// A line `+ entry;` adds the entry of such a field. Components declare `resources` this way, because its defaults differ
/// per component.
macro_rules! section {
    (
        $(#[$attribute:meta])+
        $name:ident $({ $($(#[$serde:meta])* $shared:ident: $shared_type:ty),+ })?;
        $(
            $key:literal $field:ident: $type:ty = $kind:expr, $doc:literal, $doc_zh:literal $(, $mark:ident)?;
            $(+ $row:expr;)*
        )*
    ) => {
        #[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
        $(#[$attribute])+
        pub struct $name {
            $(#[doc = $doc] #[serde(rename = $key)] pub $field: $type,)*
            $($(#[doc = "Settings that have no row of their own in this section."] $(#[$serde])* pub $shared: $shared_type,)+)?
        }

        impl $name {
            pub(super) const FIELDS: &[crate::values::schema::Field] =
                &[$(crate::values::schema::Field::new($key, $kind, $doc, $doc_zh)$(.$mark())?, $($row,)*)*];
        }
    };
}

mod acl;
mod agent;
mod broker;
mod common;
mod console;
mod controller;
mod general;
mod namesrv;
mod network;
mod operation;
mod patches;
mod platform;
mod proxy;
mod tls;
mod topics;

pub use {
    acl::*, agent::*, broker::*, common::*, console::*, controller::*, general::*, namesrv::*, network::*,
    operation::*, platform::*, proxy::*, tls::*, topics::*,
};

/// The top-level fields, in the order in which the reference pages and `rmq init` list them.
pub const ROOT: crate::values::schema::Fields = &[Values::FIELDS];
