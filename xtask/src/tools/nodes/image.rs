//! Builds the images that real nodes run, as one OCI archive. Nothing is pulled from a registry.
//!
//! The RocketMQ image imitates the official one: Java 8, the published jars, user 3000, and the same paths and variables.
//! Its shell and tools are those of this machine.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::tools::rocketmq;
use crate::{cache, process};

/// The image of the process that holds a Pod's namespaces.
pub const SANDBOX: &str = "localhost/sandbox:1";

const VERSION: &str = "5.5.0";
const JAVA_HOME: &str = "/opt/java/openjdk";

/// The packages whose programs the image has. The official one has them too.
const PACKAGES: [&str; 9] =
    ["bash", "coreutils", "dash", "findutils", "grep", "hostname", "openssl", "sed", "util-linux"];

/// Parts of glibc that are loaded on demand, by the JVM or for name resolution.
const LIBRARIES: [&str; 8] = [
    "libdl.so.2",
    "libgcc_s.so.1",
    "libm.so.6",
    "libpthread.so.0",
    "libresolv.so.2",
    "librt.so.1",
    "libstdc++.so.6",
    "libz.so.1",
];

const MQADMIN: &str = r#"#!/bin/sh
java -Xmx1g "-Drmq.logback.configurationFile=$ROCKETMQ_HOME/conf/rmq.tools.logback.xml" \
  -cp "$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*" org.apache.rocketmq.tools.command.MQAdminStartup "$@"
"#;

/// Returns the archive.
pub fn archive(jdk: &Path) -> Result<PathBuf> {
    let jars = rocketmq::fetch_server_jars(VERSION)?;
    let recipe = [include_str!("image.rs"), &jdk.to_string_lossy(), &jars.to_string_lossy()];
    let directory = cache::get_or_build("node-images", &recipe, |directory| {
        process::timed_step("build the images of real nodes", || build(directory, jdk, &jars))
    })?;
    Ok(directory.join("images.tar"))
}

fn build(directory: &Path, jdk: &Path, jars: &Path) -> Result<()> {
    let [system, application, layout] = ["system", "application", "layout"].map(|name| directory.join(name));
    let home = format!("/home/rocketmq/rocketmq-{VERSION}");
    copy_system(&system)?;
    copy_application(&application, &home, jdk, jars)?;
    fs::create_dir_all(layout.join("blobs/sha256"))?;
    let (base, top) = (layer(&layout, &system)?, layer(&layout, &application)?);
    let variables = [
        format!("PATH={JAVA_HOME}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        format!("JAVA_HOME={JAVA_HOME}"),
        format!("ROCKETMQ_VERSION={VERSION}"),
        format!("ROCKETMQ_HOME={home}"),
        "LANG=en_US.UTF-8".to_owned(),
        "LC_ALL=en_US.UTF-8".to_owned(),
    ];
    let rocketmq = json!({"User": "rocketmq", "WorkingDir": format!("{home}/bin"), "Cmd": ["bash"], "Env": variables});
    let sandbox = json!({"User": "65535:65535", "Entrypoint": ["/usr/bin/sleep", "infinity"]});
    // The kubelet looks an image up by its full name. Here that is only a key in the node's store.
    let manifests = [
        image(&layout, &format!("docker.io/apache/rocketmq:{VERSION}"), &rocketmq, &[&base, &top])?,
        image(&layout, SANDBOX, &sandbox, &[&base])?,
    ];
    fs::write(layout.join("index.json"), json!({"schemaVersion": 2, "manifests": manifests}).to_string())?;
    fs::write(layout.join("oci-layout"), json!({"imageLayoutVersion": "1.0.0"}).to_string())?;
    let mut tar = Command::new("tar");
    tar.arg("-C").arg(&layout).arg("-cf").arg(directory.join("images.tar"));
    process::output(tar.args(["oci-layout", "index.json", "blobs"]))?;
    [system, application, layout].iter().try_for_each(|done| Ok(fs::remove_dir_all(done)?))
}

/// Copies programs, their libraries and a UTF-8 locale.
fn copy_system(root: &Path) -> Result<()> {
    for directory in ["usr/bin", "usr/lib/locale", "usr/lib64", "etc", "tmp"] {
        fs::create_dir_all(root.join(directory))?;
    }
    fs::set_permissions(root.join("tmp"), fs::Permissions::from_mode(0o1777))?;
    for link in ["bin", "lib", "lib64"] {
        symlink(format!("usr/{link}"), root.join(link))?;
    }
    let listed = printed(Command::new("dpkg-query").arg("--listfiles").args(PACKAGES))?;
    let is_program =
        |file: &&str| (file.starts_with("/bin/") || file.starts_with("/usr/bin/")) && Path::new(file).is_file();
    let mut files: BTreeSet<&str> =
        listed.lines().filter(is_program).chain(["/bin/sh", "/usr/bin/awk", "/usr/bin/getent"]).collect();
    // `ldd` fails for the scripts among the programs.
    let linked = String::from_utf8(Command::new("ldd").args(&files).output()?.stdout)?;
    files.extend(linked.split_whitespace().filter(|word| word.starts_with('/') && !word.ends_with(':')));
    let libc = files.iter().find(|file| file.ends_with("/libc.so.6")).context("bash has no libc")?;
    let on_demand = LIBRARIES.map(|library| Path::new(libc).with_file_name(library));
    for file in files.iter().map(PathBuf::from).chain(on_demand) {
        let target = root.join(file.strip_prefix("/")?);
        fs::create_dir_all(target.parent().context("a file without a directory")?)?;
        fs::copy(&file, target).with_context(|| format!("cannot copy {}", file.display()))?;
    }
    // Bash counts characters by LC_ALL, for which any UTF-8 locale will do.
    copy(Path::new("/usr/lib/locale/C.utf8"), &root.join("usr/lib/locale/en_US.utf8"))?;
    fs::write(
        root.join("etc/passwd"),
        "root:x:0:0::/root:/bin/bash\nrocketmq:x:3000:3000::/home/rocketmq:/bin/bash\n",
    )?;
    Ok(fs::write(root.join("etc/group"), "root:x:0:\nrocketmq:x:3000:\n")?)
}

fn copy_application(root: &Path, home: &str, jdk: &Path, jars: &Path) -> Result<()> {
    let [java, home] = [JAVA_HOME, home].map(|path| root.join(path.trim_start_matches('/')));
    [&java, &home.join("bin"), &home.join("conf")].into_iter().try_for_each(fs::create_dir_all)?;
    ["bin", "jre", "lib"].into_iter().try_for_each(|part| copy(&jdk.join(part), &java.join(part)))?;
    copy(jars, &home.join("lib"))?;
    // A release has the log configuration of each jar in conf/ too.
    for part in ["broker", "controller", "namesrv", "proxy", "tools"] {
        let mut jar = Command::new("jar");
        jar.arg("xf").arg(jars.join(format!("rocketmq-{part}-{VERSION}.jar"))).arg(format!("rmq.{part}.logback.xml"));
        process::output(jar.current_dir(home.join("conf")))?;
    }
    fs::write(home.join("bin/mqadmin"), MQADMIN)?;
    fs::set_permissions(home.join("bin/mqadmin"), fs::Permissions::from_mode(0o755))?;
    process::output(Command::new("chmod").args(["-R", "a+rX"]).arg(root))?;
    process::output(Command::new("chown").args(["-R", "3000:3000"]).arg(root.join("home/rocketmq")))?;
    Ok(fs::set_permissions(root.join("home/rocketmq"), fs::Permissions::from_mode(0o750))?)
}

fn copy(source: &Path, target: &Path) -> Result<()> {
    process::output(Command::new("cp").arg("-a").args([source, target])).map(drop)
}

fn printed(command: &mut Command) -> Result<String> {
    Ok(String::from_utf8(process::output(command)?)?)
}

/// Adds a directory as an uncompressed layer, and returns its descriptor.
fn layer(layout: &Path, root: &Path) -> Result<Value> {
    process::output(
        Command::new("tar").arg("-C").arg(root).args(["--numeric-owner", "-cf"]).arg(layout.join("new")).arg("."),
    )?;
    blob(layout, "layer.v1.tar")
}

/// Adds the configuration and manifest of an image, and returns the manifest's descriptor.
fn image(layout: &Path, name: &str, config: &Value, layers: &[&Value]) -> Result<Value> {
    let digests: Vec<&Value> = layers.iter().map(|layer| &layer["digest"]).collect();
    let architecture = printed(Command::new("dpkg").arg("--print-architecture"))?;
    let rootfs = json!({"type": "layers", "diff_ids": digests});
    let config = json!({"architecture": architecture.trim(), "os": "linux", "config": config, "rootfs": rootfs});
    fs::write(layout.join("new"), config.to_string())?;
    let manifest = json!({"schemaVersion": 2, "config": blob(layout, "config.v1+json")?, "layers": layers});
    fs::write(layout.join("new"), manifest.to_string())?;
    let mut descriptor = blob(layout, "manifest.v1+json")?;
    descriptor["annotations"] = json!({"io.containerd.image.name": name});
    Ok(descriptor)
}

/// Moves the file `new` of a layout to its digest, and returns its descriptor.
fn blob(layout: &Path, kind: &str) -> Result<Value> {
    let file = layout.join("new");
    let (line, size) = (printed(Command::new("sha256sum").arg(&file))?, fs::metadata(&file)?.len());
    let digest = line.split(' ').next().unwrap_or_default();
    fs::rename(&file, layout.join("blobs/sha256").join(digest))?;
    Ok(
        json!({"mediaType": format!("application/vnd.oci.image.{kind}"), "digest": format!("sha256:{digest}"), "size": size}),
    )
}
