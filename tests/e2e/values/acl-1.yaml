# ACL 1.0, enabled by hand. The toolbox signs its requests as a user without any permission.
mode: replicated
version: 4.9.7
acl: {enabled: false}
namesrv: {replicas: 1}
console: {enabled: false}
broker:
  replicas: 2
  config: {aclEnable: true}
  extraVolumes: &volumes [{name: acl, secret: {secretName: acl}}]
  extraVolumeMounts: [{name: acl, subPath: accounts, mountPath: /home/rocketmq/rocketmq-4.9.7/conf/plain_acl.yml}]
toolbox:
  extraVolumes: *volumes
  extraVolumeMounts: [{name: acl, subPath: user, mountPath: /home/rocketmq/rocketmq-4.9.7/conf/tools.yml}]
