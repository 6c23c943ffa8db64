# All images are pulled from a private registry. `rmq images --script skopeo` prints the commands that mirror them.
mode: controller
version: 5.5.0

image:
  registry: registry.internal:5000
  pullSecrets:
  - registry-login
