//! Follows docs/guides/share.md with six teams.

use casebook::{markdown, teams};
use support::{CommandOutput, TempDir};

use super::rmq;

fn repository() -> TempDir {
    teams::repository().iter().fold(TempDir::new(), |dir, (path, text)| dir.with_file(path, text))
}

fn step(name: &str) -> String {
    markdown::blocks_after(teams::GUIDE, &format!("<!-- step: {name} -->")).concat()
}

/// Runs the command of packaging/argo-cd/plugin.yaml, with the environment that Argo CD sets.
fn argo_cd_plugin(dir: &TempDir, parameters: &str) -> CommandOutput {
    let plugin: serde_json::Value = serde_yaml::from_str(include_str!("../../packaging/argo-cd/plugin.yaml")).unwrap();
    let command = plugin["spec"]["generate"]["command"].as_array().unwrap();
    rmq(command.iter().skip(1).map(|word| word.as_str().unwrap()))
        .env("ARGOCD_APP_PARAMETERS", parameters)
        .env("ARGOCD_APP_NAMESPACE", "mq")
        .env("ARGOCD_APP_SOURCE_PATH", "teams")
        .current_dir(&dir.path().join("teams"))
        .run()
}

#[test]
fn the_argo_cd_plugin_renders_like_the_command_line() {
    let dir = repository();
    let line = "render -f base.yaml -f prod.yaml -f teams -n mq --set broker.groups=2";
    let expected = rmq(line.split(' ')).current_dir(dir.path()).run().success();
    for team in teams::TEAMS {
        let parts = [format!("{team}-events"), format!("{team}-workers"), format!("{team}-account")];
        assert!(parts.iter().all(|part| expected.contains(part)), "{team}");
    }
    let blocks = markdown::blocks(include_str!("../../docs/guides/argo-cd.md"), "yaml");
    let source = blocks.iter().find(|block| block.starts_with("plugin:")).unwrap();
    let source = source.replace("[base.yaml, prod.yaml, teams]", "[../base.yaml, ../prod.yaml, .]");
    let source: serde_json::Value = serde_yaml::from_str(&source).unwrap();
    assert_eq!(argo_cd_plugin(&dir, &source["plugin"]["parameters"].to_string()).success(), expected);

    for (parameters, error) in [
        (r#"[{"name": "values", "array": ["../../other.yaml"]}]"#, "is not in the repository"),
        (r#"[{"name": "values", "string": "/other.yaml"}]"#, "is not in the repository"),
        (r#"[{"name": "set-file", "array": ["a=b"]}]"#, "unknown plugin parameter `set-file`"),
        (r#"[{"name": "set", "map": {"a": "b"}}]"#, "has no `string` or `array`"),
        ("null", "rocketmq.yaml"),
    ] {
        assert!(argo_cd_plugin(&dir, parameters).failure().contains(error), "{parameters}");
    }
}

#[test]
fn a_team_gets_its_clients() {
    let dir = repository();
    for command in step("client").lines() {
        rmq(command.split(' ').skip(1)).current_dir(dir.path()).run().success();
    }
    for text in [dir.read("spring/application.yml"), dir.read("go/main.go")] {
        assert!(text.contains("rmq-sample-billing") && !text.contains("billing-workers"), "{text}");
    }
}

/// A StatefulSet gives its PVCs the labels of its selector.
#[test]
fn the_snapshot_schedule_selects_the_brokers_of_every_group() {
    let schedule = markdown::blocks(teams::GUIDE, "yaml").pop().unwrap();
    let schedule: serde_json::Value = serde_yaml::from_str(schedule).unwrap();
    let wanted = schedule["spec"]["claimSelector"]["matchLabels"].as_object().unwrap();
    let manifests = rmq(["render", "-o", "json", "--set", "broker.groups=2"]).run().success();
    let manifests: serde_json::Value = serde_json::from_str(&manifests).unwrap();
    let is_selected = |object: &&serde_json::Value| {
        object["kind"] == "StatefulSet"
            && wanted.iter().all(|(key, value)| object["spec"]["selector"]["matchLabels"][key] == *value)
    };
    let selected = manifests["items"].as_array().unwrap().iter().filter(is_selected);
    let names: Vec<_> = selected.map(|object| &object["metadata"]["name"]).collect();
    assert_eq!(names, ["rocketmq-broker", "rocketmq-broker-g1"]);
}

#[cfg(unix)]
const COMMIT: &str = "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm change";

/// A Git repository in which the guide's commands run.
#[cfg(unix)]
struct Checkout(TempDir);

#[cfg(unix)]
impl Checkout {
    /// Commits the six teams and their manifests to `origin/main`.
    fn new() -> Self {
        let checkout = Self(repository().with_file("accepted.txt", "user/search\nclient/search\nretention\n"));
        checkout
            .run(&format!("git init -q; {}{COMMIT}; git update-ref refs/remotes/origin/main HEAD", step("render")))
            .success();
        checkout
    }

    fn run(&self, script: &str) -> CommandOutput {
        let script = format!("rmq() {{ \"$0\" \"$@\"; }}\n{script}");
        let path = self.0.path().to_str().unwrap();
        support::Invocation::new("sh", ["-ec", &script, env!("CARGO_BIN_EXE_rmq")])
            .env("GIT_CONFIG_GLOBAL", "/dev/null")
            .env("TMPDIR", path)
            .current_dir(self.0.path())
            .run()
    }

    /// Makes a change as its author would, and runs the checks of CI.
    fn pull_request(&self, change: &str) -> CommandOutput {
        self.run(&format!(
            "git reset -q --hard origin/main; git clean -qfd\n{change}\n{}{COMMIT}\n{}",
            step("render"),
            step("check")
        ))
    }
}

#[cfg(unix)]
#[test]
fn ci_judges_ten_pull_requests() {
    let has_git = std::process::Command::new("git").arg("--version").output().is_ok();
    if !has_git {
        return assert!(std::env::var_os("CI").is_none(), "git is missing");
    }
    let add = |values: &str| format!("echo '{values}' > teams/z.yaml");
    let edit =
        |from: &str, to: &str| format!("sed 's/{from}/{to}/' teams/billing.yaml > new; mv new teams/billing.yaml");
    let no_users = teams::TEAMS.map(|team| format!("{team}: null")).join(", ");
    let offboard = "rm teams/search.yaml";
    let delete_group = add("groups: {search-workers: {absent: true}}");
    let shorten = add("broker: {config: {fileReservedTime: 24}}");

    let checkout = Checkout::new();
    for (change, code, expected) in [
        ("sed s/billing/ads/ teams/billing.yaml > teams/ads.yaml".to_owned(), 0, "+ user ads: "),
        (add("topics: {billing-events: {queues: 16}}"), 0, "billing-events"),
        (add("groups: {billing-workers: {retryMaxTimes: 3}}"), 0, "retryMaxTimes"),
        (edit("topic: billing-events", "topic: biling-events"), 1, "teams/billing.yaml:11:"),
        (
            add(r#"acl: {users: {debug: {secret: debug, rules: [{topic: "*"}, {group: "*"}]}}}"#),
            1,
            "--accept user/debug",
        ),
        (add(&format!("acl: {{users: {{{no_users}}}}}")), 1, "--accept user/billing --accept user/catalog"),
        // The names in accepted.txt are those of earlier pull requests.
        (offboard.to_owned(), 1, "--accept client/search --accept group/search-workers --accept user/search\n"),
        (
            format!("{offboard}; printf 'user/search\\r\\ngroup/search-workers\\n' >> accepted.txt"),
            1,
            "\n  --accept client/search\n",
        ),
        (format!("{offboard}; printf 'user/search\\nclient/search # left\\n' >> accepted.txt"), 1, "absent: true"),
        (
            format!(
                "{offboard}; {delete_group}; printf 'user/search\\nclient/search\\ngroup/search-workers' >> accepted.txt"
            ),
            0,
            "`search-workers` is deleted",
        ),
        (shorten.clone(), 1, "--accept retention\n"),
        (format!("{shorten}; echo retention >> accepted.txt"), 0, "Accepted: retention"),
        (add("topics: {billing-events: {type: fifo}}"), 0, "mqadmin updateTopic"),
        // A rule still declares the group.
        (add("groups: {billing-workers: null}"), 0, ""),
        (add("transientGroups: {billing-cache-*: {}}"), 1, "--accept transient/billing-cache-\n"),
        (add("topics: {unused: {absent: true}}"), 1, "--accept topic/unused\n"),
    ] {
        let output = checkout.pull_request(&change);
        assert!(output.code == code && output.stdout.contains(expected), "{change}\n{}", output.transcript());
    }
    let stale =
        checkout.run(&format!("git reset -q --hard origin/main; {}\n{}", add("topics: {new: {}}"), step("check")));
    assert!(stale.code == 1 && stale.stdout.contains("diff --git"), "{}", stale.transcript());
}
