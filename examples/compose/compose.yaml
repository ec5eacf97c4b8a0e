# A web app that counts its visits in PostgreSQL. The agents need Docker and must run as root.
#
#   moor run examples/compose/compose.yaml
#   moor proxy &
#   curl localhost:8080
#   moor rm /visits/
name: visits

services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD:?see .env}
    volumes:
      - data:/var/lib/postgresql/data
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, postgres]
      interval: 2s
    mem_limit: ${DB_MEMORY:-256m}

  web:
    # This image has both Perl and psql, so nothing needs to be built.
    image: postgres:17
    entrypoint: perl /app/server.pl
    init: true
    environment:
      - DATABASE_URL=postgres://postgres:${DB_PASSWORD}@db:5432/postgres
    ports:
      - "8080:8000"
    volumes:
      - ./web:/app:ro
    healthcheck:
      test: perl -MIO::Socket::INET -e 'IO::Socket::INET->new("127.0.0.1:8000") or exit 1'
      interval: 2s
    depends_on:
      db:
        condition: service_healthy
    deploy:
      replicas: 2

volumes:
  data:
