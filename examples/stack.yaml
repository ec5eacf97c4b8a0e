# A team's whole stack: PostgreSQL, a web app, nginx, a log shipper on every agent and a nightly backup.
# The agents must run as root, with their data outside /root. On Debian: apt-get install postgresql nginx python3 curl
#
#   moor up --detach --authenticate --data /var/lib/moorage
#   export MOOR_TOKEN=$(moor token create developer --role shop)
#   head -c 18 /dev/urandom | base64 | moor secret set db-password
#   moor run examples/stack.yaml
#   moor exec /stack/nginx -- curl -s nginx.stack.moorage
#   moor rm /stack && moor rm stack-backup
x-database: &database
  secrets:
    password: {source: db-password}
  env:
    PGHOST: db.stack.moorage
    PGUSER: postgres
    PGPASSWORD: {secret: password}

id: /stack
apps:
  - <<: *database
    id: db
    cpus: 0.2
    mem: 256
    cmd: |
      PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH
      export PGDATA=/var/lib/db/data
      test -f $PGDATA/PG_VERSION || initdb -U postgres --pwfile password -E UTF8 || exit
      postgres --single postgres <schema.sql || exit
      exec postgres --config-file=$MESOS_SANDBOX/postgresql.conf
    container:
      volumes:
        - {containerPath: /var/lib/db, mode: RW, persistent: {size: 256}}
    portDefinitions:
      - {name: sql, labels: {VIP_0: "db:5432"}}
    files:
      password: "{{secret password}}"
      schema.sql: |
        create table if not exists visits (id serial)
        create table if not exists logs (agent text, line text)
      hba.conf: host all all all scram-sha-256
      postgresql.conf: |
        listen_addresses = '{{MOORAGE_HOST_IP}}'
        port = {{PORT_SQL}}
        unix_socket_directories = ''
        hba_file = '{{MESOS_SANDBOX}}/hba.conf'
        shared_buffers = 32MB
    healthChecks:
      - protocol: COMMAND
        command: {value: pg_isready -h $MOORAGE_HOST_IP -p $PORT_SQL}
        delaySeconds: 1
        intervalSeconds: 2

  - <<: *database
    id: web
    dependencies: [/stack/db]
    instances: 2
    cpus: 0.1
    mem: 128
    cmd: exec python3 web.py
    portDefinitions: [{name: http}]
    files:
      web.py: |
        import http.server, subprocess

        class Counter(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                visit = subprocess.check_output(["psql", "-qAtc", "insert into visits default values returning id"])
                self.send_response(200)
                self.end_headers()
                self.wfile.write(b"Visit %d, served by {{MOORAGE_HOST_IP}}:{{PORT_HTTP}}\n" % int(visit))

        http.server.ThreadingHTTPServer(("{{MOORAGE_HOST_IP}}", {{PORT_HTTP}}), Counter).serve_forever()
    healthChecks:
      - {protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}

  - id: nginx
    cpus: 0.1
    mem: 64
    cmd: exec /usr/sbin/nginx -p $MESOS_SANDBOX -c nginx.conf -e stderr
    portDefinitions:
      - {name: http, labels: {VIP_0: "nginx:80"}}
    files:
      nginx.conf:
        onChange: SIGHUP
        text: |
          daemon off;
          pid nginx.pid;
          events {}
          http {
            access_log off;
            client_body_temp_path temp;
            proxy_temp_path temp;
            fastcgi_temp_path temp;
            uwsgi_temp_path temp;
            scgi_temp_path temp;
            upstream web {
              {{range /stack/web http}}
              server {{.host}}:{{.port}};
              {{else}}
              server 127.0.0.1:1 down;
              {{end}}
            }
            server {
              listen {{MOORAGE_HOST_IP}}:{{PORT_HTTP}};
              location / { proxy_pass http://web; }
            }
          }
    healthChecks:
      - {protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}

  - <<: *database
    id: logs
    dependencies: [/stack/db]
    everyAgent: true
    cpus: 0.05
    mem: 64
    cmd: exec python3 ship.py
    portDefinitions: []
    files:
      ship.py: |
        """Copies new lines from the logs of this agent's web instances into the database."""
        import csv, glob, io, subprocess, time

        shipped = {}
        while True:
            for path in glob.glob("{{MESOS_SANDBOX}}/../../../stack_web.*/runs/*/stderr"):
                with open(path, "rb") as log:
                    log.seek(shipped.get(path, 0))
                    lines = [line for line in log if line.endswith(b"\n")]
                rows = io.StringIO()
                csv.writer(rows).writerows(("{{MOORAGE_HOST_IP}}", line.decode(errors="replace").strip()) for line in lines)
                if lines and subprocess.run(["psql", "-qc", "copy logs from stdin csv"], input=rows.getvalue(), text=True).returncode == 0:
                    shipped[path] = shipped.get(path, 0) + sum(map(len, lines))
            time.sleep(2)
---
# Download the latest dump with: moor files stack-backup backup.sql.gz --to .
name: stack-backup
schedule: "30 2 * * *"
cpus: 0.1
mem: 64
command: pg_dump -h db.stack.moorage -U postgres -Z 6 -f backup.sql.gz && ls -l backup.sql.gz
secrets:
  password: {source: db-password}
environmentVariables:
  - {name: PGPASSWORD, secret: password}
