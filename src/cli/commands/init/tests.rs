use std::collections::VecDeque;

use super::*;
use crate::cli::Caller;
use crate::output::MessageFormat;

#[derive(Default)]
struct ScriptedPrompter {
    answers: VecDeque<&'static str>,
    output: String,
}

impl Prompter for ScriptedPrompter {
    fn translate(&self, _: &Message) -> Option<String> {
        None
    }

    fn print(&mut self, text: &str) {
        self.output.push_str(text);
    }

    fn read_line(&mut self) -> Result<Option<String>, Diagnostics> {
        Ok(self.answers.pop_front().map(str::to_owned))
    }
}

/// Runs the prompts with scripted answers. Returns the result and the text that the prompts printed.
fn run_with_answers(flags: &[&str], answers: &[&'static str]) -> (Result<Starter, Diagnostics>, String) {
    let mut prompter = ScriptedPrompter { answers: answers.iter().copied().collect(), output: String::new() };
    let matches = define(Command::new("init")).try_get_matches_from([&["init"], flags].concat()).expect("flags");
    let session = Session::new(Caller::default(), MessageFormat::Text, false);
    let starter = collect_answers(&matches, Some(&mut prompter), &session);
    (starter, prompter.output)
}

#[test]
fn an_invalid_answer_repeats_the_prompt() {
    let answers = [
        // Is message loss acceptable?
        "perhaps",
        "yes",
        // The nodes; an empty line ends the list.
        "node1",
        "node1=192.168.1.300",
        "node1=192.168.1.176",
        "node1=10.0.0.1",
        "",
        // The registry.
        "https://r",
        "r:5000/",
        // The storage type.
        "disk",
        "local",
        // The data directory.
        "data",
        "/data/",
    ];
    let (starter, output) = run_with_answers(&[], &answers);
    let starter = starter.expect("a starter");
    assert_eq!(starter.nodes, [("node1".to_owned(), "192.168.1.176".to_owned())]);
    assert_eq!(starter.registry, "r:5000");
    assert!(matches!(starter.storage, Storage::Local(path) if path == "/data"));
    assert_eq!(starter.mode, Mode::Standalone);
    for reason in [
        "expected no or yes, found `perhaps`",
        "expected NAME=ADDRESS, found `node1`",
        "expected an IPv4 address or a DNS name, found `192.168.1.300`",
        "duplicate node `node1`",
        "found `https://r`",
        "expected claim or local, found `disk`",
        "found `data`",
    ] {
        assert!(output.contains(reason), "{reason}\n{output}");
    }
}

#[test]
fn flags_skip_their_prompts() {
    let (starter, output) = run_with_answers(
        &["--mode", "standalone", "--node", "a=b.example", "--registry", "", "--storage-class", "fast"],
        &[],
    );
    assert!(matches!(starter.expect("a starter").storage, Storage::Claim(class) if class == "fast"));
    assert_eq!(output, "");
}

#[test]
fn early_end_of_input_is_an_error() {
    // The empty line answers the registry prompt. No answer is left for the storage prompt.
    let (starter, _) = run_with_answers(&["--mode", "standalone", "--node", "a=b.example"], &[""]);
    assert!(starter.expect_err("an error").iter().any(|error| error.message.contains("no file was written")));
}

/// The zones prompt is skipped with `--zones`, in standalone mode, and if flags answer all other prompts.
#[test]
fn zones_are_prompted_for_only_along_with_other_prompts() {
    let prompt_for_zones = |flags: &[&str], mode, answers: &[&'static str]| {
        let mut prompter = ScriptedPrompter { answers: answers.iter().copied().collect(), output: String::new() };
        let matches = define(Command::new("init")).try_get_matches_from([&["init"], flags].concat()).expect("flags");
        (collect_zones(&matches, Some(&mut prompter), mode).expect("an answer"), prompter.output)
    };
    let (zones, output) = prompt_for_zones(&[], Mode::Controller, &["1", "3"]);
    assert_eq!(zones, Some(3));
    assert!(output.contains("expected a number of zones from 2 to 9, found `1`"), "{output}");
    let (zones_after_empty_answer, _) = prompt_for_zones(&[], Mode::Controller, &[""]);
    assert_eq!(zones_after_empty_answer, None);
    // In the remaining cases, the empty output shows that no prompt was printed.
    assert_eq!(prompt_for_zones(&["--zones", "3"], Mode::Controller, &[]), (Some(3), String::new()));
    assert_eq!(prompt_for_zones(&[], Mode::Standalone, &[]), (None, String::new()));
    let every_flag = ["--mode", "controller", "--node", "a=b.example", "--registry", "", "--storage", "claim"];
    assert_eq!(prompt_for_zones(&every_flag, Mode::Controller, &[]), (None, String::new()));
}
