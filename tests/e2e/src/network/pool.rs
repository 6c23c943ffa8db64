//! Allocates Pod IPs.

use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicU16, Ordering};

use anyhow::{Result, ensure};

/// The start of the Pod IP range, 10.244.1.0, as its last two octets. Lower addresses are reserved for the router.
const FIRST_ADDRESS: u16 = 0x0100;

/// The Pod IP allocator, which holds the last two octets of the next address.
/// It never reuses an address, so that a packet for a deleted Pod cannot reach another Pod.
#[derive(Debug)]
pub struct PodIpPool {
    next: AtomicU16,
}

impl PodIpPool {
    pub const fn new() -> Self {
        Self { next: AtomicU16::new(FIRST_ADDRESS) }
    }

    /// Allocates the next address.
    pub fn allocate(&self) -> Result<Ipv4Addr> {
        loop {
            let next = self.next.fetch_add(1, Ordering::Relaxed);
            // The counter wraps around to 0 when the pool is exhausted.
            ensure!(next >= FIRST_ADDRESS, "all addresses of Pods are taken: a run has 64,000");
            let [third, fourth] = next.to_be_bytes();
            // Skip addresses that end in .0 or .255. They are valid in this /16, but look like mistakes.
            if fourth != 0 && fourth != 255 {
                return Ok(Ipv4Addr::new(10, 244, third, fourth));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_unique_and_skip_0_and_255() {
        let pool = PodIpPool::new();
        let allocated: Vec<Ipv4Addr> = (0..255).map(|_| pool.allocate().unwrap()).collect();
        assert_eq!(allocated[0], Ipv4Addr::new(10, 244, 1, 1));
        assert_eq!(allocated[253], Ipv4Addr::new(10, 244, 1, 254));
        assert_eq!(allocated[254], Ipv4Addr::new(10, 244, 2, 1));
    }
}
