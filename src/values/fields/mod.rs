//! The field table: every key of the values, once, with its type in Rust, its default and its description.

/// Declares a mapping of the values: a struct, and `FIELDS`, the rows by which it is checked, completed and documented.
///
/// A row is `"key" field: Type = kind, "English", "Chinese";`. The key is masked if `hidden` ends its row.
///
/// Fields in braces behind the name have no row: components share `workload`, and its rows. One of these, `resources`,
/// has other defaults in each component. `+ row;` adds such a row, which has no field of its own.
macro_rules! section {
    (
        $(#[$attribute:meta])+
        $name:ident $({ $($(#[$serde:meta])? $shared:ident: $shared_type:ty),+ })?;
        $(
            $key:literal $field:ident: $type:ty = $kind:expr, $doc:literal, $doc_zh:literal $(, $mark:ident)?;
            $(+ $row:expr;)?
        )*
    ) => {
        $(#[$attribute])+
        #[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
        pub struct $name {
            $(#[doc = $doc] #[serde(rename = $key)] pub $field: $type,)*
            $($(#[doc = "Keys that several components have."] $(#[$serde])? pub $shared: $shared_type,)+)?
        }

        impl $name {
            pub(super) const FIELDS: &[crate::values::schema::Field] =
                &[$(crate::values::schema::Field::new($key, $kind, $doc, $doc_zh)$(.$mark())?, $($row,)?)*];
        }
    };
}

mod acl;
mod broker;
mod common;
mod console;
mod controller;
mod general;
mod namesrv;
mod network;
mod operation;
mod patches;
mod proxy;
mod tls;
mod topics;

pub use {
    acl::*, broker::*, common::*, console::*, controller::*, general::*, namesrv::*, network::*, operation::*,
    proxy::*, tls::*, topics::*,
};

/// Every value, in the order in which the pages and the starter show them.
pub const ROOT: crate::values::schema::Fields = &[Values::FIELDS];
