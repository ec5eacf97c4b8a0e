"""Tests that need no cluster."""

import contextlib
import http.server
import io
import os
import random
import ssl
import subprocess
import tarfile
import tempfile
import threading
import unittest
import warnings
from pathlib import Path
from unittest import mock

import moorage
from moorage import _bundle, _keywords, _outputs, _requirements, _settings, operators

PROJECT = """
git config --global core.excludesFile '~/excludes'; echo .env > excludes; git init -q p; cd p
for d in app build data module; do mkdir $d; touch $d/.env; done; printf '*.log\nbuild/\ndata/' > .gitignore
touch app/a.log app/kept.log app/new build/main data/kept.log data/rows module/a.log
git init -q module; git add -f app/kept.log data/kept.log
"""


class LocalTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name)
        home = mock.patch.dict(os.environ, {"HOME": directory.name, "PATH": os.environ["PATH"]}, clear=True)
        home.start()
        self.addCleanup(home.stop)
        warnings.filterwarnings("ignore", "The upload lacks")

    def shell(self, script):
        return subprocess.run(script, shell=True, cwd=self.root, check=True, capture_output=True, text=True).stdout

    def test_ignore_rules_agree_with_git(self):
        self.shell("git init -q; mkdir -p a/a a/b b; for d in . a/a a/b b; do touch $d/c $d/ab $d/1.x $d/'*'; done")
        words = ["a", "b", "c", "*", "**", "?", "a*", "*.x", "[a-b]", "[!a]", "[[:digit:]].x", r"\*", "[c-a]", "c "]
        for seed in range(200):
            pick = random.Random(seed).choice
            for file in (".gitignore", "a/.gitignore"):
                globs = ["/".join(pick(words) for _ in range(pick([1, 1, 2, 3]))) for _ in range(3)]
                lines = [pick(["", "", "!", "/", "#"]) + glob + pick(["", "", "", "/", "/", "[c"]) for glob in globs]
                (self.root / file).write_text("\n".join(lines))
            expected = sorted(self.shell("git ls-files -o --exclude-standard").split())
            self.assertEqual(self.files("."), expected, f"seed {seed}")
            with self.without_git():
                self.assertEqual(self.files("."), expected, f"seed {seed}")

    def test_upload_has_what_git_regards_as_the_project(self):
        self.shell(PROJECT)
        self.assertEqual(self.files("p"), [".gitignore", "app/kept.log", "app/new", "data/kept.log", "module/a.log"])
        self.assertEqual(self.files("p/app"), ["kept.log", "new"])
        self.assertEqual(self.files("p/build"), ["main"])

    def test_virtual_environment_is_named(self):
        self.shell("mkdir env; touch env/pyvenv.cfg")
        with self.assertWarnsRegex(UserWarning, "virtual environment 'env'"):
            self.assertEqual(self.files("."), ["env/pyvenv.cfg"])

    def test_what_only_git_leaves_out_is_named(self):
        self.shell(
            "mkdir a __pycache__; touch a/model.joblib .env; printf '*.joblib\\n.env\\n__pycache__' > .gitignore"
        )
        self.shell("echo .env > .moorignore")
        with self.assertWarnsRegex(UserWarning, r"git ignores: 'a/model.joblib'\. "):
            self.assertEqual(self.files("."), [".gitignore", ".moorignore"])

    def test_missing_requirements_file_is_named(self):
        (self.root / "all.txt").write_text("-r gone.txt")
        for name in ("gone.txt", "all.txt"):
            with self.assertRaisesRegex(moorage.MoorageError, "gone.txt': it does not exist"):
                _requirements.read(str(self.root / name))

    def test_requirements_are_read_as_powershell_saves_them(self):
        for encoding in ("utf-8", "utf-8-sig", "utf-16"):
            (self.root / "all.txt").write_text("numpy  # café", encoding)
            self.assertEqual(_requirements.text_of(self.root / "all.txt"), "numpy  # café")

    def test_files_of_variables_are_sent_only_by_name(self):
        self.shell("mkdir -p a b/.env c; touch .env .env.example .envrc a/.env.production b/.env/main c/.env")
        (self.root / ".moorignore").write_text(".moorignore\n!c/.env")
        with self.assertWarnsRegex(UserWarning, "passwords: '.env', 'a/.env.production'"):
            self.assertEqual(self.files("."), [".env.example", ".envrc", "b/.env/main", "c/.env"])

    def test_moorignore_overrules_git(self):
        self.shell(PROJECT)
        (self.root / "p/.moorignore").write_text(".*ignore\nmodule\napp/kept.log\n!app/.env\n!build\n!data")
        self.assertEqual(self.files("p"), ["app/.env", "app/new", "build/main", "data/kept.log", "data/rows"])

    def test_damaged_rule_stops_the_upload(self):
        self.shell("git init -q; touch secret.txt résumé.txt")
        for content in (
            b"*.log\n" + "secret.txt\r\n".encode("utf-16-le"),
            b"*.log\nsecret.txt\t\n",
            "*.log\nrésumé.txt\n".encode("latin-1"),
        ):
            for name in (".gitignore", ".moorignore"):
                (self.root / name).write_bytes(content)
                with self.assertRaisesRegex(moorage.MoorageError, name + ".*line 2"):
                    self.files(".")
                (self.root / name).unlink()

    def test_ignore_file_in_utf16_is_rejected(self):
        (self.root / ".gitignore").write_bytes("# private\nsecret.txt\n".encode("utf-16"))
        with self.assertRaisesRegex(moorage.MoorageError, "line 1 is not valid UTF-8"):
            self.files(".")

    def test_flaw_without_effect_is_accepted(self):
        self.shell("touch main secret.txt")
        (self.root / ".gitignore").write_bytes(b"# caf\xe9\n*.log\t\n")
        (self.root / ".moorignore").write_bytes("数据\n.*\nsecret.txt\n".encode("utf-8-sig"))
        self.assertEqual(self.files("."), ["main"])

    def test_other_rules_apply_inside_an_ignored_directory(self):
        self.shell("git init -q; mkdir scratch; touch scratch/.env scratch/main")
        (self.root / ".gitignore").write_text(".env\nscratch/\nscratch/**")
        self.assertEqual(self.files("scratch"), ["main"])

    def test_global_excludes_apply_without_git(self):
        self.shell(PROJECT + "mkdir -p ~/.config/git; mv ~/excludes ~/.config/git/ignore")
        with self.without_git():
            self.assertEqual(self.files("p/app"), ["new"])

    def files(self, directory):
        return sorted(entry.path for entry in _bundle.scan(self.root / directory) if entry.kind != b"d")

    @contextlib.contextmanager
    def without_git(self):
        with mock.patch.dict(os.environ, PATH=str(self.root)), self.assertWarnsRegex(UserWarning, "git status"):
            yield

    def save(self, *members, overwrite=False):
        archive = io.BytesIO()
        with tarfile.open(fileobj=archive, mode="w") as tar:
            for name, kind, text in members:
                info = tarfile.TarInfo(name)
                info.type, info.linkname, info.size = kind, text, len(text) * (kind == tarfile.REGTYPE)
                tar.addfile(info, io.BytesIO(text.encode()))
        return _outputs.save([(0, io.BytesIO(archive.getvalue()))], ["out"], self.root / "to", overwrite)

    def test_outputs_stay_inside_the_directory(self):
        file, link = tarfile.REGTYPE, tarfile.SYMTYPE
        for members in (
            [("out/../../x", file, "x")],
            [(f"{self.root}/x", file, "x")],
            [("undeclared", file, "x")],
            [("out/up", link, ".."), ("out/up/x", file, "x")],
            [("out/hard", tarfile.LNKTYPE, "../x")],
        ):
            with self.assertRaisesRegex(moorage.MoorageError, "not inside a declared output"):
                self.save(*members)
        for target in ("../..", str(self.root), "a/../.."):
            with self.assertWarnsRegex(UserWarning, "Skipped"):
                self.save(("out/link", link, target))
        self.assertEqual(list(self.root.rglob("*")), [self.root / "to"])
        (self.root / "to/out").symlink_to(self.root)
        with self.assertRaisesRegex(moorage.MoorageError, "in the way"):
            self.save(("out/x", file, "x"), overwrite=True)

    def test_logs_warn_before_the_output_starts_again(self):
        job = moorage.Job(mock.Mock(patience=1), "j")
        attempts = [mock.Mock(task_id=task, done=task == "j.2") for task in ("j.1", "j.2", "j.2")]
        job._result = mock.Mock(side_effect=attempts)
        job._read = lambda result, path, offset: [] if offset else [(0, b"header\n")]
        lines = job.logs()
        self.assertEqual(next(lines), "header\n")
        with self.assertWarnsRegex(UserWarning, "'j.1' has ended. The command starts again"):
            self.assertEqual(list(lines), ["header\n"])

    def test_format_goes_to_the_route_of_its_kind_with_uploaded_directories(self):
        client = moorage.Client("127.0.0.1:1")
        client._transport = mock.Mock()
        client._transport.json.return_value = {"kind": "cron", "id": "w", "created": True, "changed": True}
        client.upload = mock.Mock(return_value="sha256:x")
        step = {"command": ("make",), "workdir": Path("src"), "outputs": "out"}
        given = {"moorage": 1, "kind": "workflow", "id": "w", "schedule": "@daily", "steps": {"a": step}}
        self.assertEqual(client.apply(given), moorage.Applied("cron", "w", True, True))
        sent = {**given, "steps": {"a": {"command": ["make"], "workdir": "sha256:x", "outputs": "out"}}}
        client._transport.json.assert_called_once_with("PUT", "/moorage/v1/workloads/cron", sent)
        client.upload.assert_called_once_with("src", role=None, omit=["out"])
        self.assertEqual(step["workdir"], Path("src"))
        with self.assertRaisesRegex(moorage.MoorageError, "not a job that runs once"):
            client.submit(**given)
        with self.assertRaisesRegex(moorage.MoorageError, "has no 'moorage: 1'"):
            client.apply({"id": "w", "kind": "service"})

    def test_fractions_in_variables_are_sent_as_text(self):
        client = moorage.Client("127.0.0.1:1")
        client._transport = mock.Mock()
        client._transport.json.return_value = {"kind": "batch", "id": "j", "created": True, "changed": True}
        fields = {"id": "j", "cpus": 0.5, "env": {"DECAY": 0.9}, "matrix": {"RATE": [0.3, 3]}}
        client.apply({"moorage": 1, "kind": "job", **fields})
        for sent in (client._transport.json.call_args.args[2], _keywords.definition(fields)):
            self.assertEqual((sent["cpus"], sent["env"], sent["matrix"]), (0.5, {"DECAY": "0.9"}, {"RATE": ["0.3", 3]}))

    def test_operator_declares_a_job_as_the_kind_that_runs_it(self):
        message = {"id": "a", "role": "*", "now": "2027-01-01T00:00:00Z", "refusal": None, "children": []}
        context = operators.Context(message)
        self.assertEqual(context.child("job", "a/tidy", {"schedule": "@daily"}).kind, "cron")
        child = context.child("job", "a/seed", {})
        self.assertEqual((child.kind, child.definition), ("batch", {"kind": "job"}))

    def test_hard_links_expand_only_to_a_limit(self):
        links = [(f"out/{name}", tarfile.LNKTYPE, "out/a") for name in "bc"]
        with mock.patch.object(_outputs, "EXPANDED_BYTES_MAX", 5):
            self.save(("out/a", tarfile.REGTYPE, "abc"), links[0])
            with self.assertRaisesRegex(moorage.MoorageError, "exceed the limit"):
                self.save(("out/a", tarfile.REGTYPE, "abc"), *links)

    def test_outputs_replace_files_only_on_request(self):
        self.save(("out/a", tarfile.REGTYPE, "old"))
        self.save(("out/a", tarfile.REGTYPE, "old"))
        changed = [("out/b", tarfile.SYMTYPE, "a"), ("out/a", tarfile.REGTYPE, "new")]
        with self.assertRaisesRegex(moorage.MoorageError, "'out/a'.*in the way"):
            self.save(*changed)
        self.assertEqual(self.shell("cd to; find . -mindepth 2; cat out/a"), "./out/a\nold")
        self.save(*changed, overwrite=True)
        self.assertEqual(self.shell("cat to/out/b"), "new")

    def test_token_file_is_reread_on_an_open_connection(self):
        received = []

        class Master(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self):
                received.append(self.headers["Authorization"])
                self.wfile.write(b'HTTP/1.1 200 OK\r\nContent-Length: 11\r\n\r\n{"jobs":[]}')

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Master) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.shell(f"echo one > TOKEN; touch CA; echo http://127.0.0.1:{server.server_port} > MASTER")
            os.environ.update({f"MOOR_{name}_FILE": str(self.root / name) for name in ("TOKEN", "CA", "MASTER")})
            client = moorage.Client()
            for change in ("true", "echo two > TOKEN", "rm TOKEN"):
                self.shell(change)
                client.jobs()
            server.shutdown()
        self.assertEqual(received, ["Bearer one", "Bearer two", "Bearer two"])
        self.assertRaisesRegex(moorage.MoorageError, "MOOR_TOKEN_FILE", moorage.Client)

    def test_master_before_the_previous_release_gets_one_error(self):
        received = []

        class Master(http.server.BaseHTTPRequestHandler):
            capability = ""

            def do_GET(self):
                received.append(self.path)
                body = f'{{"jobs": [], "version": "1", "capabilities": ["{self.capability}"]}}'
                self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + body.encode())

            def do_PUT(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                self.wfile.write(b'HTTP/1.0 405 Method Not Allowed\r\n\r\n{"message": "No PUT."}')

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Master) as server:
            threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
            for capability, error, checks in (("secrets", "release before 0.5", 2), ("named-volumes", "No PUT", 1)):
                Master.capability = capability
                received.clear()
                client = moorage.Client(f"http://127.0.0.1:{server.server_port}")
                client.jobs()
                self.assertNotIn("/moorage/v1/version", received)
                for _ in range(2):
                    self.assertRaisesRegex(moorage.MoorageError, error, client.submit, "true")
                self.assertEqual(received.count("/moorage/v1/version"), checks)
            server.shutdown()

    def test_token_goes_only_to_a_master_of_its_cluster(self):
        new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
        self.shell(f"for n in our other; do {new} -subj /CN=$n -keyout $n.key -out $n.pem; done")
        self.shell("mkdir -p .moor/authorities; cp our.pem .moor/authorities")
        [cluster] = _settings.authorities()
        self.shell(f"cp other.pem .moor/authorities; umask 077; echo cluster:{cluster} sesame > .moor/tokens")
        for issuer, role, expected in (
            ("our", "master", "Bearer sesame"),
            ("other", "master", None),
            ("our", "agent", 0),
        ):
            names = f"-subj /CN=peer -addext subjectAltName=URI:moorage:{role}:a"
            self.shell(f"{new} {names} -CA {issuer}.pem -CAkey {issuer}.key -keyout peer.key -out peer.pem")
            received = set()

            class Master(http.server.BaseHTTPRequestHandler):
                protocol_version = "HTTP/1.1"

                def do_GET(self, received=received):
                    received.add(self.headers["Authorization"])
                    self.wfile.write(b'HTTP/1.1 200 OK\r\nContent-Length: 11\r\n\r\n{"jobs":[]}')

            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(self.root / "peer.pem", self.root / "peer.key")
            with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Master) as server:
                server.handle_error = lambda *_: None  # The client resets the connections that it rejects.
                server.socket = context.wrap_socket(server.socket, server_side=True)
                threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
                client = moorage.Client(f"https://127.0.0.1:{server.server_port}")
                if role == "agent":
                    self.assertRaisesRegex(moorage.MoorageError, "not that of a trusted master", client.jobs)
                else:
                    client.jobs()
                server.shutdown()
            self.assertEqual(received, set() if role == "agent" else {expected})

    def test_bad_settings_are_explained(self):
        for master, message in (None, "No master is configured"), ("a:b", "Invalid master"), ("zk://a/b", "zk://"):
            self.assertRaisesRegex(moorage.MoorageError, message, moorage.Client, master)

    def test_text_in_place_of_a_list_is_refused(self):
        wrong = {"matrix": {"MODEL": "small"}, "uris": "/srv/data", "args": "a b", "constraints": ["rack:IS:a"]}
        for name, value in wrong.items():
            with self.assertRaisesRegex(moorage.MoorageError, f"'{name}.*' must be a list"):
                _keywords.definition({"image": "busybox", name: value})
