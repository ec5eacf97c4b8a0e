# Secrets and configs are files at their default paths or their targets.
services:
  probe:
    image: moorage-test/probe:1
    secrets: [key, {source: token, target: renamed}]
    configs: [motd, {source: main, target: /etc/app/main.conf}]
secrets:
  key: {file: ./key.bin}
  token: {environment: TOKEN}
configs:
  motd: {content: "welcome ${TOKEN}\n"}
  main: {file: main.conf}
