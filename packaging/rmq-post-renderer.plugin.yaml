# `helm template --post-renderer rmq-post-renderer` in Helm 4. This file breaks plugin loading in Helm 3, where
# `--post-renderer` takes the path of the executable.
apiVersion: v1
type: postrenderer/v1
name: rmq-post-renderer
version: "{version}"
runtime: subprocess
runtimeConfig:
  platformCommand:
  - os: linux
    command: "$HELM_PLUGIN_DIR/bin/rmq-post-renderer"
  - os: darwin
    command: "$HELM_PLUGIN_DIR/bin/rmq-post-renderer"
  - os: windows
    command: "$HELM_PLUGIN_DIR\\bin\\rmq-post-renderer.exe"
