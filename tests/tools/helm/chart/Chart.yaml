apiVersion: v2
name: merged
version: 1.0.0
description: Prints the values that Helm merged, and nothing else.
