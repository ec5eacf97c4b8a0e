# Two services share one network, and reach a third by name.
services:
  gateway:
    image: moorage-test/probe:1
    command: httpd -f -p 127.0.0.1:81 -h /www
    volumes: ['./www:/www:ro']
  backend:
    image: moorage-test/probe:1
    command: httpd -f -p 82 -h /app
  probe:
    image: moorage-test/probe:1
    command: httpd -f -p 83 -h /etc/app
    network_mode: service:gateway
    depends_on: [gateway, backend]
