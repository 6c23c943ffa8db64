# The cluster of the chaos scenarios.
proxy: {enabled: true}
console: {enabled: false}
