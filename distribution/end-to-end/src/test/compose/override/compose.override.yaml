services:
  probe:
    command: [sh, -c, 'echo override >/tmp/start; sleep 9999']
    environment:
      T_REPLACED: override
      T_REMOVED: !reset null
    volumes: ['./b:/second:ro']
    tmpfs: !override [/added]
    extra_hosts: !reset []
