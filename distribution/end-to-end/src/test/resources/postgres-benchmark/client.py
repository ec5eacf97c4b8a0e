"""Runs pgbench on both databases in turn, and then keeps writing to both. It appends rates and the times of commits to files in out/."""
import glob, os, re, subprocess, threading, time
import psycopg2

URLS = {"moorage": os.environ["DATABASE_URL"], "by-hand": os.environ["BY_HAND_URL"]}
PGBENCH = max(glob.glob("/usr/lib/postgresql/*/bin/pgbench"))
ROUNDS = 9


def record(file, value):
    with open("out/" + file, "a") as out:
        print(value, file=out)


def pgbench(side, flags):
    return subprocess.check_output([PGBENCH, *flags.split(), URLS[side]], text=True)


def keep_writing(side):
    while True:
        try:
            # A lost host closes no connection.
            db = psycopg2.connect(URLS[side], keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=3000)
            db.autocommit = True
            while True:
                db.cursor().execute("insert into pgbench_history (mtime) values (now())")
                record(side + ".commits", time.time())
                time.sleep(0.05)
        except psycopg2.Error:
            time.sleep(0.1)


for side in URLS:
    pgbench(side, "--initialize --quiet --scale 10")
for number in range(ROUNDS + 1):
    for side in sorted(URLS, reverse=number % 2 == 0):
        output = pgbench(side, "--no-vacuum --client 8 --time 5")
        if number > 0:  # The first round warms up, while the log of the initial data is archived.
            record(side + ".rates", re.search(r"tps = (\d+)", output)[1])
for side in URLS:
    threading.Thread(target=keep_writing, args=[side]).start()
