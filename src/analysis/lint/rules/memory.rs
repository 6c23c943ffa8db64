//! Heaps that nobody has set, or that Java does not take. How a heap fits its limit is a rule about values too.

use super::{Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::{Variable, java_size};
use crate::analysis::lint::code::{ENDS_AT_ONCE, NO_HEAP, OVERRIDDEN_OPTION};
use crate::diagnostic::{Diagnostic, say};
use crate::rocketmq::Version;

pub(super) const RULES: &[Rule] =
    &[Rule::Server(SERVERS, no_heap), Rule::Server(SERVERS, overridden), Rule::Server(SERVERS, start_above_most)];

const GIB: u64 = 1 << 30;

fn no_heap(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let environment = server.environment;
    let is_elsewhere = |text: &str| text.contains("/bin/mq") && !text.contains("/home/rocketmq/");
    let is_official = server.container.is_copy() && !environment.words.iter().any(|word| is_elsewhere(word));
    // Of a heap that does not count, that is said.
    let is_told = |variable: &Variable| match variable.name.as_str() {
        "JAVA_OPT" | "JAVA_OPT_EXT" => {
            variable.value.as_ref().is_none_or(|text| text.contains("-Xm") || text.contains('$'))
        }
        name => ["HEAP_OPTS", "MAX_HEAP_SIZE", "MAX_POSSIBLE_HEAP"].contains(&name),
    };
    let is_called = !server.container.start.entrypoint_words.is_empty()
        || server.scripts.mention(&["mqnamesrv", "mqbroker", "mqproxy"]);
    let is_started = server.is_started_by_script()
        || (is_called
            && !server.scripts.mention(&["java", "JAVA", "runbroker", "runserver"])
            && (!server.has_own_scripts() || server.scripts.started.is_some()));
    let is_open =
        server.container.memory.jvm.is_none() && !environment.has_more && !environment.variables.iter().any(is_told);
    // One container can run several.
    let first = scene.in_pod_of(server).find(|other| std::ptr::eq(other.node, server.node))?;
    if !is_official || !is_started || !is_open || !std::ptr::eq(first, server) || server.scripts.mention(&["Xmx"]) {
        return None;
    }
    let message = if server.settings.version.is_none_or(Version::has_fixed_heap) {
        let wanted = if server.is_broker() { 3 } else { 1 };
        let limit = server.container.memory.resources.limits.get("memory")?.value.units();
        if limit > wanted * GIB {
            return None;
        }
        say!("no heap size is set: this image uses {} GiB, and the memory limit is {} MiB", wanted, limit >> 20)
    } else {
        "no heap is set: this image takes up to half of the memory of its node, whatever its container may have".into()
    };
    let help =
        "add the variable `JAVA_OPT_EXT` with `-Xms` and `-Xmx`, for a broker with `-XX:MaxDirectMemorySize` too";
    Some(Diagnostic::warning(NO_HEAP, message).at(server.node.get("image")?.location).help(help))
}

/// The scripts put their own heap behind `JAVA_OPT`, and the last option counts.
fn overridden(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let with_heap =
        |name| server.environment.get(name).filter(|it| it.text().contains("-Xmx") || it.text().contains("-Xms"));
    if with_heap("JAVA_OPT_EXT").is_some() || !server.is_started_by_script() {
        return None;
    }
    let variable = with_heap("JAVA_OPT")?;
    let message = "this heap does not count: the script of RocketMQ sets its own behind it";
    Some(
        Diagnostic::warning(OVERRIDDEN_OPTION, message)
            .at(variable.location)
            .help("name the variable `JAVA_OPT_EXT`, which comes last"),
    )
}

/// Who lowers only `-Xmx` keeps the `-Xms` of the script, which is 1 GiB or more on any node with 2 GiB.
fn start_above_most(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let variable = server.environment.get("JAVA_OPT_EXT")?;
    let most = java_size(variable.text(), "-Xmx")?;
    let is_larger = server.is_broker() && server.version().is_some_and(Version::has_fixed_heap);
    let is_scripts = server.is_stock() && server.environment.get("HEAP_OPTS").is_none();
    let own = java_size(variable.text(), "-Xms");
    let first = own.or(is_scripts.then_some(if is_larger { 2 * GIB } else { GIB }))?;
    let message = if own.is_some() {
        say!("the JVM does not start: `-Xms` is {} MiB, and `-Xmx` only {} MiB", first >> 20, most >> 20)
    } else {
        say!(
            "the JVM does not start: the start script sets `-Xms` to {} MiB or more, and `-Xmx` is {} MiB",
            first >> 20,
            most >> 20
        )
    };
    (first > most).then(|| {
        Diagnostic::error(ENDS_AT_ONCE, message).at(variable.location).help("write `-Xms` with the same size as `-Xmx`")
    })
}
