# Another broker port.
broker: {port: 11911}
