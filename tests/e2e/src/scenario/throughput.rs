//! Compares the throughput of two running clusters in alternating rounds, so that both see the same machine load.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::faults;
use super::gaps::{log_note, median};
use super::harness::GROUP;
use super::traffic::{ClientKind, Traffic};
use crate::release::Release;
use crate::report::measured::Measurements;

const PRODUCER_COUNT: usize = 8;
const WARM_UP_TIME: Duration = Duration::from_secs(20);
const ROUND_DURATION: Duration = Duration::from_secs(4);
const ROUNDS: usize = 21;

/// The indexes into the 21 sorted results that bound the median with at least 95 % confidence (by the sign test).
const MEDIAN_CONFIDENCE_INDEXES: [usize; 2] = [5, 15];

/// Returns the median, over all rounds, of the throughput of `tuned` divided by that of `stock`.
pub fn measure_ratio(tuned: &Release, stock: &Release, measured: &mut Measurements) -> Result<f64> {
    let sides = [Producers::start_and_warm_up(tuned)?, Producers::start_and_warm_up(stock)?];
    let mut rates = [Vec::new(), Vec::new()];
    for round in 0..ROUNDS {
        for side in [round % 2, 1 - round % 2] {
            rates[side].push(sides[side].measure_rate(ROUND_DURATION)?);
        }
    }
    let mut ratios: Vec<f64> = rates[0].iter().zip(&rates[1]).map(|(tuned, stock)| tuned / stock).collect();
    let ratio = median(&mut ratios);
    let [tuned, stock] = rates.map(|mut rates| median(&mut rates));
    log_note(
        measured,
        format!(
            "{PRODUCER_COUNT} producers: {tuned:.0} messages a second, and {stock:.0} with the stock configuration"
        ),
    );
    log_note(measured, format!("throughput: a median of {ratio:.2} of the stock configuration, of {ratios:.2?}"));
    let [low, high] = MEDIAN_CONFIDENCE_INDEXES.map(|rank| ratios[rank]);
    log_note(measured, format!("throughput: the 95 % confidence interval of the median is {low:.2} to {high:.2}"));
    Ok(ratio)
}

/// Synchronous producers, one for each topic.
struct Producers<'a> {
    client: Traffic<'a>,
    topics: Vec<String>,
}

impl<'a> Producers<'a> {
    fn start_and_warm_up(release: &'a Release) -> Result<Self> {
        // Wait until all replicas are in sync. A master does not wait for other replicas, which would inflate the rate.
        faults::await_healthy(release, GROUP, 3)?;
        let client = Traffic::connect(release, GROUP, &ClientKind::Inside)?;
        let producers = Self { topics: client.start_load(GROUP, PRODUCER_COUNT)?, client };
        producers.stop_and_report_rate(WARM_UP_TIME)?;
        Ok(producers)
    }

    /// Sends without pause for some time, and returns the acknowledged messages per second.
    fn measure_rate(&self, time: Duration) -> Result<f64> {
        self.topics
            .iter()
            .try_for_each(|topic| self.client.driver().start_producing(topic, Duration::ZERO, None).map(drop))?;
        self.stop_and_report_rate(time)
    }

    fn stop_and_report_rate(&self, time: Duration) -> Result<f64> {
        sleep(time);
        let rates = self.topics.iter().map(|topic| Ok(self.client.driver().stop_producing(topic)?.rate()));
        let rate = rates.sum::<Result<f64>>()?;
        ensure!(rate > 0.0, "no message was acknowledged in {time:?}");
        Ok(rate)
    }
}
