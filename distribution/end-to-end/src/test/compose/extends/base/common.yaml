services:
  base:
    image: moorage-test/probe:1
    env_file: base.env
    environment: [T_BASE=base, T_REPLACED=base]
    volumes: ['./own.txt:/etc/first:ro', './own.txt:/etc/second:ro']
