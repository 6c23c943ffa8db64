//! Substitutes for the start scripts and logging configuration of the RocketMQ image.
//!
//! Like the originals, these scripts call each other and Java without `exec`, so SIGTERM reaches only the PID 1 shell,
//! not the JVM. They pass only the manifest's JVM options, because the image's JVM options require JDK 8.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use anyhow::{Context, Result};

/// The start script and main class of each server.
const SERVER_MAIN_CLASSES: [(&str, &str); 2] = [
    ("mqnamesrv", "org.apache.rocketmq.namesrv.NamesrvStartup"),
    ("mqbroker", "org.apache.rocketmq.broker.BrokerStartup"),
];

/// The substitute `runserver.sh`. Like the original, it starts Java without `exec`, so SIGTERM does not reach the JVM.
const RUN_SERVER_SCRIPT: &str = r#"#!/bin/sh
"$JAVA_HOME/bin/java" -server ${JAVA_OPT} ${JAVA_OPT_EXT} -cp "$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*" "$@"
exit $?
"#;

/// The substitute `mqadmin` script. It sets `user.home`, so that Java does not depend on /etc/passwd.
const MQADMIN_SCRIPT: &str = r#"#!/bin/sh
exec java -Xmx256m -XX:-UsePerfData -Duser.home=/home/rocketmq -cp "$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*" \
  org.apache.rocketmq.tools.command.MQAdminStartup "$@"
"#;

/// Writes the start scripts and logback configs under `home`, the `ROCKETMQ_HOME` of a container.
pub fn write(home: &Path) -> Result<()> {
    let (bin, conf) = (home.join("bin"), home.join("conf"));
    fs::create_dir_all(&bin).and_then(|()| fs::create_dir_all(&conf)).context("cannot make the folders of an image")?;
    write_executable(&bin.join("runserver.sh"), RUN_SERVER_SCRIPT)?;
    write_executable(&bin.join("mqadmin"), MQADMIN_SCRIPT)?;
    for (name, class) in SERVER_MAIN_CLASSES {
        write_executable(
            &bin.join(name),
            &format!("#!/bin/sh\nsh \"$ROCKETMQ_HOME/bin/runserver.sh\" {class} \"$@\"\nexit $?\n"),
        )?;
    }
    // Without a logback config, `mqadmin` and the 4.9 servers exit at startup. RocketMQ 5 uses other file names.
    for name in ["broker", "namesrv", "tools"] {
        for file in [format!("logback_{name}.xml"), format!("rmq.{name}.logback.xml")] {
            fs::write(conf.join(file), LOGBACK_TEMPLATE.replace("{name}", name))?;
        }
    }
    Ok(())
}

fn write_executable(path: &Path, text: &str) -> Result<()> {
    fs::write(path, text)?;
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).context("cannot make a script executable")
}

/// A logback config that logs to one file. [`write()`] replaces `{name}` with `broker`, `namesrv` or `tools`.
const LOGBACK_TEMPLATE: &str = r#"<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${user.home}/logs/rocketmqlogs/{name}.log</file>
    <encoder><pattern>%d %p %t - %m%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="file"/></root>
</configuration>
"#;
