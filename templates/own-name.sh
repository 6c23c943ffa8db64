# Waits until this broker's advertised name resolves. A broker resolves the name only once, at startup.
# If that lookup fails, every send fails.
name=$(sed -n 's/^brokerIP1=//p' "/etc/rocketmq/$POD_NAME.conf")
until getent hosts "$name" > /dev/null; do
  echo "$name has no DNS record yet. Wait for ExternalDNS, or create a record for the load balancer of Service $POD_NAME."
  sleep 5
done
