# Builds, tries, signs and publishes a version. A tag such as v0.1.0 starts it.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  # Where the archives will lie. Nothing else says it.
  ARCHIVES: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
  # `rmq version` prints the commit. `rmq explain` and the manual link to this version's files.
  RMQ_COMMIT: ${{ github.sha }}
  RMQ_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}

jobs:
  proof:
    uses: ./.github/workflows/ci.yml

  # Reports a stale tests/e2e/passed.txt within minutes. `publish` would reject it only after the other jobs.
  record:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - run: cargo xtask e2e --level core --check

  scheduled:
    needs: record
    uses: ./.github/workflows/scheduled.yml

  build:
    strategy:
      matrix:
        system: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - if: runner.os == 'Linux'
      run: sudo apt-get update && sudo apt-get install -y gcc-aarch64-linux-gnu libc6-dev-arm64-cross gcc-mingw-w64-x86-64
    - run: cargo xtask dist
    - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: ${{ matrix.system }}
        path: target/packages/dist/*.*

  # Each archive runs on the system that it is for.
  try:
    needs: build
    strategy:
      matrix:
        include:
        - { runner: ubuntu-24.04, system: linux-amd64 }
        - { runner: ubuntu-24.04-arm, system: linux-arm64 }
        - { runner: macos-15-intel, system: darwin-amd64 }
        - { runner: macos-15, system: darwin-arm64 }
        - { runner: windows-2025, system: windows-amd64 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 10
    defaults:
      run:
        shell: bash
    steps:
    - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      with:
        pattern: "{ubuntu,macos}-*"
        merge-multiple: true
    - run: |
        for archive in *-${{ matrix.system }}.t*gz; do tar -xzf "$archive"; done
        rmq/bin/rmq render -n mq > native.yaml
        ./kubectl-rmq render -n mq > kubectl.yaml
        rmq-post-renderer/bin/rmq-post-renderer < native.yaml > again.yaml
        cmp native.yaml kubectl.yaml
        cmp native.yaml again.yaml

  site:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: read
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      with:
        name: ubuntu-24.04
    - run: tar -xzf rmq-page-*.tgz
    - name: Build the manual beside the web UI
      working-directory: www/manual
      env:
        GH_TOKEN: ${{ github.token }}
        RMQ_SITE: ${{ github.workspace }}/rmq-page/site
      run: |
        url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
        npm ci --ignore-scripts
        RMQ_SITE_BASE="/${url#*://*/}" npm run build
    - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
      with:
        path: rmq-page/site

  publish:
    needs: [proof, scheduled, try, site]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      with:
        path: archives
        pattern: "{ubuntu,macos}-*"
        merge-multiple: true
    # The key has rmq in its name, and no passphrase.
    - run: gpg --batch --import <<< "$KEY"
      env:
        KEY: ${{ secrets.SIGNING_KEY }}
    - run: cargo xtask release archives "$ARCHIVES" rmq
    - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
      with:
        subject-checksums: archives/SHA256SUMS
    - run: gh release create "$GITHUB_REF_NAME" archives/* --verify-tag --notes-file CHANGELOG.md
      env:
        GH_TOKEN: ${{ github.token }}

  # GitHub rejects this job until the environment github-pages allows the tags v*: see docs/contributing/releasing.md.
  page:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
    - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
