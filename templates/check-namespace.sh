# Stops a copy of this Pod in another namespace, whose addresses would still lead to the original cluster.
[[ $POD_NAMESPACE == "$RENDERED_FOR" ]] && exit
echo "rmq: this Pod was rendered for the namespace $RENDERED_FOR, and would change the cluster there. Render the values again with '-n $POD_NAMESPACE', and apply them: see docs/guides/backup.md." |
  tee /dev/termination-log
exit 1
