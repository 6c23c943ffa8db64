//! Replays the first scrapes of a Prometheus with `promtool`. Too few samples must not count as a fault.

use std::ops::Range;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::prometheus::{extract_rule_file, test_rules};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::scenario::harness::BROKER_GROUP;

/// The scrape intervals, in seconds. With longer ones, the long outage correctly fires `RocketMQNotScraped`.
const INTERVALS: [u32; 3] = [15, 30, 60];
/// The number of scrape intervals in a history.
const ROUNDS: u32 = 24;
/// The rounds in which Prometheus does not run: before its first start, and during a short and a long restart.
const OUTAGES: [Range<u32>; 3] = [0..1, 6..8, 6..12];
/// The container and the number of Pods of each scraped component.
const TARGETS: [(&str, u32); 4] = [("broker", 3), ("controller", 3), ("proxy", 2), ("acl-sync", 1)];

/// What Prometheus has scraped from a cluster whose Pods are all ready.
#[derive(Debug)]
struct History {
    interval: u32,
    outage: Range<u32>,
    /// Whether the first scrape of each broker after the outage fails.
    first_scrape_fails: bool,
    has_master: bool,
}

/// Checks every history: a healthy cluster fires no alert, and a cluster without a master fires only that alert.
pub fn check(release: &Release) -> Result<()> {
    let job = format!("{}/{}", release.namespace, release.name);
    for interval in INTERVALS {
        let values = format!("metrics.podMonitor.interval={interval}s,metrics.alerts.consumerDelay=10m");
        let rules = extract_rule_file(&release.render(&["--set", &values])?)?;
        let mut tests = Vec::new();
        for outage in OUTAGES {
            for (first_scrape_fails, has_master) in [(false, true), (true, true), (false, false), (true, false)] {
                let history = History { interval, outage: outage.clone(), first_scrape_fails, has_master };
                tests.push(history.promtool_test(&job));
            }
        }
        let result = test_rules(&release.testbed, &rules, &tests);
        Assertion::Alerts.label_error(result.with_context(|| format!("scraped every {interval} s")))?;
    }
    Assertion::Alerts.label_error(check_dead_letters_without_cleaner(release, &job))
}

/// The counter appears with the first dead letter. An orderly remoting consumer names its group only in the topic.
fn check_dead_letters_without_cleaner(release: &Release, job: &str) -> Result<()> {
    let rules = extract_rule_file(&release.render(&["--set", "broker.deleteUnconsumed=true"])?)?;
    let counters = [
        ("first", "t", "_x100 1x20"),
        ("again", "t", "1x100 2x20"),
        ("earlier", "t", "1x120"),
        ("CLIENT_INNER_PRODUCER", "%RETRY%orderly", "_x100 1x20"),
    ];
    let series = counters.map(|(group, topic, values)| {
        let labels = format!(r#"job="{job}", consumer_group="{group}", topic="{topic}""#);
        json!({"series": format!("rocketmq_send_to_dlq_messages_total{{{labels}}}"), "values": values})
    });
    let firing = ["again", "first", "orderly"]
        .map(|group| json!({"labels": format!(r#"{{consumer_group="{group}"}}"#), "value": 1}));
    let expr = r#"group by (consumer_group) (ALERTS{alertname="RocketMQDeadLetters", alertstate="firing"})"#;
    let check = json!({"expr": expr, "eval_time": "110m", "exp_samples": firing});
    test_rules(
        &release.testbed,
        &rules,
        &[json!({"interval": "1m", "input_series": series, "promql_expr_test": [check]})],
    )
}

impl History {
    fn promtool_test(&self, job: &str) -> Value {
        let mut series = Vec::new();
        for (container, pods) in TARGETS {
            for ordinal in 0..pods {
                let pod = format!("rocketmq-{container}-{ordinal}");
                let labels = format!(r#"job="{job}", container="{container}", pod="{pod}", ready="true""#);
                if container == "proxy" {
                    let agent = format!(r#"rocketmq_proxy_up{{{labels}, rmq_agent_complete="true"}}"#);
                    series.push(self.series(&agent, 0, |_| "1".to_owned()));
                }
                if container != "broker" {
                    series.push(self.series(&format!("up{{{labels}}}"), 0, |_| "1".to_owned()));
                    continue;
                }
                // In the worst case, Prometheus scrapes the brokers last.
                let offset = self.interval - 1;
                series.push(self.series(&format!("up{{{labels}}}"), offset, |round| self.scraped(round, 1, "0")));
                for (gauge, value) in [("rmq_missing_repairs", 0), ("rmq_cleaner_idle_seconds", 1)] {
                    let name = format!("{gauge}{{{labels}}}");
                    series.push(self.series(&name, offset, |round| self.scraped(round, value, "stale")));
                }
                let counter = format!(
                    r#"rocketmq_pop_buffer_scan_time_consume_milliseconds_count{{{labels}, node_id="{BROKER_GROUP}"}}"#
                );
                let growth = u32::from(self.has_master && ordinal == 0);
                series.push(self.series(&counter, offset, |round| self.scraped(round, round * growth, "stale")));
            }
        }
        let no_master = json!({"labels": r#"{alertname="RocketMQNoMaster"}"#, "value": 1});
        json!({
            "name": format!("{self:?}"),
            "interval": "1s",
            "input_series": series,
            "promql_expr_test": [{
                "expr": r#"group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))"#,
                "eval_time": format!("{}s", ROUNDS * self.interval),
                "exp_samples": if self.has_master { vec![] } else { vec![no_master] },
            }],
        })
    }

    /// Returns a broker's sample in one round: `value`, or `failed` if the scrape fails.
    fn scraped(&self, round: u32, value: u32, failed: &str) -> String {
        if self.first_scrape_fails && round == self.outage.end { failed.to_owned() } else { value.to_string() }
    }

    /// Returns a series with one sample per round, `offset` seconds after the round begins. `_` is a second without one.
    fn series(&self, name: &str, offset: u32, sample: impl Fn(u32) -> String) -> Value {
        let mut values = Vec::new();
        for second in 0..ROUNDS * self.interval {
            let round = second / self.interval;
            let is_scraped = second % self.interval == offset && !self.outage.contains(&round);
            values.push(if is_scraped { sample(round) } else { "_".to_owned() });
        }
        json!({"series": name, "values": values.join(" ")})
    }
}
