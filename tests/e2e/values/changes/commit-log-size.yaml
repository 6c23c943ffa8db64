# Commit log files of 32 MiB; small.yaml sets 16 MiB.
broker: {config: {mappedFileSizeCommitLog: 33554432}}
