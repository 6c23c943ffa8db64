//! Simulates container images with host directories that are mounted at the image's paths.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use serde::{Deserialize, Serialize};

use crate::sandbox::SCRATCH_PATH;
use crate::tools::Tools;

/// Images that cannot be simulated, because their jars are not published. Their Pods stay Pending and are reported.
const UNRUNNABLE_IMAGES: [&str; 3] = ["rocketmq-dashboard", "rocketmq-console", "rocketmq-exporter"];

/// A simulated image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Image {
    /// A RocketMQ image.
    RocketMq(ImageContent),
    /// An image whose content is not available to the tests.
    NotRunnable,
}

/// The content of a RocketMQ image.
#[derive(Clone, Debug, Deserialize, Serialize, PartialEq, Eq)]
pub struct ImageContent {
    /// `ROCKETMQ_HOME` in the image.
    pub home: PathBuf,
    /// The host directory of the jars.
    pub jars: PathBuf,
    /// The JDK's path, which is the same on the host and in the image.
    pub java_home: PathBuf,
}

/// Returns the directory in which a scenario can provide the jars of an image with another name than `rocketmq`.
pub fn custom_jars_dir(image_name: &str) -> PathBuf {
    Path::new(SCRATCH_PATH).join("images").join(image_name)
}

impl Image {
    /// Resolves an image reference to a simulated image. Fails for an unknown image, and for a RocketMQ version whose
    /// jars the tests do not have.
    pub fn find(reference: &str, tools: &Tools) -> Result<Self> {
        let name = reference.split('@').next().unwrap_or_default();
        // A colon before a slash belongs to the registry's port, not to a tag.
        let (repository, tag) = match name.rsplit_once(':') {
            Some((repository, tag)) if !tag.contains('/') => (repository, tag),
            _ => (name, ""),
        };
        let image_name = repository.rsplit('/').next().unwrap_or_default();
        if UNRUNNABLE_IMAGES.contains(&image_name) {
            return Ok(Self::NotRunnable);
        }
        let custom_jars = Some(custom_jars_dir(image_name)).filter(|jars| jars.is_dir());
        let jars = if image_name == "rocketmq" { tools.rocketmq.get(tag).cloned() } else { custom_jars };
        let Some(jars) = jars else {
            bail!("cannot run the image {reference}; a scenario must list each RocketMQ version in its `tools`");
        };
        let home = Path::new("/home/rocketmq").join(format!("rocketmq-{tag}"));
        let java_home = tools.java_8_home.as_ref().unwrap_or(&tools.java_home).clone();
        Ok(Self::RocketMq(ImageContent { home, jars, java_home }))
    }
}

impl ImageContent {
    /// Returns the environment variables of the image.
    ///
    /// `JDK_JAVA_OPTIONS` holds test-only options that no manifest should set. They let RocketMQ 4.9, which targets
    /// JDK 8, run on a newer JDK, hide warnings that JDK 8 does not print, and let many JVMs share two cores.
    pub fn environment(&self) -> Vec<(String, String)> {
        let path =
            format!("{}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", self.java_home.display());
        [
            ("PATH", path),
            ("JAVA_HOME", self.java_home.display().to_string()),
            ("ROCKETMQ_HOME", self.home.display().to_string()),
            ("JDK_JAVA_OPTIONS", JDK_JAVA_OPTIONS.to_owned()),
        ]
        .map(|(name, value)| (name.to_owned(), value))
        .into()
    }
}

/// JVM options for all test containers. They select only the C1 compiler, so that a dozen JVMs start faster.
///
/// TLS is disabled: third-party charts leave it on, and each server then needs four seconds to generate a self-signed
/// certificate. TLS options in a manifest take precedence.
const JDK_JAVA_OPTIONS: &str = "--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED \
    --add-opens=java.base/java.nio=ALL-UNNAMED \
    --add-opens=java.base/java.lang=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED \
    --add-exports=java.base/sun.nio.ch=ALL-UNNAMED -XX:TieredStopAtLevel=1 -Dtls.server.mode=disabled";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_tag_selects_the_version() {
        let tools = Tools {
            rocketmq: [("4.9.7".to_owned(), PathBuf::from("/jars"))].into(),
            ..serde_json::from_value(serde_json::json!({
                "project": "/p", "rmq": "/r", "kubernetes": "/k", "types": "/t", "helm": null, "javaHome": "/jdk",
                "rocketmq": {}, "driver": {}, "clients": {},
            }))
            .unwrap()
        };
        for reference in ["apache/rocketmq:4.9.7", "registry.internal:5000/apache/rocketmq:4.9.7"] {
            let Image::RocketMq(content) = Image::find(reference, &tools).unwrap() else { panic!("{reference}") };
            assert_eq!(content.home, Path::new("/home/rocketmq/rocketmq-4.9.7"));
        }
        let console = Image::find("apacherocketmq/rocketmq-dashboard:1.0.0", &tools).unwrap();
        assert_eq!(console, Image::NotRunnable);
        // There are no jars for 4.9.6, and the last reference has no tag.
        assert!(Image::find("apache/rocketmq:4.9.6", &tools).is_err());
        assert!(Image::find("registry.internal:5000/rocketmq", &tools).is_err());
    }
}
