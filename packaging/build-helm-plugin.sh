#!/bin/sh
# Builds bin/rmq in a source checkout that is installed as a Helm plugin.
set -eu
cd "$HELM_PLUGIN_DIR"
if ! command -v cargo >/dev/null; then
    echo 'rmq: cannot build bin/rmq in this source checkout: cargo is not installed or not on PATH
Run `helm plugin uninstall rmq`. Then install Rust (https://rustup.rs) and try again, or install a prebuilt rmq package.' >&2
    exit 1
fi
if [ -z "${CARGO_TARGET_DIR:-}" ]; then
    CARGO_TARGET_DIR=$(mktemp -d)
    trap 'rm -rf "$CARGO_TARGET_DIR"' EXIT
    export CARGO_TARGET_DIR
fi
cargo install --quiet --locked --force --no-track --path . --root .
