//! The words of CoreDNS itself: its plugins, the options of the usual ones, and what it had before.
//!
//! A distribution may build CoreDNS with plugins of its own, so an unknown word is never an error. `cargo xtask test
//! corefile-words` compares the words with the real CoreDNS.

use crate::diagnostic::{Diagnostic, Sentence, code, nearest, say};

/// The version whose words these are.
pub const VERSION: &str = "1.15";

/// Every plugin, in the order of CoreDNS.
pub const PLUGINS: &str = "\
root metadata geoip cancel proxyproto quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind \
debug trace ready health pprof shed prometheus errors log dnstap local dns64 siit any chaos loadbalance tsig rewrite \
autopath acl cache header dnssec tls minimal template transfer dynupdate hosts route53 azure clouddns k8s_external \
kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad";

/// Plugins of the Corefiles of Kubernetes, each before its options.
pub const OPTIONS: [&str; 10] = [
    "kubernetes endpoint_pod_names pods namespaces endpoint tls labels namespace_labels fallthrough ttl noendpoints \
     zonal ignore kubeconfig multicluster startup_timeout apiserver_qps apiserver_burst apiserver_max_inflight",
    "forward except max_fails max_connect_attempts health_check force_tcp prefer_udp tls tls_servername expire max_age \
     max_idle_conns read_timeout doh_method policy max_concurrent next next_on_nodata \
     failfast_all_unhealthy_upstreams failover resolver source_address",
    "cache success denial prefetch serve_stale serve_stale_policy prefer_positive servfail disable keepttl",
    "template match answer additional authority var expr rcode ederror fallthrough upstream",
    "errors stacktrace consolidate",
    "health lameduck",
    "ready monitor",
    "prometheus runtime_metrics tls",
    "loadbalance reload prefer",
    "log class",
];

/// What CoreDNS had: a plugin, or one with its option; since when it is gone, and the way out.
const GONE: [(&str, &str, &str); 8] = [
    ("proxy", "1.5.0", "write `forward` in its place"),
    ("federation", "1.7.0", "take it out"),
    ("reverse", "1.2.0", "take it out, or use `template`"),
    ("startup", "1.1.0", "write `on startup` in its place"),
    ("shutdown", "1.1.0", "write `on shutdown` in its place"),
    ("kubernetes upstream", "1.7.0", "take the line out"),
    ("kubernetes resyncperiod", "1.7.0", "take the line out"),
    ("kubernetes transfer", "1.8.0", "use the plugin `transfer`"),
];

/// Returns true for a plugin of CoreDNS itself.
pub fn is_plugin(word: &str) -> bool {
    PLUGINS.split(' ').any(|known| known == word)
}

/// Returns a finding on a plugin that CoreDNS itself does not have.
pub fn plugin(word: &str) -> Option<Diagnostic> {
    unknown(word, word, &say!("plugin `{}`", word), PLUGINS)
}

/// Returns a finding on an option that a plugin of CoreDNS itself does not take.
pub fn option(plugin: &str, word: &str) -> Option<Diagnostic> {
    let known = OPTIONS.iter().find_map(|line| line.strip_prefix(plugin)?.strip_prefix(' '))?;
    unknown(word, &format!("{plugin} {word}"), &say!("option `{}` in `{}`", word, plugin), known)
}

fn unknown(word: &str, full: &str, what: &Sentence, known: &str) -> Option<Diagnostic> {
    let known = || known.split(' ');
    if known().any(|known| known == word) {
        return None;
    }
    if let Some((_, since, help)) = GONE.iter().find(|(gone, ..)| *gone == full) {
        let message = say!("CoreDNS {} and later do not load this Corefile: the {} is gone", since, what);
        return Some(Diagnostic::warning(code::COREFILE_SYNTAX, message).help(*help));
    }
    let Some(near) = nearest(word, known()) else {
        let message = say!("CoreDNS itself has no {}: only one that was built with it loads this Corefile", what);
        let help = "leave it if the cluster DNS runs with it, else take it out";
        return Some(Diagnostic::info(code::COREFILE_SYNTAX, message).help(help));
    };
    let message = say!("CoreDNS has no {}, so it does not load this Corefile", what);
    let help = say!("did you mean `{}`? Leave it only if your CoreDNS was built with `{}`", near, word);
    Some(Diagnostic::warning(code::COREFILE_SYNTAX, message).help(help))
}
