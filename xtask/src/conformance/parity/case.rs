//! A test case: one `render` or `post-render` invocation. It converts to CLI arguments or to a web module request.

use std::path::Path;

use serde::Serialize;
use serde_json::{Value, json};

/// The expected outcome of a case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedOutcome {
    /// Exit code 0 and manifests.
    Renders,
    /// Exit code 2, findings on stderr, and empty stdout.
    Fails,
}

/// An input file. Standard input has the name [`STDIN_FILE_NAME`].
#[derive(Clone, Debug, Serialize)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// The file name that represents standard input.
pub const STDIN_FILE_NAME: &str = "<stdin>";

/// One invocation of `rmq`.
#[derive(Clone, Debug)]
pub struct Case {
    /// A unique name, also used for the case's directory.
    pub id: String,
    pub expected_outcome: ExpectedOutcome,
    /// The input files, in the order of `-f`.
    pub files: Vec<File>,
    /// The arguments of `--set`.
    pub set: Vec<String>,
    /// The arguments of `--set-string`.
    pub set_string: Vec<String>,
    /// The arguments of `--set-json`.
    pub set_json: Vec<String>,
    /// The release name.
    pub name: Option<String>,
    /// The namespace, passed as `--namespace`.
    pub namespace: Option<String>,
    /// The output format for `-o`: yaml, json or name.
    pub format: &'static str,
    /// The arguments for a `post-render` case. Empty for `render`.
    pub post_render_args: &'static [&'static str],
}

impl Case {
    /// Returns a case that renders one values file without flags.
    pub fn from_values(id: String, text: String) -> Self {
        let files = vec![File { name: "values.yaml".into(), text }];
        Self {
            id,
            expected_outcome: ExpectedOutcome::Renders,
            files,
            set: Vec::new(),
            set_string: Vec::new(),
            set_json: Vec::new(),
            name: None,
            namespace: None,
            format: "yaml",
            post_render_args: &[],
        }
    }

    /// Returns a case that runs `rmq` with these arguments and the manifests on stdin.
    pub fn from_manifests(id: String, text: String, args: &'static [&'static str]) -> Self {
        let files = vec![File { name: STDIN_FILE_NAME.into(), text }];
        Self { files, post_render_args: args, ..Self::from_values(id, String::new()) }
    }

    /// Returns the `rmq` arguments: `post_render_args` if there are any, and otherwise a `render` command.
    pub fn args(&self) -> Vec<String> {
        if !self.post_render_args.is_empty() {
            return self
                .post_render_args
                .iter()
                .chain(&["--message-format", "json"])
                .map(|arg| (*arg).to_owned())
                .collect();
        }
        let mut args = vec!["render".to_owned()];
        args.extend(self.name.clone());
        for file in &self.files {
            args.extend(["-f".into(), if file.name == STDIN_FILE_NAME { "-".into() } else { file.name.clone() }]);
        }
        for (flag, list) in [("set", &self.set), ("set-string", &self.set_string), ("set-json", &self.set_json)] {
            args.extend(list.iter().map(|text| format!("--{flag}={text}")));
        }
        args.extend(self.namespace.iter().map(|namespace| format!("--namespace={namespace}")));
        args.extend(["-o", self.format, "--message-format", "json"].map(str::to_owned));
        args
    }

    /// Returns the request to the web module.
    pub fn web_request(&self) -> Value {
        let cluster = json!({
            "values": self.files, "set": self.set, "setString": self.set_string, "setJson": self.set_json,
            "name": self.name, "namespace": self.namespace,
        });
        json!({"cluster": cluster, "format": self.format})
    }

    /// Writes the case's files to a directory. The file for stdin is always created, even if empty.
    pub fn write(&self, dir: &Path) -> std::io::Result<()> {
        std::fs::create_dir_all(dir)?;
        std::fs::write(dir.join(STDIN_FILE_NAME), "")?;
        self.files.iter().try_for_each(|file| std::fs::write(dir.join(&file.name), &file.text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_and_request_are_equivalent() {
        let mut case = Case::from_values("a".into(), "mode: dledger\n".into());
        case.files.push(File { name: STDIN_FILE_NAME.into(), text: "{}".into() });
        case.set.push("a=b".into());
        case.name = Some("mq".into());
        case.namespace = Some("prod".into());
        let args = "render mq -f values.yaml -f - --set=a=b --namespace=prod -o yaml --message-format json";
        assert_eq!(case.args().join(" "), args);
        let cluster = &case.web_request()["cluster"];
        assert_eq!(cluster["values"][1]["name"], STDIN_FILE_NAME);
        assert_eq!(cluster["set"][0], "a=b");
        assert_eq!((&cluster["name"], &cluster["namespace"]), (&json!("mq"), &json!("prod")));
    }
}
