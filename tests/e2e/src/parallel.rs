//! Runs fallible tasks in parallel.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};
use std::thread;

use anyhow::{Result, anyhow};

/// The maximum number of parallel tasks. On two cores, more tasks make the clients' first requests time out.
const MAX_PARALLEL: usize = 2;

/// Calls `run` on each item in parallel. Returns the results in input order, or the first error.
pub fn try_map<T: Send, R: Send>(
    items: impl IntoIterator<Item = T, IntoIter: Send>,
    run: impl Fn(T) -> Result<R> + Sync,
) -> Result<Vec<R>> {
    let queue = Mutex::new(items.into_iter().enumerate());
    let next_item = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let run_catching_panic =
        |item: T| catch_unwind(AssertUnwindSafe(|| run(item))).unwrap_or_else(|_| Err(anyhow!("a thread panicked")));
    // Each worker takes items until the queue is empty, and returns each result with its input index.
    let work = || {
        let mut finished = Vec::new();
        while let Some((index, item)) = next_item() {
            finished.push((index, run_catching_panic(item)));
        }
        finished
    };
    let mut results: Vec<(usize, Result<R>)> = thread::scope(|scope| {
        let threads: Vec<_> = (0..MAX_PARALLEL).map(|_| scope.spawn(work)).collect();
        threads.into_iter().flat_map(|worker| worker.join().unwrap_or_default()).collect()
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn returns_the_first_error_and_converts_panics() {
        assert_eq!(try_map([1, 2, 3], |index| Ok(index * 2)).unwrap(), [2, 4, 6]);
        let failed = try_map([1, 2, 3], |index| if index == 1 { Ok(()) } else { Err(anyhow!("{index}")) });
        assert_eq!(failed.unwrap_err().to_string(), "2");
        assert!(try_map([()], |()| -> Result<()> { panic!("on purpose") }).is_err());
    }
}
