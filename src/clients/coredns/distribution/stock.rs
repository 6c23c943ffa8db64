//! Distributions whose Corefile is edited directly, and their default Corefiles.

use super::object::{config_map, to_yaml_document};
use super::{COREDNS_HEADING, Context, Distribution, DnsConfig, NodeLocalDnsMode};
use crate::clients::coredns::merge::{MergeAction, SourceMap, merge};
use crate::clients::coredns::{Strategy, format_as_comments};
use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::Sources;
use crate::i18n::Localized;
use crate::yaml::{Node, Value, mapping, write};

/// kubeadm, whose Corefile imports nothing.
pub(super) const KUBEADM: Distribution = Distribution {
    word: "kubeadm",
    title: "kubeadm",
    default_strategy: Strategy::Hosts,
    unsupported_strategies: &[],
    node_local: NodeLocalDnsMode::Bypasses,
    generate: |context| generate(context, KUBEADM_COREFILE),
};

/// sealos, which uses kubeadm.
pub(super) const SEALOS: Distribution = Distribution { word: "sealos", title: "sealos", ..KUBEADM };

/// Tencent Kubernetes Engine.
pub(super) const TKE: Distribution = Distribution {
    word: "tke",
    title: "TKE",
    default_strategy: Strategy::Hosts,
    unsupported_strategies: &[],
    node_local: NodeLocalDnsMode::ForwardsToCoreDns(Localized(
        "according to the TKE documentation, only CoreDNS needs to be configured",
        "按 TKE 的文档，它是 CoreDNS 之前的缓存，只需配置 CoreDNS",
    )),
    generate: |context| generate(context, TKE_COREFILE),
};

/// Amazon EKS. The configuration of the `coredns` add-on contains the whole Corefile as one string.
pub(super) const EKS: Distribution = Distribution {
    word: "eks",
    title: "EKS",
    default_strategy: Strategy::Hosts,
    unsupported_strategies: &[],
    node_local: NodeLocalDnsMode::Bypasses,
    generate: generate_eks_add_on,
};

/// The default Corefile of kubeadm 1.33.
const KUBEADM_COREFILE: &str = include_str!("../../../../templates/coredns/kubeadm.corefile");

/// The default Corefile according to TKE's documentation.
const TKE_COREFILE: &str = include_str!("../../../../templates/coredns/tke.corefile");

/// The default Corefile of the EKS add-on.
const EKS_COREFILE: &str = include_str!("../../../../templates/coredns/eks.corefile");

/// The placeholder for the cluster domain in the default Corefiles, such as `KUBEADM_COREFILE`.
const DOMAIN_PLACEHOLDER: &str = "CLUSTER_DOMAIN";

/// Returns a default Corefile with the cluster's advertised DNS names added, as `rmq coredns merge` would add them.
fn merged_corefile(context: &Context<'_>, default_corefile: &str) -> Result<String, Diagnostics> {
    let default_corefile = default_corefile.replace(DOMAIN_PLACEHOLDER, &context.access.cluster_domain);
    let source_map = SourceMap::from_plain_text(Sources::new().add(context.name, default_corefile.as_str()));
    let merged = merge(context.access, &default_corefile, &source_map, MergeAction::Put(context.strategy), None);
    merged.value.ok_or(merged.diagnostics)
}

const EDIT_NOTE: Localized = Localized(
    "The Corefile is a key in ConfigMap kube-system/coredns. To add the names to the existing Corefile, run:",
    "它的 Corefile 是 ConfigMap kube-system/coredns 的一个键，因此要修改现有的内容：",
);
const REPLACE_NOTE: Localized = Localized(
    "Or apply the manifest below: the default {} Corefile with the names added. It replaces the existing \
     Corefile,\nincluding all other changes to it:\n  kubectl apply --server-side --force-conflicts \
     --field-manager=rmq -f -",
    "下面是 {} 安装的 Corefile，其中已加入这些名称。部署它会替换现有的 Corefile，包括其他人写入的内容：\n  \
     kubectl apply --server-side --force-conflicts --field-manager=rmq -f -",
);

/// Returns the commands that edit the live Corefile, and the default Corefile with the advertised DNS names added.
fn generate(context: &Context<'_>, default_corefile: &str) -> Result<DnsConfig, Diagnostics> {
    let mut comments = vec![context.heading(COREDNS_HEADING), context.localized_comment(EDIT_NOTE, &[])];
    comments.extend(edit_commands(context, "coredns", ""));
    comments.push(context.localized_comment(REPLACE_NOTE, &[context.name]));
    comments.extend(context.node_local_instructions()?);
    let object = config_map("coredns", "Corefile", merged_corefile(context, default_corefile)?.into());
    Ok(DnsConfig::with_comments(&comments, &to_yaml_document(object)))
}

/// Returns the two lines of a shell pipeline that edits the Corefile in the ConfigMap named `config_map`.
///
/// A non-empty `extra_flag` is passed to `rmq coredns merge` instead of `--strategy`. It must start with a space.
pub(super) fn edit_commands(context: &Context<'_>, config_map: &str, extra_flag: &str) -> [String; 2] {
    // `--strategy hosts` is the default, so it is omitted.
    let strategy = if extra_flag.is_empty() && matches!(context.strategy, Strategy::Zone | Strategy::Rewrite) {
        format!(" --strategy {}", context.strategy.as_str())
    } else {
        extra_flag.to_owned()
    };
    [
        format!("  kubectl -n kube-system get configmap {config_map} -o yaml |"),
        format!("    rmq coredns merge {}{strategy} - | kubectl replace -f -", context.release_arguments()),
    ]
}

const ADD_ON_NOTE: Localized = Localized(
    "Apply (CLUSTER is the name of the EKS cluster):\n  aws eks update-addon --cluster-name CLUSTER --addon-name \
     coredns --configuration-values file://FILE\nThis replaces the existing configuration, which aws eks \
     describe-addon shows as configurationValues.\nIf you do not use the add-on, or want to keep ConfigMap edits \
     (--resolve-conflicts PRESERVE), run:",
    "部署（CLUSTER 是 EKS 集群的名称）：\n  \
     aws eks update-addon --cluster-name CLUSTER --addon-name coredns --configuration-values file://FILE\n\
     它会替换现有的配置；aws eks describe-addon 在 configurationValues 中显示现有的配置。\n\
     没有使用该插件，或要保留对 ConfigMap 的修改（--resolve-conflicts PRESERVE）时：",
);

/// Returns the JSON configuration of the EKS add-on. JSON has no comments, so the instructions are returned separately.
fn generate_eks_add_on(context: &Context<'_>) -> Result<DnsConfig, Diagnostics> {
    let corefile = merged_corefile(context, EKS_COREFILE)?;
    let target = Localized("the {} coredns add-on", "{} 插件（add-on）coredns");
    let mut comments = vec![context.heading(target), context.localized_comment(ADD_ON_NOTE, &[])];
    comments.extend(edit_commands(context, "coredns", ""));
    comments.extend(context.node_local_instructions()?);
    let configuration = Node::generated(mapping([("corefile", Value::from(corefile))]));
    Ok(DnsConfig { text: write::flow(&configuration) + "\n", beside: format_as_comments(&comments) })
}
