//! Manifest edits for the mutation tests. Each edit injects one mistake into every object that a faulty template would
//! affect.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::manifests::{
    broker_pod_spec, broker_services, find_object, remove_argument, remove_field, rewrite_config, value_at,
};

/// Adding this offset to a rendered node port gives a node port that is not in use.
const UNUSED_PORT_OFFSET: u64 = 100;

/// A broker's VIP port is `listenPort` minus this offset. In-cluster clients and replicas use the VIP port.
const VIP_PORT_OFFSET: u64 = 2;

/// Replaces the host names in `dLegerPeers` with names that do not resolve.
pub fn corrupt_peer_names(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "dLegerPeers", |_, line| Some(line.replace("-headless", "-peers")))
}

/// Adds each broker's index to the Raft ports in its `dLegerPeers`, so that the brokers' peer lists disagree.
pub fn shift_raft_ports(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "dLegerPeers", |index, line| Some(line.replace(":40911", &format!(":{}", 40911 + index))))
}

/// Removes `publishNotReadyAddresses` from the brokers' headless Service.
pub fn unpublish_unready_addresses(objects: &mut [Value]) -> Result<()> {
    remove_field(&mut find_object(objects, "Service", "broker-headless")?["spec"], "publishNotReadyAddresses")
}

/// Starts the brokers in order, each ready only once it has a Raft role. The first broker then never becomes ready.
pub fn use_ordered_ready_policy(objects: &mut [Value]) -> Result<()> {
    *value_at(find_object(objects, "StatefulSet", "broker")?, "/spec/podManagementPolicy")? = json!("OrderedReady");
    let has_role_check = "grep -qE 'ChangeRoleTo(Leader|Follower)' /home/rocketmq/logs/broker.log";
    *value_at(broker_pod_spec(objects)?, "/containers/0/readinessProbe")? =
        json!({"exec": {"command": ["sh", "-c", has_role_check]}, "periodSeconds": 10});
    Ok(())
}

/// Removes `brokerIP1`, so that each broker advertises its Pod IP.
pub fn advertise_pod_address(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "brokerIP1", |_, _| None)
}

/// Changes the node ports of the per-broker Services, so that they differ from the advertised ports.
pub fn shift_broker_node_ports(objects: &mut [Value]) -> Result<()> {
    let services = broker_services(objects);
    ensure!(!services.is_empty(), "no broker has a Service");
    for service in services {
        for port in value_at(service, "/spec/ports")?.as_array_mut().context("no ports")? {
            let node_port = port["nodePort"].as_u64().context("no node port")?;
            port["nodePort"] = json!(node_port + UNUSED_PORT_OFFSET);
        }
    }
    Ok(())
}

/// Removes the Pod name from the selector of each per-broker Service, so that it selects the whole group.
pub fn widen_service_selectors(objects: &mut [Value]) -> Result<()> {
    let services = broker_services(objects);
    ensure!(!services.is_empty(), "no broker has a Service");
    services.into_iter().try_for_each(|service| {
        remove_field(value_at(service, "/spec/selector")?, "statefulset.kubernetes.io/pod-name")
    })
}

/// Removes RocketMQ's VIP channel port (`listenPort` - 2) from each per-broker Service.
pub fn remove_vip_port(objects: &mut [Value]) -> Result<()> {
    let services = broker_services(objects);
    ensure!(!services.is_empty(), "no broker has a Service");
    for service in services {
        let ports = value_at(service, "/spec/ports")?.as_array_mut().context("no ports")?;
        // `listenPort` is the highest port of the Service.
        let listen_port = ports.iter().filter_map(|port| port["port"].as_u64()).max().context("no port")?;
        let original_count = ports.len();
        ports.retain(|port| port["port"] != listen_port - VIP_PORT_OFFSET);
        ensure!(ports.len() + 1 == original_count, "no port {} to take away", listen_port - VIP_PORT_OFFSET);
    }
    Ok(())
}

/// Starts the broker's JVM as a child of `sh`, which does not forward SIGTERM.
pub fn wrap_java_in_shell(objects: &mut [Value]) -> Result<()> {
    let container = value_at(broker_pod_spec(objects)?, "/containers/0")?;
    let mut args: Vec<String> = Vec::new();
    for field in ["command", "args"] {
        let items = container[field].as_array().into_iter().flatten();
        args.extend(items.filter_map(Value::as_str).map(|arg| format!("'{arg}'")));
    }
    ensure!(args.iter().any(|arg| arg == "'java'"), "the container does not run java");
    container["command"] = json!(["sh", "-c"]);
    // The trailing `true` keeps the shell from replacing itself with the JVM.
    container["args"] = json!([format!("{}; true", args.join(" "))]);
    Ok(())
}

/// Runs the brokers as user 1000 without `fsGroup`, so that Kubernetes does not make their volumes writable for them.
pub fn run_without_fs_group(objects: &mut [Value]) -> Result<()> {
    let context = value_at(broker_pod_spec(objects)?, "/securityContext")?;
    *value_at(context, "/runAsUser")? = json!(1000);
    *value_at(context, "/runAsGroup")? = json!(1000);
    remove_field(context, "fsGroup")?;
    remove_field(context, "fsGroupChangePolicy")
}

pub fn run_as_root(objects: &mut [Value]) -> Result<()> {
    *value_at(broker_pod_spec(objects)?, "/securityContext/runAsUser")? = json!(0);
    Ok(())
}

pub fn move_store_outside_pvc(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "storePathRootDir", |_, _| Some("storePathRootDir=/home/rocketmq/logs/store".to_owned()))
}

/// Removes all name servers but the first from the brokers' `namesrvAddr`.
pub fn keep_first_name_server(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "namesrvAddr", |_, line| line.split(';').next().map(str::to_owned))
}

/// Replaces the controllers' port in `controllerAddr` with the name servers' port.
pub fn set_wrong_controller_port(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "controllerAddr", |_, line| Some(line.replace(":9878", ":9876")))
}

/// Sets the replication address (`brokerIP2`) to a name that does not resolve.
pub fn corrupt_replication_address(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "brokerIP2", |_, line| Some(line.replace("-headless", "-copies")))
}

/// Points the replication address (`brokerIP2`) at the broker's Service, which does not expose the replication port.
pub fn replicate_through_service(objects: &mut [Value]) -> Result<()> {
    // The first label of the Pod's DNS name is also the name of its per-broker Service.
    rewrite_config(objects, "brokerIP2", |_, line| line.split('.').next().map(str::to_owned))
}

/// Makes the second broker advertise the first broker's address and port.
pub fn duplicate_broker_address(objects: &mut [Value]) -> Result<()> {
    for key in ["brokerIP1", "listenPort"] {
        let mut first_broker_line = String::new();
        rewrite_config(objects, key, |index, line| {
            if index == 0 {
                line.clone_into(&mut first_broker_line);
            }
            Some(if index == 1 { first_broker_line.clone() } else { line.to_owned() })
        })?;
    }
    Ok(())
}

/// Moves the broker's identity file (`storePathBrokerIdentity`) to the log directory, which is not on the PVC.
pub fn move_identity_outside_pvc(objects: &mut [Value]) -> Result<()> {
    let elsewhere = "storePathBrokerIdentity=/home/rocketmq/logs/brokerIdentity";
    // Append the new key after `storePathRootDir`, which every broker's config file has.
    rewrite_config(objects, "storePathRootDir", |_, line| Some(format!("{line}\n{elsewhere}")))
}

/// Replaces the controllers' PVC templates with `emptyDir` volumes of the same names.
pub fn make_controller_storage_ephemeral(objects: &mut [Value]) -> Result<()> {
    let spec = value_at(find_object(objects, "StatefulSet", "controller")?, "/spec")?;
    let pvc_templates = spec["volumeClaimTemplates"].take();
    let names = pvc_templates.as_array().into_iter().flatten().map(|template| &template["metadata"]["name"]);
    let empty_dirs: Vec<Value> = names.map(|name| json!({"name": name, "emptyDir": {}})).collect();
    ensure!(!empty_dirs.is_empty(), "the controllers have no claims");
    let pod_volumes = value_at(spec, "/template/spec/volumes")?.as_array_mut().context("no volumes")?;
    pod_volumes.extend(empty_dirs);
    remove_field(spec, "volumeClaimTemplates")
}

/// Removes `--copy-offsets` from the coordinator sidecar, which is the second container of a broker Pod.
pub fn disable_offset_replication(objects: &mut [Value]) -> Result<()> {
    remove_argument(value_at(broker_pod_spec(objects)?, "/containers/1")?, "--copy-offsets")
}

/// Misspells the key `maxHashSlotNum`, so that RocketMQ silently ignores it.
pub fn misspell_config_key(objects: &mut [Value]) -> Result<()> {
    rewrite_config(objects, "maxHashSlotNum", |_, line| Some(line.replace("maxHashSlotNum", "maxHashSlotsNum")))
}

/// Makes the proxy's node port differ from its listen port. The proxy advertises its listen port to remoting clients.
pub fn shift_proxy_node_port(objects: &mut [Value]) -> Result<()> {
    let ports =
        value_at(find_object(objects, "Service", "proxy")?, "/spec/ports")?.as_array_mut().context("no ports")?;
    let remoting = ports.iter_mut().find(|port| port["name"] == "remoting").context("no port for remoting")?;
    let node_port = remoting["nodePort"].as_u64().context("no node port")?;
    remoting["nodePort"] = json!(node_port + UNUSED_PORT_OFFSET);
    Ok(())
}

/// Removes the ingress rule for the replication port, 10912, from the brokers' `NetworkPolicy`.
pub fn block_replication_port(objects: &mut [Value]) -> Result<()> {
    let rules = value_at(find_object(objects, "NetworkPolicy", "broker")?, "/spec/ingress")?
        .as_array_mut()
        .context("no rules")?;
    rules.retain(|rule| rule["ports"][0]["port"] != 10912);
    Ok(())
}

/// Makes the proxies authenticate with the credentials in this Secret.
pub fn set_proxy_credentials(objects: &mut [Value], secret: &str) -> Result<()> {
    let volumes = value_at(find_object(objects, "Deployment", "proxy")?, "/spec/template/spec/volumes")?;
    let volume_list = volumes.as_array_mut().context("no volume with Secrets")?;
    let secrets =
        volume_list.iter_mut().find(|volume| volume["name"] == "secrets").context("no volume with Secrets")?;
    *value_at(secrets, "/projected/sources/0/secret/name")? = json!(secret);
    Ok(())
}

/// Leaves the name servers in RocketMQ's default TLS test mode, in which each generates a self-signed certificate.
pub fn enable_tls_test_mode(objects: &mut [Value]) -> Result<()> {
    let pod = value_at(find_object(objects, "StatefulSet", "namesrv")?, "/spec/template/spec")?;
    let args = value_at(pod, "/containers/0/args")?.as_array_mut().context("no arguments")?;
    args.retain(|arg| arg != "-Dtls.test.mode.enable=false");
    Ok(())
}
