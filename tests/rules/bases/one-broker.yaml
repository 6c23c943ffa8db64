mode: standalone
