# Stops the Pod unless its image has the build of the agent that these manifests need.
fail() {
  echo "rmq: the image $1. Build it again with 'rmq images --build-context', and give it a new tag." |
    tee /dev/termination-log
  exit 1
}
check_jar() {
  local sum
  sum=$(sha256sum < "$1") || fail "lacks a readable $1, or the program sha256sum"
  [[ ${sum%% *} == "$2" ]] || fail "has a stale or truncated $1: its SHA-256 is ${sum%% *}, but must be $2"
}
found=$(cat /opt/rmq-agent/version 2> /dev/null) || found=none
[[ $found == "$RMQ_AGENT_VERSION" ]] || fail "has the agent version $found, but these manifests need $RMQ_AGENT_VERSION"
check_jar /opt/rmq-agent/rmq-agent.jar "$RMQ_AGENT_SHA256"
check_jar /opt/rmq-agent/rmq-agent-2.jar "$RMQ_AGENT_2_SHA256"
check_jar "$RMQ_ACL_JAR" "$RMQ_ACL_SHA256"
