# An included file has its own directory and .env, and shares the project's volumes and network.
include: [store/compose.yaml]
services:
  probe:
    image: moorage-test/probe:1
    volumes: ['pages:/pages:ro']
    depends_on:
      store: {condition: service_healthy}
