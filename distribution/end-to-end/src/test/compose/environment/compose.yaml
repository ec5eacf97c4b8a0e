# Variables come from the image, files and the file itself. A published port does not change PORT.
services:
  probe:
    image: moorage-test/probe:1
    entrypoint: [sh, -c]
    command: ['echo "$$0 $$PWD" >/tmp/start; sleep 9999', 'first argument']
    working_dir: /var/lib/app
    hostname: box
    extra_hosts: ['legacy=192.0.2.7']
    expose: [80]
    env_file: [a.env, {path: absent.env, required: false}]
    environment:
      T_OCTAL: "010"
      T_OVERRIDDEN: service
      T_DEFAULT: ${UNSET:-fallback}
      T_FROM_DOT_ENV: ${COLOR}
      T_DOLLAR: $$HOME
      T_PROJECT: ${COMPOSE_PROJECT_NAME}
      T_EMPTY: ""
      T_UNSET:
