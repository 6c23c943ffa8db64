//! A RocketMQ cluster that is rendered by `rmq` and applied to the test API server.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::kubelet::pods::PodHandle;
use crate::kubelet::volumes::node_disk_path;
use crate::manifest;
use crate::process::wait_for;
use crate::rocketmq::cluster::Cluster;
use crate::rocketmq::topics::{MetadataEntry, create_and_await_sync};
use crate::testbed::Testbed;

/// The port of every name server.
pub const NAME_SERVER_PORT: u16 = 9876;

const CREATION_TIMEOUT: Duration = Duration::from_mins(1);

/// A rendered RocketMQ cluster in its own namespace.
#[derive(Clone, Debug)]
pub struct Release {
    pub testbed: Arc<Testbed>,
    pub namespace: String,
    /// The release name, which is the prefix of all object names.
    pub name: &'static str,
    /// The rendered manifests.
    pub objects: Vec<Value>,
    /// The time at which the manifests were applied. Until they are, it is the creation time of this `Release`.
    pub applied: Instant,
    /// The arguments of `rmq render`. Empty if the objects were rendered elsewhere.
    arguments: Vec<String>,
}

impl Release {
    /// The default release name. Releases in the tests share this name and use different namespaces.
    pub const DEFAULT_NAME: &'static str = "rocketmq";

    /// Renders a test-sized cluster and applies it to a new namespace.
    pub fn install(testbed: &Arc<Testbed>, namespace: &str, arguments: &[&str]) -> Result<Self> {
        Self::install_modified(testbed, namespace, arguments, |_| Ok(()))
    }

    /// Renders a test-sized cluster, lets `edit` modify its objects, and applies them to a new namespace.
    pub fn install_modified(
        testbed: &Arc<Testbed>,
        namespace: &str,
        arguments: &[&str],
        edit: impl FnOnce(&mut Vec<Value>) -> Result<()>,
    ) -> Result<Self> {
        let mut release = Self::prepare(testbed, namespace, arguments, edit)?;
        release.apply(&release.objects)?;
        release.applied = Instant::now();
        Ok(release)
    }

    /// Renders a test-sized cluster and creates its namespace and volume directories. Does not apply the manifests.
    /// `arguments` go to `rmq render`, and `edit` can modify the rendered objects.
    pub fn prepare(
        testbed: &Arc<Testbed>,
        namespace: &str,
        arguments: &[&str],
        edit: impl FnOnce(&mut Vec<Value>) -> Result<()>,
    ) -> Result<Self> {
        let small_values = manifest::small_values_path(&testbed.tools).display().to_string();
        let mut arguments: Vec<String> = arguments.iter().map(|argument| (*argument).to_owned()).collect();
        arguments.extend(["-f".to_owned(), small_values]);
        let mut release = Self {
            testbed: Arc::clone(testbed),
            namespace: namespace.to_owned(),
            name: Self::DEFAULT_NAME,
            objects: Vec::new(),
            applied: Instant::now(),
            arguments,
        };
        release.objects = release.render(&[])?;
        edit(&mut release.objects)?;
        testbed.create_namespace_for(&release.objects, namespace)?;
        release.create_volume_directories()?;
        Ok(release)
    }

    /// Creates a `Release` with the default name from already rendered objects. Does not apply them.
    pub fn from_objects(testbed: &Arc<Testbed>, namespace: &str, objects: Vec<Value>) -> Self {
        Self::from_named_objects(testbed, namespace, Self::DEFAULT_NAME, objects)
    }

    /// Creates the `Release` called `name` from already rendered objects. Does not apply them.
    pub fn from_named_objects(
        testbed: &Arc<Testbed>,
        namespace: &str,
        name: &'static str,
        objects: Vec<Value>,
    ) -> Self {
        let (testbed, namespace) = (Arc::clone(testbed), namespace.to_owned());
        Self { testbed, namespace, name, objects, applied: Instant::now(), arguments: Vec::new() }
    }

    /// Returns the arguments that were passed to `rmq render`.
    pub fn render_arguments(&self) -> &[String] {
        &self.arguments
    }

    /// Renders the same values with additional arguments.
    pub fn render(&self, extra_args: &[&str]) -> Result<Vec<Value>> {
        let arguments: Vec<&str> =
            self.arguments.iter().map(String::as_str).chain(extra_args.iter().copied()).collect();
        manifest::render(&self.testbed.tools, self.name, &self.namespace, &arguments)
    }

    /// Renders with additional arguments, applies the result, and returns the updated release.
    pub fn upgrade(&self, extra_args: &[&str]) -> Result<Self> {
        let objects = self.render(extra_args)?;
        let mut arguments = self.arguments.clone();
        arguments.extend(extra_args.iter().map(|argument| (*argument).to_owned()));
        let testbed = Arc::clone(&self.testbed);
        let namespace = self.namespace.clone();
        let upgraded = Self { testbed, namespace, name: self.name, objects, applied: Instant::now(), arguments };
        upgraded.create_volume_directories()?;
        upgraded.apply(&upgraded.objects)?;
        Ok(upgraded)
    }

    /// Applies objects server-side. Fails if the API server returns a warning.
    pub fn apply(&self, objects: &[Value]) -> Result<()> {
        let client = self.testbed.client();
        for object in objects {
            client.apply(object)?;
        }
        let warnings = client.take_warnings();
        ensure!(warnings.is_empty(), "the API server warns: {}", warnings.join("; "));
        Ok(())
    }

    /// Creates the directories of local `PersistentVolumes`. `rmq render` tells users to do this by hand.
    pub fn create_volume_directories(&self) -> Result<()> {
        self.volume_directories()?.into_iter().try_for_each(|(_, directory)| Ok(std::fs::create_dir_all(directory)?))
    }

    /// Returns the name and the directory of each local `PersistentVolume`.
    pub fn volume_directories(&self) -> Result<Vec<(&str, std::path::PathBuf)>> {
        let mut directories = Vec::new();
        for volume in self.objects.iter().filter(|object| object["kind"] == "PersistentVolume") {
            let text = |pointer| volume.pointer(pointer).and_then(Value::as_str).context("a volume that is not local");
            let node = text("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")?;
            let directory = node_disk_path(&self.testbed.scratch, node, text("/spec/local/path")?);
            directories.push((text("/metadata/name")?, directory));
        }
        Ok(directories)
    }

    /// Returns the RocketMQ version of the brokers. Third-party charts without the version label run 4.9.7.
    pub fn version(&self) -> &str {
        let labels = self.objects.iter().map(|object| &object["metadata"]["labels"]);
        let mut rocketmq_labels = labels.filter(|labels| labels["app.kubernetes.io/name"] == "rocketmq");
        rocketmq_labels.find_map(|labels| labels["app.kubernetes.io/version"].as_str()).unwrap_or("4.9.7")
    }

    /// Returns true if the brokers elect their master, which they do in controller mode and with DLedger.
    pub fn has_elections(&self) -> bool {
        self.has_setting("enableControllerMode=true") || self.has_setting("enableDLegerCommitLog=true")
    }

    fn has_setting(&self, setting: &str) -> bool {
        let files = self.objects.iter().filter_map(|object| object["data"].as_object()).flat_map(|data| data.values());
        files.filter_map(Value::as_str).flat_map(str::lines).any(|line| line == setting)
    }

    /// Creates the missing consumer groups as the administrator, unless the brokers create them on first use.
    pub fn create_consumer_groups(&self, names: &[String]) -> Result<()> {
        if !self.has_setting("autoCreateSubscriptionGroup=false") {
            return Ok(());
        }
        self.create_missing(&names.iter().map(|name| MetadataEntry::consumer_group(name)).collect::<Vec<_>>())
    }

    /// Creates the entries that a broker group lacks. Waits for the replicas only if they can become master.
    pub fn create_missing(&self, entries: &[MetadataEntry]) -> Result<()> {
        let broker_groups = self.objects.iter().filter(|object| manifest::is_broker_group(object));
        broker_groups.filter_map(|object| object["metadata"]["name"].as_str()).try_for_each(|group| {
            self.with_admin_client(|cluster| {
                let master = cluster.wait_for_master(group, None, CREATION_TIMEOUT)?;
                let mut missing = entries.to_vec();
                // On a busy machine, a request can time out.
                missing.retain(|entry| !entry.exists_on(cluster, &master).unwrap_or(false));
                if self.has_elections() {
                    return create_and_await_sync(cluster, group, &missing, CREATION_TIMEOUT);
                }
                let create = |entry: &MetadataEntry| entry.send(cluster, &master);
                missing.iter().try_for_each(|entry| create(entry).or_else(|_| create(entry)))
            })
        })
    }

    /// Returns the running Pod of this name.
    pub fn pod(&self, name: &str) -> Result<Arc<PodHandle>> {
        self.testbed.kubelet.pod(&self.namespace, name).with_context(|| format!("no Pod {name} runs"))
    }

    /// Returns the Pods of a component, sorted by name.
    pub fn pods(&self, component: &str) -> Vec<Arc<PodHandle>> {
        let prefix = format!("{}-{component}-", self.name);
        let mut pods = self.testbed.kubelet.pods(&self.namespace);
        pods.retain(|pod| pod.name.starts_with(&prefix));
        pods.sort_by(|a, b| a.name.cmp(&b.name));
        pods
    }

    /// Returns the address of a port of a component's first Pod.
    pub fn pod_address(&self, component: &str, port: u16) -> Result<SocketAddr> {
        let pod = self.pods(component).into_iter().next().with_context(|| format!("no {component}"))?;
        Ok(SocketAddr::new(pod.snapshot().address.context("a Pod without an address")?.into(), port))
    }

    /// Calls `query` with the administrator's client, which uses the name servers that are running and reachable.
    pub fn with_admin_client<T>(&self, query: impl FnOnce(&Cluster) -> Result<T>) -> Result<T> {
        let mut name_servers = Vec::new();
        for pod in self.pods("namesrv") {
            let is_up = pod.snapshot().is_running && !self.testbed.kubelet.is_unreachable(&pod.node);
            if is_up && let Some(address) = pod.snapshot().address {
                name_servers.push(SocketAddr::new(address.into(), NAME_SERVER_PORT));
            }
        }
        let resolve = |name: &str| self.testbed.resolve_host(&self.namespace, name);
        query(&Cluster::new(&name_servers, &resolve).with_signer(self.administrator()?))
    }

    /// Returns the Pod of the broker that advertises this address.
    pub fn pod_advertising(&self, advertised: &str) -> Result<Arc<PodHandle>> {
        let advertisement = self.advertised_addresses().into_iter().find(|(_, address)| address == advertised);
        let (pod_name, _) = advertisement.with_context(|| format!("no broker is advertised at {advertised}"))?;
        self.pod(&pod_name)
    }

    /// Returns the address that a broker advertises.
    pub fn advertised_address(&self, pod: &PodHandle) -> Result<String> {
        let advertisement = self.advertised_addresses().into_iter().find(|(name, _)| *name == pod.name);
        let (_, address) = advertisement.with_context(|| format!("{} has no file that advertises it", pod.name))?;
        Ok(address)
    }

    /// Returns (Pod name, advertised `host:port`) for each broker, according to its config file.
    fn advertised_addresses(&self) -> Vec<(String, String)> {
        let config_maps = self.objects.iter().filter(|object| object["kind"] == "ConfigMap");
        let mut addresses = Vec::new();
        for (file_name, content) in config_maps.filter_map(|object| object["data"].as_object()).flatten() {
            let Some(pod_name) = file_name.strip_suffix(".conf") else { continue };
            let Some(text) = content.as_str() else { continue };
            let setting = |prefix: &str| text.lines().find_map(|line| line.strip_prefix(prefix));
            if let (Some(host), Some(port)) = (setting("brokerIP1="), setting("listenPort=")) {
                addresses.push((pod_name.to_owned(), format!("{host}:{port}")));
            }
        }
        addresses
    }

    /// Runs the smoke test Job and returns whether it succeeded, with its log.
    pub fn run_smoke_test(&self, extra_args: &[&str]) -> Result<(bool, String)> {
        let mut arguments = vec!["--only", "smoke-test"];
        arguments.extend(extra_args);
        let objects = self.render(&arguments)?;
        let job = objects.iter().find(|object| object["kind"] == "Job").context("no Job among the smoke test")?;
        self.testbed.client().delete(job, &json!({"propagationPolicy": "Background"}))?;
        let name = job["metadata"]["name"].as_str().context("a Job without a name")?;
        let is_deleted = || Ok(self.testbed.client().find(&self.job_path(name))?.is_none().then_some(()));
        wait_for("end of the old Job", Duration::from_secs(30), is_deleted)?;
        self.testbed.client().create(job)?;
        self.await_job(name)
    }

    /// Creates a Secret in the release's namespace. `rmq render` tells users to do this by hand.
    pub fn add_secret(&self, name: &str, data: &Value) -> Result<()> {
        let metadata = serde_json::json!({"name": name, "namespace": self.namespace});
        let secret =
            serde_json::json!({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data});
        self.testbed.client().create(&secret).map(drop)
    }

    /// Changes keys of a Secret. The kubelet updates the Pods' files within 90 s.
    pub fn update_secret(&self, name: &str, data: &Value) -> Result<()> {
        let metadata = json!({"name": name, "namespace": self.namespace});
        let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": metadata});
        self.testbed.client().patch(&secret, "", &json!({"stringData": data})).map(drop)
    }

    /// Waits until the Job that creates the topics finishes, and returns whether it succeeded, with its log.
    pub fn await_topics_job(&self) -> Result<(bool, String)> {
        self.await_job(self.topics_job_name()?)
    }

    /// Returns the name of the Job that creates the topics.
    pub fn topics_job_name(&self) -> Result<&str> {
        self.job_name("topics")
    }

    /// Returns the name of a component's Job.
    pub fn job_name(&self, component: &str) -> Result<&str> {
        let mut jobs = self.objects.iter().filter(|object| object["kind"] == "Job");
        let job = jobs.find(|job| job["metadata"]["labels"]["app.kubernetes.io/component"] == component);
        let job = job.with_context(|| format!("no {component} Job is rendered"))?;
        job["metadata"]["name"].as_str().context("a Job without a name")
    }

    /// Waits until a Job finishes, and returns whether it succeeded, with its log.
    pub fn await_job(&self, name: &str) -> Result<(bool, String)> {
        let succeeded = wait_for(&format!("end of Job {name}"), Duration::from_mins(4), || {
            self.testbed.kubelet.ensure_no_failures()?;
            let job = self.testbed.client().find(&self.job_path(name))?.context("the Job is gone")?;
            let conditions = job["status"]["conditions"].as_array();
            let mut true_conditions =
                conditions.into_iter().flatten().filter(|condition| condition["status"] == "True");
            Ok(true_conditions.find_map(|condition| match condition["type"].as_str() {
                Some("Complete") => Some(true),
                Some("Failed") => Some(false),
                _ => None,
            }))
        })?;
        Ok((succeeded, self.pod_logs(name)))
    }

    fn job_path(&self, name: &str) -> String {
        format!("/apis/batch/v1/namespaces/{}/jobs/{name}", self.namespace)
    }

    /// Returns the container logs of all Pods whose names have this prefix.
    pub fn pod_logs(&self, prefix: &str) -> String {
        let prefix = format!("{}_{prefix}", self.namespace);
        let entries = std::fs::read_dir(self.testbed.kubelet.log_dir()).into_iter().flatten().flatten();
        let matching = entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(&prefix));
        matching.map(|entry| std::fs::read_to_string(entry.path()).unwrap_or_default()).collect()
    }
}
