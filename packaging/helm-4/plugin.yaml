# `helm template --post-renderer rmq-post-renderer` in Helm 4, using the `rmq` on your PATH: `helm plugin install packaging/helm-4`.
# Packages use rmq-post-renderer.plugin.yaml instead. Either file breaks plugin loading in Helm 3.
apiVersion: v1
type: postrenderer/v1
name: rmq-post-renderer
version: 0.1.0
runtime: subprocess
runtimeConfig:
  platformCommand:
  - command: rmq
    args: [post-render, --helm4]
