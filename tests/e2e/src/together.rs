//! Runs fallible tasks in parallel.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};
use std::thread;

use anyhow::{Result, anyhow};

/// With more parallel tasks on two cores, clients time out before their first response.
const AT_ONCE: usize = 2;

/// Calls `run` on each item in parallel. Returns the results in input order, or the first error.
pub fn each<T: Send, R: Send>(
    things: impl IntoIterator<Item = T, IntoIter: Send>,
    run: impl Fn(T) -> Result<R> + Sync,
) -> Result<Vec<R>> {
    let waiting = Mutex::new(things.into_iter().enumerate());
    let next = || waiting.lock().unwrap_or_else(PoisonError::into_inner).next();
    let work = || {
        let one =
            |thing| catch_unwind(AssertUnwindSafe(|| run(thing))).unwrap_or_else(|_| Err(anyhow!("a thread panicked")));
        std::iter::from_fn(next).map(|(number, thing)| (number, one(thing))).collect::<Vec<_>>()
    };
    let mut done: Vec<(usize, Result<R>)> = thread::scope(|scope| {
        let started: Vec<_> = (0..AT_ONCE).map(|_| scope.spawn(work)).collect();
        started.into_iter().flat_map(|one| one.join().unwrap_or_default()).collect()
    });
    done.sort_by_key(|(number, _)| *number);
    done.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_failure_is_returned_and_a_panic_is_one() {
        assert_eq!(each([1, 2, 3], |number| Ok(number * 2)).unwrap(), [2, 4, 6]);
        let failed = each([1, 2, 3], |number| if number == 1 { Ok(()) } else { Err(anyhow!("{number}")) });
        assert_eq!(failed.unwrap_err().to_string(), "2");
        assert!(each([()], |()| -> Result<()> { panic!("on purpose") }).is_err());
    }
}
