//! Checks the documentation: both languages agree, links resolve, and the commands shown really work.

#![cfg(feature = "cli")]
#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// The commands that run and test the project. They form the README's first code block.
const BASIC_COMMANDS: [&str; 2] = ["cargo run -- render -f examples/minimal.yaml", "cargo test"];
const GETTING_STARTED: &str = "docs/getting-started.md";

fn project_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn pages_in(dir: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(project_root().join(dir)).unwrap().map(|entry| entry.unwrap().path());
    let mut pages: Vec<PathBuf> =
        entries.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect();
    pages.sort();
    pages
}

/// Returns the English and the Chinese path of each translated page.
fn translated_page_pairs() -> Vec<(PathBuf, PathBuf)> {
    let readmes = ["", "examples"]
        .map(|dir| project_root().join(dir))
        .map(|dir| (dir.join("README.md"), dir.join("README.zh-CN.md")));
    let zh = project_root().join("docs/zh");
    let chinese_pages = ["docs/zh", "docs/zh/guides", "docs/zh/rules"].map(pages_in).concat();
    let with_english = |page: PathBuf| (project_root().join("docs").join(page.strip_prefix(&zh).unwrap()), page);
    readmes.into_iter().chain(chinese_pages.into_iter().map(with_english)).collect()
}

/// The structure of a page, which must be the same in both languages.
#[derive(Default)]
struct PageStructure {
    /// The level of each heading, in order.
    headings: Vec<usize>,
    /// Each code block: its info string, then its lines.
    blocks: Vec<(String, Vec<String>)>,
    /// The number of lines of each table, in order.
    tables: Vec<usize>,
}

fn parse_page(text: &str) -> PageStructure {
    let mut page = PageStructure::default();
    let (mut in_code_block, mut in_table) = (false, false);
    for line in text.lines() {
        let is_row = !in_code_block && line.starts_with('|');
        if is_row && in_table {
            *page.tables.last_mut().unwrap() += 1;
        } else if is_row {
            page.tables.push(1);
        }
        in_table = is_row;
        match line.strip_prefix("```") {
            Some(language) => {
                if !in_code_block {
                    page.blocks.push((language.to_owned(), Vec::new()));
                }
                in_code_block = !in_code_block;
            }
            None if in_code_block => page.blocks.last_mut().unwrap().1.push(line.to_owned()),
            None if line.starts_with('#') => page.headings.push(line.chars().take_while(|c| *c == '#').count()),
            None => {}
        }
    }
    assert!(!in_code_block, "a code block is not closed");
    page
}

/// Strips the `#` comments from a code block, because they are translated.
fn without_comments((language, lines): &(String, Vec<String>)) -> (String, Vec<String>) {
    let code = |line: &String| line.split_once('#').map_or(line.as_str(), |(code, _)| code).trim_end().to_owned();
    (language.clone(), lines.iter().map(code).collect())
}

/// Strips the message text from a block of lint output, because it is translated. Keeps the locations and codes.
fn without_messages((language, lines): &(String, Vec<String>)) -> (String, Vec<String>) {
    let location_and_code = |line: &String| line.split("] ").next().unwrap_or_default().to_owned();
    (language.clone(), lines.iter().map(location_and_code).collect())
}

#[test]
fn both_languages_have_the_same_headings_and_code() {
    for (english, chinese) in translated_page_pairs() {
        let (en_page, zh_page) = (parse_page(&read(&english)), parse_page(&read(&chinese)));
        let name = english.display();
        assert_eq!(en_page.headings, zh_page.headings, "{name}: levels of headings");
        assert_eq!(en_page.blocks.len(), zh_page.blocks.len(), "{name}: code blocks");
        for (en_block @ (language, _), zh_block) in en_page.blocks.iter().zip(&zh_page.blocks) {
            let is_rule_output = language == "text" && english.parent().unwrap().ends_with("rules");
            let normalize = if is_rule_output { without_messages } else { without_comments };
            assert_eq!(normalize(en_block), normalize(zh_block), "{name}");
        }
    }
}

#[test]
fn both_languages_have_the_same_tables_and_links() {
    for (english, chinese) in translated_page_pairs() {
        let targets = |page: &Path| {
            let target = |link: String| page.parent().unwrap().join(link).canonicalize().unwrap().display().to_string();
            let to_english = |path: String| path.replace("/docs/zh/", "/docs/").replace("README.zh-CN.md", "README.md");
            let mut targets: Vec<String> = linked_files(&read(page)).into_iter().map(target).map(to_english).collect();
            targets.sort();
            targets
        };
        let name = english.display();
        assert_eq!(parse_page(&read(&english)).tables, parse_page(&read(&chinese)).tables, "{name}: lines of tables");
        assert_eq!(targets(&english), targets(&chinese), "{name}: links to files");
    }
}

#[test]
fn user_pages_exist_in_both_languages() {
    let docs = project_root().join("docs");
    for page in ["docs", "docs/guides"].map(pages_in).concat() {
        let page = page.strip_prefix(&docs).unwrap();
        assert!(page.ends_with("ARCHITECTURE.md") || docs.join("zh").join(page).is_file(), "{}", page.display());
    }
}

#[test]
fn the_readme_shows_the_getting_started_commands() {
    for readme in ["README.md", "README.zh-CN.md"] {
        let page = parse_page(&read(&project_root().join(readme)));
        assert_eq!(page.blocks[0].1, BASIC_COMMANDS, "{readme}");
    }
}

#[test]
fn github_ci_runs_the_quick_start() {
    let page = parse_page(&read(&project_root().join(GETTING_STARTED)));
    let quick_start =
        page.blocks.iter().map(|(_, lines)| lines).find(|lines| lines.iter().any(|line| line.contains("smoke-test")));
    let lines: String = quick_start.expect("the quick start").iter().flat_map(|row| ["        ", row, "\n"]).collect();
    let workflow = read(&project_root().join(".github/workflows/ci.yml"));
    assert!(workflow.contains(&format!("      run: |\n{lines}")), "ci.yml does not run\n{lines}");
}

/// Every version in the README's compatibility table must be pinned in the test tooling or the client templates.
#[test]
fn the_readme_lists_only_tested_versions() {
    let mut files = [
        "tests/tools/kubernetes/go.mod",
        "xtask/src/tools/go.rs",
        "xtask/src/tools/nodes/mod.rs",
        "xtask/src/tools/rocketmq.rs",
        "tests/e2e/src/scenario/security/acl/mod.rs",
    ]
    .map(|file| project_root().join(file))
    .to_vec();
    for entry in std::fs::read_dir(project_root().join("templates/clients")).unwrap() {
        let dir = entry.unwrap().path();
        files.extend(std::fs::read_dir(dir).into_iter().flatten().map(|entry| entry.unwrap().path()));
    }
    let sources: String = files.iter().map(|file| read(file)).collect();
    for readme in ["README.md", "README.zh-CN.md"] {
        let text = read(&project_root().join(readme));
        let (_, table) = text.split_once("| Kubernetes | ").expect("a table of versions");
        let table = table.split("\n\n").next().unwrap_or_default();
        let is_version = |part: &&str| part.split('.').count() == 3 && part.starts_with(|ch: char| ch.is_ascii_digit());
        let versions: Vec<&str> =
            table.split(|ch: char| !ch.is_ascii_digit() && ch != '.').filter(is_version).collect();
        assert!(versions.len() > 10, "{readme}: {versions:?}");
        let unknown: Vec<&&str> = versions.iter().filter(|version| !sources.contains(**version)).collect();
        assert!(unknown.is_empty(), "{readme} names {unknown:?}, which no test runs");
    }
}

#[test]
fn every_example_is_listed_and_prints_no_warning() {
    let readme = read(&project_root().join("examples/README.md"));
    for path in casebook::example_files().unwrap() {
        let name = path.file_name().unwrap().to_str().unwrap();
        assert!(readme.contains(&format!("| [{name}]({name}) |")), "{name}");
        for args in [&["render", "-f", name][..], &["addresses", "-f", name], &["lint", "--deny", "warning", name]] {
            run_with_file(name, &read(&path), args);
        }
    }
}

#[test]
fn links_to_files_resolve() {
    for page in all_pages() {
        for link in linked_files(&read(&page)) {
            let target = page.parent().unwrap().join(&link);
            assert!(target.exists(), "{}: {link}", page.display());
        }
    }
}

/// Returns the top-level Markdown files and every page of the manual, including the pages for contributors.
fn all_pages() -> Vec<PathBuf> {
    let english = [".", "examples", "docs", "docs/contributing", "docs/guides", "docs/rules"];
    english.into_iter().chain(["docs/zh", "docs/zh/guides", "docs/zh/rules"]).flat_map(pages_in).collect()
}

#[test]
fn links_to_headings_resolve() {
    // GitHub's anchor for a heading.
    let anchor = |line: &str| {
        let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.replace(|ch: char| !ch.is_alphanumeric() && !"-_".contains(ch), "")
    };
    for page in all_pages() {
        let text = read(&page);
        for (file, heading) in local_link_targets(&text).filter_map(|target| target.split_once('#')) {
            let target = if file.is_empty() { text.clone() } else { read(&page.parent().unwrap().join(file)) };
            let heading_exists = target.lines().any(|line| line.starts_with('#') && anchor(line) == heading);
            assert!(heading_exists, "{}: {file}#{heading}", page.display());
        }
    }
}

#[test]
fn the_index_links_to_every_page() {
    let docs = project_root().join("docs");
    let linked: Vec<PathBuf> =
        linked_files(&read(&docs.join("README.md"))).iter().map(|link| docs.join(link)).collect();
    for page in ["docs", "docs/guides", "docs/contributing"].map(pages_in).concat() {
        let is_listed = !page.ends_with("README.md");
        assert_eq!(linked.contains(&page), is_listed, "{}", page.display());
    }
}

#[test]
fn the_readme_shows_real_pods_and_a_real_finding() {
    for readme in ["README.md", "README.zh-CN.md"] {
        let blocks = parse_page(&read(&project_root().join(readme))).blocks;
        let values = blocks[1].1.join("\n");
        let printed = run_with_file("values.yaml", &values, &["render", "-f", "values.yaml", "-o", "json"]);
        let list: serde_json::Value = serde_json::from_str(&printed).unwrap();
        let workloads = list["items"].as_array().unwrap().iter().filter(|item| item["spec"]["replicas"].is_number());
        let pods: Vec<String> = workloads
            .map(|item| format!("{} × {}", item["spec"]["replicas"], item["metadata"]["name"].as_str().unwrap()))
            .collect();
        assert_eq!(blocks[2].1.join(" ").split_whitespace().collect::<Vec<_>>().join(" "), pods.join(" "));

        let render = support::Invocation::new(env!("CARGO_BIN_EXE_rmq"), ["render", "-f", "-"]);
        let error = render.stdin(values.replace("enablePropertyFilter", "enablePropertyFilters")).run().stderr;
        assert!(blocks[3].1.iter().all(|line| error.contains(line.trim())), "{error}");
    }
}

/// Returns the files of the project that a page links to.
fn linked_files(text: &str) -> Vec<String> {
    let files = local_link_targets(text).filter_map(|target| target.split('#').next());
    files.filter(|file| !file.is_empty()).map(str::to_owned).collect()
}

/// Returns the targets of links inside the project.
/// Skips `../../releases` and `../../issues`, which exist only on GitHub.
fn local_link_targets(text: &str) -> impl Iterator<Item = &str> {
    let targets = text.split("](").skip(1).filter_map(|rest| rest.split_once(')')).map(|(target, _)| target);
    targets.filter(|target| !target.contains("://") && !["../../releases", "../../issues"].contains(target))
}

#[test]
fn documented_commands_succeed() {
    for (page, min_count) in
        [("README.md", 1), (GETTING_STARTED, 5), ("docs/commands.md", 5), ("docs/plan.md", 2), ("docs/clients.md", 1)]
    {
        let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(page.replace(['/', '.'], "-"));
        let _ = std::fs::remove_dir_all(&dir);
        std::fs::create_dir_all(dir.join("examples")).unwrap();
        for entry in std::fs::read_dir(project_root().join("examples")).unwrap() {
            let path = entry.unwrap().path();
            std::fs::copy(&path, dir.join("examples").join(path.file_name().unwrap())).unwrap();
        }
        if page != GETTING_STARTED {
            // These pages show independent commands. Values with two groups work for all of them.
            std::fs::copy(project_root().join("examples/two-groups.yaml"), dir.join("values.yaml")).unwrap();
            let corefile = project_root().join("tests/data/coredns/stock/kubeadm.corefile");
            std::fs::copy(corefile, dir.join("Corefile")).unwrap();
            for file in ["metadata.json", "plain_acl.yml"] {
                std::fs::copy(project_root().join("tests/import").join(file), dir.join(file)).unwrap();
            }
        }
        let documented: Vec<String> =
            parse_page(&read(&project_root().join(page))).blocks.into_iter().flat_map(|(_, lines)| lines).collect();
        let rmq_commands: Vec<&str> = documented.iter().filter_map(|line| rmq_arguments(line)).collect();
        assert!(rmq_commands.len() >= min_count, "{page} shows {} commands", rmq_commands.len());
        for line in rmq_commands {
            run_documented_command(&dir, line, page != GETTING_STARTED);
        }
    }
}

/// The e2e scenario `pages` runs each block that follows `<!-- runs -->` in a shell.
#[test]
fn every_shell_block_in_a_guide_has_a_marker_comment() {
    for page in pages_in("docs/guides").into_iter().chain(pages_in("docs/zh/guides")) {
        let text = read(&page);
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        let unmarked = lines.windows(2).filter(|pair| pair[1] == "```sh" && !pair[0].ends_with("-->")).count();
        assert_eq!(unmarked, 0, "{}: shell blocks without a marker comment", page.display());
    }
}

/// Returns the arguments if the line starts with `rmq` or with the equivalent `cargo run` command.
fn rmq_arguments(line: &str) -> Option<&str> {
    // `--live` would contact the developer's own cluster.
    line.strip_prefix("rmq ").or(line.strip_prefix("cargo run -- ")).filter(|args| !args.contains("--live"))
}

/// Runs `rmq` with `line` up to the first pipe, honouring `> FILE`. `values_file_exists` adds `--force` to `rmq init`.
fn run_documented_command(dir: &Path, line: &str, values_file_exists: bool) {
    let before_pipe = line.split(" | ").next().unwrap_or_default();
    let mut sides = before_pipe.splitn(2, " > ");
    let (command, file) = (sides.next().unwrap(), sides.next());
    let needs_force = values_file_exists && command.starts_with("init values.yaml");
    let args = command.split_whitespace().chain(needs_force.then_some("--force"));
    let Output { status, stdout, stderr } =
        Command::new(env!("CARGO_BIN_EXE_rmq")).args(args).current_dir(dir).output().unwrap();
    assert!(status.success(), "rmq {line}: {status}\n{}", String::from_utf8_lossy(&stderr));
    if let Some(file) = file {
        assert!(!stdout.is_empty(), "rmq {line} prints nothing");
        std::fs::write(dir.join(file.trim()), stdout).unwrap();
    }
}

#[test]
fn every_command_has_a_section_in_the_reference() {
    let help = Command::new(env!("CARGO_BIN_EXE_rmq")).arg("--help").output().unwrap();
    let help = String::from_utf8(help.stdout).unwrap();
    let (_, list) = help.split_once("Commands:\n").unwrap();
    let names = list.lines().take_while(|line| !line.is_empty()).filter_map(|line| line.split_whitespace().next());
    for name in names.filter(|name| *name != "help") {
        for page in ["docs/commands.md", "docs/zh/commands.md"] {
            assert!(
                read(&project_root().join(page)).lines().any(|line| line == format!("## rmq {name}")),
                "{page}: {name}"
            );
        }
    }
}

#[test]
fn yaml_examples_of_the_post_render_page_work() {
    let blocks = parse_page(&read(&project_root().join("docs/post-render.md"))).blocks;
    let yaml: Vec<String> =
        blocks.into_iter().filter(|(language, _)| language == "yaml").map(|(_, lines)| lines.join("\n")).collect();
    let [cluster, config, ..] = &yaml[..] else { panic!("{} YAML blocks", yaml.len()) };
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("docs-post-render");
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir.join("cluster.yaml"), cluster).unwrap();
    std::fs::write(dir.join("config.yaml"), config).unwrap();
    let args = ["post-render", "cluster.yaml", "--config", "config.yaml"];
    let output = Command::new(env!("CARGO_BIN_EXE_rmq")).args(args).current_dir(&dir).output().unwrap();
    let (stdout, stderr) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success() && stderr.is_empty(), "{stderr}");
    assert!(stdout.contains("registry.example:5000/apache/rocketmq:5.5.0@sha256:0"), "{stdout}");
    assert!(stdout.contains("managed-by: Helm\n") && stdout.contains("name: mq-broker-g1\n"), "{stdout}");
}

/// Runs `rmq` in a directory with one input file, and returns stdout. Panics if `rmq` fails or prints a warning.
fn run_with_file(name: &str, text: &str, args: &[&str]) -> String {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("docs-{name}"));
    std::fs::create_dir_all(&dir).unwrap();
    std::fs::write(dir.join(name), text).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_rmq")).args(args).current_dir(&dir).output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !stderr.contains("warning["), "{args:?}: {stderr}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_external_clients_example_matches_the_real_output() {
    let blocks = parse_page(&read(&project_root().join(GETTING_STARTED))).blocks;
    let [.., (_, values), (_, session)] = &blocks[..] else { panic!("too few blocks") };
    let session = session.join("\n");
    assert_eq!(session.matches("$ kubectl rmq ").count(), 2);
    for call in session.split("$ kubectl rmq ").skip(1) {
        let (command, documented) = call.split_once('\n').unwrap();
        let (args, pattern) = command.split_once(" | grep ").unwrap_or((command, ""));
        let output = run_with_file("values.yaml", &values.join("\n"), &args.split(' ').collect::<Vec<_>>());
        let output = output.lines().filter(|line| line.contains(pattern)).collect::<Vec<_>>().join("\n");
        // The page abbreviates output with `…`. Its excerpts must appear in order, and the last must end the output.
        let mut rest = output.as_str();
        for excerpt in documented.split('…').map(str::trim) {
            rest = rest.split_once(excerpt).unwrap_or_else(|| panic!("{command} prints no {excerpt}:\n{output}")).1;
        }
        assert_eq!(rest, "", "{command}");
    }
}

#[test]
fn the_argo_cd_plugin_renders_the_guides_example() {
    let blocks = parse_page(&read(&project_root().join("docs/guides/argo-cd.md"))).blocks;
    let (_, document) =
        blocks.iter().find(|(_, lines)| lines.iter().any(|line| line == "kind: RocketMQCluster")).unwrap();
    let plugin: serde_json::Value =
        serde_yaml::from_str(&read(&project_root().join("packaging/argo-cd/plugin.yaml"))).unwrap();
    let command = plugin["spec"]["generate"]["command"].as_array().unwrap();
    let args: Vec<&str> = command.iter().skip(1).map(|token| token.as_str().unwrap()).collect();
    let manifests = run_with_file("rocketmq.yaml", &document.join("\n"), &args);
    assert!(manifests.contains("  name: rocketmq-broker\n  namespace: mq\n"), "{manifests}");
    assert!(!manifests.contains("managed-by: Helm") && !manifests.contains(".default.svc"), "{manifests}");
}

#[test]
fn the_post_render_page_names_every_field_of_the_configuration() {
    fn field_paths(fields: rmq::values::schema::Fields, parent: &str) -> Vec<String> {
        let mut paths = Vec::new();
        for field in fields.iter().copied().flatten() {
            if let rmq::values::schema::Kind::Section(children) = field.kind {
                paths.extend(field_paths(children, &format!("{parent}{}.", field.name)));
            } else {
                paths.push(format!("{parent}{}", field.name));
            }
        }
        paths
    }
    for page in ["docs/post-render.md", "docs/zh/post-render.md"] {
        let text = read(&project_root().join(page));
        for path in field_paths(rmq::post_render::config::FIELDS, "") {
            assert!(text.contains(&format!("| `{path}` |")), "{page}: {path}");
        }
    }
}
