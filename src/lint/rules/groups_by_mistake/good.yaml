groups:
- name: billing
transientGroups:
- anonymous_*
