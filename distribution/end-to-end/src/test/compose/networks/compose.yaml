# A service reaches only the services with which it shares a network.
x-server: &server
  image: moorage-test/probe:1
  command: httpd -f -p 80 -h /app
  expose: [80]
services:
  api: {<<: *server, networks: [front, back, closed]}
  db: {<<: *server, networks: [back]}
  vault: {<<: *server, networks: [closed]}
  probe:
    image: moorage-test/probe:1
    networks: [front]
    depends_on: [api, db, vault]
networks:
  front:
  back:
  closed: {internal: true}
