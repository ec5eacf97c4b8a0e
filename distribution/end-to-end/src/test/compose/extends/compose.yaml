# A service inherits from another file, whose paths are relative to that file.
services:
  middle:
    extends: {file: base/common.yaml, service: base}
    environment: {T_MIDDLE: middle, T_REPLACED: middle}
  probe:
    extends: middle
    environment: [T_REPLACED=probe]
    volumes: ['./own.txt:/etc/second:ro']
