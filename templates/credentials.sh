# Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
set -eu
umask 077

# Prints the Secret file $1. Fails unless the value is printable ASCII.
secret() {
  local text
  text=$(cat "/secrets/$1" 2> /dev/null) || :
  case $text in
  '' | *[!\ -~]*)
    echo "The Secret value for $1 is missing, or is not printable ASCII." >&2
    return 1
    ;;
  esac
  printf %s "$text"
}

# Prints $1 as a string of JSON and YAML.
quote() {
  printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"
}

cd /run/rocketmq
name=$(secret admin/username)
password=$(secret admin/password)
printf '%s\n%s\n' "$name" "$password" > account
printf 'accessKey: %s\nsecretKey: %s\n' "$(quote "$name")" "$(quote "$password")" > tools.yml
inner="{\"accessKey\":$(quote "$name"),\"secretKey\":$(quote "$password")}"
if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
  cat "/etc/rocketmq/$POD_NAME.conf" > "$POD_NAME.conf"
  printf 'innerClientAuthenticationCredentials=%s\n' "$inner" | sed 's/\\/&&/g' >> "$POD_NAME.conf"
  # A user without a valid password is left out, so that it does not stop the broker.
  while IFS= read -r line; do
    case $line in
    '- accessKey: '*) user=${line#*\"} && password=$(secret "${user%\"}/password") || password= ;;
    '  secretKey: '*) line="  secretKey: $(quote "$password")" ;;
    esac
    [ -z "$password" ] || printf '%s\n' "$line"
  done < /etc/rocketmq/users.yml > users.yml
elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
  # The last line of the file is the closing brace.
  { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": %s}\n' "$(quote "$inner")"; } > rmq-proxy.json
fi
