# A mounted directory hides the image's, and files keep their content and their executable bit.
services:
  probe:
    image: moorage-test/probe:1
    volumes:
      - ./conf.d:/etc/app/conf.d:ro
      - ./main.conf:/etc/app/main.conf
      - ./large.bin:/opt/large.bin:ro
      - type: bind
        source: ./tools
        target: /opt/tools/
