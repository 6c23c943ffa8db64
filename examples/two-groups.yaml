# A second broker group, with its own ports, doubles the capacity.
# It receives no messages until topics are created on it.
mode: controller
version: 5.5.0

broker:
  groups: 2
