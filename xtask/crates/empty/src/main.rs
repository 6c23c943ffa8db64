//! Does nothing. Benchmarks use it to measure the memory that every process needs.

fn main() {}
