//! Builds the multi-architecture container image as one archive. It holds only the Linux program and its licences.
//!
//! Like the output of `docker save`, the archive has two formats: newer tools read index.json, and Docker without the
//! containerd image store reads manifest.json.

use std::collections::BTreeMap;
use std::io::Read as _;

use anyhow::Result;
use serde_json::{Value, json};

use super::package::{ArchiveRoot, FileMode, Package};
use super::{VERSION, sha256_hex, write_tar};
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;

/// The program's directory in the image, which is on the PATH.
const BIN_DIR: &str = "usr/local/bin";
const MANIFEST_MEDIA_TYPE: &str = "application/vnd.oci.image.manifest.v1+json";
const INDEX_MEDIA_TYPE: &str = "application/vnd.oci.image.index.v1+json";
const CONFIG_MEDIA_TYPE: &str = "application/vnd.oci.image.config.v1+json";
const LAYER_MEDIA_TYPE: &str = "application/vnd.oci.image.layer.v1.tar+gzip";

/// The files of the OCI image layout, by path.
#[derive(Default)]
struct OciLayout {
    files: BTreeMap<String, Vec<u8>>,
}

impl OciLayout {
    /// Adds a blob under its digest, and returns its descriptor.
    fn add_blob(&mut self, media_type: &str, bytes: Vec<u8>) -> Value {
        let digest = sha256_hex(&bytes);
        let descriptor = json!({"mediaType": media_type, "digest": format!("sha256:{digest}"), "size": bytes.len()});
        self.files.insert(format!("blobs/sha256/{digest}"), bytes);
        descriptor
    }
}

/// Returns the image archive for these platforms.
pub fn build_image_archive(profile: Profile, platforms: &[Platform], notices: &str) -> Result<Vec<u8>> {
    let mut layout = OciLayout::default();
    let (mut manifests, mut docker_entries) = (Vec::new(), Vec::new());
    for platform in platforms {
        let mut files = Package::new("image")?;
        files.add("NOTICES.txt", FileMode::Regular, notices);
        files.copy(
            &format!("{BIN_DIR}/rmq"),
            FileMode::Executable,
            &build::binary_for_platform("rmq", "rmq", profile, *platform)?,
        )?;
        let (manifest, docker) = add_platform(&mut layout, *platform, files.to_tar_gz(ArchiveRoot::TopLevel)?)?;
        manifests.push(manifest);
        docker_entries.push(docker);
    }
    let index = json!({"schemaVersion": 2, "mediaType": INDEX_MEDIA_TYPE, "manifests": manifests});
    let mut index_descriptor = layout.add_blob(INDEX_MEDIA_TYPE, index.to_string().into());
    index_descriptor["annotations"] =
        json!({"org.opencontainers.image.ref.name": VERSION, "io.containerd.image.name": format!("rmq:{VERSION}")});
    let root_index = json!({"schemaVersion": 2, "mediaType": INDEX_MEDIA_TYPE, "manifests": [index_descriptor]});
    layout.files.insert("index.json".into(), root_index.to_string().into());
    layout.files.insert("manifest.json".into(), Value::from(docker_entries).to_string().into());
    layout.files.insert("oci-layout".into(), json!({"imageLayoutVersion": "1.0.0"}).to_string().into());
    write_tar(layout.files.iter().map(|(path, bytes)| (path.clone(), FileMode::Regular, bytes.as_slice())), Vec::new())
}

/// Adds the image for one platform, and returns its entries for the OCI index and for Docker's manifest.json.
fn add_platform(layout: &mut OciLayout, platform: Platform, layer: Vec<u8>) -> Result<(Value, Value)> {
    let mut unpacked = Vec::new();
    flate2::read::GzDecoder::new(layer.as_slice()).read_to_end(&mut unpacked)?;
    let config = json!({
        "architecture": platform.arch, "os": platform.os,
        "config": {
            "Entrypoint": ["rmq"], "Env": [format!("PATH=/{BIN_DIR}")], "User": "65532:65532",
            "Labels": {"org.opencontainers.image.title": "rmq", "org.opencontainers.image.version": VERSION,
                "org.opencontainers.image.licenses": "Apache-2.0"},
        },
        "rootfs": {"type": "layers", "diff_ids": [format!("sha256:{}", sha256_hex(&unpacked))]},
    });
    let config_descriptor = layout.add_blob(CONFIG_MEDIA_TYPE, config.to_string().into());
    let layer_descriptor = layout.add_blob(LAYER_MEDIA_TYPE, layer);
    let blob_path =
        |descriptor: &Value| descriptor["digest"].as_str().unwrap_or_default().replace("sha256:", "blobs/sha256/");
    let name = format!("rmq:{VERSION}-{}", platform.arch);
    let docker_entry =
        json!({"Config": blob_path(&config_descriptor), "RepoTags": [name], "Layers": [blob_path(&layer_descriptor)]});
    let manifest = json!({
        "schemaVersion": 2, "mediaType": MANIFEST_MEDIA_TYPE, "config": config_descriptor, "layers": [layer_descriptor]
    });
    let mut descriptor = layout.add_blob(MANIFEST_MEDIA_TYPE, manifest.to_string().into());
    descriptor["platform"] = json!({"architecture": platform.arch, "os": platform.os});
    Ok((descriptor, docker_entry))
}
