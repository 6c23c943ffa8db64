apiVersion: v2
name: cluster
version: 1.0.0
description: A cluster for the post-renderer, beside an object and a hook that are none of its business.
