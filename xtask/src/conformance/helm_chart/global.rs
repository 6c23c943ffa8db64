//! Crosses the conventional keys of `global` with the chart's own values, with and without `inheritGlobal`.

use anyhow::{Result, ensure};
use rmq::render::shell_quote;

use super::helm::{Fixture, Helm};

/// Each case has the value of `global`, the key of it that applies, and the values that it must equal.
const GLOBALS: [(&str, &str, &str); 5] = [
    (
        r#"{"imageRegistry":"a.example","cattle":{"systemDefaultRegistry":"b.example"}}"#,
        "imageRegistry",
        "image.registry=a.example",
    ),
    (
        r#"{"imageRegistry":"","cattle":{"systemDefaultRegistry":"b.example"}}"#,
        "cattle.systemDefaultRegistry",
        "image.registry=b.example",
    ),
    (r#"{"imagePullSecrets":["a",{"name":"b"}],"cattle":"other"}"#, "imagePullSecrets", "image.pullSecrets={a,b}"),
    (r#"{"storageClass":"a","defaultStorageClass":"b"}"#, "storageClass", "broker.persistence.storageClass=a"),
    (r#"{"storageClass":null,"defaultStorageClass":"-"}"#, "defaultStorageClass", "broker.persistence.storageClass=-"),
];

/// Values under which no key of `global` has an effect.
const OWN_VALUES: &str = "--set image.registry=own.example --set 'image.pullSecrets={own}' \
    --set broker.persistence.storageClass=own";

pub fn run(helm: &Helm, fixture: &Fixture) -> Result<()> {
    let chart = shell_quote(&fixture.chart.display().to_string());
    let template = |flags: &str| {
        let command = format!("helm template orders {chart} -n mq {} {flags}", helm.post_renderer_flags());
        helm.expect_success(&fixture.dir, &command)
    };
    let ((default, _), (own, _)) = (template("")?, template(OWN_VALUES)?);
    for (global, key, equivalent) in GLOBALS {
        let global = format!("--set-json 'global={global}'");
        let (manifest, warnings) = template(&global)?;
        ensure!(manifest == default, "{global} has changed the release");
        let is_named = warnings.contains(&format!("`global.{key}`")) && warnings.contains("inheritGlobal: true");
        ensure!(is_named && warnings.matches("RMQ017").count() == 1, "{global}: {warnings}");

        let (manifest, warnings) = template(&format!("{global} --set inheritGlobal=true"))?;
        ensure!(manifest == template(&format!("--set '{equivalent}'"))?.0, "{global} differs from {equivalent}");
        ensure!(manifest != default && !warnings.contains("RMQ017"), "{global}: {warnings}");

        for inherit in [false, true] {
            let (manifest, warnings) = template(&format!("{global} {OWN_VALUES} --set inheritGlobal={inherit}"))?;
            ensure!(manifest == own && !warnings.contains("RMQ017"), "{global} wins over own values: {warnings}");
        }
    }
    let (_, warnings) =
        template("--set global.storageClass=a --set broker.persistence.type=emptyDir,acceptKnownDataLoss=true")?;
    ensure!(!warnings.contains("global."), "a StorageClass has no effect without PVCs: {warnings}");
    Ok(())
}
