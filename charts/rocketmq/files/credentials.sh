# Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
set -eu
umask 077

# Prints the Secret file $1. Fails if the value is not valid in RocketMQ's config files.
secret() {
  local text
  text=$(cat "/secrets/$1")
  case $text in
  '' | *[!!-~]* | *['"'\\]*)
    echo "The Secret value for $1 must be 1 to 64 ASCII characters, without spaces, quotes or backslashes." >&2
    exit 1
    ;;
  esac
  [ ${#text} -le 64 ] || { echo "The Secret value for $1 is longer than 64 characters." >&2 && exit 1; }
  printf %s "$text"
}

cd /run/rocketmq
name=$(secret admin/username)
password=$(secret admin/password)
printf '%s\n%s\n' "$name" "$password" > account
printf 'accessKey: "%s"\nsecretKey: "%s"\n' "$name" "$password" > tools.yml
inner="{\"accessKey\":\"$name\",\"secretKey\":\"$password\"}"
if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
  { cat "/etc/rocketmq/$POD_NAME.conf" && echo "innerClientAuthenticationCredentials=$inner"; } > "$POD_NAME.conf"
  while IFS= read -r line; do
    case $line in *'secretKey: '*) line="${line%%:*}: \"$(secret "${line#*: }")\"" ;; esac
    printf '%s\n' "$line"
  done < /etc/rocketmq/users.yml > users.yml
elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
  # The last line of the file is the closing brace.
  { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": "%s"}\n' \
    "$(printf %s "$inner" | sed 's/"/\\"/g')"; } > rmq-proxy.json
fi
