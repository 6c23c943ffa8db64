//! Checks the source tree against docs/ARCHITECTURE.md, and against project rules that the compiler cannot enforce.

#![expect(clippy::disallowed_methods, reason = "integration tests do I/O")]
#![expect(clippy::unwrap_used, clippy::panic, reason = "tests fail by panicking")]

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// A longer file probably has more than one responsibility.
const MAX_FILE_LINES: usize = 400;

/// Directories that are not source.
const UNTRACKED: [&str; 4] = ["target", "dist", "node_modules", ".git"];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &str) -> String {
    std::fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Returns every file of the project by its path from the root, with `/` on every system.
fn files() -> Vec<String> {
    let git = Command::new("git").args(["ls-files", "-z"]).current_dir(root()).stderr(Stdio::null()).output();
    let mut files: Vec<String> = match git {
        Ok(output) if output.status.success() => {
            String::from_utf8_lossy(&output.stdout).split_terminator('\0').map(str::to_owned).collect()
        }
        // A source archive has no Git index, and no untracked files.
        _ => walk(root()).iter().map(|path| path.strip_prefix(root()).unwrap().display().to_string()).collect(),
    };
    files.retain(|path| root().join(path).is_file());
    files.iter().map(|path| path.replace('\\', "/")).collect()
}

fn walk(directory: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    let ours = entries.filter(|path| !UNTRACKED.iter().any(|name| path.ends_with(name)));
    ours.flat_map(|path| if path.is_dir() { walk(&path) } else { vec![path] }).collect()
}

fn files_under(directory: &str, ending: &str) -> Vec<String> {
    let is_wanted = |path: &String| path.starts_with(directory) && path.ends_with(ending);
    files().into_iter().filter(is_wanted).collect()
}

/// Returns the rows of the table between two markers: the cells, without the backticks around names.
fn table(name: &str) -> Vec<Vec<String>> {
    let page = read("docs/ARCHITECTURE.md");
    let (begin, end) = (format!("<!-- {name} -->"), format!("<!-- /{name} -->"));
    let inside = page.split_once(&begin).and_then(|(_, rest)| rest.split_once(&end));
    let (inside, _) = inside.unwrap_or_else(|| panic!("no table {name}"));
    let cells = |line: &str| line.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect();
    inside.lines().filter(|line| line.starts_with('|')).skip(2).map(cells).collect()
}

/// Returns the names in backticks.
fn names(cell: &str) -> BTreeSet<String> {
    cell.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

/// Returns the source of a file without comments and without the hidden re-export of `compat`.
fn code(path: &str) -> String {
    let is_code = |line: &&str| !line.trim_start().starts_with("//") && !line.starts_with("pub use crate::compat::");
    read(path).lines().filter(is_code).collect::<Vec<_>>().join("\n")
}

/// Returns the top-level modules that each library module names through `crate::`.
fn imports() -> BTreeMap<String, BTreeSet<String>> {
    let mut imports = BTreeMap::<String, BTreeSet<String>>::new();
    for path in files_under("src/", ".rs") {
        let module = path.split(['/', '.']).nth(1).unwrap();
        if ["lib", "main"].contains(&module) {
            continue;
        }
        let code = code(&path);
        assert!(!code.contains("crate::{"), "{path}: use one `use` per module, so that this test can read it");
        imports.entry(module.to_owned()).or_default().extend(paths(&code, "crate::").filter(|other| other != module));
    }
    imports
}

/// Returns the identifier after each occurrence of the prefix that is not part of a longer path.
fn paths<'a>(code: &'a str, prefix: &'a str) -> impl Iterator<Item = String> + 'a {
    let is_name = |character: char| character.is_alphanumeric() || character == '_';
    let starts = code.match_indices(prefix).filter(move |(at, _)| {
        let before = code.get(..*at).and_then(|before| before.chars().next_back());
        !before.is_some_and(|character| is_name(character) || character == ':' || character == '$')
    });
    starts.map(move |(at, _)| {
        code.get(at + prefix.len()..).unwrap_or_default().chars().take_while(|c| is_name(*c)).collect()
    })
}

#[test]
fn modules_import_only_lower_layers() {
    let imports = imports();
    let mut lower = BTreeSet::new();
    for layer in table("imports").iter().map(|row| names(&row[0])) {
        for module in &layer {
            let used = imports.get(module).unwrap_or_else(|| panic!("there is no module {module}"));
            let upward: Vec<&String> = used.difference(&lower).collect();
            assert!(
                upward.is_empty(),
                "{module} imports {upward:?}, which docs/ARCHITECTURE.md does not list above it"
            );
        }
        lower.extend(layer);
    }
    assert_eq!(imports.into_keys().collect::<BTreeSet<_>>(), lower, "left: src/, right: docs/ARCHITECTURE.md");
}

#[test]
fn only_compatibility_tests_use_former_modules() {
    let former: Vec<String> = read("src/compat/root.rs")
        .lines()
        .filter_map(|line| Some(line.strip_prefix("pub mod ")?.strip_suffix(" {")?.to_owned()))
        .collect();
    assert!(former.iter().any(|module| module == "foreign"), "{former:?}");
    for path in files_under("", ".rs").iter().filter(|path| !path.starts_with("tests/api_compat/")) {
        let used: Vec<String> = paths(&code(path), "rmq::").filter(|module| former.contains(module)).collect();
        assert!(used.is_empty(), "{path} uses {used:?}");
    }
}

#[test]
fn paths_in_contributor_docs_exist() {
    for page in ["CONTRIBUTING.md", "docs/ARCHITECTURE.md", "docs/recipes.md"] {
        let is_path =
            |name: &String| ["src/", "tests/", "edges/", "xtask/", "www/"].iter().any(|top| name.starts_with(top));
        for path in read(page).lines().flat_map(names).filter(|name| is_path(name) && !name.contains('<')) {
            assert!(root().join(&path).exists(), "{page} names {path}");
        }
    }
}

#[test]
fn crates_match_the_dependency_table() {
    let listed: BTreeSet<String> = table("dependencies").iter().flat_map(|row| names(&row[0])).collect();
    let mut used = BTreeSet::new();
    for path in files_under("", "Cargo.toml") {
        used.extend(dependencies(&read(&path)));
    }
    let ours: BTreeSet<String> = files_under("", "Cargo.toml").iter().filter_map(|path| package(&read(path))).collect();
    let external: BTreeSet<String> = used.difference(&ours).cloned().collect();
    assert_eq!(external, listed, "left: Cargo.toml files, right: docs/ARCHITECTURE.md");
}

#[test]
fn npm_packages_match_the_dependency_table() {
    let listed: BTreeSet<String> = table("npm").iter().flat_map(|row| names(&row[0])).collect();
    let manifest: serde_json::Value = serde_json::from_str(&read("www/package.json")).unwrap();
    let packages = |kind: &str| manifest[kind].as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    let used: BTreeSet<String> = ["dependencies", "devDependencies"].into_iter().flat_map(packages).collect();
    assert_eq!(used, listed, "left: www/package.json, right: docs/ARCHITECTURE.md");
}

/// Returns the names in every table of dependencies.
fn dependencies(manifest: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut is_inside = false;
    for line in manifest.lines() {
        if let Some(table) = line.strip_prefix('[') {
            is_inside = table.trim_end().trim_end_matches(']').ends_with("dependencies");
        } else if let Some((name, _)) = line.split_once('=').filter(|_| is_inside && !line.starts_with(['#', ' '])) {
            found.push(name.trim().split('.').next().unwrap_or_default().to_owned());
        }
    }
    found
}

fn package(manifest: &str) -> Option<String> {
    let (_, package) = manifest.split_once("[package]")?;
    let name = package.lines().find_map(|line| line.strip_prefix("name = "))?;
    Some(name.trim_matches('"').to_owned())
}

#[test]
fn only_the_helm_plugin_links_the_command_line() {
    for (arguments, has_command_line) in [
        (&["--package", "rmq", "--no-default-features"][..], false),
        (&["--package", "rmq-web"], false),
        (&["--package", "rmq-helm-wasm", "--target", "wasm32-wasip1"], true),
    ] {
        let Some(crates) = crates(arguments) else { return };
        assert!(crates.contains("minijinja"), "{crates:?}");
        assert!(!crates.contains("k8s-openapi"), "its types are a table here: src/k8s/schema");
        let found = crates.iter().any(|name| name.starts_with("clap") || name == "annotate-snippets");
        assert_eq!(found, has_command_line, "{arguments:?}: {crates:?}");
    }
}

/// Returns a package's dependencies, or `None` if cargo would have to download some first.
fn crates(arguments: &[&str]) -> Option<BTreeSet<String>> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--frozen", "--edges", "normal", "--prefix", "none"]);
    let output = cargo.args(arguments).current_dir(root()).output().unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    if !output.status.success() && error.contains("--frozen") {
        return None;
    }
    assert!(output.status.success(), "{error}");
    let tree = String::from_utf8_lossy(&output.stdout);
    Some(tree.lines().filter_map(|line| line.split(' ').next()).map(str::to_owned).collect())
}

#[test]
fn no_file_is_compiled_twice() {
    let files = [files_under("src/", ".rs"), files_under("edges/", ".rs")].concat();
    // Only rustfmt reads this module.
    for path in files.into_iter().filter(|path| !path.ends_with("/rustfmt_modules.rs")) {
        assert!(!read(&path).lines().any(|line| line.starts_with("#[path")), "{path} includes a file by path");
    }
}

#[test]
fn unsafe_code_is_confined_and_has_a_safety_comment() {
    for path in files_under("", ".rs") {
        let text = read(&path);
        let lines: Vec<&str> = text.lines().map(str::trim_start).collect();
        for (number, line) in lines.iter().enumerate() {
            let is_code = !line.starts_with("//") && !line.contains(concat!("\"", "unsafe"));
            if !is_code
                || !["unsafe {", "unsafe(", "unsafe fn", "unsafe extern", "unsafe impl"]
                    .iter()
                    .any(|word| line.contains(*word))
            {
                continue;
            }
            let is_allowed = ["edges/helm-wasm/", "edges/launcher/", "src/sys/closed.rs", "src/cli/io/sandbox.rs"]
                .iter()
                .any(|edge| path.starts_with(edge));
            assert!(is_allowed, "{path}:{} is unsafe", number + 1);
            let before =
                lines.iter().take(number).rev().take_while(|line| line.starts_with("//") || line.starts_with("#["));
            assert!(
                before.into_iter().any(|line| line.starts_with("// SAFETY: ")),
                "{path}:{} gives no reason",
                number + 1
            );
        }
    }
}

#[test]
fn every_template_is_embedded_and_none_disables_escaping() {
    let environment = read("src/render/environment.rs");
    let rendering: String = files_under("src/render/", ".rs").iter().map(|path| read(path)).collect();
    let clients: String = files_under("src/clients/code/", ".rs").iter().map(|path| read(path)).collect();
    for path in files_under("templates/", "") {
        let name = path.trim_start_matches("templates/");
        if name.starts_with("clients/") {
            assert!(clients.contains(&format!("{path}\")")), "{path} is not embedded");
            assert!(!read(&path).split_whitespace().collect::<String>().contains(concat!("|", "safe")), "{path}");
            continue;
        }
        let ending = Path::new(name).extension().and_then(|ending| ending.to_str());
        let (is_template, is_script) = (ending == Some("j2"), ending == Some("sh"));
        assert!(is_template || is_script, "{path} is neither a template nor a script");
        let place = if is_template { &environment } else { &rendering };
        assert!(place.contains(&format!("{name}\"")), "{path} is not embedded");
        let text: String = read(&path).split_whitespace().collect();
        assert!(!text.contains(concat!("|", "safe")), "{path} switches the escape off");
    }
}

#[test]
fn the_library_has_no_print_macros() {
    for path in files_under("src/", ".rs") {
        let text = read(&path);
        let code = || text.lines().filter(|line| !line.starts_with("//!"));
        for word in ["print!(", "println!(", "dbg!("] {
            assert!(!code().any(|line| line.contains(word)), "{path} holds {word}");
        }
    }
}

#[test]
fn no_file_exceeds_the_line_limit() {
    let code = ["src/", "tests/", "edges/", "xtask/", "templates/"];
    let is_code = |path: &String| code.iter().any(|directory| path.starts_with(directory));
    let is_written = |path: &String| [".rs", ".j2", ".sh", ".mjs"].iter().any(|ending| path.ends_with(ending));
    for path in files().into_iter().filter(|path| is_code(path) && is_written(path)) {
        let lines = read(&path).lines().count();
        assert!(lines <= MAX_FILE_LINES, "{path} has {lines} lines");
    }
}

/// Returns the hosts of package registries and mirrors, which belong in the machine's configuration.
///
/// The names are concatenated, so that this file does not match its own search.
fn hosts() -> Vec<String> {
    let pairs: [(&str, &[&str]); 9] = [
        ("crates", &[".io-index", ".io/api"]),
        ("npm", &["js.org", "mirror.com"]),
        ("registry.yarn", &["pkg.com"]),
        ("go", &["proxy.cn", "proxy.io"]),
        ("proxy.gol", &["ang.org"]),
        ("rsproxy", &[".cn"]),
        ("repo.maven", &[".apache.org"]),
        ("pypi", &[".org", ".tuna"]),
        ("mirrors", &[".aliyun", ".ustc", ".tuna", ".cloud.tencent", ".huaweicloud"]),
    ];
    pairs.iter().flat_map(|(first, rest)| rest.iter().map(move |second| format!("{first}{second}"))).collect()
}

/// Returns the prefixes of home and build directories, and the path of this checkout.
fn machine_paths() -> Vec<String> {
    let mut paths: Vec<String> =
        ["Users", "home", "root", "work", "builds"].iter().map(|name| format!("/{name}/")).collect();
    paths.push(format!("{}/", root().display()));
    paths.extend(std::env::var("HOME").ok().filter(|home| home.len() > 3).map(|home| format!("{home}/")));
    paths
}

#[test]
fn no_file_names_a_machine_path_or_a_registry() {
    let (hosts, machine_paths) = (hosts(), machine_paths());
    // The fuzzer mutates `/home/rocketmq` into other paths.
    for path in files().into_iter().filter(|path| !path.starts_with("tests/fuzz/corpus/")) {
        let Ok(text) = std::fs::read_to_string(root().join(&path)) else { continue };
        // Cargo.lock names the index in every entry.
        let index = format!("registry+https://github.com/rust-lang/{}{}", "crates", ".io-index");
        let text = if path == "Cargo.lock" { text.replace(&index, "") } else { text };
        for (number, line) in text.lines().enumerate() {
            let host = hosts.iter().find(|host| line.contains(host.as_str()));
            assert!(host.is_none(), "{path}:{} names {host:?}", number + 1);
            let found = machine_paths.iter().find(|found| contains_path(line, found));
            assert!(found.is_none(), "{path}:{} names {found:?}", number + 1);
        }
    }
}

/// Returns true when the line contains this absolute path, and not just as the suffix of another.
///
/// The home directories in the official RocketMQ and Argo CD images are allowed.
fn contains_path(line: &str, path: &str) -> bool {
    line.match_indices(path).any(|(at, _)| {
        let before = line.get(..at).and_then(|before| before.chars().next_back());
        let is_longer = before.is_some_and(|character| character.is_alphanumeric() || "._-$}/".contains(character));
        let is_user = |user| line.get(at..).is_some_and(|rest| rest.starts_with(&format!("{path}{user}")));
        let is_image = is_user("rocketmq") || is_user("argocd");
        !is_longer && !is_image
    })
}
