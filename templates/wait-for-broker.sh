# Waits until a broker has registered. Without one, a proxy exits at startup.
# The exporter would never learn the cluster name, and would report no offsets.

list_brokers() {
  java -Xmx64m -XX:+UseSerialGC -XX:-UsePerfData -Duser.home=/tmp -Drocketmq.client.logUseSlf4j=true \
    -cp "$CLASS_PATH" org.apache.rocketmq.tools.command.MQAdminStartup clusterList -n "$1"
}

# A client can pick any name server, so every name server that responds must list a broker.
is_registered() {
  local server table status=1
  for server in ${NAMESRV_ADDR//;/ }; do
    table=$(list_brokers "$server" | sed -n '/^#Cluster Name/,$p')
    [ -n "$table" ] || continue
    [[ $table == *:[0-9]* ]] || return 1
    status=0
  done
  return $status
}

until is_registered; do
  echo "Waiting for a broker to register with the name servers."
  sleep 5
done
