//! Measures the CPU time of processes with getrusage. Runs are interleaved, so that load affects all programs equally.

use std::io::Write;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::{TimeVal, TimeValLike as _};
use nix::unistd::getuid;

/// A program to be measured.
pub struct BenchmarkSubject {
    /// The program's label in the results table.
    pub name: String,
    /// How many Kubernetes objects the program prints or processes.
    pub object_count: usize,
    /// Creates the command to run.
    pub make_command: Box<dyn Fn() -> Command>,
}

/// The CPU times of all runs of one subject, in ascending order.
#[derive(Clone, Debug)]
pub struct CpuTimeSamples(Vec<Duration>);

impl CpuTimeSamples {
    pub(super) fn new(mut samples: Vec<Duration>) -> Self {
        samples.sort();
        Self(samples)
    }

    /// Returns the sample at a quantile between 0 and 1: 0.5 is the median.
    pub fn quantile(&self, fraction: f64) -> Duration {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            clippy::cast_precision_loss,
            reason = "a small index"
        )]
        let index = ((self.0.len().saturating_sub(1)) as f64 * fraction).round() as usize;
        self.0.get(index).copied().unwrap_or_default()
    }

    /// Returns the 95% confidence interval of the median, from the ranks of the samples.
    pub(super) fn median_interval(&self) -> [Duration; 2] {
        let count = f64::from(u32::try_from(self.0.len()).unwrap_or(u32::MAX));
        let margin = (0.98 / count.sqrt()).min(0.5);
        [self.quantile(0.5 - margin), self.quantile(0.5 + margin)]
    }

    pub(super) fn mean(&self) -> Duration {
        let count = u32::try_from(self.0.len()).unwrap_or(u32::MAX);
        self.0.iter().sum::<Duration>().checked_div(count).unwrap_or_default()
    }

    pub fn median(&self) -> Duration {
        self.quantile(0.5)
    }
}

/// Runs each subject `run_count` times, round-robin, and returns the samples in the order of the subjects.
pub fn measure_interleaved(subjects: &[BenchmarkSubject], run_count: usize) -> Result<Vec<CpuTimeSamples>> {
    interleave(subjects, run_count, measure_cpu_time)
}

/// Like [`measure_interleaved`], but each program reads `input` from a pipe and writes to a pipe.
pub fn measure_filters(subjects: &[BenchmarkSubject], run_count: usize, input: &[u8]) -> Result<Vec<CpuTimeSamples>> {
    interleave(subjects, run_count, |command| measure_filter(command, input))
}

fn measure_filter(command: &mut Command, input: &[u8]) -> Result<Duration> {
    let before = child_cpu_time()?;
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
    let mut stdin = child.stdin.take().context("no standard input")?;
    let output = std::thread::scope(|scope| {
        scope.spawn(move || stdin.write_all(input));
        child.wait_with_output()
    })?;
    ensure!(output.status.success() && output.stdout == input, "did not pass its input through: {}", output.status);
    Ok(child_cpu_time()?.saturating_sub(before))
}

fn interleave(
    subjects: &[BenchmarkSubject],
    run_count: usize,
    measure: impl Fn(&mut Command) -> Result<Duration>,
) -> Result<Vec<CpuTimeSamples>> {
    const ROUNDS_PER_PROGRESS_LINE: usize = 25;
    let mut samples = vec![Vec::new(); subjects.len()];
    // Round 0 warms the page cache.
    for round in 0..=run_count {
        for (subject, samples) in subjects.iter().zip(&mut samples) {
            let cpu = measure(&mut (subject.make_command)()).with_context(|| subject.name.clone())?;
            if round > 0 {
                samples.push(cpu);
            }
        }
        if round % ROUNDS_PER_PROGRESS_LINE == 0 {
            eprintln!("    round {round} of {run_count}");
        }
    }
    Ok(samples.into_iter().map(CpuTimeSamples::new).collect())
}

/// Returns the CPU times for a small input and for one that is four times as large.
///
/// The speed of a shared machine changes by more than the tolerance for growth. Each large run therefore shares one
/// core with four consecutive small runs, so that both see the same speed.
pub fn measure_growth([small, large]: [&BenchmarkSubject; 2]) -> Result<[CpuTimeSamples; 2]> {
    const MIN_ROUNDS: usize = 6;
    const MIN_DURATION: Duration = Duration::from_secs(10);
    #[cfg(target_os = "linux")]
    let _pinned = super::pinned_core::PinnedCore::new()?;
    let (mut small_times, mut large_times) = (Vec::new(), Vec::new());
    let start = Instant::now();
    while large_times.len() < MIN_ROUNDS || start.elapsed() < MIN_DURATION {
        let large_run = spawn_silently(&mut (large.make_command)())?;
        let times: Result<Vec<Duration>> = (0..4).map(|_| measure_cpu_time(&mut (small.make_command)())).collect();
        large_times.push(await_cpu_time(large_run).with_context(|| large.name.clone())?);
        small_times.extend(times.with_context(|| small.name.clone())?);
    }
    Ok([small_times, large_times].map(CpuTimeSamples::new))
}

/// Runs a program and returns the user and system time that it and its children took.
pub fn measure_cpu_time(command: &mut Command) -> Result<Duration> {
    await_cpu_time(spawn_silently(command)?)
}

fn spawn_silently(command: &mut Command) -> Result<Child> {
    Ok(command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?)
}

/// Waits for a child and returns its total CPU time, which the kernel adds to the parent's count only then.
fn await_cpu_time(mut child: Child) -> Result<Duration> {
    let before = child_cpu_time()?;
    let status = child.wait()?;
    let after = child_cpu_time()?;
    // `lint` exits with 1 if it has findings.
    ensure!(status.code().is_some_and(|code| code < 2), "failed: {status}");
    Ok(after.saturating_sub(before))
}

/// Returns the user and system time of all child processes that have been waited for, including their descendants.
pub fn child_cpu_time() -> Result<Duration> {
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
    Ok(to_duration(usage.user_time()) + to_duration(usage.system_time()))
}

fn to_duration(time: TimeVal) -> Duration {
    Duration::from_micros(time.num_microseconds().unsigned_abs())
}

/// The internal flag with which xtask runs itself to measure memory. getrusage reports a single peak for all children
/// of a process, so each measurement needs a new parent process.
pub const PEAK_MEMORY_FLAG: &str = "--peak-memory";

/// Returns the peak resident memory of a command, in bytes.
pub fn measure_peak_memory(command: &Command) -> Result<u64> {
    let mut child_xtask = Command::new(std::env::current_exe()?);
    child_xtask.args(["bench", PEAK_MEMORY_FLAG]).arg(command.get_program()).args(command.get_args());
    let stdout = String::from_utf8(crate::process::output(&mut child_xtask)?)?;
    Ok(stdout.trim().parse()?)
}

/// Runs a program and prints its peak resident memory, in bytes.
pub fn print_peak_memory(arguments: &[String]) -> Result<()> {
    let (program, args) = arguments.split_first().context("no program")?;
    // Without a real `fork`, the kernel counts the parent's memory towards the child's peak. Setting a uid makes Rust
    // use `fork`.
    measure_cpu_time(Command::new(program).args(args).uid(getuid().as_raw()))?;
    let kilobytes = getrusage(UsageWho::RUSAGE_CHILDREN)?.max_rss();
    println!("{}", kilobytes.unsigned_abs() * 1024);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantile_returns_the_nearest_sample() {
        let samples = CpuTimeSamples::new([5, 1, 4, 2, 3].map(Duration::from_millis).to_vec());
        let millis = [0.0, 0.5, 0.9, 1.0].map(|fraction| samples.quantile(fraction).as_millis());
        assert_eq!(millis, [1, 3, 5, 5]);
    }

    #[test]
    fn longer_loop_uses_more_cpu() {
        let loops = |count: u32| {
            move || {
                let mut shell = Command::new("sh");
                shell.args(["-c", &format!("i=0; while [ $i -lt {count} ]; do i=$((i+1)); done")]);
                shell
            }
        };
        let subject = |count: u32| BenchmarkSubject {
            name: count.to_string(),
            object_count: 0,
            make_command: Box::new(loops(count)),
        };
        let samples = measure_interleaved(&[subject(1), subject(100_000)], 3).unwrap();
        assert!(samples[1].median() > samples[0].median() * 2, "{samples:?}");
    }
}
