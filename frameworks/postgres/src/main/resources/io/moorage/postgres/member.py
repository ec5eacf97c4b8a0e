"""Keeps one member's etcd and Patroni running, also without a master. It writes report.json, and follows the operator's orders."""
import base64, contextlib, fcntl, glob, hmac, http.client, json, os, re, secrets, shlex, shutil, signal, ssl, subprocess, sys, tempfile, time

ENV = os.environ
SANDBOX, VOLUME = os.getcwd(), os.path.realpath(ENV["VOLUME"])
INDEX, DOMAIN = int(ENV["MOORAGE_INDEX"]), ENV["DOMAIN"]
PGDATA, CLUSTER = VOLUME + "/postgres", VOLUME + "/cluster"
MEMBERSHIP, KEYS = CLUSTER + "/membership.json", "/moorage/postgres/"
CONTAINER = ENV["VOLUME"].startswith("/")
HOST = "127.0.0.1" if CONTAINER else ENV["MOORAGE_HOST_IP"]
if CONTAINER:  # The variables have the host's ports.
    ENV.update(PORT="5432", PORT_ETCD="2379", PORT_PEER="2380", PORT_API="8008")
ERRORS = (OSError, KeyError, ValueError, http.client.HTTPException)


def read(path):
    try:
        with open(path) as file:
            return file.read().strip()
    except FileNotFoundError:
        return ""


def write(path, text, durable=False):
    with open(path + ".new", "w") as file:
        file.write(text)
        file.flush()
        if durable:
            os.fsync(file.fileno())
    os.replace(path + ".new", path)


def address(host, port):
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def peer_url(index):
    return f"https://m{index}.{DOMAIN}:2380"


def encode(text):
    return base64.b64encode(text.encode()).decode()


def programs(version):
    """Returns the major version and the directory of PostgreSQL's programs: these of a version, or else the newest."""
    found = glob.glob("/usr/lib/postgresql/*/bin/postgres") + glob.glob("/usr/pgsql-*/bin/postgres") + [shutil.which("postgres")]
    major = lambda path: int(re.search(r"\d+", subprocess.check_output([path, "-V"], text=True))[0])
    installed = [(major(path), os.path.dirname(os.path.realpath(path))) for path in found if path]
    return max((one for one in installed if version in (0, one[0])), default=(version, ""))


def system_id():
    try:
        with open(PGDATA + "/global/pg_control", "rb") as file:
            return str(int.from_bytes(file.read(8), sys.byteorder))
    except FileNotFoundError:
        return ""


def certify(run):
    """Creates the member's certificates. All members derive the same authority from the seed, so nothing must be distributed."""
    scalar = hmac.new(read("seed").encode(), b"authority", "sha256").hexdigest()
    with open(run + "/ca.der", "wb") as file:
        file.write(bytes.fromhex(f"30310201010420{scalar}a00a06082a8648ce3d030107"))
    # Only etcd's peers get a host name. Patroni cannot read one without a library that Debian does not install with it.
    for name, subject in dict(cert="IP:" + HOST, peer=f"DNS:m{INDEX}.{DOMAIN}").items():
        write(f"{run}/{name}.ext", f"subjectAltName={subject}\nextendedKeyUsage=serverAuth,clientAuth\nauthorityKeyIdentifier=keyid\n")
    sign = "x509 -req -in leaf.csr -CA ca.pem -CAkey ca.key -CAcreateserial -days 36500 -extfile {0}.ext -out {0}.pem"
    for command in ("ec -inform DER -in ca.der -out ca.key",
                    "req -x509 -key ca.key -subj /CN=members -addext keyUsage=keyCertSign -days 36500 -out ca.pem",
                    "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -subj /CN=postgres -out leaf.csr",
                    sign.format("cert"), sign.format("peer")):
        subprocess.run(["openssl", *command.split()], cwd=run, check=True)
    os.remove(run + "/ca.der")
    os.remove(run + "/ca.key")


class Server:
    """The JSON API of an etcd or a Patroni."""

    def __init__(self, run, host, port):
        context = ssl.create_default_context(cafile=run + "/ca.pem")
        context.check_hostname = False
        context.load_cert_chain(run + "/cert.pem", run + "/key.pem")
        self.connection = http.client.HTTPSConnection(host, int(port), context=context, timeout=2)

    def call(self, path, body=None, method="POST"):
        try:
            self.connection.request(method, path, None if body is None else json.dumps(body))
            response = self.connection.getresponse()
            text = response.read().decode()
        except ERRORS:
            self.connection.close()
            raise
        if response.status != 200:
            raise ValueError(f"{path}: {text}")
        return json.loads(text) if text.startswith("{") else text

    def member(self, verb, **body):
        return self.call("/v3/cluster/member/" + verb, body)


class Member:
    def __init__(self, run):
        self.run, self.children, self.exits, self.problem, self.position = run, {}, {}, "", (None, 0)
        self.own = json.loads(read(MEMBERSHIP) or "{}")
        self.version, self.bin = programs(self.own.get("version", int(ENV["VERSION"])))
        self.ca, self.cert, self.key = (f"{run}/{name}.pem" for name in ("ca", "cert", "key"))

    def serve(self):
        missing = [name for name in ("patroni", "etcd", "openssl", "curl", "gzip", "flock") if not shutil.which(name)]
        missing += [] if self.bin else [f"PostgreSQL {self.version or ''}".strip()]
        if missing or os.geteuid() == 0:
            write("report.json", json.dumps({"missing": ", ".join(missing), "root": os.geteuid() == 0, "systemId": system_id()}))
            return time.sleep(2)
        certify(self.run)
        variables = dict(PGBIN=self.bin, PGDATA=PGDATA, PGHOST=self.run, PGPORT=ENV["PORT"], PGUSER="postgres")
        write("run/env", "".join(f"export {name}={shlex.quote(value)}\n" for name, value in variables.items()))
        self.etcd, self.patroni = Server(self.run, HOST, ENV["PORT_ETCD"]), Server(self.run, HOST, ENV["PORT_API"])
        answered = 0
        while True:
            self.reap()
            report = dict(name=self.own.get("name", ""), systemId=system_id(), version=self.version, voters=self.own.get("voters", {}))
            try:
                if self.own:
                    self.supervise(report)
                answered = time.monotonic()
            except ERRORS as error:
                # The member has no role while its etcd has no majority. One slow response must not take the primary's name.
                report = {} if isinstance(error, TimeoutError) and time.monotonic() < answered + 5 else report
            if report:
                with contextlib.suppress(OSError):  # A full sandbox must not stop the database.
                    write("report.json", json.dumps({"problem": self.problem, **report}))
            order = read("run/order")
            if order:
                recent = time.time() - os.stat("run/order").st_mtime < 10
                os.remove("run/order")
                try:
                    if recent and self.follow(**json.loads(order)):
                        return
                except ERRORS as error:
                    print(f"Cannot follow the order {order} yet: {error}", file=sys.stderr, flush=True)
            time.sleep(1 if report.get("steady") else 0.25)

    def start(self, name, *command):
        if name not in self.children and time.monotonic() > self.exits.get(name, [-2])[-1] + 2:
            self.children[name] = os.posix_spawnp(command[0], command, ENV, setsid=True)

    def reap(self):
        """Also collects orphans, as the first process of a container must."""
        while self.children and (ended := os.waitpid(-1, os.WNOHANG))[0]:
            for name in [name for name, pid in self.children.items() if pid == ended[0]]:
                del self.children[name]
                self.exits[name] = self.exits.get(name, [])[-2:] + [time.monotonic()]
                if name == "patroni":
                    self.fence()
                elif name == "etcd" and ended[1] == 0:
                    self.stop("patroni")  # The member was removed.

    def fence(self):
        """A server without its Patroni could stay primary, and a new Patroni would accept any standby as synchronous."""
        if os.path.exists(PGDATA + "/postmaster.pid"):
            subprocess.run([self.bin + "/pg_ctl", "stop", "-D", PGDATA, "-m", "immediate", "-t", "5"], capture_output=True)

    def stop(self, *names):
        for name in filter(self.children.__contains__, names):
            pid = self.children[name]
            (os.killpg if name == "backup" else os.kill)(pid, signal.SIGTERM)
            deadline = time.monotonic() + (45 if name == "patroni" else 5)
            while name in self.children:
                if time.monotonic() > deadline:
                    os.kill(pid, signal.SIGKILL)
                time.sleep(0.05)
                self.reap()

    def supervise(self, report):
        own, listen = self.own, "0.0.0.0" if CONTAINER else HOST
        self.start("etcd", "etcd", *[f"--{flag}" for flag in (
            f"name={own['name']}", f"data-dir={CLUSTER}/etcd", f"initial-cluster={own['peers']}", f"initial-cluster-state={own['state']}",
            f"initial-cluster-token={own['name']}", f"initial-advertise-peer-urls={peer_url(INDEX)}", f"advertise-client-urls=https://m{INDEX}.{DOMAIN}:2379",
            f"listen-peer-urls=https://{address(listen, ENV['PORT_PEER'])}", f"listen-client-urls=https://{address(listen, ENV['PORT_ETCD'])}",
            f"cert-file={self.cert}", f"key-file={self.key}", f"trusted-ca-file={self.ca}", "client-cert-auth",
            f"peer-cert-file={self.run}/peer.pem", f"peer-key-file={self.key}", f"peer-trusted-ca-file={self.ca}", "peer-client-cert-auth",
            "experimental-peer-skip-client-san-verification", "pre-vote", "auto-compaction-retention=10m", "snapshot-count=10000", "max-wals=2",
            "logger=zap", "log-level=error")])
        if own["state"] == "new":
            # Without this key, Patroni would promote a first standby that has not caught up.
            self.etcd.call("/v3/kv/put", dict(key=encode(KEYS + "sync"), value=encode(json.dumps({"leader": own["name"]}))))
            self.save(state="existing")
        found = self.etcd.call("/v3/kv/range", dict(key=encode(KEYS), range_end=encode(KEYS[:-1] + "0"))).get("kvs", [])
        keys = {base64.b64decode(one["key"]).decode()[len(KEYS):]: base64.b64decode(one.get("value", "")).decode() for one in found}
        members = self.etcd.member("list")["members"]
        self.save(voters={one["peerURLs"][0][len("https://m")]: one.get("name", "") for one in members if not one.get("isLearner")})
        if "patroni" not in self.children:
            if keys.get("initialize") == "" and not os.path.exists(PGDATA + "/moorage-generation"):  # The founding was interrupted.
                shutil.rmtree(PGDATA, ignore_errors=True)
                return self.etcd.call("/v3/kv/deleterange", dict(key=encode(KEYS + "initialize")))
            self.configure(listen, first=own.get("bootstrap") if "initialize" not in keys else None)
            python = read(shutil.which("patroni")).splitlines()[0].removeprefix("#!").split()
            self.start("patroni", *python, "lease.py", self.run + "/patroni.yaml")
        self.start("backup", "sh", "backup.sh", "loop")
        state = json.loads(keys.get("members/" + own["name"], "{}"))
        if state.get("xlog_location") != self.position[0]:
            self.position = (state.get("xlog_location"), time.monotonic())
        running = state.get("state") == "running"
        report.update(voters=own["voters"], running=running, idle=running and time.monotonic() > self.position[1] + 60)
        report.update(leader=keys.get("leader", ""), steady=running and "leader" in keys and keys.get("failover", "{}") == "{}")
        exits = self.exits.get("patroni", [])
        if state.get("state") == "start failed" or (not running and len(exits) == 3 and time.monotonic() < exits[0] + 120):
            report["problem"] = "PostgreSQL or Patroni does not start. See 'moor logs'."
        if keys.get("leader") == own["name"]:
            report["steady"] = False
            self.lead(report, keys, members)

    def lead(self, report, keys, members):
        status = self.patroni.call("/patroni", method="GET")
        if status["state"] == "running" and status["role"] in ("master", "primary"):
            synchronous = json.loads(keys.get("sync", "{}")).get("sync_standby")
            standbys = {one["application_name"]: json.loads(keys.get("members/" + one["application_name"], "{}"))
                        for one in status.get("replication", []) if one["state"] == "streaming"}
            # Both positions are from etcd, so that they are about equally old.
            written = json.loads(keys.get("members/" + self.own["name"], "{}")).get("xlog_location", 0)
            lag = {name: max(0, written - one.get("xlog_location", 0)) for name, one in standbys.items() if one.get("state") == "running"}
            report.update(timeline=status["timeline"], sync=synchronous or "", lag=lag, config=json.loads(keys.get("config", "{}")))
            report.update(steady=keys.get("failover", "{}") == "{}", needsRestart=status.get("pending_restart", False))
        for learner in [one for one in members if one.get("isLearner") and one.get("name")]:
            with contextlib.suppress(*ERRORS):  # It has not caught up yet.
                self.etcd.member("promote", ID=learner["ID"])

    def save(self, **changes):
        if {**self.own, **changes} != self.own:
            self.own.update(changes)
            os.makedirs(CLUSTER, exist_ok=True)
            write(MEMBERSHIP, json.dumps(self.own), durable=True)

    def configure(self, listen, first):
        """Writes Patroni's configuration. Only the founder can initialize a database, and only while etcd knows none."""
        backup = f"sh {shlex.quote(SANDBOX)}/backup.sh "
        # The other members cannot reach a container's own ports.
        reach = lambda variable: f"m{INDEX}.{DOMAIN}:{ENV[variable]}" if CONTAINER else address(HOST, ENV[variable])
        login = dict(username="postgres", sslmode="verify-ca", sslrootcert=self.ca, sslcert=self.cert, sslkey=self.key)
        tls = dict(certfile=self.cert, keyfile=self.key)
        config = dict(
            namespace="/moorage", scope="postgres", name=self.own["name"], log=dict(level="WARNING"), watchdog=dict(mode="off"),
            restapi=dict(tls, cafile=self.ca, verify_client="required", listen=address(listen, ENV["PORT_API"]), connect_address=reach("PORT_API")),
            ctl=dict(tls, cacert=self.ca),
            etcd3=dict(hosts=[address(HOST, ENV["PORT_ETCD"])], use_proxies=True, protocol="https", cacert=self.ca, cert=self.cert, key=self.key),
            postgresql=dict(
                listen=address(listen, ENV["PORT"]), connect_address=reach("PORT"), data_dir=PGDATA, bin_dir=self.bin, pgpass=self.run + "/pgpass",
                use_unix_socket=True, use_unix_socket_repl=True, use_pg_rewind=True, remove_data_directory_on_rewind_failure=True,
                authentication=dict(superuser=login, replication=login), basebackup=dict(checkpoint="fast"),
                pg_hba=["local all all trust", "local replication all trust", "hostssl replication postgres all cert",
                        "hostssl all postgres all cert", "hostssl all all all scram-sha-256"],
                parameters=dict(
                    json.loads(read("parameters.json")), unix_socket_directories=self.run, ssl="on", ssl_ca_file=self.ca, ssl_cert_file=self.cert,
                    ssl_key_file=self.key, archive_mode="always", archive_command=backup + "archive %p %f")))
        if first:
            config["bootstrap"] = dict(dcs=first, initdb=["data-checksums", {"encoding": "UTF8"}, {"locale": "C.UTF-8"}], post_bootstrap=backup + "init")
            if subprocess.run(["sh", "backup.sh", "source"]).returncode == 0:
                config["bootstrap"].update(method="copy", copy=dict(command=backup + "bootstrap " + shlex.quote(PGDATA), no_params=True))
        write("run/patroni.yaml", json.dumps(config))

    def follow(self, order, index=0, version=0, config=None, candidate=""):
        """Carries out an order, which may arrive repeatedly. Returns whether the membership has changed."""
        # A new name keeps an empty member, and a host that returns, from passing as the synchronous standby.
        name = f"m{INDEX}_{secrets.token_hex(4)}"
        if order == "found" and not self.own and not system_id():
            self.save(name=name, version=self.version, state="new", peers=f"{name}={peer_url(INDEX)}", bootstrap=config)
            return True
        elif order == "join":
            return self.join(name, index, version)
        elif order == "evict":
            for one in self.etcd.member("list")["members"]:
                if one["peerURLs"] == [peer_url(index)]:
                    self.etcd.member("remove", ID=one["ID"])
        elif order == "configure":
            self.patroni.call("/config", config, "PUT")
        elif order == "switchover":
            self.etcd.call("/v3/kv/put", dict(key=encode(KEYS + "failover"), value=encode(json.dumps(dict(leader=self.own["name"], member=candidate)))))
        elif order == "clone":
            self.patroni.call("/reinitialize", {})

    def join(self, name, primary, version):
        """Empties the member, and puts it in its predecessor's place. As a learner, it cannot endanger etcd's majority."""
        if DOMAIN not in read("/etc/hosts"):
            self.problem = "It has no service names, which several members need. Run the agents as root and check 'moor doctor', or set 'instances: 1'."
            return False
        self.problem = ""
        etcd = Server(self.run, f"m{primary}.{DOMAIN}", 2379)
        members = etcd.member("list")["members"]
        if any(one["ID"] == self.own.get("id") or one.get("name", "") == self.own.get("name") for one in members):
            return False
        for one in members:
            if one["peerURLs"] == [peer_url(INDEX)] or one.get("isLearner"):
                etcd.member("remove", ID=one["ID"])
        added = etcd.member("add", peerURLs=[peer_url(INDEX)], isLearner=True)
        self.stop("backup", "patroni", "etcd")
        for directory in filter(os.path.exists, (CLUSTER, PGDATA)):
            shutil.rmtree(directory)
        peers = ",".join(f"{one.get('name', name)}={one['peerURLs'][0]}" for one in added["members"])
        self.own = {}
        self.save(name=name, version=version, state="existing", peers=peers, id=added["member"]["ID"])
        return True


def main():
    os.umask(0o077)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    signal.signal(signal.SIGUSR2, lambda *_: None)
    # A sandbox's path is too long for a socket, and its files can be downloaded.
    with tempfile.TemporaryDirectory(prefix="moorage-postgres-", dir="/tmp") as run:
        os.symlink(run, "run")
        fcntl.flock(os.open(run, os.O_RDONLY), fcntl.LOCK_EX)  # systemd-tmpfiles then deletes nothing in it.
        while True:
            member = Member(run)
            try:
                member.serve()
            finally:
                member.stop("backup", "patroni", "etcd")


main()
