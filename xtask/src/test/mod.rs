//! `cargo xtask test` and `cargo xtask prove`: run named steps, continue after failures, and print a summary.

mod features;
mod rust;
mod scripts;
pub(crate) mod steps;
mod summary;
mod workflows;

use std::panic::catch_unwind;
use std::thread::JoinHandle;
use std::time::Instant;

use anyhow::{Result, anyhow, bail};

use crate::bench::measure::child_cpu_time;
use crate::prerequisites::{Prerequisite, PrerequisiteChecker, UnmetPrerequisite};
use steps::{STEPS, Step, Suite};
use summary::{Outcome, StepResult, Summary};

/// Runs the steps of `cargo xtask test`, or those that the arguments name.
pub fn run_test_suite(args: &[String]) -> Result<()> {
    run(&[Suite::Test], args)
}

/// Runs the steps of `cargo xtask prove`, the extended test suite, or those that the arguments name.
/// `--all` selects the most thorough variant of the suite.
pub fn run_prove_suite(args: &[String]) -> Result<()> {
    let (flags, rest): (Vec<String>, Vec<String>) = args.iter().cloned().partition(|arg| arg == "--all");
    let variant = if flags.is_empty() { Suite::ProveQuick } else { Suite::ProveAll };
    run(&[Suite::Prove, variant], &rest)
}

/// Runs steps and prints the summary.
///
/// A step with unmet prerequisites is skipped. With `CI=true`, a skipped step fails the run.
fn run(suites: &[Suite], args: &[String]) -> Result<()> {
    if args == ["--list"] {
        print_steps(suites);
        return Ok(());
    }
    let checker = PrerequisiteChecker::new();
    // Install all prerequisites before prefetching starts: two processes cannot install packages concurrently.
    let steps: Vec<_> = select_steps(suites, args)?
        .into_iter()
        .map(|step| (step, checker.ensure_all(step.prerequisites).err()))
        .collect();
    let runnable_steps = steps.iter().filter(|(_, unmet)| unmet.is_none());
    let prefetch = start_prefetch(runnable_steps.filter_map(|(step, _)| step.prefetch).collect());
    let summary = run_steps(steps)?;
    // Wait for the prefetch thread, which can outlive a step that failed early.
    let _ = prefetch.join();
    println!("\n{summary}");
    let fail_on_skip = std::env::var_os("CI").is_some_and(|value| value == "true");
    if summary.is_success(fail_on_skip) { Ok(()) } else { bail!("not every step passed") }
}

/// The thread of the latest background step. It also returns the results of the background steps before it.
type BackgroundThread = JoinHandle<Result<Vec<StepResult>>>;

/// Starts the steps in order. At most one background step runs beside the others.
fn run_steps(steps: Vec<(&'static Step, Option<UnmetPrerequisite>)>) -> Result<Summary> {
    let mut summary = Summary::default();
    let mut background: Option<BackgroundThread> = None;
    let count = steps.len();
    for (number, (step, unmet)) in steps.into_iter().enumerate() {
        // A test cluster misses its timeouts if it shares the CPU.
        if step.prerequisites.contains(&Prerequisite::Namespaces) {
            summary.steps.extend(join_background(background.take())?);
        }
        println!("==> [{}/{count}] {}: {}", number + 1, step.name, step.description);
        if step.is_background {
            let previous = background.take();
            background = Some(std::thread::spawn(move || {
                let mut results = join_background(previous)?;
                results.push(run_timed(step, unmet)?);
                Ok(results)
            }));
        } else {
            summary.steps.push(run_timed(step, unmet)?);
        }
    }
    summary.steps.extend(join_background(background)?);
    Ok(summary)
}

fn join_background(thread: Option<BackgroundThread>) -> Result<Vec<StepResult>> {
    let Some(thread) = thread else { return Ok(Vec::new()) };
    thread.join().map_err(|_| anyhow!("a background thread panicked"))?
}

/// Runs or skips a step, then prints and returns its outcome and duration.
fn run_timed(step: &Step, unmet: Option<UnmetPrerequisite>) -> Result<StepResult> {
    let start = Instant::now();
    let cpu_time_before = child_cpu_time()?;
    let outcome = match unmet {
        None => run_step(step),
        Some(prerequisite) => Outcome::Skipped(prerequisite),
    };
    let seconds = start.elapsed().as_secs_f64();
    let cpu_seconds = child_cpu_time()?.saturating_sub(cpu_time_before).as_secs_f64();
    let result = StepResult { name: step.name, seconds, cpu_seconds, outcome };
    println!("    {}", result.format_row());
    Ok(result)
}

/// Builds the tools of later steps in the background. Errors are ignored: each step retries and reports its own.
fn start_prefetch(tasks: Vec<fn() -> Result<()>>) -> JoinHandle<()> {
    std::thread::spawn(move || {
        for task in tasks {
            let _ = task();
        }
    })
}

fn print_steps(suites: &[Suite]) {
    for step in STEPS {
        let mark = if suites.contains(&step.suite) { '*' } else { ' ' };
        println!("{mark} {:<18} {}", step.name, step.description);
    }
    println!("\n* runs by default; name any other step to run it");
}

/// Returns the steps in `names`, or the steps of `suites` if `names` is empty. Fails on an unknown name.
fn select_steps(suites: &[Suite], names: &[String]) -> Result<Vec<&'static Step>> {
    if let Some(unknown) = names.iter().find(|name| STEPS.iter().all(|step| step.name != name.as_str())) {
        bail!("no step `{unknown}`; `--list` shows them");
    }
    if names.is_empty() {
        return Ok(STEPS.iter().filter(|step| suites.contains(&step.suite)).collect());
    }
    Ok(STEPS.iter().filter(|step| names.iter().any(|name| *name == step.name)).collect())
}

fn run_step(step: &Step) -> Outcome {
    match catch_unwind(step.run) {
        Ok(Ok(())) => Outcome::Passed,
        Ok(Err(error)) => {
            eprintln!("    {error:#}");
            Outcome::Failed(format!("{error:#}"))
        }
        Err(_) => Outcome::Failed("the step itself panicked".into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUICK_PROVE_SUITES: [Suite; 2] = [Suite::Prove, Suite::ProveQuick];
    const FULL_PROVE_SUITES: [Suite; 2] = [Suite::Prove, Suite::ProveAll];

    fn selected_step_names(suites: &[Suite], args: &[&str]) -> Result<Vec<&'static str>> {
        let args: Vec<String> = args.iter().map(|arg| (*arg).to_owned()).collect();
        Ok(select_steps(suites, &args)?.into_iter().map(|step| step.name).collect())
    }

    #[test]
    fn named_steps_run_in_table_order() {
        assert_eq!(selected_step_names(&[Suite::Test], &["clippy", "fmt"]).unwrap(), ["fmt", "clippy"]);
        assert_eq!(selected_step_names(&QUICK_PROVE_SUITES, &["parity-dist"]).unwrap(), ["parity-dist"]);
        assert!(
            selected_step_names(&QUICK_PROVE_SUITES, &["clipy"]).unwrap_err().to_string().contains("no step `clipy`")
        );
    }

    #[test]
    fn every_step_belongs_to_a_suite() {
        let test = selected_step_names(&[Suite::Test], &[]).unwrap();
        let quick_prove = selected_step_names(&QUICK_PROVE_SUITES, &[]).unwrap();
        let full_prove = selected_step_names(&FULL_PROVE_SUITES, &[]).unwrap();
        assert!(quick_prove.contains(&"e2e") && !quick_prove.contains(&"e2e-all"));
        assert!(full_prove.contains(&"e2e-all") && !full_prove.contains(&"e2e"));
        for step in STEPS {
            assert!(
                [&test, &quick_prove, &full_prove].into_iter().any(|run| run.contains(&step.name)),
                "{}",
                step.name
            );
        }
    }

    #[test]
    fn the_scheduled_workflow_runs_the_steps_that_ci_omits() {
        let workflow = include_str!("../../../.github/workflows/scheduled.yml");
        let runs = workflow.lines().filter_map(|line| line.trim().strip_prefix("- prove "));
        let scheduled: Vec<&str> = runs.flat_map(str::split_whitespace).collect();
        selected_step_names(&[], &scheduled).unwrap();
        let mut missing = selected_step_names(&[Suite::ProveAll], &[]).unwrap();
        missing.retain(|step| !scheduled.contains(step));
        // The workflow runs the scenarios in shards, and a `-all` or `-dist` step that contains each of the others.
        assert_eq!(missing, ["parity", "mutants", "helm-plugins", "helm-chart", "clients", "e2e-all"]);
    }

    #[test]
    fn background_steps_finish_before_a_cluster_starts_and_their_failures_count() {
        static MIXED_STEPS: [Step; 5] = [
            steps::step("first", Suite::Test, "", &[], || bail!("on purpose")).in_background(),
            steps::step("second", Suite::Test, "", &[], || Ok(())).in_background(),
            steps::step("foreground", Suite::Test, "", &[], || Ok(())),
            steps::step("cluster", Suite::Test, "", &[Prerequisite::Namespaces], || Ok(())),
            steps::step("last", Suite::Test, "", &[], || Ok(())).in_background(),
        ];
        let summary = run_steps(MIXED_STEPS.iter().map(|step| (step, None)).collect()).unwrap();
        let names: Vec<&str> = summary.steps.iter().map(|result| result.name).collect();
        assert_eq!(names, ["foreground", "first", "second", "cluster", "last"]);
        assert!(!summary.is_success(false));
    }

    #[test]
    fn a_step_that_panics_is_a_failed_step() {
        let broken = steps::step("broken", Suite::Test, "nothing", &[], || panic!("on purpose"));
        assert!(matches!(run_step(&broken), Outcome::Failed(_)));
    }
}
