# The override file adds to lists and mappings, and replaces commands and mounts at the same path.
services:
  probe:
    image: moorage-test/probe:1
    command: [sh, -c, 'echo base >/tmp/start; sleep 9999']
    environment: {T_KEPT: base, T_REPLACED: base, T_REMOVED: base}
    volumes: ['./a:/first:ro', './a:/second:ro']
    tmpfs: [/replaced]
    extra_hosts: ['removed=192.0.2.1']
