# The checks that are too slow for every push, and the audits of dependencies. A release requires all but `budgets`.
name: scheduled

on:
  schedule:
  - cron: "17 2 * * 1,4"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  xtask:
    strategy:
      fail-fast: false
      matrix:
        # Unit tests check that these lines cover every scenario, and every step that .ci/run omits.
        task:
        - e2e --all --simulated --shard 1/12
        - e2e --all --simulated --shard 2/12
        - e2e --all --simulated --shard 3/12
        - e2e --all --simulated --shard 4/12
        - e2e --all --simulated --shard 5/12
        - e2e --all --simulated --shard 6/12
        - e2e --all --simulated --shard 7/12
        - e2e --all --simulated --shard 8/12
        - e2e --all --simulated --shard 9/12
        - e2e --all --simulated --shard 10/12
        - e2e --all --simulated --shard 11/12
        - e2e --all --simulated --shard 12/12
        - e2e --all --real
        - e2e --real acl-defaults
        - e2e apply fragments --exhaustive
        - e2e acl-matrix --rocketmq 5.3.3
        - e2e acl-matrix --rocketmq 5.4.0
        - e2e acl-matrix forwarding --rocketmq 5.5.1
        # These benchmarks also check for lost messages and wrong reports.
        - bench --cluster gaps-beside-stock gaps-default-clients gaps-two-groups
        - bench --cluster recovery-cost status-scale coordinator-footprint
        - prove rmq mutants-all helm-chart-all clients-all install-from-git
        - prove faults launcher helm-values install kubectl-plugin
        - prove doc judges kustomize patches
        - prove page page-applied
        - prove key-tables corefile-words corefile-mutants
        - prove parity-dist page-dist helm-plugins-dist releases
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: ./.github/actions/tools
      with:
        cache: prove
    # The test clusters need root for their network namespaces.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" CI=true RMQ_BUDGETS=report cargo xtask ${{ matrix.task }}
    - if: failure()
      uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: logs-${{ strategy.job-index }}
        path: target/e2e
        if-no-files-found: ignore
    - name: Let the cache step read what root has written
      if: always()
      run: df -h . && sudo chown -R "$USER" ~/.cache

  # Shared runners are too noisy to decide a performance budget, so a miss is only reported.
  budgets:
    strategy:
      fail-fast: false
      matrix:
        task:
        - bench --cluster agent-cost flush-cost retention-cost
        - bench --cluster forwarding-idle acl-throughput
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    continue-on-error: true
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: ./.github/actions/tools
      with:
        cache: prove
    - run: sudo env "PATH=$PATH" "HOME=$HOME" CI=true cargo xtask ${{ matrix.task }}
    - name: Let the cache step read what root has written
      if: always()
      run: df -h . && sudo chown -R "$USER" ~/.cache

  # Firefox refuses to run as root with the runner's home directory.
  firefox:
    strategy:
      matrix:
        task:
        - prove page-firefox
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: ./.github/actions/tools
      with:
        cache: firefox
    - run: sudo ln -s "$(command -v firefox)" /usr/local/bin/firefox-esr
    - run: CI=true cargo xtask ${{ matrix.task }}

  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - name: Install cargo-deny
      run: |
        "$CONDA/bin/conda" create -y -p "$RUNNER_TEMP/tools" --override-channels -c conda-forge cargo-deny
        sudo ln -s "$RUNNER_TEMP/tools/bin/cargo-deny" /usr/local/bin/
    - run: cargo deny --workspace --locked check
    - if: ${{ !cancelled() }}
      run: npm audit
      working-directory: www
