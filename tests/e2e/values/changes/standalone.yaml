# One broker without replicas.
mode: standalone
