# A new named volume gets the image's files. A local directory for data does not.
services:
  probe:
    image: moorage-test/probe:1
    environment: [ROUND=$ROUND]
    stop_grace_period: 0s
    volumes:
      - data:/var/lib/app
      - bare:/etc/app:nocopy
      - ./absent:/app
      - ./kept:/home/app
volumes:
  data:
  bare:
