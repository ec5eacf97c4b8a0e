# The image's user can write to its volumes, uploads and tmpfs on a read-only root.
services:
  probe:
    image: moorage-test/probe-app:1
    read_only: true
    tmpfs: ['/scratch:size=8m,mode=1777,exec', /run]
    volumes:
      - home:/home/app
      - ./settings:/settings:ro
      - type: tmpfs
        target: /small
        tmpfs: {size: 2097152}
volumes:
  home:
