"""Keeps writing to both databases, and runs pgbench instead while out/pgbench exists. It appends its figures to files in out/."""
import contextlib, glob, multiprocessing, os, re, signal, subprocess, time
import psycopg2

URLS = {"moorage": os.environ["DATABASE_URL"], "by-hand": os.environ["BY_HAND_URL"]}
PGBENCH = max(glob.glob("/usr/lib/postgresql/*/bin/pgbench"))
ROUNDS = 7
Process = multiprocessing.get_context("fork").Process


def record(file, value):
    with open("out/" + file, "a") as out:
        print(value, file=out)


def query(side, sql):
    with contextlib.closing(psycopg2.connect(URLS[side])) as db, db, db.cursor() as cursor:
        cursor.execute(sql)
        return cursor.description and cursor.fetchone()


def write(side):
    with contextlib.suppress(psycopg2.Error):
        db = psycopg2.connect(URLS[side])
        db.autocommit = True
        while not os.path.exists("out/pgbench"):
            signal.alarm(5)  # A lost host closes no connection, and keepalives only reach the forwarder of service names.
            db.cursor().execute("insert into commits values (now())")
            record(side + ".commits", time.time())
            time.sleep(0.05)


def keep_writing(side):
    while True:
        if not os.path.exists("out/pgbench"):
            session = Process(target=write, args=[side])
            session.start()
            session.join()
        time.sleep(0.1)


def pgbench(side, flags):
    return subprocess.check_output([PGBENCH, *flags.split(), URLS[side]], text=True)


for side in URLS:
    query(side, "create table commits (at timestamptz)")
    Process(target=keep_writing, args=[side]).start()
while not os.path.exists("out/pgbench"):
    time.sleep(0.5)
for side in URLS:
    pgbench(side, "--initialize --quiet --scale 8")
host, port = query("moorage", "select inet_server_addr(), inet_server_port()")
URLS["moorage-by-address"] = re.sub("@[^/]*", f"@{host}:{port}", URLS["moorage"])
for number in range(ROUNDS + 1):
    for side in (list(URLS) * 2)[number % 3:][:3]:
        output = pgbench(side, "--no-vacuum --client 8 --time 4")
        if number > 0:  # The first round warms up, while the log of the initial data is archived.
            record(side + ".rates", re.search(r"tps = (\d+)", output)[1])
os.remove("out/pgbench")
