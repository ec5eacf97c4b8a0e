services:
  store:
    image: moorage-test/probe:1
    command: sh -c 'cat /page >/pages/index.html; echo $SHARED $OWN >>/pages/index.html; httpd -f -p 80 -h /pages'
    volumes: ['./page:/page:ro', 'pages:/pages']
    healthcheck: {test: 'wget -qO- localhost', interval: 1s}
volumes:
  pages:
