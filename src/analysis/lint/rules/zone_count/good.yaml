zones: 3
