//! Does nothing. Benchmarks use it to measure the cost of starting a process.

fn main() {}
