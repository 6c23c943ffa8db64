apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: rmq
spec:
  version: "v{version}"
  homepage: "{home}"
  shortDescription: Render RocketMQ clusters from a short values file
  description: |
    Renders the manifests for an Apache RocketMQ cluster from a short values
    file, with consistent names, ports and addresses for in-cluster and
    external clients. Values are validated against the RocketMQ version.
    The plugin never changes a cluster, and reads one only with --live.
  caveats: |
    To enable tab completion, add this script to your PATH:
      kubectl rmq completion kubectl > ~/.local/bin/kubectl_complete-rmq
      chmod +x ~/.local/bin/kubectl_complete-rmq
  platforms:
  - selector:
      matchLabels:
        os: "{os}"
        arch: "{arch}"
    uri: "{url}/{archive}"
    sha256: "{sha256}"
    bin: "kubectl-rmq{exe}"
