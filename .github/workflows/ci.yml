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
    strategy:
      fail-fast: false
      matrix:
        task: [test, prove]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: ./.github/actions/tools
      with:
        cache: ${{ matrix.task }}
    - if: matrix.task == 'test'
      run: cargo test --locked --no-fail-fast
    # The test clusters need root for their network namespaces.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" CI=true cargo xtask ${{ matrix.task }}
    - name: Let the cache step read what root has written
      if: always()
      run: df -h . && sudo chown -R "$USER" ~/.cache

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
    - run: cargo test --locked --no-fail-fast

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
      timeout-minutes: 10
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
