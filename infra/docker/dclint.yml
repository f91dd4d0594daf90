# npx dclint@3.1.0 --config infra/docker/dclint.yml docker-compose.yml
rules:
  # each service has an image name to push and pull, and a build section as a fallback
  no-build-and-image: 0
  # keep the reading order: our services before the servers, main keys before operational ones
  service-keys-order: 0
  services-alphabetical-order: 0
  top-level-properties-order: 0
  # Caddy is published on every IPv4 and IPv6 address
  no-unbound-port-interfaces: 0
