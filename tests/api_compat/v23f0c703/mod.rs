//! The public API of commit 23f0c703: the path of every type, function and constant, and programs that use them.
//!
//! The list of paths is frozen: never edit it.

mod programs;

released! {
    cli { Caller Sealed main run seal }
    clients::addresses { Address AtNode addresses }
    clients::code { ALL File Language files language topic_command }
    clients::hosts { Form Os lines put take_out }
    cluster {
        Advertised BrokerGroup Brokers Cluster ClusterNode ConfigEntry Console Controllers DEFAULT_NODE_PORT_RANGE
        Entrance Exporter External Fact Image Jvm KnownKeys Login Logs Member Memory Metrics Monitoring NameServers
        Process Proxies Release Replication RequestedRelease Resources Role SmokeTest Topics certificate_command
        password_command resolve secret_command
    }
    cluster::checks { ALL Check Rule is_derived judge needs_other_range node_ports run }
    cluster::image_reference { Reference behind mirrored }
    cluster::model { Acknowledged Brokers Console Container Controllers Group Known Member Model Proxies Road Team }
    cluster::naming {
        CONFIG_DIR CONTENT_HASH_LENGTH JOINED_CONFIG_DIR LABEL_LIMIT STATEFUL_SET_NAME_LIMIT broker_group certificate
        claim config console controllers dashboard exporter headless local_volume metrics monitoring name_servers
        node_folder outside pod pod_fqdn proxies service_fqdn smoke_test toolbox topics
    }
    cluster::reach { Access Connection Endpoint Name Outside Position Reach Resolver Tls Verdict }
    cluster::recognise {
        Budget Call Config ConfigMap ConfigText Container Counted Evidence Expression FileId Finder Found Image Ingress
        Labels Line Listener Listens Nodes POD_NAME Part Place Program Selector Service ServicePort Sign Spread Start
        TargetPort Unsure Variables Workload includes required texts unquoted
    }
    cluster::recognise::evidence { Evidence Sign Verdict Weight weigh }
    cluster::recognise::shell { Command End Script read }
    cluster::recognise::volume { ConfigMapSource Mount Mounted POD Volume VolumeSource file_at mount_of mounts }
    cluster::survival { CutOff Fate Loss Messages Outcome Reason Sending survive }
    coredns { PORT Record Snippet Strategy addressed printed records snippet }
    coredns::corefile { Corefile Directive Fault Import ImportPlace Key ServerBlock Token Zone }
    coredns::distribution { ALL Distribution Printed }
    coredns::merge { Job Live Places live merge }
    coredns::plugins { OPTIONS PLUGINS VERSION is_plugin option plugin }
    coredns::remarks { AFTERWARDS node_local remarks with_node_local }
    diagnostic { Code Diagnostic Diagnostics Edit Label Report Severity nearest }
    diagnostic::chinese { findings meaning sentence }
    diagnostic::code {
        BROKEN_MARKERS CONFIG_TOO_LARGE CONTRADICTION COREFILE_BEHAVIOUR COREFILE_SYNTAX COREFILE_UNSEEN Code
        DUPLICATE_KEY EMPTY_STREAM FOREIGN_DOMAIN HOSTS_UNFIT IGNORED_KEY INPUT_CODES INPUT_TOO_LARGE INVALID_NAME
        INVALID_SET INVALID_VALUE INVALID_YAML MANIFEST_CODES NAME_TAKEN NODE_FOR_EACH_MEMBER NODE_LOCAL_BYPASS
        NODE_WITHOUT_ADDRESS NOTHING_SELECTED NOTHING_TO_RESOLVE NOT_A_MAPPING NOT_EDITABLE NOT_READ_BACK NOT_THERE
        NOT_UTF8 NO_COREFILE OUTCOME_UNKNOWN OUT_OF_RANGE OUT_OF_REACH PATCHED_FACT PATCH_NOT_APPLICABLE
        PATCH_WITHOUT_TARGET RESTARTED_AT_ONCE SERVER_BLOCK_UNCLEAR SERVICES_SHADOWED SEVERAL_DOCUMENTS SINGLE_LABEL
        STALE_FILE STRATEGY_NOT_SUPPORTED STRATEGY_UNFIT TEMPLATE_FAILURE TOO_MANY_FINDINGS UNCHECKED_OBJECT
        UNKNOWN_FIELD UNKNOWN_KEY UNKNOWN_VERSION UNREADABLE_FILE VERSION_BETWEEN_TABLES WRONG_FIELD_TYPE WRONG_KIND
        WRONG_TYPE
    }
    digest { hex }
    documents {
        CannotWrite Document File Identity Object Origin ResourceList Written file has_settings is_bookkeeping
        is_definition is_empty is_foreign is_local is_passable is_without_objects objects resource_list resource_list_of
        rewrite split utf8 with_results
    }
    editor { Completion Completions FieldInfo Hover complete defaults edit fields given hover place }
    install { Phase Step Typed Way next_steps ways }
    machine::closed { Stream is_closed }
    machine::place { ENDING folder_of is_part replace }
    map { Look Picture Width svg }
    marked { Found Markers line_end lines }
    output { MessageFormat }
    output::addresses { csv firewalld json table }
    output::concise { lines }
    output::diff { unified }
    output::files { ManifestFile files }
    output::images { CopyTool pin_hint script table }
    output::json { FilePlace Finding Note document findings lines }
    output::manifest { MARK document json names pieces yaml }
    output::reach { json text }
    output::report { Translate json text }
    output::results { resource_list }
    output::survival { json text }
    output::text { Colour Context blocks }
    passes {
        ALL Added Checksums Config Context Effect Extent Left PLACEMENT Pass Plan Planned Steps may_change plan wanted
    }
    passes::config { API_VERSION Config FIELDS Images KIND load read }
    patches { Patch Target read }
    pipeline {
        Changed Expansion ImageUse Linted Manifests MergedCorefile PostRendered SENTINEL access cluster
        cluster_documents coredns images known lint merge_corefile pass_by post_render post_render_config
        post_render_in_full render survival
    }
    reasons { At Found Reason all of }
    render { Component MARK Rendered SOURCE UID deadline render shell_word }
    rocketmq { Version }
    rocketmq::keys {
        Absence Choices ConfigClass ConfigFile DefaultValue Key KeyType Table TableMatch ValueProblem VersionRange
        check_value for_version versions_with
    }
    rocketmq::ports {
        BROKER CONTROLLER DLEDGER METRICS NAME_SERVER PROXY_GRPC PROXY_REMOTING REPLICATION replication vip
    }
    rocketmq::properties { Entry escape_key escape_value read write }
    rocketmq::version { Dashboard Version }
    secret { MASK Text hide hide_in_quotes is_group is_name places }
    settings {
        Field Fields Fragment Kind Language Later PortRange Quantity Said default each fields_below find find_path read
        schema without_secrets
    }
    settings::format {
        ABSOLUTE_PATH ADDRESS ANNOTATION_KEY BROKER_NAME CIDR CLUSTER_DOMAIN CONFIG_KEY CONFIG_VALUE CONSUMER_GROUP
        DOMAIN DURATION Format GROUP_INDEX IMAGE INTERVAL JVM_OPTION KIND LABEL_KEY LABEL_VALUE NAME OWN_LABEL_KEY
        PATCH_OPERATION PEER POINTER PORT_RANGE QUANTITY REGISTRY REPOSITORY RESOURCE RESOURCE_NAME Reference Refusal
        SECRET_NAME SIZE TAG TEXT TIMEZONE TOPIC USER_NAME VERSION seconds
    }
    settings::set { file_paths }
    source { Lines Location Position Source SourceId Sources Span in_order }
    typed { Fragment check check_fragment knows }
    values {
        API_VERSION AccessRule Acknowledge Acl Advertise Alerts AntiAffinity Broker BrokerJvm COMMON ClusterNode Console
        ConsoleAuth ConsumerGroup Controller Dashboard Dns DnsStrategy Encryption Exporter Exposure External
        GroupOverride Image Ingress Input IssuerKind Jvm KIND LoadBalancer Loaded Located Logs MessageType Metrics Mode
        Namesrv NetworkPolicy OnConfigChange Pairs Permission Persistence PersistenceType Placement PodMonitor Probes
        PullPolicy ROOT Resources Rollout ServiceType SmokeTest Starter Storage Tls Toolbox Topic TopicsJob
        TrafficPolicy User Values Workload default_at defaults_of_mode load mode_of schema secret_locations show starter
    }
    yaml {
        Chunk Duplicates Entry FieldPath Mapping Node SplitError Step Value is_break list mapping parse skim split
        split_diagnostic
    }
    yaml::colon { advice }
    yaml::edit { CannotEdit Change Edit apply between edited plan plan_all }
    yaml::write { block document flow literal push_block push_block_entry quoted scalar with_line_ends_of }
}
