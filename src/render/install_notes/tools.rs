//! The installation steps that are specific to each tool.

use super::{Phase, Step, after, step};
use crate::cluster::{Cluster, Release};
use crate::i18n::Localized;
use crate::render::shell_quote;

/// The file name of the post-renderer's chart, both in a release and in the web UI's download.
const CHART_FILE_NAME: &str = concat!("rocketmq-", env!("CARGO_PKG_VERSION"), ".tgz");

/// The directory in which `cargo xtask install` puts the Helm 4 plugin.
/// In Helm's default plugin directory, this plugin would break Helm 3's plugins.
const HELM4_PLUGINS_DIR: &str = "~/.local/share/rmq/helm4";

/// Returns the steps for the chart that the web UI exports. It needs neither `rmq` nor a plugin.
pub(super) fn exported_chart_steps(release: &Release) -> Vec<Step> {
    let description = Localized(
        "Install the chart with Helm 3 or 4, or upgrade the release while all its brokers are ready. The chart contains \
         these manifests, so download it again after every change. Keep your values for that",
        "用 Helm 3 或 4 安装 chart，或在所有 Broker 就绪时升级 release。chart 中是当前的清单，每次修改后须重新下载，因此请保存好 values",
    );
    let install = helm_upgrade_command(release, &format!("./{}-chart.tgz", release.name));
    vec![step(Phase::Apply, description, &[], install), helm_test_step(release)]
}

/// Returns the steps for kubectl. They use files downloaded from the web UI, because its users may not have `rmq`.
pub(super) fn kubectl_steps(cluster: &Cluster) -> Vec<Step> {
    let apply = |description, text: &str| step(Phase::Apply, description, &[], text);
    vec![
        apply(Localized("Preview the changes", "查看将有哪些改动"), "kubectl diff --server-side -f manifests.yaml"),
        apply(
            Localized(
                "Apply the manifests; update a running cluster only while all brokers are ready",
                "部署；更新运行中的集群时，须等所有 Broker 就绪",
            ),
            "kubectl apply --server-side -f manifests.yaml",
        ),
        apply(Localized("Wait for the brokers", "等待 Broker 就绪"), &after::rollout_status_commands(cluster)),
        after::smoke_test_step(cluster, "kubectl create -f smoke-test.yaml"),
    ]
}

/// Returns the steps for Helm 3, whose post-renderer is an executable.
pub(super) fn helm3_steps(release: &Release) -> Vec<Step> {
    let description = Localized(
        "Install the chart, or upgrade the release while all its brokers are ready. \
         `rmq` must be on the `PATH`, and every upgrade needs the post-renderer",
        "安装 chart，或在所有 Broker 就绪时升级 release。`rmq` 须在 `PATH` 中，每次升级都需要 post-renderer",
    );
    let install = post_renderer_command(release, "--post-renderer rmq --post-renderer-args post-render");
    vec![step(Phase::Apply, description, &[], install), helm_test_step(release)]
}

/// Returns the steps for Helm 4, whose post-renderer is an installed plugin.
pub(super) fn helm4_steps(release: &Release) -> Vec<Step> {
    let description = Localized(
        "Install the chart, or upgrade the release while all its brokers are ready. `cargo xtask install` installs \
         the post-renderer in this `HELM_PLUGINS` directory",
        "安装 chart，或在所有 Broker 就绪时升级 release。\
         `cargo xtask install` 把 post-renderer 安装在此 `HELM_PLUGINS` 目录中",
    );
    let upgrade = post_renderer_command(release, "--post-renderer rmq-post-renderer");
    let install = format!("HELM_PLUGINS={HELM4_PLUGINS_DIR} {upgrade}");
    vec![step(Phase::Apply, description, &[], install), helm_test_step(release)]
}

/// Returns the steps for Argo CD, which runs no post-renderer and so needs the rendered manifests.
pub(super) fn argocd_steps(release: &Release) -> Vec<Step> {
    let repository = Localized(
        "Add the values and manifests to your Git repository, and commit while all brokers are ready. Repeat whenever \
         the values change",
        "将 values 和清单放入代码仓库，并在所有 Broker 就绪时提交；每次修改 values 后重做",
    );
    let register = Localized(
        "Create the Argo CD Application: set your repository URL, save this as application.yaml, and apply it",
        "创建 Argo CD Application：填入仓库地址，存为 application.yaml 并部署",
    );
    let tracking = Localized(
        "Check how Argo CD tracks objects, because it can delete your PVCs if it uses labels. Go on only if this \
         prints `annotation` or `annotation+label`, or nothing with Argo CD 3. Otherwise, set that key to `annotation`",
        "检查 Argo CD 跟踪对象的方式：按标签跟踪时，它可能删除 PVC。只有输出为 `annotation` 或 `annotation+label`，\
         或在 Argo CD 3 上没有输出时才可继续；否则请把该键设为 `annotation`",
    );
    let tracking_command =
        r"kubectl -n argocd get configmap argocd-cm -o 'jsonpath={.data.application\.resourceTrackingMethod}'";
    let copy_commands = "mkdir -p manifests\ncp manifests.yaml manifests/\ngit add values.yaml manifests";
    vec![
        step(Phase::Before, tracking, &[], tracking_command),
        step(Phase::Apply, repository, &[], copy_commands),
        step(Phase::Apply, register, &[], argocd_application(release)),
    ]
}

fn argocd_application(release: &Release) -> String {
    format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata:\n  name: \"{name}\"\n  namespace: argocd\nspec:\n  \
         project: default\n  source:\n    repoURL: https://git.example/platform.git\n    targetRevision: HEAD\n    \
         path: manifests\n  destination:\n    server: https://kubernetes.default.svc\n    namespace: \"{namespace}\"\n  \
         syncPolicy:\n    syncOptions:\n    - CreateNamespace=true\n    - ServerSideApply=true\n",
        name = release.name,
        namespace = release.namespace
    )
}

/// Returns the command that installs or upgrades the chart at the path `chart`.
pub(crate) fn helm_upgrade_command(release: &Release, chart: &str) -> String {
    let (name, namespace) = (shell_quote(&release.name), shell_quote(&release.namespace));
    format!("helm upgrade --install {name} {} -n {namespace} --create-namespace", shell_quote(chart))
}

fn post_renderer_command(release: &Release, post_renderer: &str) -> String {
    format!("{} -f values.yaml {post_renderer}", helm_upgrade_command(release, &format!("./{CHART_FILE_NAME}")))
}

/// Returns the `helm test` step.
fn helm_test_step(release: &Release) -> Step {
    let text = format!("helm test {} -n {}", shell_quote(&release.name), shell_quote(&release.namespace));
    step(Phase::Try, after::SMOKE_TEST_TITLE, &[], text)
}
