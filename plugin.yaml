# The plugin for Helm 3 and Helm 4. `cargo xtask dist` packages it; see docs/install.md.
#
# To work in both versions, this file must list each OS and have no top-level `command`. A package must contain
# no other plugin.yaml: Helm uses the first one that it finds.
name: rmq
version: 0.1.0
usage: Render and lint Kubernetes manifests for RocketMQ
description: Renders and lints Kubernetes manifests for RocketMQ. It reads a cluster only with --live.
platformCommand:
- os: linux
  command: "$HELM_PLUGIN_DIR/bin/rmq"
- os: darwin
  command: "$HELM_PLUGIN_DIR/bin/rmq"
- os: windows
  command: "$HELM_PLUGIN_DIR\\bin\\rmq.exe"
hooks:
  # Only a source checkout must build bin/rmq. Packages include the binary, and omit these hooks.
  install: sh "$HELM_PLUGIN_DIR/packaging/build-helm-plugin.sh"
  update: sh "$HELM_PLUGIN_DIR/packaging/build-helm-plugin.sh"
