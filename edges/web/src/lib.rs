//! `rmq` for the browser: strings in, JSON out; no logic.
//!
//! Each export takes one JSON text and returns one. Its request holds what the arguments of the command line hold, its
//! response what the command prints: the same bytes, the same findings, the same exit code. Offsets are those of
//! JavaScript: UTF-16 units.
//!
//! The module is built twice: whole, and without the feature `later`, which is what the page loads first.
//!
//! An export throws only when the request is not of the form that its page describes: a fault of the caller, never of
//! the texts in it.

mod answer;
mod calls;
mod request;
mod utf16;

use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// Declares the exports: each is the call of the module of the same name.
macro_rules! exports {
    ($when:ident, $on_error:ident: $($(#[$doc:meta])* $name:ident as $js:ident;)+) => {$(
        $(#[$doc])*
        ///
        /// # Errors
        ///
        /// When the request is not of its form.
        #[wasm_bindgen(js_name = $js)]
        pub fn $name(request: &str) -> Result<String, JsError> {
            Ok(answer::answer(request, calls::$when::$name::answer, answer::OnError::$on_error)?)
        }
    )+};
}

exports! { start, Drop:
    /// Renders the manifests of a cluster, as `rmq render` does.
    render as render;
    /// Tells what a text of values gives, without defaults.
    given as given;
    /// Changes one value of a text where it stands.
    edit as edit;
    /// Tells where a value of a text stands.
    locate as locate;
}

#[cfg(feature = "later")]
exports! { later, Drop:
    /// Returns the commands that install a cluster.
    commands as commands;
    /// Tells why one object of a cluster is as it is.
    reasons as reasons;
    /// Tells every field of the values, for a form.
    fields as fields;
    /// Tells what may stand at a place of a text.
    complete as complete;
    /// Tells what the key at a place of a text is for.
    hover as hover;
    /// Prints the lines of a strategy for CoreDNS, as `rmq coredns hosts|zone|rewrite` does.
    coredns as coredns;
    /// Prints what a distribution has for names of others, as `rmq coredns custom` does.
    coredns_custom as corednsCustom;
    /// Puts the names of a cluster into a Corefile, as `rmq coredns merge` does.
    coredns_merge as corednsMerge;
    /// Prints hosts lines, as `rmq hosts` does.
    hosts as hosts;
    /// Prints a program that connects, as `rmq client` does.
    client as client;
    /// Prints every address of a cluster, as `rmq addresses` does.
    addresses as addresses;
    /// Tells what a client needs where it runs, as `rmq addresses --from` does.
    reach as reach;
    /// Draws the map of a cluster, and reports the effect of a failure.
    map as map;
    /// Draws the map of the cluster that manifests of anyone describe, and tells what comes of a loss.
    survey as survey;
    /// Tells what a change does to a cluster that runs, as `rmq plan` does.
    plan as plan;
    /// Changes a stream of manifests, as `rmq post-render` does.
    post_render as postRender;
    /// Tells what the words of the other calls may be.
    choices as choices;
}

#[cfg(feature = "later")]
exports! { later, Keep:
    /// Tells what is wrong with manifests and config files of anyone, as `rmq lint` does.
    lint as lint;
}
