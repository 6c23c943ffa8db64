//! Downloads RocketMQ's published jars, and runs test classes against its config and ACL code.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use super::maven;
use crate::{cache, process};

/// The file that lists the RocketMQ releases with a key table. The `rmq` library reads it too.
const RELEASES_FILE: &str = "src/rocketmq/keys/data/releases.txt";

/// The Maven artifacts that contain config classes. Not every release has published all of them.
const CONFIG_MAVEN_ARTIFACTS: [&str; 6] = ["common", "remoting", "store", "tiered-store", "auth", "proxy"];

/// A RocketMQ version for which `rmq` has a key table, and the [`CONFIG_MAVEN_ARTIFACTS`] that were published for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Release {
    pub version: String,
    artifacts: Vec<String>,
}

impl Release {
    /// Returns the releases, oldest first.
    pub fn read_all() -> Result<Vec<Self>> {
        let text = std::fs::read_to_string(process::project_root().join(RELEASES_FILE))?;
        let release = |line: &str| {
            let mut words = line.split(' ').map(str::to_owned);
            Some(Self { version: words.next()?, artifacts: words.collect() })
        };
        text.lines().map(release).collect::<Option<_>>().with_context(|| format!("{RELEASES_FILE} has an empty line"))
    }

    /// Writes the list of releases to [`RELEASES_FILE`].
    pub fn save_all(releases: &[Self]) -> Result<()> {
        let line = |release: &Self| format!("{} {}\n", release.version, release.artifacts.join(" "));
        let text: String = releases.iter().map(line).collect();
        std::fs::write(process::project_root().join(RELEASES_FILE), text)
            .with_context(|| format!("cannot write {RELEASES_FILE}"))
    }

    /// Returns the release of this version.
    pub fn find(version: &str) -> Result<Self> {
        let result = Self::read_all()?.into_iter().find(|release| release.version == version);
        result.with_context(|| format!("no table for {version}"))
    }

    /// Queries Maven for the artifacts that were published for a version.
    pub fn query_maven(version: &str) -> Result<Self> {
        let mut artifacts = Vec::new();
        for artifact in CONFIG_MAVEN_ARTIFACTS {
            let result = maven::fetch(&format!("org.apache.rocketmq:rocketmq-{artifact}:{version}"));
            match result {
                Ok(()) => artifacts.push(artifact.to_owned()),
                // Every release has the first artifact, so the version does not exist.
                Err(error) if artifacts.is_empty() => {
                    return Err(error.context(format!("there are no jars of RocketMQ {version}")));
                }
                Err(_) => eprintln!("    rocketmq-{artifact} {version} was not published; its keys stay as they were"),
            }
        }
        Ok(Self { version: version.to_owned(), artifacts })
    }

    /// Returns whether an artifact was published for this version.
    pub fn has_published(&self, artifact: &str) -> bool {
        self.artifacts.iter().any(|published| published == artifact)
    }

    /// Returns a command that runs a class of tests/tools/rocketmq with this version's jars on the class path.
    pub fn java_command(&self, main_class: &str, jvm_options: &[&str]) -> Result<Command> {
        let mut command = Command::new("java");
        command.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]).args(jvm_options);
        command.arg("-cp").arg(self.class_path()?).arg(main_class);
        Ok(command)
    }

    /// Returns the directory with this version's jars.
    pub fn fetch_jars(&self) -> Result<PathBuf> {
        maven::fetch_rocketmq(&self.version, &self.artifacts)
    }

    /// Returns the class path with the test classes and this version's jars. Downloads and compiles them if needed.
    fn class_path(&self) -> Result<OsString> {
        let jars = self.fetch_jars()?;
        let classes = compile_java_classes("rocketmq-judge", &["tests/tools/rocketmq"], &self.version, &jars)?;
        std::env::join_paths([classes, jars.join("*")]).context("a directory on the class path contains a colon")
    }
}

/// Downloads the jars of every release, and compiles the test classes against them.
pub fn fetch_all_releases() -> Result<()> {
    for release in Release::read_all()? {
        release.class_path()?;
    }
    Ok(())
}

/// The RocketMQ versions that the e2e tests run as servers. Every e2e run downloads the first version.
pub const E2E_SERVER_VERSIONS: [&str; 2] = ["4.9.7", "5.5.0"];

/// Returns the directory with the server and tool jars. It corresponds to `lib` in the official image.
pub fn fetch_server_jars(version: &str) -> Result<PathBuf> {
    let mut artifacts = vec!["namesrv", "broker", "tools"];
    let has_proxy = !version.starts_with('4');
    if has_proxy {
        artifacts.push("proxy");
    }
    if version == E2E_SERVER_VERSIONS[1] {
        artifacts.push(maven::BENCHMARK_ARTIFACT);
    }
    maven::fetch_rocketmq(version, &artifacts)
}

/// Returns the directory with the classes of the e2e test client, compiled for this version.
pub fn compile_e2e_client(version: &str) -> Result<PathBuf> {
    compile_java_classes("rocketmq-driver", &["tests/e2e/java", E2E_HISTORY], version, &fetch_server_jars(version)?)
}

/// The class with which the Java test clients record their history.
pub(super) const E2E_HISTORY: &str = "tests/e2e/java/history";

/// Returns a command that runs `Probe` of tests/tools/acl with these jars and the ACL provider on the class path.
pub fn acl_probe_command(version: &str, jars: &Path) -> Result<Command> {
    let classes = compile_java_classes("rocketmq-acl-probe", &["tests/tools/acl"], version, jars)?;
    let mut command = Command::new("java");
    command.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"]);
    let provider = process::project_root().join("agent/rmq-acl.jar");
    command.arg(std::env::join_paths([classes, provider, jars.join("*")])?).arg("Probe");
    Ok(command)
}

/// Compiles the Java files in `sources` against `jars`, and returns the directory with the classes.
/// `sources` lists directories relative to the project root. `tool` names the cache entry.
pub(super) fn compile_java_classes(tool: &str, sources: &[&str], version: &str, jars: &Path) -> Result<PathBuf> {
    let mut paths = Vec::new();
    for directory in sources {
        paths.extend(sorted_dir_entries(&process::project_root().join(directory))?);
    }
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "java"));
    let texts = paths.iter().map(std::fs::read_to_string).collect::<Result<Vec<_>, _>>()?;
    let mut cache_key = vec![version];
    cache_key.extend(texts.iter().map(String::as_str));
    cache::get_or_build(tool, &cache_key, |dir| {
        let mut javac = Command::new("javac");
        javac.args(["-nowarn", "-proc:none", "-encoding", "UTF-8", "-cp"]).arg(jars.join("*"));
        process::output(javac.arg("-d").arg(dir).args(&paths)).map(drop)
    })
}

/// How RocketMQ interpreted a key in a config file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyVerdict {
    /// Read as written.
    Ok,
    /// No config class has a setter for the key.
    Unknown,
    /// Read as a different value, or with surrounding whitespace.
    Different,
}

/// One key of one file, as RocketMQ read it.
#[derive(Clone, Debug)]
pub struct KeyReadResult {
    pub file: PathBuf,
    pub verdict: KeyVerdict,
    pub key: String,
    /// The value as written in the file.
    pub written: String,
    /// The value that each config class holds after loading the file.
    pub read: String,
}

/// Loads the config files of one role (`broker`, `namesrv`, `controller`) with the config classes of a version.
///
/// The same run also loads a file with injected faults, as a self-test. Fails if the reader misses one of them.
pub fn read_configs(version: &str, role: &str, files: &[PathBuf]) -> Result<Vec<KeyReadResult>> {
    let injected = std::env::temp_dir().join(format!("rmq-planted-{}-{version}.conf", std::process::id()));
    std::fs::write(&injected, INJECTED_FAULTS)?;
    let all_results = run_config_reader(version, role, files, &injected);
    std::fs::remove_file(&injected)?;
    let (injected_results, results) =
        all_results?.into_iter().partition(|result: &KeyReadResult| result.file == injected);
    check_injected_faults_detected(injected_results)
        .with_context(|| format!("the config reader of {version} misses injected faults"))?;
    for file in files {
        ensure!(results.iter().any(|result| result.file == *file), "{} has no keys", file.display());
    }
    Ok(results)
}

/// Runs `ConfigReader` on `files`, and on `injected`, the config file with deliberate faults.
fn run_config_reader(version: &str, role: &str, files: &[PathBuf], injected: &Path) -> Result<Vec<KeyReadResult>> {
    let mut java = Release::find(version)?.java_command("ConfigReader", &[])?;
    let output = process::output(java.arg(role).args(files).arg(injected))?;
    String::from_utf8(output)?.lines().map(parse_reader_line).collect()
}

fn parse_reader_line(line: &str) -> Result<KeyReadResult> {
    let fields: Vec<&str> = line.split('\t').collect();
    let [file, verdict, key, written, read] = fields[..] else { bail!("the config reader printed: {line}") };
    let verdict = match verdict {
        "ok" => KeyVerdict::Ok,
        "UNKNOWN" => KeyVerdict::Unknown,
        "DIFF" => KeyVerdict::Different,
        _ => bail!("the config reader printed: {line}"),
    };
    let owned = str::to_owned;
    Ok(KeyReadResult { file: file.into(), verdict, key: owned(key), written: owned(written), read: owned(read) })
}

/// Config lines that test the reader: a valid key, an unknown key, a number with a trailing space, a misspelt boolean.
const INJECTED_FAULTS: &str =
    "listenPort=12345\nlistenPorts=12345\nserverWorkerThreads=16 \nuseEpollNativeSelector=flase\n";

/// Fails unless `results`, the config reader's output for `INJECTED_FAULTS`, has the right verdict for each key.
fn check_injected_faults_detected(results: Vec<KeyReadResult>) -> Result<()> {
    let mut verdicts: Vec<(String, KeyVerdict)> =
        results.into_iter().map(|result| (result.key, result.verdict)).collect();
    verdicts.sort_by(|(key, _), (other_key, _)| key.cmp(other_key));
    let expected = [
        ("listenPort", KeyVerdict::Ok),
        ("listenPorts", KeyVerdict::Unknown),
        ("serverWorkerThreads", KeyVerdict::Different),
        ("useEpollNativeSelector", KeyVerdict::Different),
    ];
    let is_expected = verdicts.iter().map(|(key, verdict)| (key.as_str(), *verdict)).eq(expected);
    ensure!(is_expected, "found {verdicts:?}");
    Ok(())
}

/// Prints every key that RocketMQ does not read as written, and fails if there are any.
pub fn check_read_as_written(results: &[KeyReadResult]) -> Result<()> {
    let misread: Vec<&KeyReadResult> = results.iter().filter(|result| result.verdict != KeyVerdict::Ok).collect();
    for KeyReadResult { file, verdict, key, written, read } in &misread {
        eprintln!("{}: {key}: {verdict:?}: written [{written}], read [{read}]", file.display());
    }
    ensure!(misread.is_empty(), "{} keys are not read as they are written", misread.len());
    Ok(())
}

/// Fails if `rmq` accepts a time zone that Java does not know.
/// The invalid zone `Asia/Beijing` is added as a self-test, and must be the only one that Java rejects.
pub fn check_time_zones() -> Result<()> {
    let names = std::fs::read_to_string(process::project_root().join("src/values/schema/format/timezones.txt"))?;
    let mut java = Release::find("4.9.7")?.java_command("TimeZones", &[])?;
    let unknown = String::from_utf8(process::output(java.arg("Asia/Beijing").args(names.lines()))?)?;
    ensure!(
        unknown == "Asia/Beijing\n",
        "Java does not know these time zones, or knows the injected invalid one: {unknown:?}"
    );
    Ok(())
}

fn sorted_dir_entries(dir: &Path) -> Result<Vec<PathBuf>> {
    let read = std::fs::read_dir(dir).with_context(|| format!("cannot list {}", dir.display()))?;
    let mut paths = read.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
