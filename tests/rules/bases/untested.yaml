version: 5.6.0
acceptUntestedVersion: 5.6.0
