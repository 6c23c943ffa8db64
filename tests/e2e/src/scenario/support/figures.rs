//! The figures that README.md states. Scenarios assert them with a margin, because machines differ.

use anyhow::Result;

use crate::report::assertion::Assertion;

/// A number, and the README's phrase with `{}` in its place.
#[derive(Clone, Copy)]
pub struct Figure(f64, &'static str);

pub const CRASH_PAUSE: Figure = Figure(1.6, "a pause of {} s for a crash");
pub const NODE_PAUSE: Figure = Figure(6.0, "crash and {} to");
pub const NODE_AND_CONTROLLER_PAUSE: Figure = Figure(10.0, "to {} s for a node");
pub const FORWARDING_PAUSE: Figure = Figure(3.2, "no failed send; a pause of at most {} s");
pub const DEFAULT_CLIENT_PAUSE: Figure = Figure(20.0, "a pause of about {} s");
pub const WORST_DEFAULT_CLIENT_PAUSE: Figure = Figure(37.0, "{} s in the worst run");
pub const PEAK_RATE: Figure = Figure(1383.0, "up to {} messages per second");

/// The factor by which a measurement may be worse than its figure. A pause may take another second.
const MARGIN: f64 = 1.5;

impl Figure {
    fn statement(self) -> String {
        self.1.replace("{}", &self.0.to_string())
    }

    pub fn check_pause(self, name: &str, seconds: f64) -> Result<()> {
        let (stated, limit) = (self.statement(), self.0 * MARGIN + 1.0);
        Assertion::Gap.check_budget(seconds <= limit, || {
            format!("{name}: a pause of {seconds:.1} s exceeds {limit:.1} s; README.md states `{stated}`")
        })
    }

    pub fn check_rate(self, rate: f64) -> Result<()> {
        let (stated, limit) = (self.statement(), self.0 / MARGIN);
        Assertion::Rate.check_budget(rate >= limit, || {
            format!("{rate:.0} messages per second are below {limit:.0}; README.md states `{stated}`")
        })
    }
}

#[test]
fn the_readme_states_every_figure() {
    let readme = include_str!("../../../../../README.md").replace(',', "");
    let pauses = [CRASH_PAUSE, NODE_PAUSE, NODE_AND_CONTROLLER_PAUSE, FORWARDING_PAUSE, DEFAULT_CLIENT_PAUSE];
    for phrase in pauses.into_iter().chain([WORST_DEFAULT_CLIENT_PAUSE, PEAK_RATE]).map(Figure::statement) {
        assert!(readme.contains(&phrase), "README.md lacks `{phrase}`");
    }
}
