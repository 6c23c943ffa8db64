//! The pinned Java tools, from Maven Central.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use common::maven;

use crate::project;

/// A Maven artifact, used with its runtime dependencies.
pub struct Tool {
    group: &'static str,
    artifact: &'static str,
    version: &'static str,
}

pub const FORMATTER: Tool =
    Tool { group: "com.google.googlejavaformat", artifact: "google-java-format", version: "2.0.0" };

pub const CHECKSTYLE: Tool = Tool { group: "com.puppycrawl.tools", artifact: "checkstyle", version: "14.6.0" };

/// The libraries against which `javac` lints the end-to-end tests' clients. The Spring starter is the oldest of theirs.
pub const CLIENT_LIBRARIES: [Tool; 3] = [
    Tool { group: "org.apache.rocketmq", artifact: "rocketmq-broker", version: "5.3.0" },
    Tool { group: "org.apache.rocketmq", artifact: "rocketmq-client-java", version: "5.2.2" },
    Tool { group: "org.apache.rocketmq", artifact: "rocketmq-spring-boot-starter", version: "2.2.1" },
];

impl Tool {
    /// Returns the jars of this tool. The first call downloads them into the cache.
    pub fn fetch_jars(&self) -> Result<Vec<PathBuf>> {
        let Self { group, artifact, version } = self;
        let pom = format!(
            "<project><modelVersion>4.0.0</modelVersion>\
             <groupId>dev.rmq</groupId><artifactId>tool</artifactId><version>1</version>\
             <dependencies><dependency>\
             <groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version>\
             </dependency></dependencies></project>"
        );
        project::find_files(&maven::fetch_dependencies(artifact, &format!("{artifact} {version}"), &pom)?, "jar")
    }

    /// Returns a `java` command with this tool on its class path.
    pub fn java_command(&self) -> Result<Command> {
        let mut java = Command::new("java");
        // The tools exit too quickly to benefit from the JVM's optimizing JIT compiler.
        java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"])
            .arg(std::env::join_paths(self.fetch_jars()?)?);
        Ok(java)
    }
}
