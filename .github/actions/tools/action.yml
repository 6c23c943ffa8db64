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
  - name: Install micromamba, Node.js, Python, the JDK and Maven
    shell: bash
    run: |
      tools=$RUNNER_TEMP/tools
      "$CONDA/bin/conda" create -y -p "$tools" --override-channels -c conda-forge micromamba nodejs=26 python=3.15 openjdk=25
      mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$tools"
      printf '%s\n' "$tools/bin" "$tools/lib/jvm/bin" "$tools/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      echo "JAVA_HOME=$tools/lib/jvm" >> "$GITHUB_ENV"
  - name: Make room for the builds
    shell: bash
    run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet && df -h .
  - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
    with:
      path: ~/.cache/rmq
      key: ${{ inputs.cache }}-${{ hashFiles('xtask/src/tools/**', 'tests/tools/**/go.sum') }}
