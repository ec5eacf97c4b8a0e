# Services share a volume, also with one that runs once.
services:
  migrate:
    image: moorage-test/probe:1
    command: sh -c 'echo migrated >/data/schema'
    mem_limit: 64m
    volumes: [data:/data]
  writer:
    image: moorage-test/probe:1
    command: sh -c 'cp /data/schema /data/copy; echo written >/cache/entry; sleep 9999'
    volumes: [data:/data, /cache]
    healthcheck: {test: [CMD, test, -f, /cache/entry], interval: 1s}
    depends_on:
      migrate: {condition: service_completed_successfully}
  probe:
    image: moorage-test/probe:1
    volumes: ['data:/shared:ro']
    volumes_from: [writer]
    depends_on:
      writer: {condition: service_healthy}
volumes:
  data:
