# Stops the Pod unless its image has the build of the agent that these manifests need.
found=$(cat /opt/rmq-agent/version 2> /dev/null) || found=none
if [[ $found != "$RMQ_AGENT_VERSION" ]]; then
  problem="has the agent version $found, but these manifests need $RMQ_AGENT_VERSION"
elif [[ ! -r /opt/rmq-agent/rmq-agent.jar || ! -r $RMQ_ACL_JAR ]]; then
  problem="has no readable /opt/rmq-agent/rmq-agent.jar or $RMQ_ACL_JAR"
else
  exit 0
fi
echo "rmq: the image $problem. Build it again with 'rmq images --build-context', and give it a new tag." |
  tee /dev/termination-log
exit 1
