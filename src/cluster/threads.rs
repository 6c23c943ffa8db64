//! The thread pools that RocketMQ sizes by the JVM's processor count.
//!
//! Without a CPU limit, Java 8 derives that count from the CPU request, so `500m` gives most of these pools one thread.
//!
//! **Invariant:** no pool gets fewer threads than RocketMQ would give it, and the user's own setting wins.

use super::{Cluster, Process};
use crate::rocketmq::Image;

/// The JVM option that sets the processor count.
pub(crate) const PROCESSOR_COUNT_OPTION: &str = "-XX:ActiveProcessorCount";

const SEND_POOL_KEY: &str = "sendMessageThreadPoolNums";

/// The broker's pools that have one thread per processor, with the size at which RocketMQ's `BrokerConfig` caps each.
pub(crate) const BROKER_POOL_SIZES: [(&str, &str); 3] =
    [("heartbeatThreadPoolNums", "32"), ("putMessageFutureThreadPoolNums", "4"), (SEND_POOL_KEY, "4")];

/// The send threads get their fixed number only if direct memory holds this many messages of the maximum size. Their
/// buffers then take at most a quarter of it.
const MIN_DIRECT_MESSAGES: u64 = 16;

/// Substrings of the JVM options that set the processor count, or name a file that may set it.
const PROCESSOR_SETTINGS: [&str; 4] = [PROCESSOR_COUNT_OPTION, "UseContainerSupport", "-XX:Flags=", "VMOptionsFile="];

impl Cluster {
    /// Returns the broker.conf keys that give each pool the most threads that RocketMQ would give it on any node.
    pub(crate) fn broker_pool_sizes(&self) -> Vec<(&'static str, &'static str)> {
        let process = &self.brokers.process;
        if process.user_jvm_options().flatten().any(|text| text.contains(PROCESSOR_COUNT_OPTION)) {
            return Vec::new();
        }
        let message_bytes = self.brokers.config_number("maxMessageSize").map_or(4 << 20, u64::from);
        let direct = process.memory.jvm.as_ref().and_then(|jvm| jvm.direct.as_ref());
        let has_room = direct.is_none_or(|bytes| **bytes >= MIN_DIRECT_MESSAGES * message_bytes);
        BROKER_POOL_SIZES.into_iter().filter(|(key, _)| has_room || *key != SEND_POOL_KEY).collect()
    }

    /// Returns the option that raises the proxies' processor count to four.
    ///
    /// `ProxyConfig` caps no pool, so any fixed size is a reduction for a JVM that sees a large node. The option is
    /// therefore limited to JVMs that are known to count at most four processors.
    pub(crate) fn proxy_processor_option(&self) -> Option<String> {
        let process = &self.proxies.as_ref()?.process;
        let may_set_count = |text: Option<&str>| {
            text.is_none_or(|text| text.contains("$(") || PROCESSOR_SETTINGS.iter().any(|option| text.contains(option)))
        };
        let is_raised = runs_java_8(process)
            && has_small_cpu_request_and_no_limit(process)
            && !process.user_jvm_options().any(may_set_count);
        is_raised.then(|| format!("{PROCESSOR_COUNT_OPTION}=4"))
    }
}

/// Returns true for the official image. A custom image may have a newer Java, which counts all cores of the node.
pub(crate) fn runs_java_8(process: &Process) -> bool {
    let image = Image::from_reference(&process.origin);
    image.is_official() && image.tag.is_none_or(|tag| !tag.contains("jdk"))
}

/// Returns true if Java 8 counts at most four processors, with either cgroup version.
///
/// Java reads the default CPU weight as "unset", and then counts all cores. A request of one CPU gives that weight on
/// cgroup v1. On cgroup v2, newer runtimes round to it from about 988m, and a request of two CPUs counts as four.
fn has_small_cpu_request_and_no_limit(process: &Process) -> bool {
    let resources = &process.memory.resources;
    let millicores = resources.requests.get("cpu").map_or(0, |request| request.milli());
    !resources.limits.contains_key("cpu") && matches!(millicores, 0..980 | 1001..=2000)
}
