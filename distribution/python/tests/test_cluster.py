"""Needs the cluster of the last `moor up`, with --bundle-max 16MB, and the CLI's command line in MOOR_COMMAND."""

import concurrent.futures
import operator
import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

import moorage
from moorage import _keywords, _transport

SMALL = {"cpus": 0.1, "mem": 64}
TREE = """
mkdir -p lib/empty; echo 'def twice(n): return 2 * n' > helpers.py; head -c 9000000 /dev/urandom > lib/large
for i in $(seq 30); do head -c 100000 /dev/urandom > lib/$i; done; ln -s ../helpers.py lib/link; touch é secret a.log
printf '#!/bin/sh\nls; echo done >&2; mkdir out; echo 0.9 > out/score' > run; chmod +x run
echo '*.log' > .gitignore; echo secret > .moorignore
touch lib/kept.log lib/.env; git init -q; git add -f lib/kept.log
echo .env > .git/excludes; git config core.excludesFile .git/excludes
"""
SECRETS = {"a": {"source": "db/password"}, "b": {"source": "tls", "onChange": "SIGHUP"}, "c": {"source": "login"}}
DOCKER = {"image": "busybox", "forcePullImage": True, "privileged": True, "pullConfig": {"secret": "c"}}
VOLUMES = [{"hostPath": "/srv", "containerPath": "/data", "mode": "RO"}, {"secret": "b", "containerPath": "/tls"}]
KEYWORDS = [
    {"command": "true"},
    {"command": "true", "cpus": 0.5, "mem": 64.5, "disk": 1000, "gpus": 1, "resources": {"licenses": 2}, "user": None},
    {"command": "true", "leaseSeconds": 600, "timeoutSeconds": 90, "forgetAfterSeconds": 10, "priority": -3},
    {"command": "true", "retry": {"attempts": 3, "exitCodes": [7]}, "retryDisrupted": False, "role": "lab"},
    {"command": "true", "retry": {"attempts": 1, "exitCodes": [7]}, "unreachableTimeoutSeconds": 0},
    {"command": "true", "retryUnreachable": True, "notify": {"url": "http://hooks.test", "waitingSeconds": 30}},
    {"command": "true", "constraints": [["rack", "IS", "1"], ["zone", "UNLIKE", "a.*"], ["hostname", "UNIQUE"]]},
    {"command": "true", "fetch": [{"uri": "/a", "destPath": "b", "extract": False}], "uris": ["/a", "/c"]},
    {"command": "true", "matrix": {"RATE": [0.1, 2, "x"]}, "reuse": True, "concurrency": 2, "revocable": True},
    {"command": "true", "array": 2, "gang": True, "ports": 1, "outputs": ["out"], "outputsFrom": 0},
    {"command": "true", "executor": "/opt/run", "networks": [{"name": "a", "labels": {"k": "v"}}, {"name": "b"}]},
    {"tasks": ["true", "false"], "image": "busybox", "networks": [{"mode": "container/bridge"}], "after": ["other"]},
    {"args": [], "image": "busybox", "container": {"docker": {"parameters": [{"key": "shm-size", "value": "1g"}]}}},
    {
        "args": ["-v"],
        "container": {"type": "DOCKER", "docker": DOCKER, "volumes": VOLUMES},
        "secrets": SECRETS,
        "env": {"A": {"secret": "a"}, "B": "b"},
        "files": {"one": "{{ secret a }}", "two": {"text": "{{secret a}}", "template": False}},
    },
    {
        "command": "true",
        "mem": 64,
        "env": {"A": "a", "B": "b"},
        "image": "busybox",
        "files": {"one": "1"},
        "forgetAfterSeconds": 60,
        "steps": [
            {"name": "build", "outputs": ["out"], "env": {"B": "c"}, "files": {"two": "2"}},
            {"name": "test", "after": ["build"], "array": 3, "container": {"docker": {"image": "alpine"}}},
        ],
    },
    {
        "command": "true",
        "container": {"docker": {"image": "busybox", "forcePullImage": True}},
        "steps": [{"name": "own", "image": "alpine"}, {"name": "inherited"}],
    },
    {"command": "true", "container": {"volumes": [{"containerPath": "d", "hostPath": "/srv", "mode": None}]}},
    {"command": "true", "image": "busybox", "networks": [{"mode": "container/bridge", "name": None}]},
]


class ClusterTest(unittest.TestCase):
    def setUp(self):
        self.client = moorage.Client()
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name)

    def tearDown(self):
        left = [job.id for job in self.client.jobs() if job.state != "removing"]
        self.assertEqual(left, [])

    def submit(self, command, **fields):
        job = self.client.submit(command, **SMALL, **fields)
        self.tearDown = job.cancel
        return job

    def executor(self, **fields):
        return moorage.Executor(self.client, **{"python": sys.executable, **SMALL, **fields})

    def test_job_in_the_format_runs_once_and_has_outputs(self):
        (self.root / "input").write_text("42")
        definition = {"moorage": 1, "kind": "job", "id": "native", "mem": "64MiB", "workdir": self.root}
        definition.update(command=["cp", "input", "copy"], outputs="copy")
        job = self.client.submit(**definition)
        self.tearDown = job.cancel
        job.wait(60)
        self.assertFalse(self.client.apply(definition).changed)
        self.assertEqual([file.read_text() for file in job.fetch_outputs(self.root)], ["42"])
        with self.assertRaisesRegex(moorage.ApiError, "/mem: Must be a size with a unit"):
            self.client.submit("true", moorage=1, mem=64)

    def test_keywords_mean_what_the_master_reads_in_the_older_syntax(self):
        def complete(definition):
            found = self.client._transport.json("PUT", _transport.url("workloads", "batch", convert="true"), definition)
            self.assertEqual(found["lost"], [])
            return found["complete"]

        self.client._transport.json("PUT", _transport.url("cluster-resources", "licenses"), {"total": 2})
        for keywords in KEYWORDS:
            with self.subTest(keywords):
                older = {"id": "same", **keywords}
                self.assertEqual(complete(_keywords.definition(older)), complete(older))
        for wrong in ({"container": {"colour": 1}}, {"retry": {}}, {"env": {"A": {"secret": "a"}}}, {"steps": [{}]}):
            self.assertRaisesRegex(moorage.MoorageError, "Cannot submit", self.client.submit, "true", **wrong)
        self.assertRaisesRegex(moorage.ApiError, "colour", self.client.submit, "true", colour=1)

    def test_same_id_joins_an_equal_job_and_never_replaces_another(self):
        job = self.submit("true", id="once")
        created = job.wait(60).created_at
        self.assertEqual(self.submit("true", id="once").status().created_at, created)
        self.assertRaisesRegex(moorage.ApiError, "exists already", self.submit, "false", id="once")
        self.assertEqual((job.status().state, job.status().created_at), ("succeeded", created))
        stored = self.client._transport.json("GET", _transport.url("workloads", "batch", "once", view="definition"))
        self.assertFalse(stored["converted"])

    def test_directory_runs_and_has_the_bundle_of_the_cli(self):
        subprocess.run(TREE, shell=True, cwd=self.root, check=True)
        job = self.submit(["./run"], workdir=self.root, outputs=["out"])
        self.assertEqual(set(job.logs()), {f"{n}\n" for n in ["helpers.py", "lib", "run", "é", "stdout", "stderr"]})
        self.assertEqual((job.wait().succeeded, list(job.logs(0, "stderr"))), (1, ["done\n"]))
        command = [*os.environ["MOOR_COMMAND"].split("\n"), "batch", "run", "--id=cli", "--cpus=0.1"]
        subprocess.run([*command, f"--workdir={self.root}", "--", "true"], check=True)
        fetched = [self.client._transport.json("GET", _transport.url("batch", id)) for id in ("cli", job.id)]
        self.client.job("cli").cancel()
        self.assertEqual(fetched[0]["definition"]["fetch"], fetched[1]["definition"]["fetch"])
        self.assertEqual([file.read_text() for file in job.fetch_outputs(self.root)], ["0.9\n"])

    def test_result_of_an_index_with_reuse(self):
        job = self.submit('echo $((MOORAGE_INDEX * 7)) >"$MOORAGE_RESULT"', array=3, reuse=True)
        self.assertEqual((job.wait().succeeded, job.read_result(2)), (3, b"14\n"))
        self.assertRaisesRegex(moorage.MoorageError, "read_result", job.fetch_outputs, self.root, 2)

    def test_each_task_of_a_sweep_has_its_own_outputs(self):
        job = self.submit("echo $MOORAGE_INDEX >out", array=2, outputs=["out"])
        job.wait()
        saved = {file.parent.name: file.read_text() for file in job.fetch_outputs(self.root)}
        self.assertEqual(saved, {"0": "0\n", "1": "1\n"})

    def test_outputs_of_a_gang_are_merged(self):
        command = "[ $RANK = 2 ] && exit; mkdir out; touch out/$RANK out/same; echo $RANK > out/log"
        job = self.submit(command, array=3, gang=True, outputs=["out"], outputsFrom=0, partialOutputs=True)
        job.wait()
        with self.assertWarnsRegex(UserWarning, "Task 1 has its own version of 'out/log'"):
            files = job.fetch_outputs(self.root)
        self.assertEqual({file.name: file.read_text() for file in files}, {"0": "", "1": "", "same": "", "log": "0\n"})
        self.assertEqual([file.read_text() for file in self.root.glob("moor-outputs-*/1/out/*")], ["1\n"])
        self.assertEqual({file.name for file in job.fetch_outputs(self.root / "one", 1)}, {"1", "same", "log"})

    def test_max_workers_limits_all_calls_together(self):
        alone = f"mkdir {self.root}/lock && sleep 0.3 && rmdir {self.root}/lock"
        with self.executor(max_workers=1) as pool:
            futures = [pool.submit(os.system, alone) for _ in range(3)]
            self.assertTrue(futures.pop().cancel())
            self.assertEqual([*pool.map(os.system, [alone] * 2), *(future.result() for future in futures)], [0] * 4)
        with moorage.Executor(2, cpus=-1) as pool:
            self.assertRaisesRegex(moorage.ApiError, "cpus", pool.submit(abs, 1).result)
        self.assertRaisesRegex(ValueError, "at least 1", self.executor, max_workers=0)
        self.assertRaisesRegex(TypeError, "initializer", self.executor, initializer=print)

    def test_bad_input_is_refused(self):
        (self.root / "huge").write_bytes(bytes(17 << 20))
        with mock.patch.object(_transport, "_exchange", wraps=_transport._exchange) as sent:
            self.assertRaisesRegex(moorage.MoorageError, "largest files are 'huge'", self.client.upload, self.root)
        self.assertEqual({call.args[1] for call in sent.call_args_list}, {"GET"})
        self.assertRaisesRegex(moorage.ApiError, "cpus", self.client.submit, "true", cpus=-1)
        self.assertRaisesRegex(moorage.ApiError, "moor login", moorage.Client(token="wrong").jobs)
        self.assertRaisesRegex(moorage.ApiError, "absent", self.client.job("absent").wait)

    def test_lost_response_runs_nothing_twice(self):
        exchange, lost = _transport._exchange, []

        def lose_first_response(link, method, *rest):
            response = exchange(link, method, *rest)
            if method == "PUT" and not lost:
                lost.append(response.status)
                raise ConnectionResetError
            return response

        with mock.patch.object(_transport, "_exchange", lose_first_response):
            job = self.submit("echo oops >&2; exit 3", retry={"attempts": 2})
        self.assertEqual((lost, sum(one.state != "removing" for one in self.client.jobs())), ([201], 1))
        self.assertRaisesRegex(moorage.JobFailedError, "(?s)code 3.*oops", job.wait)
        self.assertEqual([(one.exit_code, one.tries) for one in job.results()], [(3, 2)])

    def test_script_needs_no_package_on_the_agents(self):
        subprocess.run([sys.executable, Path(__file__).with_name("script.py")], check=True)

    def test_map_returns_values_up_to_an_exception(self):
        with self.executor() as pool:
            values = pool.map(operator.truediv, [6, 6, 6], [3, 0, 1], chunksize=2)
            self.assertEqual(next(values), 2)
            self.assertRaises(ZeroDivisionError, next, values)
            self.assertEqual(list(pool.map(abs, [])), [])
        self.assertRaises(RuntimeError, pool.submit, abs, 1)

    def test_closures_need_cloudpickle_only_here(self):
        (self.root / "data").write_text("a")
        count = 3
        with self.executor(workdir=self.root) as pool:
            with mock.patch.dict(sys.modules, cloudpickle=None):
                self.assertRaisesRegex(moorage.MoorageError, "install cloudpickle", pool.submit, lambda: count)
            self.assertEqual(pool.submit(lambda: Path("data").read_text() * count).result(), "aaa")

    def test_other_python_version_is_named(self):
        with self.executor() as pool, mock.patch.object(sys, "version_info", (3, 99)):
            future = pool.submit(abs, 1)
        self.assertRaisesRegex(moorage.JobFailedError, "client has Python 3.99", future.result)

    def test_lease_is_renewed_until_the_call_is_cancelled(self):
        with self.executor(leaseSeconds=3) as pool:
            future = pool.submit(time.sleep, 600)
            self.assertRaises(concurrent.futures.TimeoutError, future.result, 4)
            self.assertTrue(future.cancel())
            self.assertEqual(concurrent.futures.wait([future], 30).done, {future})
