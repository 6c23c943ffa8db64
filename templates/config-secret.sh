# Appends the settings in a Secret to the broker config from the ConfigMap.
set -eu
umask 077
cd /run/rocketmq
# With ACL enabled, the credentials script has just regenerated the file.
[ -e account ] || cat "/etc/rocketmq/$POD_NAME.conf" > "$POD_NAME.conf"
cat /secrets/broker.conf >> "$POD_NAME.conf"
