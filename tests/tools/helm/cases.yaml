# How -f, --set and their kin merge: Helm 3, Helm 4 and rmq get the same words, and `cargo xtask test helm-values`
# compares what each makes of them. The keys are those that rmq knows, so that it takes them.
#
#   case      what it shows
#   files     files by name; the programs run beside them
#   stdin     what they read there
#   args      the words of the call
#   values    what Helm 3 and 4 make of them, to the last null; rmq the same, but that it has no word for a null and for
#             an empty mapping: both leave the default
#   refused   instead of values: all of them fail
#   helm4     where Helm 4 differs from Helm 3: its values, or refused
#   rmq       where rmq differs on purpose: its values, or refused with a code (`usage`: it does not know the words);
#             `because` gives the reason
#   planted   values are wrong on purpose, and this must be noticed

# Files

- case: no values at all
  args: []
  values: {}

- case: a file
  files:
    values.yaml: |
      clusterName: a
      broker:
        groups: 2
        tolerations:
        - key: dedicated
          tolerationSeconds: 30
  args: [-f, values.yaml]
  values: {clusterName: a, broker: {groups: 2, tolerations: [{key: dedicated, tolerationSeconds: 30}]}}

- case: the long name of -f
  files: {values.yaml: "clusterName: a"}
  args: [--values, values.yaml]
  values: {clusterName: a}

- case: the long name of -f with an equals sign
  files: {values.yaml: "clusterName: a"}
  args: [--values=values.yaml]
  values: {clusterName: a}

- case: stdin
  stdin: "clusterName: a"
  args: [-f, "-"]
  values: {clusterName: a}

- case: stdin over a file
  files: {values.yaml: "{clusterName: a, mode: dledger}"}
  stdin: "clusterName: b"
  args: [-f, values.yaml, -f, "-"]
  values: {clusterName: b, mode: dledger}

- case: of two files the later one wins, key by key
  files:
    base.yaml: "{clusterName: a, broker: {groups: 2, replicas: 3}}"
    site.yaml: "{clusterName: b, broker: {groups: 4}}"
  args: [-f, base.yaml, -f, site.yaml]
  values: {clusterName: b, broker: {groups: 4, replicas: 3}}

- case: the same files the other way round
  files:
    base.yaml: "{clusterName: a, broker: {groups: 2, replicas: 3}}"
    site.yaml: "{clusterName: b, broker: {groups: 4}}"
  args: [-f, site.yaml, -f, base.yaml]
  values: {clusterName: a, broker: {groups: 2, replicas: 3}}

- case: three files merge into the depth
  files:
    a.yaml: "{broker: {affinity: {podAffinity: {}, nodeAffinity: {}}, labels: {a: u, b: u}}}"
    b.yaml: "{broker: {labels: {b: v, c: v}}}"
    c.yaml: "{broker: {labels: {c: w}}, console: {labels: {d: w}}}"
  args: [-f, a.yaml, -f, b.yaml, -f, c.yaml]
  values: {broker: {affinity: {podAffinity: {}, nodeAffinity: {}}, labels: {a: u, b: v, c: w}}, console: {labels: {d: w}}}

- case: a list replaces a list
  files:
    a.yaml: "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}]"
    b.yaml: "nodes: [{name: c}]"
  args: [-f, a.yaml, -f, b.yaml]
  values: {nodes: [{name: c}]}

- case: an empty list replaces a list
  files:
    a.yaml: "image: {pullSecrets: [a, b]}"
    b.yaml: "image: {pullSecrets: []}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {image: {pullSecrets: []}}

- case: an empty mapping takes nothing away
  files:
    a.yaml: "broker: {labels: {a: x}}"
    b.yaml: "broker: {labels: {}}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {broker: {labels: {a: x}}}

- case: an empty text replaces a text
  files:
    a.yaml: "image: {registry: registry.example}"
    b.yaml: "image: {registry: ''}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {image: {registry: ""}}

- case: zero and false replace, as any other value
  files:
    a.yaml: "{console: {enabled: true}, broker: {port: 10911}}"
    b.yaml: "{console: {enabled: false}, broker: {port: 0}}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {console: {enabled: false}, broker: {port: 0}}

- case: an empty file gives nothing
  files: {a.yaml: "clusterName: a", empty.yaml: ""}
  args: [-f, a.yaml, -f, empty.yaml]
  values: {clusterName: a}

- case: a file of comments gives nothing
  files: {a.yaml: "clusterName: a", empty.yaml: "# nothing\n---\n# at all\n"}
  args: [-f, a.yaml, -f, empty.yaml]
  values: {clusterName: a}

- case: the same file twice
  files: {a.yaml: "broker: {groups: 2}"}
  args: [-f, a.yaml, -f, a.yaml]
  values: {broker: {groups: 2}}

- case: a file of JSON
  files: {values.json: '{"broker": {"groups": 2}, "clusterName": "a"}'}
  args: [-f, values.json]
  values: {broker: {groups: 2}, clusterName: a}

- case: anchors and merge keys
  files:
    values.yaml: |
      broker:
        tolerations: &both
        - {key: dedicated, operator: Exists}
        labels: &labels {team: mq}
      namesrv:
        tolerations: *both
        labels: {<<: *labels, tier: names}
  args: [-f, values.yaml]
  values:
    broker: {tolerations: [{key: dedicated, operator: Exists}], labels: {team: mq}}
    namesrv: {tolerations: [{key: dedicated, operator: Exists}], labels: {team: mq, tier: names}}

- case: block texts keep their lines
  files:
    values.yaml: |
      broker:
        annotations:
          kept: |
            one
              two
          folded: >-
            one
            two
  args: [-f, values.yaml]
  values: {broker: {annotations: {kept: "one\n  two\n", folded: "one two"}}}

- case: a text that looks like a number stays a text
  files: {values.yaml: "broker: {labels: {a: '1', b: '0x1F', c: '1.50', d: 'true', e: 'null'}}"}
  args: [-f, values.yaml]
  values: {broker: {labels: {a: "1", b: "0x1F", c: "1.50", d: "true", e: "null"}}}

- case: booleans of YAML 1.1
  files: {values.yaml: "{console: {enabled: off}, toolbox: {enabled: yes}, metrics: {enabled: No}}"}
  args: [-f, values.yaml]
  values: {console: {enabled: false}, toolbox: {enabled: true}, metrics: {enabled: false}}

- case: numbers in other bases
  files: {values.yaml: "broker: {tolerations: [{tolerationSeconds: 0x1F}, {tolerationSeconds: 017}, {tolerationSeconds: 1_000}]}"}
  args: [-f, values.yaml]
  values: {broker: {tolerations: [{tolerationSeconds: 31}, {tolerationSeconds: 15}, {tolerationSeconds: 1000}]}}

- case: a byte order mark, a document mark and Windows line ends
  files: {values.yaml: "\uFEFF---\r\nclusterName: a\r\nbroker:\r\n  groups: 2\r\n"}
  args: [-f, values.yaml]
  values: {clusterName: a, broker: {groups: 2}}

- case: times and ratios are texts
  files: {values.yaml: "broker: {annotations: {a: 2026-11-22, b: 12:30:45, c: 2026-11-22T10:00:00Z, d: 1:30}}"}
  args: [-f, values.yaml]
  values: {broker: {annotations: {a: "2026-11-22", b: "12:30:45", c: "2026-11-22T10:00:00Z", d: "1:30"}}}

- case: tags
  files: {values.yaml: "broker: {labels: {a: !!str 1}, groups: !!int '2'}"}
  args: [-f, values.yaml]
  values: {broker: {labels: {a: "1"}, groups: 2}}

- case: a key that is a number
  files: {values.yaml: "broker: {labels: {1: x, 2.5: x}}"}
  args: [-f, values.yaml]
  values: {broker: {labels: {"1": x, "2.5": x}}}

- case: a whole number with a fraction
  files: {values.yaml: "broker: {groups: 2.0}"}
  args: [-f, values.yaml]
  values: {broker: {groups: 2}}

- case: what stands behind the end of the document
  files: {values.yaml: "clusterName: a\n...\n"}
  args: [-f, values.yaml]
  values: {clusterName: a}

- case: a file that is not there
  args: [-f, nowhere.yaml]
  refused: true

- case: a file that is not YAML
  files: {values.yaml: "broker: {groups: 2"}
  args: [-f, values.yaml]
  refused: true

- case: a file that holds a list
  files: {values.yaml: "[1, 2]"}
  args: [-f, values.yaml]
  refused: true

# null

- case: a null in a file takes out what an earlier file gave
  files:
    a.yaml: "broker: {labels: {a: x, b: x}}"
    b.yaml: "broker: {labels: {a: null}}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {broker: {labels: {a: null, b: x}}}

- case: a null takes out a whole mapping
  files:
    a.yaml: "broker: {labels: {a: x}, groups: 2}"
    b.yaml: "broker: {labels: null}"
  args: [-f, a.yaml, -f, b.yaml]
  values: {broker: {labels: null, groups: 2}}

- case: a mapping over a null begins anew
  files:
    a.yaml: "broker: {labels: {a: x}}"
    b.yaml: "broker: {labels: ~}"
    c.yaml: "broker: {labels: {c: z}}"
  args: [-f, a.yaml, -f, b.yaml, -f, c.yaml]
  values: {broker: {labels: {c: z}}}

- case: --set KEY=null takes out what a file gave
  files: {a.yaml: "broker: {labels: {a: x}, groups: 2}"}
  args: [-f, a.yaml, --set, broker.groups=null]
  values: {broker: {labels: {a: x}, groups: null}}

- case: --set through the null of a file
  files: {a.yaml: "broker: {labels: null}"}
  args: [-f, a.yaml, --set, broker.labels.a=x]
  refused: true
  rmq:
    values: {broker: {labels: {a: x}}}
    because: a null and no value are the same to rmq, so a path may go through it; Helm 3 panics or fails there

# --set

- case: one value
  args: [--set, clusterName=a]
  values: {clusterName: a}

- case: --set with an equals sign
  args: ["--set=clusterName=a"]
  values: {clusterName: a}

- case: several values with commas
  args: [--set, "clusterName=a,broker.groups=2,console.enabled=false"]
  values: {clusterName: a, broker: {groups: 2}, console: {enabled: false}}

- case: the later --set wins
  args: [--set, broker.groups=2, --set, broker.groups=3]
  values: {broker: {groups: 3}}

- case: the later part of one --set wins
  args: [--set, "broker.groups=2,broker.groups=3"]
  values: {broker: {groups: 3}}

- case: --set wins over a file that stands behind it
  files: {values.yaml: "{clusterName: a, broker: {groups: 2}}"}
  args: [--set, clusterName=b, -f, values.yaml]
  values: {clusterName: b, broker: {groups: 2}}

- case: a comma at the end
  args: [--set, "clusterName=a,"]
  values: {clusterName: a}

- case: an expression that is empty
  files: {values.yaml: "clusterName: a"}
  args: [-f, values.yaml, --set, ""]
  values: {clusterName: a}

- case: an empty value is an empty text
  files: {values.yaml: "image: {registry: registry.example}"}
  args: [-f, values.yaml, --set, image.registry=]
  values: {image: {registry: ""}}

- case: empty values between commas
  args: [--set, "image.registry=,image.tag=,clusterName=a"]
  values: {image: {registry: "", tag: ""}, clusterName: a}

- case: whole numbers
  args: [--set, "broker.tolerations[0].tolerationSeconds=0,broker.tolerations[1].tolerationSeconds=-5,broker.tolerations[2].tolerationSeconds=+5"]
  values: {broker: {tolerations: [{tolerationSeconds: 0}, {tolerationSeconds: -5}, {tolerationSeconds: 5}]}}

- case: the largest whole number, and one more, which is a text
  args: [--set, "broker.tolerations[0].tolerationSeconds=9223372036854775807,broker.labels.a=9223372036854775808"]
  values: {broker: {tolerations: [{tolerationSeconds: 9223372036854775807}], labels: {a: "9223372036854775808"}}}

- case: texts that YAML would read as numbers
  args: [--set, "broker.labels.a=1.5,broker.labels.b=1e3,broker.labels.c=0x1F,broker.labels.d=007,broker.labels.e=1_000"]
  values: {broker: {labels: {a: "1.5", b: "1e3", c: "0x1F", d: "007", e: "1_000"}}}

- case: texts that YAML would read as something else
  args: [--set, "broker.annotations.a=yes,broker.annotations.b=off,broker.annotations.c=~,broker.annotations.d=[],broker.annotations.e='x'"]
  values: {broker: {annotations: {a: "yes", b: "off", c: "~", d: "[]", e: "'x'"}}}

- case: booleans in any case
  args: [--set, "console.enabled=TRUE,toolbox.enabled=False,metrics.enabled=true"]
  values: {console: {enabled: true}, toolbox: {enabled: false}, metrics: {enabled: true}}

- case: null in any case
  files: {values.yaml: "{clusterName: a, broker: {groups: 2}}"}
  args: [-f, values.yaml, --set, "clusterName=NULL,broker.groups=Null"]
  values: {clusterName: null, broker: {groups: null}}

- case: blanks belong to the value
  args: [--set, "broker.annotations.a= 1,broker.annotations.b=one two "]
  values: {broker: {annotations: {a: " 1", b: "one two "}}}

- case: a value with an equals sign, dots and brackets
  args: [--set, "broker.annotations.a=b=c.d[0]"]
  values: {broker: {annotations: {a: "b=c.d[0]"}}}

- case: characters beyond ASCII, and a line break
  args: [--set, "broker.annotations.a=消息 ✓,broker.annotations.b=one\ntwo"]
  values: {broker: {annotations: {a: "消息 ✓", b: "one\ntwo"}}}

- case: an escaped comma
  args: [--set, 'broker.annotations.a=one\,two,clusterName=b']
  values: {broker: {annotations: {a: "one,two"}}, clusterName: b}

- case: escaped dots in a key
  args: [--set, 'broker.labels.team\.example/part-of=mq']
  values: {broker: {labels: {team.example/part-of: mq}}}

- case: an escaped backslash, one before a letter, and one at the end
  args: [--set, 'broker.annotations.a=x\\y,broker.annotations.b=x\ny,broker.annotations.c=x\']
  values: {broker: {annotations: {a: 'x\y', b: xny, c: x}}}

- case: an escaped brace
  args: [--set, 'broker.annotations.a=\{b}']
  values: {broker: {annotations: {a: "{b}"}}}

- case: an escaped bracket and equals sign in a key
  args: [--set, 'broker.annotations.a\[0]=x,broker.annotations.b\=c=z']
  values: {broker: {annotations: {"a[0]": x, "b=c": z}}}
  rmq:
    refused: RMQ013
    because: it reads these keys as Helm does, and Kubernetes takes neither for an annotation

- case: a list in braces
  args: [--set, "image.pullSecrets={a,b}"]
  values: {image: {pullSecrets: [a, b]}}

- case: a list in braces, and more behind it
  args: [--set, "image.pullSecrets={a,b},clusterName=c"]
  values: {image: {pullSecrets: [a, b]}, clusterName: c}

- case: a list in braces replaces a list
  files: {values.yaml: "image: {pullSecrets: [a, b]}"}
  args: [-f, values.yaml, --set, "image.pullSecrets={c}"]
  values: {image: {pullSecrets: [c]}}

- case: escapes in a list
  args: [--set, 'broker.jvm.options={-Da=1\,2,-Db=\}}']
  values: {broker: {jvm: {options: ["-Da=1,2", "-Db=}"]}}}

- case: empty braces
  args: [--set, "image.pullSecrets={}"]
  values: {image: {pullSecrets: [""]}}
  rmq:
    refused: RMQ013
    because: an empty text is no name of a Secret; the list is empty with --set-json 'image.pullSecrets=[]'

- case: an empty item at the end
  args: [--set, "broker.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.namespaces={a,}"]
  values: {broker: {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {namespaces: [a, ""]}}]}}}}

- case: an item by its index
  args: [--set, "nodes[0].name=a"]
  values: {nodes: [{name: a}]}

- case: items one after the other
  args: [--set, "nodes[0].name=a,nodes[0].address=10.0.0.1,nodes[1].name=b"]
  values: {nodes: [{name: a, address: 10.0.0.1}, {name: b}]}

- case: items in any order
  args: [--set, "image.pullSecrets[1]=b,image.pullSecrets[0]=a"]
  values: {image: {pullSecrets: [a, b]}}

- case: an index changes one field of an item of a file
  files: {values.yaml: "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}]"}
  args: [-f, values.yaml, --set, "nodes[1].address=10.0.0.9"]
  values: {nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.9}]}

- case: an index replaces a text of a file and adds one behind it
  files: {values.yaml: "image: {pullSecrets: [a, b]}"}
  args: [-f, values.yaml, --set, "image.pullSecrets[0]=x,image.pullSecrets[2]=c"]
  values: {image: {pullSecrets: [x, b, c]}}

- case: an index with a plus sign
  args: [--set, "image.pullSecrets[+0]=a"]
  values: {image: {pullSecrets: [a]}}

- case: a list in braces below indexes, deep down
  args:
  - --set
  - broker.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key=zone,broker.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator=In,broker.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values={a,b}
  values:
    broker:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a, b]}]}]

- case: numbers and booleans in the depth of an object keep their type
  args: [--set, "broker.probes.liveness.periodSeconds=7,broker.probes.liveness.tcpSocket.port=10911"]
  values: {broker: {probes: {liveness: {periodSeconds: 7, tcpSocket: {port: 10911}}}}}

- case: a field beside those of a file
  files: {values.yaml: "broker: {resources: {limits: {memory: 4Gi}}}"}
  args: [-f, values.yaml, --set, broker.resources.limits.cpu=500m]
  values: {broker: {resources: {limits: {memory: 4Gi, cpu: 500m}}}}

- case: --set KEY=null over what --set-json gives
  files: {values.yaml: "broker: {labels: {a: x}}"}
  args: [-f, values.yaml, --set, broker.labels=null, --set-json, 'broker.labels={"b":"z"}']
  values: {broker: {labels: null}}

- case: a key without a value
  args: [--set, clusterName]
  refused: true

- case: a key without a value before another
  args: [--set, "clusterName,broker.groups=2"]
  refused: true

- case: a list without its brace
  args: [--set, "image.pullSecrets={a,b"]
  refused: true

- case: an index that is no number
  args: [--set, "nodes[a].name=b"]
  refused: true

- case: an index below zero
  args: [--set, "nodes[-1].name=b"]
  refused: true

- case: an index beyond the limit
  args: [--set, "image.pullSecrets[65537]=a"]
  refused: true

- case: an index without its bracket
  args: [--set, "nodes[0.name=b"]
  refused: true
  helm4:
    values: {}
  rmq:
    refused: RMQ014
    because: Helm 4 drops the expression without a word

- case: an empty key inside a path
  args: [--set, "broker..groups=2"]
  refused: true

- case: an empty key at the end of a path
  args: [--set, "broker.=2"]
  refused: true

- case: text behind an index
  args: [--set, "nodes[0]name=b"]
  refused: true

- case: commas with nothing between them
  args: [--set, "clusterName=a,,,broker.groups=2"]
  refused: true

- case: braces in braces
  args: [--set, "broker.jvm.options={-Da,{-Db}}"]
  refused: true

- case: a path through a text
  files: {values.yaml: "clusterName: a"}
  args: [-f, values.yaml, --set, clusterName.b=c]
  refused: true

- case: an index into a mapping
  files: {values.yaml: "broker: {labels: {a: x}}"}
  args: [-f, values.yaml, --set, "broker.labels[0]=x"]
  refused: true

- case: a path through the text of an item
  files: {values.yaml: "image: {pullSecrets: [a, b]}"}
  args: [-f, values.yaml, --set, "image.pullSecrets[1].name=c"]
  values: {image: {pullSecrets: [a, {name: c}]}}
  rmq:
    refused: RMQ011
    because: it puts the mapping there as Helm does, and the field takes texts

- case: null over a list
  files: {values.yaml: "image: {pullSecrets: [a, b]}"}
  args: [-f, values.yaml, --set, image.pullSecrets=null]
  values: {image: {pullSecrets: null}}

- case: null over a whole part
  files: {values.yaml: "{clusterName: a, broker: {groups: 2}}"}
  args: [-f, values.yaml, --set, broker=null]
  values: {clusterName: a, broker: null}

- case: a path through the null that stands before it
  args: [--set, "broker=null,broker.groups=2"]
  refused: true
  rmq:
    values: {broker: {groups: 2}}
    because: a null and no value are the same to rmq

- case: an index into the null of a file
  files: {values.yaml: "image: {pullSecrets: null}"}
  args: [-f, values.yaml, --set, "image.pullSecrets[0]=a"]
  refused: true
  rmq:
    values: {image: {pullSecrets: [a]}}
    because: a null and no value are the same to rmq

- case: a null as an item
  files: {values.yaml: "image: {pullSecrets: [a, b]}"}
  args: [-f, values.yaml, --set, "image.pullSecrets[0]=null"]
  values: {image: {pullSecrets: [null, b]}}
  rmq:
    refused: RMQ011
    because: no field takes an item that is null

# --set-string

- case: everything is a text
  args: [--set-string, "broker.labels.a=1,broker.labels.b=true,broker.labels.c=null,broker.labels.d=007,broker.labels.e="]
  values: {broker: {labels: {a: "1", b: "true", c: "null", d: "007", e: ""}}}

- case: lists of texts
  args: [--set-string, "image.pullSecrets={1,true,null}"]
  values: {image: {pullSecrets: ["1", "true", "null"]}}

- case: --set-string wins over --set, whichever stands first
  args: [--set-string, clusterName=1, --set, clusterName=a]
  values: {clusterName: "1"}

- case: escapes and indexes of --set-string
  args: [--set-string, 'broker.labels.a\.b/c=1,nodes[0].name=2,broker.annotations.x=1\,2']
  values: {broker: {labels: {a.b/c: "1"}, annotations: {x: "1,2"}}, nodes: [{name: "2"}]}

# --set-json

- case: JSON of every type
  args:
  - --set-json
  - clusterName="a"
  - --set-json
  - console.enabled=false
  - --set-json
  - broker.groups=2
  - --set-json
  - 'broker.labels={"a":"1"}'
  - --set-json
  - 'image.pullSecrets=["a","b"]'
  values: {clusterName: a, console: {enabled: false}, broker: {groups: 2, labels: {a: "1"}}, image: {pullSecrets: [a, b]}}

- case: several JSON values with commas
  args: [--set-json, 'broker.annotations.a="a,b",broker.groups=2,image.pullSecrets=["c"]']
  values: {broker: {annotations: {a: "a,b"}, groups: 2}, image: {pullSecrets: [c]}}

- case: a JSON object replaces what it is set to
  files: {values.yaml: "broker: {labels: {a: x}}"}
  args: [-f, values.yaml, --set-json, 'broker.labels={"b":"z"}']
  values: {broker: {labels: {b: z}}}

- case: JSON null takes out
  files: {values.yaml: "broker: {labels: {a: x, b: z}}"}
  args: [-f, values.yaml, --set-json, broker.labels.a=null]
  values: {broker: {labels: {a: null, b: z}}}

- case: no JSON is null
  files: {values.yaml: "broker: {groups: 2}"}
  args: [-f, values.yaml, --set-json, broker.groups=]
  values: {broker: {groups: null}}

- case: JSON with blanks, line breaks and escapes
  args: [--set-json, "broker.annotations= { \"a\" : \"\\u00e9\\n\" ,\n \"b\": \"\\\"\" } "]
  values: {broker: {annotations: {a: "é\n", b: '"'}}}

- case: JSON for an item
  files: {values.yaml: "nodes: [{name: a}, {name: b}]"}
  args: [-f, values.yaml, --set-json, 'nodes[1]={"name":"c","address":"10.0.0.1"}']
  values: {nodes: [{name: a}, {name: c, address: 10.0.0.1}]}

- case: --set wins over --set-json, whichever stands first
  args: [--set, broker.groups=2, --set-json, "broker.groups=3"]
  values: {broker: {groups: 2}}

- case: a whole document as JSON merges
  files: {values.yaml: "{clusterName: a, broker: {groups: 2, labels: {a: x}}}"}
  args: [-f, values.yaml, --set-json, '{"broker":{"groups":3,"labels":{"b":"z"}}}']
  refused: true
  helm4:
    values: {clusterName: a, broker: {groups: 3, labels: {a: x, b: z}}}

- case: whole documents as JSON, one after the other
  args: [--set-json, '{"broker":{"groups":3}}', --set-json, ' {"broker":{"labels":{"b":"y"}}}']
  refused: true
  helm4:
    values: {broker: {groups: 3, labels: {b: "y"}}}

- case: JSON in which a key stands twice
  args: [--set-json, 'broker.labels={"a":"x","a":"y"}']
  values: {broker: {labels: {a: "y"}}}

- case: text that is no JSON
  args: [--set-json, clusterName=a]
  refused: true

- case: JSON that ends too soon
  args: [--set-json, 'broker.labels={"a":']
  refused: true

- case: a document of JSON with something behind it
  args: [--set-json, '{"clusterName":"a"},broker.groups=2']
  refused: true

# --set-file

- case: what a file holds, to its last line break
  files: {note.txt: "one\ntwo\n"}
  args: [--set-file, broker.annotations.note=note.txt]
  values: {broker: {annotations: {note: "one\ntwo\n"}}}

- case: a file that looks like YAML stays a text
  files: {note.txt: "{a: 1}"}
  args: [--set-file, broker.annotations.note=note.txt]
  values: {broker: {annotations: {note: "{a: 1}"}}}

- case: several files, one of them into a list
  files: {a.txt: one, b.txt: -Dtwo=2}
  args: [--set-file, "broker.annotations.a=a.txt,broker.jvm.options[0]=b.txt"]
  values: {broker: {annotations: {a: one}, jvm: {options: [-Dtwo=2]}}}

- case: a file name with a comma
  files: {"a,b.txt": one}
  args: [--set-file, 'broker.annotations.a=a\,b.txt']
  values: {broker: {annotations: {a: one}}}

- case: an empty file is an empty text
  files: {empty.txt: ""}
  args: [--set-file, broker.annotations.a=empty.txt]
  values: {broker: {annotations: {a: ""}}}

- case: a --set-file that is not there
  args: [--set-file, broker.annotations.a=nowhere.txt]
  refused: true

# All of them

- case: files, then JSON, then --set, then --set-string, then --set-file, however they stand
  files:
    a.yaml: "broker: {annotations: {a: file, b: file, c: file, d: file, e: file}}"
    e.txt: content
  args:
  - --set-file
  - broker.annotations.e=e.txt
  - --set-string
  - broker.annotations.e=string,broker.annotations.d=string
  - --set
  - broker.annotations.e=set,broker.annotations.d=set,broker.annotations.c=set
  - --set-json
  - broker.annotations.e="json",broker.annotations.d="json",broker.annotations.c="json",broker.annotations.b="json"
  - -f
  - a.yaml
  values: {broker: {annotations: {a: file, b: json, c: set, d: string, e: content}}}

- case: a list of a file, changed by each of them
  files:
    a.yaml: "nodes: [{name: a}, {name: b}, {name: c}]"
    d.txt: d
  args: [-f, a.yaml, --set-json, 'nodes[0]={"name":"x"}', --set, "nodes[1].address=10.0.0.1", --set-string, "nodes[2].address=7.example", --set-file, "nodes[3].name=d.txt"]
  values: {nodes: [{name: x}, {name: b, address: 10.0.0.1}, {name: c, address: 7.example}, {name: d}]}

# Where rmq refuses what Helm takes

- case: a key that nobody reads
  files: {values.yaml: "broker: {group: 2}"}
  args: [-f, values.yaml]
  values: {broker: {group: 2}}
  rmq:
    refused: RMQ010
    because: a misspelt key would be without effect

- case: a key that nobody reads, by --set
  args: [--set, brokr.groups=2]
  values: {brokr: {groups: 2}}
  rmq:
    refused: RMQ010
    because: a misspelt key would be without effect

- case: a text where a number belongs
  args: [--set-string, broker.groups=2]
  values: {broker: {groups: "2"}}
  rmq:
    values: {broker: {groups: 2}}
    because: the type of the field leaves no doubt

- case: a number where Kubernetes takes texts only
  args: [--set, broker.labels.a=1]
  values: {broker: {labels: {a: 1}}}
  rmq:
    refused: RMQ011
    because: the API server refuses it; --set-string gives a text

- case: a key that stands twice
  files: {values.yaml: "broker: {groups: 2}\nbroker: {replicas: 3}"}
  args: [-f, values.yaml]
  values: {broker: {replicas: 3}}
  rmq:
    refused: RMQ002
    because: one of them would be dropped without a word

- case: two documents in one file
  files: {values.yaml: "clusterName: a\n---\nclusterName: b\n"}
  args: [-f, values.yaml]
  values: {clusterName: a}
  helm4:
    values: {clusterName: b}
  rmq:
    refused: RMQ003
    because: Helm 3 drops the second without a word, and Helm 4 the first

- case: an expression that begins without a key
  args: [--set, "=a"]
  values: {}
  rmq:
    refused: RMQ014
    because: the value would be dropped without a word

- case: a path that ends in a dot
  args: [--set, "broker."]
  values: {}
  rmq:
    refused: RMQ014
    because: the expression would be dropped without a word

- case: an index without a value
  files: {values.yaml: "nodes: [{name: a}]"}
  args: [-f, values.yaml, --set, "nodes[0]"]
  values: {nodes: [{name: a}]}
  rmq:
    refused: RMQ014
    because: the expression would be dropped without a word

- case: items that nothing was said about
  args: [--set, "nodes[1].name=b"]
  values: {nodes: [null, {name: b}]}
  rmq:
    refused: RMQ011
    because: no field takes an item that is null

- case: two files behind one -f
  files: {a.yaml: "clusterName: a", b.yaml: "broker: {groups: 2}"}
  args: [-f, "a.yaml,b.yaml"]
  values: {clusterName: a, broker: {groups: 2}}
  rmq:
    refused: RMQ007
    because: a comma belongs to the name of a file; give -f twice

- case: text without any reading
  args: [--set-literal, 'broker.annotations.a={x},y\n']
  values: {broker: {annotations: {a: '{x},y\n'}}}
  rmq:
    refused: usage
    because: it has no --set-literal; --set-string with escapes, --set-json and --set-file say the same

- case: a document of rmq's own kind
  files: {values.yaml: "{apiVersion: rmq.dev/v1alpha1, kind: RocketMQCluster, spec: {clusterName: a}}"}
  args: [-f, values.yaml]
  values: {apiVersion: rmq.dev/v1alpha1, kind: RocketMQCluster, spec: {clusterName: a}}
  rmq:
    values: {clusterName: a}
    because: the values of such a document stand under spec

- case: settings of broker.conf
  args: [--set, "broker.config.fileReservedTime=48,broker.config.autoCreateTopicEnable=false"]
  values: {broker: {config: {fileReservedTime: 48, autoCreateTopicEnable: false}}}
  rmq:
    values: {broker: {config: {fileReservedTime: "48", autoCreateTopicEnable: "false"}}}
    because: a line of broker.conf is text

- case: whole numbers that do not fit into a double
  files: {values.yaml: "broker: {tolerations: [{tolerationSeconds: 9007199254740993}]}"}
  args: [-f, values.yaml]
  values: {broker: {tolerations: [{tolerationSeconds: 9007199254740992}]}}
  rmq:
    values: {broker: {tolerations: [{tolerationSeconds: 9007199254740993}]}}
    because: Helm reads the numbers of a file as doubles

# Faults on purpose: the comparison must see each of them

- case: planted, another type
  planted: true
  args: [--set, broker.groups=2]
  values: {broker: {groups: "2"}}

- case: planted, a key too many
  planted: true
  args: [--set, broker.groups=2]
  values: {broker: {groups: 2}, clusterName: a}

- case: planted, a key too few
  planted: true
  args: [--set, "broker.groups=2,clusterName=a"]
  values: {broker: {groups: 2}}

- case: planted, another order of a list
  planted: true
  args: [--set, "image.pullSecrets={a,b}"]
  values: {image: {pullSecrets: [b, a]}}

- case: planted, refused where all take it
  planted: true
  args: [--set, broker.groups=2]
  refused: true

- case: planted, values where all refuse
  planted: true
  args: [--set, broker.groups]
  values: {broker: {groups: null}}
