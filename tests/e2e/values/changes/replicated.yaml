# A fixed master with replicas.
mode: replicated
