//! Commands that start nothing, or something else than they seem to.

use super::{Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::shell::{self, End};
use crate::analysis::discovery::{Call, Program, is_shell, refers_to};
use crate::analysis::lint::code::{ENDS_AT_ONCE, IGNORED_WORD};
use crate::cluster::Role;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Sentence, say};

pub(super) const RULES: &[Rule] = &[
    Rule::Server(SERVERS, nothing),
    Rule::Server(SERVERS, in_background),
    Rule::Server(SERVERS, behind_another),
    Rule::Server(SERVERS, in_one_word),
    Rule::Server(SERVERS, behind_line),
    Rule::Server(SERVERS, no_option),
    Rule::Server(SERVERS, not_filled_in),
    Rule::Server(SERVERS, ending_option),
];

fn ends(message: impl Into<Sentence>, place: Option<Location>, help: impl Into<Sentence>) -> Diagnostic {
    Diagnostic::error(ENDS_AT_ONCE, message).at(place).help(help)
}

/// Official images start a server only when an argument or `NODE_ROLE` names it.
fn nothing(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (environment, image) = (server.environment, server.image()?);
    let has_role = environment.get("NODE_ROLE").is_some() || environment.has_more;
    let is_plain = image.reference.contains("rocketmqinc/rocketmq") && image.name == "rocketmq"
        || (image.is_official() && !has_role);
    let is_bare_shell = matches!(environment.words.as_slice(), [only] if is_shell(only));
    let help = "set the command, such as `[sh, mqnamesrv]` or `[sh, mqbroker, -c, FILE]`";
    (server.container.start.is_idle || is_bare_shell || (is_plain && environment.words.is_empty()))
        .then(|| ends(say!("no {} runs here: nothing starts it", server.role.word()), server.command(), help))
}

fn in_background(_: &Scene<'_>, server: &Server<'_>) -> Said {
    shell::read(server.line()?).commands.last().filter(|command| command.end == End::Background)?;
    let word = server.program().map_or("it", |program| program.word.as_str());
    let message = say!("the container ends as soon as `{}` has begun, again and again: nothing waits for it", word);
    Some(ends(message, server.command(), "take the `&` at the end away"))
}

fn behind_another(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (start, own) = (&server.container.start, server.program()?);
    let first = start.programs.first().filter(|first| first.range.start < own.range.start && first.role != own.role)?;
    let line = start.line.as_ref().filter(|line| line.is_plain && !line.has_background)?;
    let message = say!("no {} runs here: `{}` stands before it and never ends", server.role.word(), first.word);
    Some(ends(message, server.place_of(&line.text), "give each server a container of its own"))
}

/// Only a shell with `-c` takes a line apart.
fn in_one_word(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let words = &server.environment.words;
    if server.line().is_some() || !server.container.start.has_command {
        return None;
    }
    let program = words.iter().find(|word| !is_shell(word))?;
    let message = "the container exits at startup: a whole command line is used as the name of the program";
    (program.trim().contains(' ') && !program.starts_with('-')).then(|| {
        ends(message, program.location, "write each word as an item of the list, or put `sh` and `-c` in front")
    })
}

/// What stands behind the line of `sh -c` becomes `$0` and `$1`.
fn behind_line(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let line =
        server.line().filter(|line| !["$@", "$*", "$0", "$1", "${1", "${@"].iter().any(|word| line.contains(word)))?;
    let mut words = server
        .environment
        .words
        .iter()
        .skip_while(|word| !word.starts_with('-'))
        .skip_while(|word| word.starts_with('-'));
    if server.container.start.is_idle || line.is_empty() {
        return None;
    }
    words.nth(1)?;
    let message = "`sh -c` runs only its first argument: the other arguments are ignored";
    Some(Diagnostic::error(IGNORED_WORD, message).at(server.command()).help("put the whole command into that one text"))
}

/// `mqbroker` takes options only.
fn no_option(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let (program, mut before) = (server.program()?, "");
    let word = program.arguments.iter().find(|word| {
        let is_value = before.starts_with('-') && !before.contains('=');
        before = word;
        !is_value && !word.starts_with('-') && word.contains('=')
    })?;
    let (key, _) = word.split_once('=')?;
    let message = say!("`{}` is ignored: `{}` accepts only options", key, program.word);
    let help = "move the setting into the config file, and pass that file with `-c`";
    Some(Diagnostic::warning(IGNORED_WORD, message).at(server.place_of(word)).help(help))
}

/// The kubelet knows `$(NAME)`, and `$NAME` is for a shell.
fn not_filled_in(_: &Scene<'_>, server: &Server<'_>) -> Said {
    if server.line().is_some() {
        return None;
    }
    let program = server.program()?;
    let (word, name) = server.environment.variables.iter().find_map(|variable| {
        let mut words = program.arguments.iter().filter(|word| !word.contains("$("));
        Some((words.find(|word| refers_to(word, &variable.name))?, &variable.name))
    })?;
    let message = say!("nothing fills in `{}`: no shell reads this command", word);
    Some(Diagnostic::error(IGNORED_WORD, message).at(server.place_of(word)).help(say!("write `$({})`", name)))
}

/// An option: its short name, its long one, and whether a value follows.
type Known = (&'static str, &'static str, bool);

const COMMON: [Known; 2] = [("-h", "--help", false), ("-n", "--namesrvAddr", true)];
const PRINTING: [Known; 3] =
    [("-h", "--help", false), ("-p", "--printConfigItem", false), ("-m", "--printImportantConfig", false)];

/// Returns what the class behind a program takes, as `-h` lists it.
fn own(role: Role) -> &'static [Known] {
    const CONFIG: Known = ("-c", "--configFile", true);
    match role {
        Role::Broker => &[CONFIG, PRINTING[1], PRINTING[2]],
        Role::Proxy => {
            &[("-bc", "--brokerConfigPath", true), ("-pc", "--proxyConfigPath", true), ("-pm", "--proxyMode", true)]
        }
        _ => &[CONFIG, PRINTING[1]],
    }
}

/// Options with which a server ends instead of starting: those that only print, and those that it does not know.
fn ending_option(_: &Scene<'_>, server: &Server<'_>) -> Said {
    // With a proxy in it, a script sorts the options first.
    let program =
        server.program().filter(|program| program.call != Call::Wrapped && !program.is_broker_with_proxy())?;
    let word = first_ending(program)?;
    let is_printing = PRINTING.iter().any(|known| is(known, word)) && own(program.role).iter().any(|one| is(one, word));
    let message = if is_printing || is(&COMMON[0], word) {
        say!("the container ends at once: with `{}`, `{}` only prints something", word, program.word)
    } else {
        // The value of an unknown option may be a password.
        let option = word.split('=').next().unwrap_or_default();
        say!("the container ends at once: `{}` has no option `{}`", program.word, option)
    };
    Some(ends(message, server.place_of(word), "take it out"))
}

fn is((short, long, _): &Known, word: &str) -> bool {
    word == *short || word == *long
}

/// Returns the first option after which nothing is started.
fn first_ending(program: &Program) -> Option<&str> {
    let known = || own(program.role).iter().chain(&COMMON);
    let mut words = program.arguments.iter().map(String::as_str);
    while let Some(word) = words.next() {
        let name = word.split_once('=').map_or(word, |(name, _)| name);
        match known().find(|one| is(one, name)) {
            _ if !word.starts_with('-') || word == "-" => {}
            Some(one) if PRINTING.contains(one) => return Some(word),
            Some((.., has_value)) if *has_value && name == word => drop(words.next()),
            Some(_) => {}
            // The start of a long option is enough, and a value may stand right behind a short one.
            None if known()
                .any(|(short, long, has_value)| long.starts_with(name) || (*has_value && name.starts_with(short))) => {}
            None => return Some(word),
        }
    }
    None
}
