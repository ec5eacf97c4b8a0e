# Every name of a service leads to every port, listed or not, from the services on its networks.
services:
  mail_server:
    image: moorage-test/probe:1
    container_name: names-postbox
    command: sh -c 'httpd -p 8025 -h /app; httpd -f -p 1025 -h /etc/app'
    expose: [8025]
    networks:
      default: {aliases: [smtp]}
      back: {aliases: [inner]}
  portless:
    image: moorage-test/probe:1
    command: httpd -f -p 7000 -h /app
  hidden:
    image: moorage-test/probe:1
    networks: [back]
  probe:
    image: moorage-test/probe:1
    links: ['portless:linked']
    depends_on: [mail_server, hidden]
networks:
  back:
