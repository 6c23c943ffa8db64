//! Tests of the lint rules and of the values: each model rule has failing and passing fixtures, each value has an
//! effect, and scaling up changes no name or port.

#![allow(
    clippy::disallowed_methods,
    clippy::unwrap_used,
    clippy::panic,
    reason = "these are tests, and they read files"
)]

mod advice;
mod call;
mod contract;
mod examples;
mod fixtures;
mod flips;
mod growth;
mod ignored;
mod manifests;
mod messages;
mod node_ports;
mod object_size;
mod reserved_names;
mod same_answer;
mod third_party;
