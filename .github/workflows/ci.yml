# The same commands as in .ci/run, and what needs nothing but Rust on other systems.
name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  proof:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - name: Install micromamba
      run: |
        "$CONDA/bin/conda" create -y -p "$RUNNER_TEMP/tools" --override-channels -c conda-forge micromamba
        sudo ln -s "$RUNNER_TEMP/tools/bin/micromamba" /usr/local/bin/
    # The clusters of the tests have networks of their own, and those need root.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" .ci/run

  systems:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04-arm, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - run: cargo test --locked

  # The only job with the official images: the quick start, a failover on three nodes, and the Dashboard.
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - run: cargo build --locked && echo "$PWD/target/debug" >> "$GITHUB_PATH"
    - run: kind create cluster --config .github/kind/cluster.yaml --wait 3m
    - name: Quick start
      shell: bash
      run: |
        rmq render -f examples/laptop.yaml | kubectl apply --server-side -f -
        kubectl rollout status statefulset/rocketmq-broker
        kubectl exec deploy/rocketmq-toolbox -- sh smoke-test
    - name: Replace it with the default cluster
      shell: bash
      run: |
        rmq render -f examples/laptop.yaml | kubectl delete -f -
        kubectl delete pvc --all
        rmq render -f examples/minimal.yaml | kubectl apply --server-side -f -
        kubectl rollout status statefulset/rocketmq-broker --timeout=10m
    - run: .github/kind/failover.sh ~/.kube/config
    - name: The Dashboard lists the brokers
      shell: bash
      run: |
        kubectl rollout status deployment/rocketmq-console --timeout=5m
        kubectl port-forward service/rocketmq-console 8082 &
        curl -fsS --retry 10 --retry-all-errors http://localhost:8082/cluster/list.query | grep rocketmq-broker
    - if: failure()
      run: kubectl describe pods && kubectl logs --prefix --tail=50 -l app.kubernetes.io/instance=rocketmq
