# `helm template --post-renderer rmq-post-renderer` in Helm 4. This file breaks plugin loading in Helm 3, where
# `--post-renderer` takes the path of the executable.
# With `--helm4`, rmq prints its errors and warnings as documents, because Helm 4 discards stderr.
apiVersion: v1
type: postrenderer/v1
name: rmq-post-renderer
version: "{version}"
runtime: subprocess
runtimeConfig:
  platformCommand:
  - os: linux
    command: "$HELM_PLUGIN_DIR/bin/rmq-post-renderer"
    args: [post-render, --helm4]
  - os: darwin
    command: "$HELM_PLUGIN_DIR/bin/rmq-post-renderer"
    args: [post-render, --helm4]
  - os: windows
    command: "$HELM_PLUGIN_DIR\\bin\\rmq-post-renderer.exe"
    args: [post-render, --helm4]
