//! Samples the exhaustive sweeps, so that `cargo test` stays short. `RMQ_SWEEP=all` runs them whole.

/// A sample has about one case in this many.
const SAMPLING_RATE: u64 = 12;
const SEED: u64 = 0x726d_7131;

/// Returns true if sweeps run every case. Updating a golden file also needs every case.
pub fn is_exhaustive() -> bool {
    std::env::var_os("RMQ_SWEEP").is_some_and(|value| value == "all") || casebook::updates_golden_files()
}

/// Returns all cases or a sample, in their order. The sample is the same in every run, and includes the first case.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let keeps_all = is_exhaustive();
    let mut state = SEED;
    let mut selected = Vec::new();
    for case in cases {
        // A linear congruential generator. Its low bits have short periods.
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        if keeps_all || selected.is_empty() || (state >> 33).is_multiple_of(SAMPLING_RATE) {
            selected.push(case);
        }
    }
    selected
}
