//! RocketMQ on Kubernetes: values in, production-grade manifests out.
//!
//! **Invariant:** the library reads no file, no clock, no randomness, no environment and no network: text in, text and
//! diagnostics out. The same input gives the same bytes from every build of it. Only [`cli`] and [`machine`], which the
//! programs are made of, touch the machine.
//!
//! ```
//! use rmq::cluster::RequestedRelease;
//! use rmq::output::{concise, manifest};
//! use rmq::{pipeline, source::Sources, values::Input};
//!
//! let mut sources = Sources::new();
//! let values = Input::File(sources.add("values.yaml", "mode: controller\n"));
//! let done = pipeline::render(&sources, &[values], &RequestedRelease::default(), &[]);
//! eprint!("{}", concise::lines(&sources, &done.diagnostics));
//! if let Some(manifests) = done.value {
//!     print!("{}", manifest::yaml(&manifests.objects));
//! }
//! ```
//!
//! # Paths of the first release
//!
//! Programs written for the first release keep compiling: `tests/released.rs` names every item that it had. What has
//! moved since is still at its old path, hidden from these pages. A re-export stands in the module that its path names.
//!
//! | old path | now |
//! |---|---|
//! | `cluster::recognise` | [`foreign`] |
//! | `marked::Found` | [`marked::Stretch`] |
//! | `settings::Later`, `yaml::colon::advice` | no longer used |
//!
//! Structs have gained fields. Fields that hold a reason, such as the error of a [`cluster::model::Known`], are a
//! [`diagnostic::Sentence`] where they were a `String`: it reads as a `str`, and `into()` makes a `String` of it.

#[cfg(feature = "cli")]
pub mod cli;
pub mod clients;
pub mod cluster;
pub mod coredns;
pub mod diagnostic;
pub mod digest;
pub mod documents;
mod early_return;
pub mod editor;
pub mod foreign;
pub mod import;
pub mod install;
pub mod lint;
pub mod machine;
pub mod map;
pub mod marked;
pub mod output;
pub mod passes;
pub mod patches;
pub mod pipeline;
pub mod plan;
pub mod reasons;
pub mod render;
pub mod rocketmq;
pub mod secret;
pub mod settings;
pub mod source;
pub mod typed;
pub mod values;
mod words;
pub mod yaml;
