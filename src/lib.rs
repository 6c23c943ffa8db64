//! RocketMQ on Kubernetes: values in, production-grade manifests out.
//!
//! **Invariant:** the library reads no file, no clock, no randomness, no environment and no network: text in, text and
//! diagnostics out. The same input gives the same bytes from every build of it. Only [`cli`] and `sys`, which the
//! programs are made of, touch the machine.
//!
//! ```
//! use rmq::cluster::RequestedRelease;
//! use rmq::output::{concise, manifest};
//! use rmq::{diagnostic::source::Sources, pipeline, values::Input};
//!
//! let mut sources = Sources::new();
//! let values = Input::File(sources.add("values.yaml", "mode: controller\n"));
//! let done = pipeline::render(&sources, &[values], &RequestedRelease::default(), &[]);
//! eprint!("{}", concise::lines(&sources, &done.diagnostics));
//! if let Some(manifests) = done.value {
//!     print!("{}", manifest::yaml(&manifests.objects));
//! }
//! ```

pub mod analysis;
#[cfg(feature = "cli")]
pub mod cli;
pub mod clients;
pub mod cluster;
#[cfg(not(test))]
mod compat;
pub mod diagnostic;
pub mod i18n;
pub mod k8s;
mod macros;
pub mod output;
pub mod pipeline;
pub mod post_render;
pub mod render;
pub mod rocketmq;
#[doc(hidden)]
pub mod sys;
pub mod values;
pub mod yaml;

#[cfg(not(test))]
#[doc(hidden)]
pub use compat::root::*;
