#!/bin/bash
# Starts the agent in a JVM of its own. The first argument is the command.
# With these options the JVM needs about half the memory that it would by default.
set -eu
if [[ ${1:-} == broker-groups ]]; then
  # Use TLS if mqadmin does, except with a joined cluster, whose servers may not support it.
  export TLS=
  [[ -n ${JOINED:-} || ${JAVA_TOOL_OPTIONS:-} != *-Dtls.enable=true* ]] || TLS=required
fi
# These options are meant for RocketMQ's JVMs. Another garbage collector or heap size would stop this one.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
sizes=(-Xms4m -Xmn2m)
# The JVM fails to start unless its arguments, here all topics, fit into the young generation.
[[ ${1:-} != topic* ]] || sizes=(-Xmn12m)
# Stacks keep their default size: with pages of 64 KiB, Java 8 does not start with a small one.
# The code cache keeps its default size: in a small one, Java 8 keeps evicting and recompiling methods.
java=(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1
  "${sizes[@]}" "-Xmx${RMQ_AGENT_HEAP:-48m}" -XX:MaxDirectMemorySize=8m -XX:-UsePerfData
  -Dsun.net.inetaddr.ttl=2 -jar "${BASH_SOURCE[0]%/*}/rmq-agent.jar" "$@")
[[ ${1:-} == topic-sync ]] || exec "${java[@]}"
# The sync's Pod stays, without a JVM, until the next change replaces it. Its readiness probe waits for this file.
"${java[@]}"
: > /tmp/rmq-topic-sync
exec sleep infinity
