package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A team with a confined token runs code from a directory that only its own commands can see. */
@Tag("full")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("pytorch")
@Tag("scenarios")
@Timeout(600)
class LocalCodeTest {
    private static final Path PYTHON = AuthorShell.ROOT.resolve(".build/pytorch/bin");
    private static final String IMAGE = "moorage-example/shell:1";
    private static final String WITH_PYTHON = "moor batch run --mem 1024 -e PATH=%s:/usr/bin:/bin".formatted(PYTHON);
    private static final String TRAIN =
            WITH_PYTHON + " --workdir training --nodes 2 --constraint hostname:UNIQUE --output model.pt";
    private static final String CHECK_MODEL = PYTHON + """
            /python -c 'import torch; m = torch.load("training/model.pt")
            y = torch.tanh(torch.tensor([.5, .8]) @ m["0.weight"].T + m["0.bias"]) @ m["2.weight"].T + m["2.bias"]
            print("learned", abs(y.item() - .4) < .1)'""";
    private static final String RUN_CELL = """
            import json, sys, urllib.request, websocket
            address, token = sys.argv[1:]
            def call(path, body=None):
                request = urllib.request.Request(f"http://{address}/api/{path}?token={token}", body)
                return json.loads(urllib.request.urlopen(request).read() or "{}")
            code = call("contents/hello.ipynb")["content"]["cells"][0]["source"]
            kernel = websocket.create_connection(f"ws://{address}/api/kernels/{call('kernels', b'{}')['id']}/channels?token={token}")
            header = {"msg_id": "1", "session": "s", "username": "", "msg_type": "execute_request", "version": "5.3"}
            content = {"code": code, "silent": False}
            kernel.send(json.dumps({"header": header, "parent_header": {}, "metadata": {}, "channel": "shell", "content": content}))
            while (message := json.loads(kernel.recv()))["msg_type"] != "stream":
                assert message["msg_type"] != "error", message
            print(message["content"]["text"])
            call("shutdown", b"")
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static MultiHostCluster cluster;
    private static TestHost team;
    private final List<MoorProcess> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("--bundles " + directory.resolve("bundles"), "");
        team = cluster.team();
        Files.createDirectory(team.home().resolve("laptop"));
        for (var agent : cluster.agents()) {
            agent.output("""
                    printf 'FROM %s\\nRUN ["/bin/busybox", "--install", "-s", "/bin"]\\nENTRYPOINT []\\n' |
                    docker build -q --network none -t %s -""".formatted(MultiHostCluster.IMAGE, IMAGE));
        }
    }

    @AfterEach
    void stopClients() {
        clients.forEach(MoorProcess::stop);
        cluster.assertCleanLogs();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldTrainOnTwoHostsThroughTorchrunAndReturnTheModel() throws IOException {
        assertThat(team.output(onLaptop(TRAIN + " -- torchrun train.py\n" + CHECK_MODEL)))
                .contains(
                        "[0] rank 0 of 2",
                        "[1] rank 1 of 2",
                        "on node1",
                        "on node2",
                        "Saved model.pt.",
                        "learned True");
    }

    @Test
    void shouldResumeFromACheckpointAfterAMemberIsKilled() throws IOException {
        var checkpoints = cluster.shared();
        cluster.operator().output("chmod 777 " + checkpoints);
        var client = start(
                "train",
                "%s --attempts 2 --volume %s:checkpoints -- sh -c 'echo $$ > checkpoints/pid$RANK; exec python train.py --pause 1'\n%s"
                        .formatted(TRAIN, checkpoints, CHECK_MODEL));
        awaitOutput(client, "epoch (2):");

        long member =
                Long.parseLong(Files.readString(checkpoints.resolve("pid1")).strip());
        ProcessHandle.of(member).orElseThrow().destroyForcibly();

        Outages.AWAIT_LONG.reporting(client::output).until("the training ends", () -> !client.alive());
        assertThat(client.output())
                .contains("[0] resuming after epoch", "[1] resuming after epoch", "epoch 10:", "learned True")
                .containsOnlyOnce("epoch 1:");
        assertThat(client.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--image " + IMAGE})
    void shouldGiveAShellOnATerminalInTheUploadedDirectory(String flags) throws IOException {
        Files.writeString(
                team.home().resolve("keys"), "stty size; ls train.py | tr a-z A-Z; echo $((6 * 7)) > answer; exit 7\n");

        // The named pipe keeps the terminal's input open, as a person would.
        var output = team.output(onLaptop("""
                mkfifo input; exec 3<>input; cat ~/keys >&3
                script -qec 'stty rows 30 cols 100; moor batch run -it --workdir training --output answer %s -- sh' /dev/null <input ||
                echo "exit code $?, answer $(cat training/answer)"
                """.formatted(flags)));

        assertThat(output).contains("30 100", "TRAIN.PY", "exit code 7, answer 42");
    }

    @Test
    void shouldExecuteACellOfANotebookOverTheForwardedPort() throws IOException {
        Files.writeString(team.home().resolve("cell.py"), RUN_CELL);
        var client = start(
                "notebook",
                WITH_PYTHON
                        + " --workdir notebook --port 8888 --output notebooks -- sh jupyter.sh\nls notebook/notebooks");
        var token = awaitOutput(client, "8888/tree\\?token=(\\w+)");
        team.await("curl -sS 127.0.0.1:8888/api", "version");

        assertThat(team.output(PYTHON + "/python cell.py 127.0.0.1:8888 " + token))
                .contains("42 from node");

        assertThat(client.exitCode()).as(client::output).isZero();
        assertThat(client.output()).contains("Saved notebooks.", "hello.ipynb");
    }

    @Test
    void shouldForwardOnlyTheTasksOwnPortsIntoItsNetworkForCallersWhoMayExec() throws IOException {
        Files.writeString(team.home().resolve("private.yaml"), """
                kind: service
                id: private
                image: %s
                command: httpd -p 127.0.0.1:8081 -h /www; exec httpd -f -p 127.0.0.1:8080 -h /www
                cpus: 0.1
                mem: 32
                networks: [{mode: container/bridge}]
                container: {portMappings: [{containerPort: 8080, hostPort: 0, name: http}]}
                """.formatted(IMAGE));
        team.output("moor run private.yaml");

        var address = awaitOutput(
                start("forward", "exec moor port-forward private 0:http"), "Forwarding (\\S+) to port 8080");

        team.await("curl -sS " + address, "Served by busybox");
        assertThat(team.run("moor port-forward private 0:8081").output())
                .contains("Port '8081' was not allocated", "Its ports: 8080");
        var viewer = cluster.operator()
                .output("moor token create viewer --read-only --role %s 2>/dev/null".formatted(MultiHostCluster.TEAM));
        assertThat(team.with("MOOR_TOKEN", viewer.strip())
                        .run("moor port-forward private 0:http")
                        .output())
                .contains("Cannot forward a port", "read-only");
    }

    /** Returns a command that runs the script beside new copies of the examples, on a mount that no other process has. */
    private static String onLaptop(String script) throws IOException {
        var file = Files.writeString(
                Files.createTempFile(team.home(), "laptop", ".sh"),
                "mount -t tmpfs none laptop; cd laptop; cp -r $EXAMPLES/training $EXAMPLES/notebook .\n" + script);
        return "unshare --mount bash -e " + file;
    }

    private MoorProcess start(String name, String script) throws IOException {
        clients.add(team.start(name, onLaptop(script)));
        return clients.getLast();
    }

    /** Returns the first group of the pattern. */
    private static String awaitOutput(MoorProcess client, String pattern) {
        return Await.atMost(Outages.LONG_TIMEOUT).reporting(client::output).untilPresent(pattern, () -> {
            assertThat(client.alive()).as(client::output).isTrue();
            return Pattern.compile(pattern)
                    .matcher(client.output())
                    .results()
                    .map(match -> match.group(1))
                    .findFirst();
        });
    }
}
