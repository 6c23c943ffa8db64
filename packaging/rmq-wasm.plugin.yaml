# `helm rmq-wasm` in Helm 4: one sandboxed module for all platforms. This file breaks plugin loading in Helm 3.
apiVersion: v1
type: cli/v1
name: rmq-wasm
version: "{version}"
runtime: extism/v1
config:
  # Helm uses the first word as the command name.
  usage: rmq-wasm COMMAND
  shortHelp: Render Kubernetes manifests for RocketMQ (no file access)
  longHelp: Renders and lints Kubernetes manifests for RocketMQ. It never contacts a cluster and cannot access files.
# `memory` is unset (unlimited), because any reasonable limit prevents the plugin from starting.
runtimeConfig:
  timeout: 60000
