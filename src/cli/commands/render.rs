//! `rmq render`: renders values into manifests.

use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};
use crate::output::{files, manifest};
use crate::pipeline::{self, Manifests};
use crate::render::install_notes::Typed;
use crate::render::{Component, shell_word};
use crate::values;
use clap::{ArgMatches, Command};

use super::{Subcommand, flags, inputs, paths, text, texts};
use crate::cli::emit::Session;
use crate::cli::io;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "render",
    about: "Print the manifests of a RocketMQ cluster",
    examples: "\
Examples:
  {program} render                                        with default settings
  {program} render mq -f values.yaml -n mq                with your own values
  {program} render -f base.yaml -f site.yaml --set broker.groups=2
  helm get values mq -o yaml | {program} render -f -      values from stdin
  {program} render -f values.yaml --only broker           only the brokers
  {program} render -f values.yaml --only smoke-test | kubectl replace --force -f -
  {program} render -f values.yaml --output-dir manifests  one file per object
  {program} render -f values.yaml --show-values           what is set, and where",
    grammar,
    check,
    run,
    ..Subcommand::PLAIN
};

fn grammar(command: Command) -> Command {
    let output = "Output format: YAML documents, a JSON List, or only the names of the objects";
    let folder = "Write one file per object, KIND-NAME.yaml, into this folder instead of stdout";
    let components: Vec<&str> = Component::words().collect();
    let only = "Print only these objects, such as broker-g1 for one broker group. Components";
    let only = format!("{only}: {}", components.join(", "));
    let show = "Print the merged values and where each comes from, instead of manifests";
    inputs::grammar(command).args([
        flags::output("FORM", &["yaml", "json", "name"], output),
        paths::filled(flags::option("output-dir", "DIR", folder)),
        flags::repeated("only", "KIND/NAME|COMPONENT", "").value_delimiter(',').help(only),
        flags::switch("show-values", show),
    ])
}

fn check(matches: &ArgMatches) -> Option<Sentence> {
    let form = text(matches, "output").unwrap_or("yaml");
    if matches.contains_id("output-dir") && form != "yaml" {
        return Some(say!("`--output-dir` writes YAML; it cannot be used with `-o {}`", form));
    }
    let others = [("output-dir", "--output-dir"), ("only", "--only")];
    let other = others.into_iter().find(|(name, _)| matches.contains_id(name)).map(|(_, flag)| flag);
    let flag = other.or((form != "yaml").then_some("-o"))?;
    matches
        .get_flag("show-values")
        .then(|| say!("`--show-values` prints no manifests; it cannot be used with `{}`", flag))
}

fn run(matches: &ArgMatches, session: &mut Session) -> Result<(), Diagnostics> {
    inputs::load(matches, session)?;
    if matches.get_flag("show-values") {
        let loaded = session.take(values::load(&session.sources, &session.inputs))?;
        return io::write_stdout(&values::show(&loaded, &session.sources));
    }
    let (release, only) = (inputs::release(matches, session), texts(matches, "only"));
    let manifests = session.take(pipeline::render(&session.sources, &session.inputs, &release, &only))?;
    match matches.get_one::<PathBuf>("output-dir") {
        Some(folder) => {
            let stale = write_folder(folder, &manifests, session)?;
            if !matches.contains_id("only") && !stale.is_empty() {
                session.emit(left_over(folder, &stale));
            }
        }
        None => print(&manifests, text(matches, "output"))?,
    }
    // The next steps apply to a complete cluster, so `--only` omits them.
    if only.is_empty() {
        let typed = typed(matches, session);
        session.next_steps(|language| manifests.next_steps(&typed, language));
    }
    Ok(())
}

fn typed(matches: &ArgMatches, session: &Session) -> Typed {
    let piped = Typed::piped(format!("{} render{}", session.caller.program, inputs::typed(matches)));
    let Some(folder) = matches.get_one::<PathBuf>("output-dir") else { return piped };
    Typed { apply: format!("kubectl apply --server-side -f {}", shell_word(&folder.display().to_string())), ..piped }
}

fn print(manifests: &Manifests, form: Option<&str>) -> Result<(), Diagnostics> {
    match form {
        Some("json") => io::write_stdout(&manifest::json(&manifests.objects)?),
        Some("name") => io::write_stdout(&manifest::names(&manifests.objects)),
        _ => io::write_stdout_in_pieces(manifest::pieces(&manifests.objects)),
    }
}

fn write_folder(folder: &Path, manifests: &Manifests, session: &Session) -> Result<Vec<String>, Diagnostics> {
    let files = files::files(&manifests.objects);
    let stale = io::write_directory(folder, &files)?;
    session.hint_message_on_terminal(&say!("{} files are written to {}", files.len(), folder.display()));
    Ok(stale)
}

fn left_over(folder: &Path, stale: &[String]) -> Diagnostics {
    let names = stale.join(", ");
    let message = say!("`{}` still holds manifests that are not part of the cluster: {}", folder.display(), names);
    let warning = Diagnostic::warning(code::STALE_FILE, message);
    warning.help("remove them if they are not wanted: `kubectl apply -f` on the folder takes them as well").into()
}
