//! Every new public path. A module is pinned by the paths of its items.

// `released!` cannot name the crate root.
#[expect(unused_imports, reason = "it only has to compile")]
use rmq::{
    Access, Address, Answer, BrokerGroupStatus, ChangeNote, Check, CheckState, Cluster, Connectivity, Diagnostic,
    Diagnostics, Effect, FailedRequests, Failure, Gap, Health, Input, Language, MergeAction, Outcome, Plan,
    PlanAssessment, Position, PostRenderConfig, Reach, Rendered, Report, RequestedRelease, SourceId, Sources, Status,
    Strategy, SurvivalAssessment, Verdict, addresses,
};

released! {
    analysis::discovery {
        Config ConfigMap ConfigText Container DATA_LOSS_PREFIX DiscoveredComponent DisruptionBudget Environment Evidence
        EvidenceKind Expression FileId Finder Image Ingress Inventory Labels LargeGroup LaunchMethod ListenPorts
        Listener MAX_PODS Membership NodeConstraint ObjectPath OperatorManaged POD_NAME Program Scripts SelectedPods
        Selector Service ServicePort ShellLine SplitGroup StartCommand TargetPort Unclassified Variable Variables
        Workload has_shutdown_hook includes is_shell java_size launch_strings pre_stop_command refers_to
        required_anti_affinity split_unquoted
    }
    analysis::discovery::evidence { Evidence EvidenceKind Verdict Weight weigh }
    analysis::discovery::shell { Command Script Terminator read }
    analysis::discovery::volume {
        ConfigMapSource FileSource Mount POD_NAME_PLACEHOLDER Volume VolumeSource absolute directory_after file_at
        is_literal_path mount_of mounts
    }
    analysis::lint {
        CODES LintResult MODEL_RULES ModelCheck ModelRule SkippedFile apply_ignores check_acl_file check_cluster
        check_manifests check_missing_api_version check_model decode_file duplicate_workload_finding is_acl_file
        is_patch is_relevant root_causes standalone_config_role
    }
    analysis::plan { Assessment ChangeNote Effect Plan Severity Side assess plan }
    analysis::status { BrokerGroupStatus CODES Check CheckState FailedRequests Gap Health MAX_SNAPSHOT_BYTES Status }
    analysis::survival { Assessment CutOff Failure GroupOutcome Messages Outcome Reason Sending Setup survive }
    cli { NoFileAccess declare_no_file_access }
    clients::addresses { ExternalPort }
    clients::code { program }
    clients::connectivity { Answer Connectivity }
    clients::coredns { PORT Record Snippet Strategy records records_with_addresses snippet snippet_with_comments }
    clients::coredns::corefile { Corefile Directive Import ImportPlace Key ParseError ServerBlock Token Zone }
    clients::coredns::distribution { ALL Distribution DnsConfig }
    clients::coredns::merge { CorefileInput MergeAction SourceMap find_corefile merge }
    clients::coredns::plugins { OPTIONS PLUGINS VERSION is_plugin option plugin }
    clients::coredns::remarks { POST_CHANGE_NOTES check_names node_local with_node_local }
    clients::hosts { remove upsert }
    clients::managed_block { ManagedBlock Markers line_end lines }
    cluster { ExternalAddress }
    cluster::image_reference { strip_registry }
    cluster::model { ModelSource PodGroup WorkloadFinding WriteQuorum }
    cluster::naming { MERGED_CONFIG_DIR external_name node_directory }
    cluster::node_ports { in_use needs_other_range }
    cluster::reach { ExternalEndpoint }
    cluster::recognise {
        DATA_LOSS_PREFIX DiscoveredComponent DisruptionBudget EvidenceKind Inventory LaunchMethod ListenPorts MAX_PODS
        NodeConstraint ObjectPath OperatorManaged SelectedPods ShellLine SplitGroup StartCommand Unclassified
        has_shutdown_hook launch_strings pre_stop_command required_anti_affinity split_unquoted
    }
    cluster::recognise::evidence { EvidenceKind }
    cluster::recognise::shell { Terminator }
    cluster::recognise::volume { FileSource POD_NAME_PLACEHOLDER directory_after is_literal_path }
    cluster::survival { Assessment Failure GroupOutcome Setup }
    coredns { records_with_addresses snippet_with_comments }
    coredns::corefile { ParseError }
    coredns::distribution { DnsConfig }
    coredns::merge { CorefileInput MergeAction SourceMap find_corefile }
    coredns::remarks { POST_CHANGE_NOTES check_names }
    diagnostic { Message MessageArg }
    diagnostic::chinese { code_description translate translate_diagnostics translate_formatted }
    diagnostic::code { FILE_NOT_CHECKED INVALID_SNAPSHOT PASTED_TEXT }
    diagnostic::message { ArgWrapper DisplayToArg Message MessageArg MessageToArg }
    diagnostic::redact { MASK TextKind find_secrets hide hide_in_quotes is_secret_name is_secret_reference_key }
    diagnostic::sentence { ArgWrapper DisplayToArg Message MessageArg MessageToArg }
    diagnostic::source { LineIndex Location Position Source SourceId Sources Span sorted_indexes }
    documents {
        EditedDocument add_pasted can_pass_through disabled_template_comment is_byte_placeholder is_crd
        is_internal_annotation is_local_config is_unrelated may_contain_config_file
    }
    editor { explicit_values locate }
    foreign {
        DATA_LOSS_PREFIX DiscoveredComponent DisruptionBudget EvidenceKind Inventory LaunchMethod ListenPorts MAX_PODS
        NodeConstraint ObjectPath OperatorManaged SelectedPods ShellLine SplitGroup StartCommand Unclassified
        has_shutdown_hook launch_strings pre_stop_command required_anti_affinity split_unquoted
    }
    foreign::evidence { EvidenceKind }
    foreign::shell { Terminator }
    foreign::volume { FileSource POD_NAME_PLACEHOLDER directory_after is_literal_path }
    i18n { Language Localized }
    i18n::chinese { code_description translate translate_diagnostics translate_formatted }
    install { ApplyCommands InstallMethod NodeCommands install_methods }
    k8s { PortRange Quantity }
    k8s::digest { hex }
    k8s::documents {
        CannotWrite Document EditedDocument Encoding File Identity Object Origin ResourceList add_pasted
        can_pass_through decode decode_any disabled_template_comment file is_byte_placeholder is_crd is_empty
        is_internal_annotation is_local_config is_unrelated is_without_objects may_contain_config_file objects
        resource_list resource_list_of rewrite searchable split utf8 with_results
    }
    k8s::patch { Patch Target read }
    k8s::schema { Fragment check check_fragment knows }
    lint {
        LintResult MODEL_RULES ModelCheck ModelRule SkippedFile apply_ignores check_acl_file check_cluster
        check_manifests check_missing_api_version check_model decode_file duplicate_workload_finding is_acl_file
        is_relevant root_causes standalone_config_role
    }
    machine::atomic_write { TEMP_SUFFIX is_temp_file parent_dir replace }
    machine::place { TEMP_SUFFIX is_temp_file parent_dir }
    map { Diagram SvgOptions }
    marked { ManagedBlock }
    output::addresses { firewalld_in table_in }
    output::assessment { json markdown text }
    output::diagram { Diagram SvgOptions Width svg }
    output::json { FileLocation }
    output::manifest { TEMPLATE_SOURCE_PREFIX }
    output::reach { answer_json answer_text }
    output::report { Section Translator outline }
    output::status { coverage json overview text }
    output::survival { report report_json }
    passes { AddedObject ObjectPlan PlannedChange Skipped Trigger enabled }
    pipeline {
        ChangedObject LintReport add_chart_origins assess assessments cluster_without_notes connectivity setup status
        try_pass_through
    }
    pipeline::import { Imported import }
    plan { Assessment ChangeNote assess }
    post_render {
        ALL AddedObject Checksums Config Context Effect ObjectPlan PLACEMENT Pass PlannedChange Skipped Steps Trigger
        enabled may_change plan
    }
    post_render::config { API_VERSION Config FIELDS Images KIND load read }
    reasons { Anchor Annotation annotate }
    render { SOURCE_PREFIX TEMPLATE_SOURCE_PREFIX shell_quote }
    render::install_notes { ApplyCommands InstallMethod NodeCommands Phase Step install_methods next_steps }
    render::rationale { Anchor Annotation Reason all annotate }
    secret { TextKind find_secrets is_secret_name is_secret_reference_key }
    settings { iter_fields nested_fields_at }
    settings::format { FormatError USER_LABEL_KEY }
    source { LineIndex sorted_indexes }
    sys::atomic_write { TEMP_SUFFIX is_temp_file parent_dir replace }
    sys::closed { Stream is_closed }
    values { StringMap Traffic is_derived_key }
    values::editor { Completion Completions FieldInfo Hover complete defaults edit explicit_values fields hover locate }
    values::schema {
        Field Fields Fragment Kind default find find_path iter_fields nested_fields_at read schema without_secrets
    }
    values::schema::format {
        ABSOLUTE_PATH ADDRESS ANNOTATION_KEY BROKER_NAME CIDR CLUSTER_DOMAIN CONFIG_KEY CONFIG_VALUE CONSUMER_GROUP
        DOMAIN DURATION Format FormatError GROUP_INDEX IMAGE INTERVAL JVM_OPTION KIND LABEL_KEY LABEL_VALUE NAME
        PATCH_OPERATION PEER POINTER PORT_RANGE QUANTITY REGISTRY REPOSITORY RESOURCE RESOURCE_NAME Reference
        SECRET_NAME SIZE TAG TEXT TIMEZONE TOPIC USER_LABEL_KEY USER_NAME VERSION seconds
    }
    values::schema::set { file_paths }
    yaml { parse_bool parse_int }
    yaml::edit { apply_changes diff }
}
