//! Checks that the Chinese catalogue covers every message template, all help pages, and all prompts and tables.

#![cfg(feature = "cli")]
#![expect(clippy::disallowed_methods, reason = "integration tests use files and processes")]

#[cfg(target_os = "linux")]
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::Command;
#[cfg(target_os = "linux")]
use std::process::Stdio;

#[cfg(target_os = "linux")]
use rmq::clients::coredns::remarks::POST_CHANGE_NOTES;
use rmq::diagnostic::code::{INPUT_CODES, MANIFEST_CODES};
use rmq::i18n::chinese::{code_description, translate, translate_formatted};
use support::chinese::{is_chinese, is_translated};

/// Returns the template of every `msg!` call in the Rust files under a directory.
fn collect_msg_templates(directory: &Path) -> Vec<String> {
    let mut templates = Vec::new();
    for entry in std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()) {
        if entry.is_dir() {
            templates.extend(collect_msg_templates(&entry));
        } else if entry.extension().is_some_and(|extension| extension == "rs") {
            let code = std::fs::read_to_string(&entry).unwrap();
            let calls = code.split("msg!(").skip(1).filter_map(|call| call.trim_start().strip_prefix('"'));
            templates.extend(calls.map(parse_string_literal));
        }
    }
    templates
}

/// Parses a string literal. `code` starts after the opening quote.
fn parse_string_literal(code: &str) -> String {
    let (mut text, mut chars) = (String::new(), code.chars());
    while let Some(ch) = chars.next() {
        match ch {
            '"' => break,
            '\\' => match chars.next() {
                // A line continuation skips the indentation of the next line.
                Some('\n') => chars = chars.as_str().trim_start().chars(),
                Some(escaped) => text.push(escaped),
                None => text.push('\\'),
            },
            _ => text.push(ch),
        }
    }
    text
}

#[test]
fn every_message_template_has_a_translation() {
    let templates = collect_msg_templates(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
    let untranslated: Vec<&String> =
        templates.iter().filter(|text| translate(&text.as_str().into()).is_none()).collect();
    // The lower bound guards against a source scan that finds nothing.
    assert!(templates.len() > 300 && untranslated.is_empty(), "add them to diagnostics.po:\n{untranslated:#?}");
}

#[test]
fn every_code_is_explained_in_chinese() {
    for (code, _) in INPUT_CODES.iter().chain(MANIFEST_CODES) {
        assert!(code_description(*code).is_some(), "{code}");
    }
}

/// Runs `rmq` in a locale, and returns its stdout followed by its stderr.
fn run_rmq(args: &[&str], locale: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_rmq")).args(args).env("LC_ALL", locale).output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

/// Returns the help pages of a command and of all its subcommands.
fn help_pages(args: &[&str], locale: &str) -> String {
    let page = |locale| run_rmq(&[args, &["--help"]].concat(), locale);
    let english = page("C");
    let (_, after_heading) = english.split_once("Commands:\n").unwrap_or_default();
    let (command_list, _) = after_heading.split_once("\n\n").unwrap_or_default();
    let subcommands = command_list.lines().filter_map(|line| line.split_whitespace().next());
    let mut pages = page(locale);
    for subcommand in subcommands.filter(|name| *name != "help") {
        pages += &help_pages(&[args, &[subcommand]].concat(), locale);
    }
    pages
}

#[test]
fn help_is_translated() {
    let (english, chinese) = (help_pages(&[], "C"), help_pages(&[], "zh_CN.UTF-8"));
    assert_eq!(english.lines().count(), chinese.lines().count());
    let last_columns = chinese.lines().map(|line| line.rsplit("  ").next().unwrap_or_default());
    // The last column of a line is prose. A line without columns may be a command.
    let is_command =
        |text: &str| text.is_empty() || text.starts_with("--") || text.contains("rmq") || text.ends_with('|');
    let is_in_chinese = |text: &str| !text.is_ascii() && is_chinese(text);
    let untranslated: Vec<&str> = last_columns.filter(|text| !is_in_chinese(text) && !is_command(text)).collect();
    assert!(untranslated.is_empty(), "add them to cli.po:\n{}", untranslated.join("\n"));
}

#[test]
fn help_and_usage_errors_have_translations() {
    let usage_errors: [&[&str]; 12] = [
        &["rendr"],
        &["render", "--onyl", "x"],
        &["render", "-o", "xml"],
        &["render", "-o"],
        &["render", "-o", "json", "-o", "name"],
        &["render", "--show-values=1"],
        &["render", "--context", "prod"],
        &["client"],
        &["coredns", "merge"],
        &["coredns", "merge", "--remove", "--strategy", "zone"],
        &["coredns", "zone", "--port", "0"],
        &["coredns", "zone", "--port", "a"],
    ];
    let text: String = usage_errors.map(|args| run_rmq(args, "C")).into_iter().chain([help_pages(&[], "C")]).collect();
    // The last column of a line is prose. A line without columns may be a command.
    let last_columns = text.lines().map(|line| line.rsplit("  ").next().unwrap_or_default());
    let is_blank_or_command =
        |column: &str| column.is_empty() || column.starts_with("--") || column.contains("rmq") || column.ends_with('|');
    let prose = last_columns.filter(|column| !is_blank_or_command(column));
    let mut untranslated: Vec<&str> = prose.filter(|column| !is_translated(column)).collect();
    untranslated.sort_unstable();
    untranslated.dedup();
    // The lower bound guards against commands that print nothing.
    assert!(text.len() > 20_000 && untranslated.is_empty(), "add them to cli.po:\n{}", untranslated.join("\n"));
}

/// Runs `rmq` on a pseudo-terminal and returns its stderr. Each prompt is answered with `?` first, then with Enter.
#[cfg(target_os = "linux")]
fn run_on_terminal(command_line: &str, locale: &str) -> String {
    let command_line = format!("'{}' {command_line} > /dev/null", env!("CARGO_BIN_EXE_rmq"));
    // `script` runs the command line on a pseudo-terminal, and copies the terminal's output to its own stdout.
    let mut terminal = Command::new("script")
        .args(["-qec", &command_line, "/dev/null"])
        .env("LC_ALL", locale)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let (mut stdin, mut stdout) = (terminal.stdin.take().unwrap(), BufReader::new(terminal.stdout.take().unwrap()));
    let mut text = String::new();
    while let Some(chunk) = stdout.fill_buf().ok().filter(|chunk| !chunk.is_empty()) {
        text += &String::from_utf8_lossy(chunk);
        let length = chunk.len();
        stdout.consume(length);
        let line = text.rsplit('\n').next().unwrap_or_default();
        let is_prompt = line.ends_with(": ") && !line.starts_with(' ');
        if is_prompt {
            let is_first_time = text.matches(line).count() == 1;
            let answer = if is_first_time { "?\n" } else { "\n" };
            stdin.write_all(answer.as_bytes()).unwrap();
        }
    }
    terminal.wait().unwrap();
    // Remove the `?` answers that the terminal echoed.
    text.replace(": ?", ":")
}

#[test]
#[cfg(target_os = "linux")]
fn prompts_and_hints_have_translations() {
    let directory = env!("CARGO_TARGET_TMPDIR");
    let commands = [
        &format!("init '{directory}/values.yaml' --force"),
        &format!("init '{directory}/values.yaml' --force --node a=10.0.0.1 --node b=10.0.0.2 --node c=10.0.0.3"),
        "images",
        "lint charts/rocketmq/Chart.yaml",
    ];
    let output_dir_message = run_on_terminal(&format!("render --output-dir '{directory}/manifests'"), "C");
    let text = commands.map(|command| run_on_terminal(command, "C")).concat()
        + POST_CHANGE_NOTES
        + output_dir_message.lines().next().unwrap_or_default();
    // Columns are separated by two spaces. Only the last column of a line can be prose.
    let last_columns = text.lines().map(|line| line.trim_end().rsplit("  ").next().unwrap_or_default());
    let is_blank_or_code = |column: &str| column.is_empty() || column == "image:" || column.starts_with("# skopeo");
    let prose = last_columns.filter(|column| !is_blank_or_code(column));
    // The error and the help for an invalid answer share a line, separated by `; `.
    let has_translation = |column: &str| is_translated(column) || column.splitn(2, "; ").all(is_translated);
    let untranslated: Vec<&str> = prose.filter(|column| !has_translation(column)).collect();
    // The lower bound guards against commands that print nothing.
    assert!(text.lines().count() > 40 && untranslated.is_empty(), "add them to cli.po:\n{}", untranslated.join("\n"));
}

#[test]
#[cfg(target_os = "linux")]
fn next_steps_are_in_chinese() {
    let text = run_on_terminal("render", "zh_CN.UTF-8");
    assert!(text.contains("部署之前也要先等它们就绪：\r\n   rmq render | kubectl apply"), "{text}");
}

#[test]
fn addresses_are_explained_in_chinese() {
    let calls: [&[&str]; 3] = [
        &["--set", "mode=dledger,acl.enabled=false,broker.persistence.size=100Gi"],
        &["-f", "examples/host-network.yaml"],
        &["-f", "examples/proxies.yaml"],
    ];
    let text = calls.map(|args| run_rmq(&[&["addresses"], args].concat(), "C")).concat();
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with(' '));
    // Check the prose lines, and the last two columns of the tables.
    let texts = lines.flat_map(|line| {
        let columns = line.rsplit("  ").filter(|cell| !cell.is_empty()).map(str::trim);
        if line.ends_with([':', '.']) { vec![line] } else { columns.take(2).collect() }
    });
    // "Prometheus" is a product name and needs no translation.
    let untranslated: Vec<&str> = texts.filter(|text| *text != "Prometheus" && !is_translated(text)).collect();
    // The lower bound guards against commands that print nothing.
    assert!(text.len() > 5_000 && untranslated.is_empty(), "add them to cli.po:\n{}", untranslated.join("\n"));
}

#[test]
fn comments_and_tables_are_in_chinese() {
    let names = "external.type=nodePort,external.advertise=name";
    let nodes = "nodes=[{\"name\":\"a\",\"address\":\"10.0.0.1\"}]";
    let advertise_names = ["--set", names, "--set-json", nodes, "--set", "broker.replicas=1,mode=standalone"];
    // Each case is (arguments, Chinese texts that the output must contain).
    let calls: [(&[&str], &[&str]); 7] = [
        (
            &["coredns", "hosts"],
            &["# rmq：RocketMQ 集群 default/rocketmq 的域名\n# 放入应答其余所有域名的 server block"],
        ),
        (&["coredns", "zone"], &["\n# 放在 Corefile 末尾"]),
        (&["coredns", "rewrite"], &["NameServer 的端口是 9876"]),
        (
            &["coredns", "custom", "--distribution", "k3s"],
            &["，用于 k3s 的 CoreDNS\n# 部署：kubectl", "\n# 删除：kubectl"],
        ),
        (
            &["addresses", "-o", "firewalld"],
            &["# 在 a（10.0.0.1）上执行\n", "：收发消息，来源：客户端、Broker、控制台\n"],
        ),
        (&["images"], &["  引用方式  使用者\n", "  标签      "]),
        (&["schema"], &["Kubernetes 上的 RocketMQ 集群。"]),
    ];
    for (args, expected) in calls {
        // `rmq schema` accepts no values.
        let values: &[&str] = if args == ["schema"] { &[] } else { &advertise_names };
        let text = run_rmq(&[args, values].concat(), "zh_CN.UTF-8");
        assert!(expected.iter().all(|expected| text.contains(expected)), "{args:?}: {text}");
    }
}

#[test]
fn the_locale_chooses_the_language() {
    assert_eq!(
        run_rmq(&["rendr"], "zh_CN.UTF-8"),
        "错误：没有 `rendr` 这个命令\n\n  提示：有相近的命令 `render`\n\n用法：rmq [OPTIONS] <COMMAND>\n\n加上 `--help` 可查看帮助。\n"
    );
    assert!(run_rmq(&["render", "--help"], "zh_CN.UTF-8").contains("\n  -n, --namespace <NAMESPACE>       集群所在"));
}

#[test]
fn translation_keeps_message_arguments_unchanged() {
    for (english, chinese) in [
        ("`broker.replicas` is a string, but an integer is expected", "`broker.replicas` 是字符串，应为整数"),
        ("cannot read `a {b} is c`: no such file or directory", "无法读取 `a {b} is c`：文件或目录不存在"),
        ("unknown field `{}` in Pod `x`", "Pod `x` 中有未知字段 `{}`"),
        ("unknown key `a string`", "未知的键 `a string`"),
        ("unknown key `a string` in `b`", "未知的键 `a string`（位于 `b`）"),
    ] {
        assert_eq!(translate_formatted(english).as_deref(), Some(chinese));
    }
    assert_eq!(translate_formatted("something that nobody has said"), None);
}

#[test]
fn a_deeply_nested_message_does_not_overflow_the_stack() {
    assert!(translate_formatted(&"a comes from ".repeat(100_000)).is_some());
}
