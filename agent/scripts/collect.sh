#!/bin/sh
# Prints a JSON snapshot of a RocketMQ cluster for `rmq status`. It sends only read-only requests.
# It needs Java 8 or later. The snapshot contains no credential and no message body.
#
#   RMQ_NAMESRV                     name server addresses; defaults to NAMESRV_ADDR
#   RMQ_TLS                         true or false; defaults to the setting of mqadmin
#   RMQ_ACCESS_KEY, RMQ_SECRET_KEY  the ACL user; defaults to $ROCKETMQ_HOME/conf/tools.yml
#   RMQ_BROKER_GROUPS               the expected brokers, as in broker-a=3,broker-b=3; the toolbox knows its own
#   RMQ_PROXIES                     the proxies' remoting addresses; the toolbox knows its own

fail() {
  echo "rmq collector: $1" >&2
  exit 2
}

find_java() {
  for java in "$(command -v java)" "${JAVA_HOME:+$JAVA_HOME/bin/java}" "${JAVA_HOME:+$JAVA_HOME/jre/bin/java}"; do
    if [ -f "$java" ] && [ -x "$java" ]; then return; fi
  done
  fail "java is not on the PATH or in JAVA_HOME. Run this script in a container with Java, such as a broker."
}

# With a read-only root file system, /dev/shm is usually still writable.
unpack_jar() {
  command -v base64 >/dev/null || fail "base64 is not on the PATH. Run this script in another container."
  for parent in "${TMPDIR:-/tmp}" /tmp /dev/shm /var/tmp "${HOME:-.}" .; do
    directory=$(mktemp -d "$parent/rmq-collector.XXXXXX" 2>/dev/null) || continue
    if print_jar | base64 -d >"$directory/collector.jar" 2>/dev/null; then return; fi
    rm -rf "$directory"
  done
  fail "cannot write a temporary file. Set TMPDIR to a writable directory."
}

# A here-document would need a writable /tmp in some shells.
print_jar() {
  printf %s '
@JAR@
' | tr -d '\r\n'
}

main() {
@OPTIONS@
  export RMQ_NAMESRV RMQ_TLS PWD
  find_java
  directory=
  trap '[ -z "$directory" ] || rm -rf "$directory"' EXIT
  trap 'exit 2' HUP INT PIPE TERM
  unpack_jar
  # These options are meant for RocketMQ's JVMs. The collector only reads TLS and name server settings from them.
  export RMQ_JVM_OPTIONS="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_OPT:-} ${JAVA_OPT_EXT:-} ${JAVA_OPTS:-}"
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  # These options keep the process below 128 MiB.
  MALLOC_ARENA_MAX=2 "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1 -Xms8m -Xmn4m -Xmx56m \
    -XX:MaxDirectMemorySize=8m -XX:-UsePerfData -XX:+DisplayVMOutputToStderr \
    -jar "$directory/collector.jar" </dev/null
}

# The only command is last, so a truncated script does nothing.
main
