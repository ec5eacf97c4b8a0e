# An anonymous volume has the image's files, also inside another mount, and survives an update.
services:
  probe:
    image: moorage-test/probe:1
    environment: [ROUND=$ROUND]
    stop_grace_period: 0s
    volumes:
      - ./src:/app
      - /app/node_modules
      - /var/lib/app
