//! Builds the container images for the e2e tests that use a real kubelet.
//! The images go into one OCI archive, and nothing is pulled from a registry.
//!
//! The RocketMQ image imitates the official one: Java 8, the published jars, user 3000, and the same paths and
//! environment variables. Its shell and utilities are copied from the host.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::tools::rocketmq;
use crate::{cache, process};

/// The Pod sandbox (pause) image.
pub const SANDBOX_IMAGE: &str = "localhost/sandbox:1";

const ROCKETMQ_VERSION: &str = "5.5.0";
const JAVA_HOME: &str = "/opt/java/openjdk";

/// The host packages whose executables are copied into the image. The official image contains the same packages.
const DEBIAN_PACKAGES: [&str; 10] =
    ["bash", "coreutils", "dash", "findutils", "grep", "hostname", "openssl", "sed", "tar", "util-linux"];

/// Shared libraries that the JVM or the DNS resolver loads at run time. `ldd` does not list them.
const DLOPENED_LIBRARIES: [&str; 9] = [
    "libcrypt.so.1",
    "libdl.so.2",
    "libgcc_s.so.1",
    "libm.so.6",
    "libpthread.so.0",
    "libresolv.so.2",
    "librt.so.1",
    "libstdc++.so.6",
    "libz.so.1",
];

/// The image's `bin/mqadmin`, which starts RocketMQ's admin tool from the jars.
const MQADMIN_SCRIPT: &str = r#"#!/bin/sh
java -Xmx1g "-Drmq.logback.configurationFile=$ROCKETMQ_HOME/conf/rmq.tools.logback.xml" \
  -cp "$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*" org.apache.rocketmq.tools.command.MQAdminStartup "$@"
"#;

/// Builds the OCI archive with both images unless it is cached, and returns its path.
pub fn build_archive(jdk: &Path) -> Result<PathBuf> {
    let jars = rocketmq::fetch_server_jars(ROCKETMQ_VERSION)?;
    let cache_key = [include_str!("image.rs"), &jdk.to_string_lossy(), &jars.to_string_lossy()];
    let directory = cache::get_or_build("node-images", &cache_key, |directory| {
        process::timed_step("build the images of real nodes", || write_archive(directory, jdk, &jars))
    })?;
    Ok(directory.join("images.tar"))
}

/// Writes `images.tar` to `directory`: an OCI archive with the RocketMQ image and the Pod sandbox image.
fn write_archive(directory: &Path, jdk: &Path, jars: &Path) -> Result<()> {
    let [system, application, layout] = ["system", "application", "layout"].map(|name| directory.join(name));
    let home = format!("/home/rocketmq/rocketmq-{ROCKETMQ_VERSION}");
    copy_system_files(&system)?;
    copy_jdk_and_rocketmq(&application, &home, jdk, jars)?;
    fs::create_dir_all(layout.join("blobs/sha256"))?;
    let system_layer = add_layer(&layout, &system)?;
    let application_layer = add_layer(&layout, &application)?;
    let variables = [
        format!("PATH={JAVA_HOME}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        format!("JAVA_HOME={JAVA_HOME}"),
        format!("ROCKETMQ_VERSION={ROCKETMQ_VERSION}"),
        format!("ROCKETMQ_HOME={home}"),
        "LANG=en_US.UTF-8".to_owned(),
        "LC_ALL=en_US.UTF-8".to_owned(),
    ];
    let rocketmq = json!({"User": "rocketmq", "WorkingDir": format!("{home}/bin"), "Cmd": ["bash"], "Env": variables});
    let sandbox = json!({"User": "65535:65535", "Entrypoint": ["/usr/bin/sleep", "infinity"]});
    // The kubelet looks images up by fully qualified name. The image is preloaded, so docker.io is never contacted.
    let manifests = [
        add_image(
            &layout,
            &format!("docker.io/apache/rocketmq:{ROCKETMQ_VERSION}"),
            &rocketmq,
            &[&system_layer, &application_layer],
        )?,
        add_image(&layout, SANDBOX_IMAGE, &sandbox, &[&system_layer])?,
    ];
    fs::write(layout.join("index.json"), json!({"schemaVersion": 2, "manifests": manifests}).to_string())?;
    fs::write(layout.join("oci-layout"), json!({"imageLayoutVersion": "1.0.0"}).to_string())?;
    let mut tar = Command::new("tar");
    tar.arg("-C").arg(&layout).arg("-cf").arg(directory.join("images.tar"));
    process::output(tar.args(["oci-layout", "index.json", "blobs"]))?;
    [system, application, layout].iter().try_for_each(|staging_dir| Ok(fs::remove_dir_all(staging_dir)?))
}

/// Fills the image's file system at `root` with the host's basic programs, their libraries, a UTF-8 locale, and the
/// users `root` and `rocketmq`.
fn copy_system_files(root: &Path) -> Result<()> {
    for directory in ["usr/bin", "usr/lib/locale", "usr/lib64", "etc", "tmp"] {
        fs::create_dir_all(root.join(directory))?;
    }
    fs::set_permissions(root.join("tmp"), fs::Permissions::from_mode(0o1777))?;
    for link in ["bin", "lib", "lib64"] {
        symlink(format!("usr/{link}"), root.join(link))?;
    }
    let listed = stdout_text(Command::new("dpkg-query").arg("--listfiles").args(DEBIAN_PACKAGES))?;
    let is_program =
        |file: &&str| (file.starts_with("/bin/") || file.starts_with("/usr/bin/")) && Path::new(file).is_file();
    let mut files: BTreeSet<&str> =
        listed.lines().filter(is_program).chain(["/bin/sh", "/usr/bin/awk", "/usr/bin/getent"]).collect();
    // Ignore the exit code of `ldd`, which fails because some of the files are scripts.
    let linked = String::from_utf8(Command::new("ldd").args(&files).output()?.stdout)?;
    // `ldd` prints the absolute paths of libraries, and `PROGRAM:` as a heading.
    files.extend(linked.split_whitespace().filter(|word| word.starts_with('/') && !word.ends_with(':')));
    let libc = files.iter().find(|file| file.ends_with("/libc.so.6")).context("bash has no libc")?;
    let dlopened = DLOPENED_LIBRARIES.map(|library| Path::new(libc).with_file_name(library));
    for file in files.iter().map(PathBuf::from).chain(dlopened) {
        let target = root.join(file.strip_prefix("/")?);
        fs::create_dir_all(target.parent().context("a file without a directory")?)?;
        fs::copy(&file, target).with_context(|| format!("cannot copy {}", file.display()))?;
    }
    // Bash needs the locale in LC_ALL to count multi-byte characters. Any UTF-8 locale works, so copy C.utf8.
    copy_recursively(Path::new("/usr/lib/locale/C.utf8"), &root.join("usr/lib/locale/en_US.utf8"))?;
    fs::write(
        root.join("etc/passwd"),
        "root:x:0:0::/root:/bin/bash\nrocketmq:x:3000:3000::/home/rocketmq:/bin/bash\n",
    )?;
    Ok(fs::write(root.join("etc/group"), "root:x:0:\nrocketmq:x:3000:\n")?)
}

/// Copies the JDK and RocketMQ's jars into the image's file system at `root`. `home` is RocketMQ's path in the image.
fn copy_jdk_and_rocketmq(root: &Path, home: &str, jdk: &Path, jars: &Path) -> Result<()> {
    let java_dir = root.join(JAVA_HOME.trim_start_matches('/'));
    let rocketmq_dir = root.join(home.trim_start_matches('/'));
    fs::create_dir_all(&java_dir)?;
    fs::create_dir_all(rocketmq_dir.join("bin"))?;
    fs::create_dir_all(rocketmq_dir.join("conf"))?;
    for name in ["bin", "jre", "lib"] {
        copy_recursively(&jdk.join(name), &java_dir.join(name))?;
    }
    copy_recursively(jars, &rocketmq_dir.join("lib"))?;
    // Extract each jar's logback configuration to conf/, where the official distribution also has it.
    for name in ["broker", "controller", "namesrv", "proxy", "tools"] {
        let mut jar = Command::new("jar");
        jar.arg("xf")
            .arg(jars.join(format!("rocketmq-{name}-{ROCKETMQ_VERSION}.jar")))
            .arg(format!("rmq.{name}.logback.xml"));
        process::output(jar.current_dir(rocketmq_dir.join("conf")))?;
    }
    fs::write(rocketmq_dir.join("bin/mqadmin"), MQADMIN_SCRIPT)?;
    fs::set_permissions(rocketmq_dir.join("bin/mqadmin"), fs::Permissions::from_mode(0o755))?;
    process::output(Command::new("chmod").args(["-R", "a+rX"]).arg(root))?;
    process::output(Command::new("chown").args(["-R", "3000:3000"]).arg(root.join("home/rocketmq")))?;
    Ok(fs::set_permissions(root.join("home/rocketmq"), fs::Permissions::from_mode(0o750))?)
}

fn copy_recursively(source: &Path, target: &Path) -> Result<()> {
    process::output(Command::new("cp").arg("-a").args([source, target])).map(drop)
}

fn stdout_text(command: &mut Command) -> Result<String> {
    Ok(String::from_utf8(process::output(command)?)?)
}

/// Adds the directory `root` to the OCI layout as an uncompressed layer, and returns its descriptor.
/// `add_blob` takes the tar archive from the temporary file `layout/new`.
fn add_layer(layout: &Path, root: &Path) -> Result<Value> {
    process::output(
        Command::new("tar").arg("-C").arg(root).args(["--numeric-owner", "-cf"]).arg(layout.join("new")).arg("."),
    )?;
    add_blob(layout, "layer.v1.tar")
}

/// Adds the configuration and manifest of an image to the OCI layout, and returns the manifest's descriptor.
/// `add_blob` takes each of the two from the temporary file `layout/new`.
fn add_image(layout: &Path, name: &str, config: &Value, layers: &[&Value]) -> Result<Value> {
    let digests: Vec<&Value> = layers.iter().map(|layer| &layer["digest"]).collect();
    let architecture = stdout_text(Command::new("dpkg").arg("--print-architecture"))?;
    let rootfs = json!({"type": "layers", "diff_ids": digests});
    let image_config = json!({"architecture": architecture.trim(), "os": "linux", "config": config, "rootfs": rootfs});
    fs::write(layout.join("new"), image_config.to_string())?;
    let config_descriptor = add_blob(layout, "config.v1+json")?;
    let manifest = json!({"schemaVersion": 2, "config": config_descriptor, "layers": layers});
    fs::write(layout.join("new"), manifest.to_string())?;
    let mut descriptor = add_blob(layout, "manifest.v1+json")?;
    descriptor["annotations"] = json!({"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name});
    Ok(descriptor)
}

/// Adds a blob to the OCI layout by moving the temporary file `layout/new` to `blobs/sha256/DIGEST`.
/// Returns the blob's descriptor.
fn add_blob(layout: &Path, media_type_suffix: &str) -> Result<Value> {
    let file = layout.join("new");
    let sha256sum_output = stdout_text(Command::new("sha256sum").arg(&file))?;
    let size = fs::metadata(&file)?.len();
    let digest = sha256sum_output.split(' ').next().unwrap_or_default();
    fs::rename(&file, layout.join("blobs/sha256").join(digest))?;
    let media_type = format!("application/vnd.oci.image.{media_type_suffix}");
    Ok(json!({"mediaType": media_type, "digest": format!("sha256:{digest}"), "size": size}))
}
