//! Compares the throughput of two running clusters in alternating rounds, so that both see the same machine load.

use std::cell::RefCell;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use crate::release::Release;
use crate::report::measured::Measurements;
use crate::scenario::availability::gaps::median;
use crate::scenario::benchmarks::footprint::cpu_time;
use crate::scenario::faults;
use crate::scenario::harness::{BROKER_GROUP, log_note};
use crate::scenario::traffic::{ClientKind, Traffic};

pub const PRODUCER_COUNT: usize = 8;
const WARM_UP_TIME: Duration = Duration::from_secs(20);
const ROUND_DURATION: Duration = Duration::from_secs(4);
const ROUNDS: usize = 21;

/// The bounds of the median's 95 % confidence interval, as indexes into the sorted throughput ratios of the 21 rounds.
/// They follow from the sign test.
const MEDIAN_CONFIDENCE_INDEXES: [usize; 2] = [5, 15];

/// Divides the throughput of `tuned` by the throughput of `untuned` in each round, and returns the median ratio.
pub fn measure_ratio(tuned: &Producers, untuned: &Producers, measured: &mut Measurements) -> Result<f64> {
    let mut tuned_rates = Vec::new();
    let mut untuned_rates = Vec::new();
    for round in 0..ROUNDS {
        // Alternate which cluster is measured first.
        if round.is_multiple_of(2) {
            tuned_rates.push(tuned.measure_rate(ROUND_DURATION)?);
            untuned_rates.push(untuned.measure_rate(ROUND_DURATION)?);
        } else {
            untuned_rates.push(untuned.measure_rate(ROUND_DURATION)?);
            tuned_rates.push(tuned.measure_rate(ROUND_DURATION)?);
        }
    }
    let mut ratios: Vec<f64> =
        tuned_rates.iter().zip(&untuned_rates).map(|(tuned_rate, untuned_rate)| tuned_rate / untuned_rate).collect();
    // `median` also sorts the ratios, which the confidence interval below relies on.
    let ratio = median(&mut ratios);
    let tuned_median = median(&mut tuned_rates);
    let untuned_median = median(&mut untuned_rates);
    log_note(
        measured,
        format!(
            "{PRODUCER_COUNT} producers: {tuned_median:.0} messages a second, and {untuned_median:.0} with the stock \
             configuration"
        ),
    );
    log_note(measured, format!("throughput: a median of {ratio:.2} of the stock configuration, of {ratios:.2?}"));
    let [low, high] = MEDIAN_CONFIDENCE_INDEXES.map(|rank| ratios[rank]);
    log_note(measured, format!("throughput: the 95 % confidence interval of the median is {low:.2} to {high:.2}"));
    let [cpu, stock_cpu] = [tuned, untuned].map(|producers| median(&mut producers.cpu_per_message.borrow().clone()));
    log_note(measured, format!("the brokers' CPU time per message: {cpu:.0} µs, and {stock_cpu:.0} µs for stock"));
    Ok(ratio)
}

/// After [`measure_ratio`], returns the median ratio of the brokers' CPU time per message, between the bounds of its
/// confidence interval.
pub fn cpu_ratio(tuned: &Producers, untuned: &Producers) -> [f64; 3] {
    let (tuned, untuned) = (tuned.cpu_per_message.borrow(), untuned.cpu_per_message.borrow());
    let mut ratios: Vec<f64> = tuned.iter().zip(untuned.iter()).map(|(with, without)| with / without).collect();
    let ratio = median(&mut ratios);
    let [low, high] = MEDIAN_CONFIDENCE_INDEXES.map(|rank| ratios[rank]);
    [low, ratio, high]
}

/// Synchronous producers, one for each topic.
pub struct Producers<'a> {
    client: Traffic<'a>,
    topics: Vec<String>,
    /// For each round, the CPU time of all brokers per acknowledged message, in microseconds.
    cpu_per_message: RefCell<Vec<f64>>,
}

impl<'a> Producers<'a> {
    /// Warms up a client on existing topics.
    pub fn on_topics(client: Traffic<'a>, topics: Vec<String>) -> Result<Self> {
        let producers = Self { client, topics, cpu_per_message: RefCell::default() };
        producers.measure_rate(WARM_UP_TIME)?;
        Ok(producers)
    }

    pub fn start_and_warm_up(release: &'a Release) -> Result<Self> {
        // Wait until all replicas are in sync. A master does not wait for out-of-sync replicas, so the rate would be
        // too high.
        faults::await_full_group(release)?;
        let client = Traffic::connect(release, BROKER_GROUP, &ClientKind::InCluster)?;
        let topics = client.start_load(BROKER_GROUP, PRODUCER_COUNT)?;
        let producers = Self { client, topics, cpu_per_message: RefCell::default() };
        producers.stop_and_report_rate(WARM_UP_TIME)?;
        Ok(producers)
    }

    /// Sends without pause for some time, and returns the acknowledged messages per second.
    fn measure_rate(&self, duration: Duration) -> Result<f64> {
        let mut brokers = Vec::new();
        for pod in self.client.release.pods("broker") {
            brokers.push(crate::scenario::processes::main_process(&pod)?);
        }
        let (begin, cpu_before) = (Instant::now(), cpu_time(&brokers)?);
        for topic in &self.topics {
            self.client.driver().start_producing(topic, Duration::ZERO, None)?;
        }
        let rate = self.stop_and_report_rate(duration)?;
        let cores = cpu_time(&brokers)?.saturating_sub(cpu_before).div_duration_f64(begin.elapsed());
        self.cpu_per_message.borrow_mut().push(1e6 * cores / rate);
        Ok(rate)
    }

    /// Sleeps for `duration`, stops the producers, and returns their total rate in messages per second.
    fn stop_and_report_rate(&self, duration: Duration) -> Result<f64> {
        sleep(duration);
        let rates = self.topics.iter().map(|topic| Ok(self.client.driver().stop_producing(topic)?.rate()));
        let rate = rates.sum::<Result<f64>>()?;
        ensure!(rate > 0.0, "no message was acknowledged in {duration:?}");
        Ok(rate)
    }
}
