# A controller embedded in each name server: three fewer Pods, but the name servers become stateful.
mode: controller
version: 5.5.0

controller:
  placement: namesrv
