//! Moves a release from the post-renderer to an exported chart and back, and checks the size limit of a release.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::{CHART, HelmTest, RELEASE, VALUES, objects};
use crate::helm::export_chart;
use crate::manifest;

/// With this much random text, no release fits into its Secret.
const MAX_PADDING_BYTES: usize = 512 * 1024;

/// RMQ023 starts at 95 % of the Secret. A release holds this much text twice, which fills another 8 %.
const MARGIN_BYTES: usize = 40 * 1024;

impl HelmTest<'_> {
    /// Checks that neither direction changes a workload, and that Helm refuses each call that would.
    pub(super) fn switch_to_exported_chart_and_back(&self) -> Result<()> {
        let expected = self.expected_objects(&[])?;
        let before = self.specs(&expected)?;
        let chart = export_chart(self.testbed, RELEASE, self.namespace, &VALUES)?;
        let to_exported = ["upgrade", RELEASE, &chart, "-n", self.namespace];
        let with_old_values = self.helm.expect_failure(&to_exported)?;
        ensure!(with_old_values.stderr.contains("--reset-values"), "reused values: {}", with_old_values.stderr);
        self.helm.run(&[&to_exported[..], &["--reset-values"]].concat())?;
        ensure!(self.specs(&expected)? == before, "the exported chart has changed a workload");

        let exported = self.live_objects(&expected)?;
        for (flags, advice) in [
            (&[][..], "-f values.yaml"),
            (&["--reuse-values"], "-f values.yaml"),
            (&["--set", "broker.groups=1"], "external.type"),
            (&[VALUES[0], VALUES[1], "--set", "fullnameOverride=other"], "fullnameOverride=orders"),
        ] {
            let back = [&["upgrade", RELEASE, CHART, "-n", self.namespace], flags].concat();
            let refused = self.helm.expect_failure_with_post_renderer(&back)?;
            ensure!(refused.stderr.contains(advice), "{flags:?}: {}", refused.stderr);
        }
        objects::ensure_unchanged(&exported, &self.live_objects(&expected)?)?;

        self.helm.run_with_post_renderer(&self.helm_args("upgrade", &[]))?;
        ensure!(self.specs(&expected)? == before, "the way back has changed a workload");
        let live = self.live_objects(&expected)?;
        ensure!(!serde_json::to_string(&live)?.contains("rmq.dev/exported-values"), "the release still looks exported");
        objects::ensure_live_objects_match(&expected, &live)
    }

    /// Returns the UID, generation and `spec` of each live object.
    fn specs(&self, objects: &[Value]) -> Result<Vec<[Value; 3]>> {
        let mut specs = Vec::new();
        for object in self.live_objects(objects)? {
            // An annotation also raises the generation of a Deployment.
            let generation =
                if object["kind"] == "Deployment" { &Value::Null } else { &object["metadata"]["generation"] };
            specs.push([object["metadata"]["uid"].clone(), generation.clone(), object["spec"].clone()]);
        }
        Ok(specs)
    }

    /// Checks that the largest release without RMQ023 fits into its Secret, and that a slightly larger one does not.
    pub(super) fn check_release_size_warning(&self) -> Result<()> {
        let (mut silent, mut warned) = (0, MAX_PADDING_BYTES);
        while warned - silent > MAX_PADDING_BYTES / 64 {
            let middle = usize::midpoint(silent, warned);
            if self.export_padded_chart(middle)?.1 { warned = middle } else { silent = middle }
        }
        let (chart, is_warned) = self.export_padded_chart(warned + MARGIN_BYTES)?;
        let refused = self.helm.expect_failure(&["install", "large", &chart, "-n", self.namespace])?;
        ensure!(is_warned && refused.stderr.contains("1048576"), "the release is not too large: {}", refused.stderr);
        let (chart, _) = self.export_padded_chart(silent)?;
        self.helm.run(&["install", "large", &chart, "-n", self.namespace])?;
        self.helm.run(&["uninstall", "large", "-n", self.namespace]).map(drop)
    }

    /// Exports a chart with random text in a `ConfigMap`. Returns its directory, and whether `rmq` warned of its size.
    fn export_padded_chart(&self, bytes: usize) -> Result<(String, bool)> {
        let mut random = fastrand::Rng::with_seed(1);
        let padding: String = (0..bytes).map(|_| random.alphanumeric()).collect();
        let patch =
            json!({"target": {"kind": "ConfigMap", "name": "large-toolbox"}, "merge": {"data": {"a": padding}}});
        let [values, chart] = ["large.json", "large"].map(|name| self.testbed.scratch.path(name).display().to_string());
        std::fs::write(&values, json!({"patches": [patch]}).to_string())?;
        let args = ["large", "-n", self.namespace, "-f", &values, "-o", "chart", "--output-dir", &chart];
        let is_warned = manifest::render_findings(&self.testbed.tools, &args)?.contains("RMQ023");
        Ok((chart, is_warned))
    }
}
