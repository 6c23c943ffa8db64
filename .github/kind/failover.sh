#!/usr/bin/env bash
# Deletes the master's Pod of the cluster `rocketmq`. A replica must take over and still have an earlier message.
# Usage: failover.sh KUBECONFIG
set -euo pipefail
export KUBECONFIG=${1:?pass the kubeconfig of a test cluster}

toolbox() {
  kubectl exec deploy/rocketmq-toolbox -- sh "$@"
}

# Waits until the cluster is healthy, and prints its master.
healthy_master() {
  local report
  for _ in {1..40}; do
    if report=$(rmq status --live); then
      awk '$1 == "rocketmq-broker" { print $2 }' <<<"$report"
      return
    fi
    sleep 5
  done
  echo "$report" >&2
  return 1
}

old_master=$(healthy_master)
message=$(toolbox smoke-test | awk '$1 == "SEND_OK" { print $2 }')
# Replicas copy a new topic from the master every few seconds.
sleep 15
kubectl delete pod "$old_master"
new_master=$(healthy_master)
echo "master: $old_master, then $new_master"
[ "$new_master" != "$old_master" ]
toolbox mqadmin queryMsgByUniqueKey -t rmq-smoke-test -i "$message" | grep "Message Body Path:.*$message"
toolbox smoke-test
