# Special cases for the step `import-acl`, which appends generated accounts. An account signs with `pw-` and its name.
accounts:
- {accessKey: first-admin, secretKey: pw-first-admin, admin: true, topicPerms: [orders=SUB]}
- {accessKey: the-admin, secretKey: pw-the-admin, admin: yes, topicPerms: []}
- {accessKey: wildcard, secretKey: pw-wildcard, topicPerms: ["*=PUB|SUB", "ord*=PUB"], groupPerms: ["*=SUB"]}
- {accessKey: last-rule, secretKey: pw-last-rule, topicPerms: [orders=PUB|SUB, orders=SUB, audit=PUB, audit=DENY]}
- {accessKey: retry-wins, secretKey: pw-retry-wins, topicPerms: ["%RETRY%billing=DENY"], groupPerms: [billing=SUB]}
- {accessKey: odd-name, secretKey: pw-odd-name, defaultTopicPerm: SUB, topicPerms: ["%DLQ%billing=DENY"]}
- {accessKey: odd-grant, secretKey: pw-odd-grant, topicPerms: ["%DLQ%billing=SUB"]}
- {accessKey: spacing, secretKey: pw-spacing, defaultGroupPerm: " SUB ", topicPerms: [" orders == SUB|PUB "]}
- {accessKey: no-break, secretKey: pw-no-break, defaultTopicPerm: "PUB\_", topicPerms: ["orders=SUB\_", audit=pub]}
- {accessKey: defined-twice, secretKey: pw-defined-twice, defaultTopicPerm: SUB}
- {accessKey: defined-twice, secretKey: pw-defined-twice, defaultTopicPerm: PUB|SUB, admin: true}
- {accessKey: key-twice, secretKey: pw-key-twice, defaultTopicPerm: PUB|SUB, defaultTopicPerm: SUB}
- &base {accessKey: merge-base, secretKey: pw-merge-base, defaultTopicPerm: PUB|SUB, defaultGroupPerm: SUB}
- {accessKey: merge-after, secretKey: pw-merge-after, defaultTopicPerm: SUB, <<: *base}
- {accessKey: known-gaps, secretKey: pw-known-gaps, groupPerms: [billing=SUB]}
# These sign with the unquoted password, which only some versions read as written.
- {accessKey: number-octal, secretKey: 012345670, defaultTopicPerm: PUB}
- {accessKey: number-grouped, secretKey: 1234_5678, defaultTopicPerm: PUB}
- {accessKey: number-float, secretKey: 1234567e8, defaultTopicPerm: PUB}
- {accessKey: number-hex, secretKey: 0x1234abcd, defaultTopicPerm: PUB}
- {accessKey: number-signed, secretKey: +12345678, defaultTopicPerm: PUB}
- {accessKey: number-date, secretKey: 2024-01-31, defaultTopicPerm: PUB}
- {accessKey: number-plain, secretKey: 123456789012345678901234567890, defaultTopicPerm: PUB}
- {accessKey: number-dotted, secretKey: 1.2.3.4.5, defaultTopicPerm: PUB}
