version: 4.9.7
