name: tools
description: Installs what xtask needs and cannot install with apt, and restores the tools that it has built before.

inputs:
  cache:
    description: The name of the cache. Jobs that build the same tools share one.
    required: true

runs:
  using: composite
  steps:
  - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
    with:
      go-version-file: tests/tools/kubernetes/go.mod
      cache: false
  - name: Install micromamba
    shell: bash
    run: |
      "$CONDA/bin/conda" create -y -p "$RUNNER_TEMP/tools" --override-channels -c conda-forge micromamba
      sudo ln -s "$RUNNER_TEMP/tools/bin/micromamba" /usr/local/bin/
  - name: Make room for the builds
    shell: bash
    run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet && df -h .
  - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
    with:
      path: ~/.cache/rmq
      key: ${{ inputs.cache }}-${{ hashFiles('xtask/src/tools/**', 'tests/tools/**/go.sum') }}
