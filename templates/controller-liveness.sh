# After this error, the controller counts master epochs wrongly until it restarts.
grep -s '^Apply task exception' /tmp/miscounted && exit 1
# Every 30 s, request the controller's metadata. It responds without a quorum.
printf -v now '%(%s)T' -1
grep -qsx "$((now / 30))" /tmp/responded && exit 0
# The port is still closed while a name server starts its embedded controller.
exec 3<> /dev/tcp/127.0.0.1/9878 || exit 0
printf '\x00\x00\x00\x11\x00\x00\x00\x0d{"code":1005}' >&3
# Only a timeout is a failure: a server that requires TLS closes the connection instead of responding.
read -r -t 20 -N 1 -u 3
(($? > 128)) && echo "the controller has not responded for 20 s" && exit 1
read -r -t 0.2 -N 4096 -u 3
echo "$((now / 30))" > /tmp/responded || true
