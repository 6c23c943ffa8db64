# Two broker groups, each with a master and two replicas, without automatic failover.
# While a master is down, its messages can still be consumed, and new messages go to the other group.
mode: replicated
version: 5.5.0

broker:
  groups: 2
