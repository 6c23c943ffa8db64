//! Lists CoreDNS' built-in plugins, the options of common plugins, and the plugins and options that CoreDNS removed.
//!
//! A distribution may build CoreDNS with extra plugins, so an unknown name is never an error.
//! `cargo xtask test corefile-words` compares these lists with the real CoreDNS.

use crate::diagnostic::{Correction, Diagnostic, Message, code, msg, nearest};

/// The CoreDNS version that these lists describe.
pub const VERSION: &str = "1.15";

/// All built-in plugins, in CoreDNS' order.
pub const PLUGINS: &str = "\
root metadata geoip cancel proxyproto quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind \
debug trace ready health pprof shed prometheus errors log dnstap local dns64 siit any chaos loadbalance tsig rewrite \
autopath acl cache header dnssec tls minimal template transfer dynupdate hosts route53 azure clouddns k8s_external \
kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad";

/// The options of the plugins that are common in Kubernetes. Each string is a plugin name followed by its options,
/// separated by spaces.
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

/// Plugins and options that CoreDNS removed, as (name, version that removed it, help text).
const REMOVED_FEATURES: [(&str, &str, &str); 8] = [
    ("proxy", "1.5.0", "use `forward` instead"),
    ("federation", "1.7.0", "remove it"),
    ("reverse", "1.2.0", "remove it, or use `template`"),
    ("startup", "1.1.0", "use `on startup` instead"),
    ("shutdown", "1.1.0", "use `on shutdown` instead"),
    ("kubernetes upstream", "1.7.0", "remove the line"),
    ("kubernetes resyncperiod", "1.7.0", "remove the line"),
    ("kubernetes transfer", "1.8.0", "use the `transfer` plugin"),
];

/// Returns true for a built-in plugin.
pub(crate) fn is_plugin(name: &str) -> bool {
    PLUGINS.split(' ').any(|known| known == name)
}

/// Returns a diagnostic if the plugin is not built into CoreDNS.
pub(crate) fn plugin(name: &str) -> Option<Diagnostic> {
    check_name(name, name, &msg!("plugin `{}`", name), PLUGINS)
}

/// Returns a diagnostic if a built-in plugin does not accept the option.
pub(crate) fn option(plugin: &str, name: &str) -> Option<Diagnostic> {
    // Each line starts with the name of its plugin. Options of other plugins are not checked.
    let known_options = OPTIONS.iter().find_map(|line| line.strip_prefix(plugin)?.strip_prefix(' '))?;
    let qualified_name = format!("{plugin} {name}");
    let description = msg!("option `{}` in `{}`", name, plugin);
    check_name(name, &qualified_name, &description, known_options)
}

/// Reports a plugin or option if `name` is not in the space-separated `known_names`.
///
/// `qualified_name` is the key to look up in `REMOVED_FEATURES`. `subject` names the plugin or option in the message.
fn check_name(name: &str, qualified_name: &str, subject: &Message, known_names: &str) -> Option<Diagnostic> {
    let known_names = || known_names.split(' ');
    if known_names().any(|known| known == name) {
        return None;
    }
    if let Some((_, since, help)) = REMOVED_FEATURES.iter().find(|(removed, ..)| *removed == qualified_name) {
        let message = msg!("CoreDNS {} and later cannot load this Corefile: the {} was removed", since, subject);
        return Some(Diagnostic::warning(code::COREFILE_SYNTAX, message).help(*help));
    }
    let Some(suggestion) = nearest(name, known_names()) else {
        let message =
            msg!("CoreDNS has no built-in {}: only a custom build that includes it can load this Corefile", subject);
        let help = "keep it if your CoreDNS build includes it; otherwise remove it";
        return Some(Diagnostic::info(code::COREFILE_SYNTAX, message).help(help));
    };
    let message = msg!("CoreDNS has no {}, so it cannot load this Corefile", subject);
    let correction = Correction::new(name, suggestion);
    let help = msg!("did you mean `{}`? Ignore this if your CoreDNS build includes `{}`", correction, name);
    Some(Diagnostic::warning(code::COREFILE_SYNTAX, message).help(help))
}
