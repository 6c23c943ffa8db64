#!/bin/bash
# Probes and the preStop hook. They exchange files with the agent inside the server's JVM, and start no JVM.
#   alive            succeeds while the broker responds
#   in-sync, ready   succeeds while the broker is the master or in sync, or while the proxy has routes
#   live             fails, with the reason, when the coordinator has requested a restart
#   acl-sync         fails, with the reasons, unless every broker has the declared ACL users
#   hand-over        if the broker is the master, waits for a switchover and the end of forwarding
state=${RMQ_AGENT_STATE:-/tmp}

# The agent rewrites its report every few seconds. An old report means that the JVM is frozen.
reports() {
  local time health now
  read -r time health 2> /dev/null < "$state/rmq-health" || { echo "the server has not started yet" && return 1; }
  printf -v now '%(%s)T' -1
  ((now - time <= 10 && time - now <= 10)) || { echo "the server's JVM has not run for $((now - time)) s" && return 1; }
  [[ " $health " == *" $1 "* ]] || { echo "the server is not $1" && return 1; }
}

# await_removal FILE SECONDS
await_removal() {
  local end=$((SECONDS + $2))
  while [ -e "$1" ]; do
    ((SECONDS < end)) || return 1
    sleep 0.1
  done
}

case ${1-} in
alive) reports alive ;;
in-sync | ready)
  # A broker that would lock out the clients of an open cluster only replicates.
  [ ! -e "$state/rmq-open" ] || { cat "$state/rmq-open" && exit 1; }
  # A rolling update must not stop the next broker while this one is about to restart.
  [ ! -e "$state/must-restart" ] || { cat "$state/must-restart" && exit 1; }
  reports ready
  ;;
live)
  IFS= read -r reason 2> /dev/null < "$state/must-restart" || exit 0
  echo "$reason"
  # Events are rate-limited; the termination message is not.
  echo "$reason" 2> /dev/null > /dev/termination-log
  exit 1
  ;;
acl-sync)
  mapfile -t -n 6 lines 2> /dev/null < "$state/rmq-acl-sync" || { echo "the sync has not started yet" && exit 1; }
  printf -v now '%(%s)T' -1
  ((now - lines[0] <= 30)) || { echo "the sync has not run for $((now - lines[0])) s" && exit 1; }
  ((${#lines[@]} == 1)) || { printf '%s\n' "${lines[@]:1}" && exit 1; }
  ;;
hand-over)
  reports alive || exit 0
  : > "$state/rmq-switchover"
  # Forwarding takes longer than a switchover, but a frozen JVM must not use up the grace period.
  for _ in 1 2 3; do
    await_removal "$state/rmq-switchover" 45 && exit 0
    reports alive || break
  done
  echo "the switchover did not finish within $SECONDS s"
  ;;
*)
  echo "usage: $0 alive | in-sync | ready | live | acl-sync | hand-over" >&2
  exit 2
  ;;
esac
