//! The example of docs/contributing/library.md must keep compiling.
//!
//! `edges/web` lists this file as a test too, so that `cargo xtask prove clippy-wasm` builds it without default features.

#![expect(clippy::print_stdout, clippy::print_stderr, reason = "the example prints")]

#[test]
fn the_example_runs() {
    use rmq::output::{concise, manifest};
    use rmq::{Input, RequestedRelease, Sources, pipeline};

    let mut sources = Sources::new();
    let values = Input::File(sources.add("values.yaml", "mode: controller\n"));
    let report = pipeline::render(&sources, &[values], &RequestedRelease::default(), &[]);
    eprint!("{}", concise::lines(&sources, &report.diagnostics));
    assert!(report.value.as_ref().is_some_and(|all| manifest::yaml(&all.objects).contains("name: rocketmq-broker\n")));
    if let Some(manifests) = report.value {
        print!("{}", manifest::yaml(&manifests.objects));
    }
}

#[test]
fn the_page_shows_the_tested_example() {
    let page = include_str!("../docs/contributing/library.md");
    let shown = page.lines().skip_while(|line| *line != "```rust").skip(1).take_while(|line| *line != "```");
    let tested = include_str!("library.rs").lines().skip_while(|line| *line != "fn the_example_runs() {").skip(1);
    let tested = tested.take_while(|line| *line != "}").map(str::trim).filter(|line| !line.starts_with("assert!"));
    assert_eq!(shown.map(str::trim).collect::<Vec<_>>(), tested.collect::<Vec<_>>());
}
