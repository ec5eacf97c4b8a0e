# A service is built with a target and arguments, and another one uses its image by name.
services:
  web:
    image: moorage-test/built-web
    build:
      context: ./web
      dockerfile: Containerfile
      target: site
      args: [ROUND, GREETING=hello]
    healthcheck: {interval: 1s}
  probe:
    image: moorage-test/built-web
    pull_policy: never
    depends_on:
      web: {condition: service_healthy}
