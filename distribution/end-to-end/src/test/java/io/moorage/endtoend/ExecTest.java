package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code moor exec} from a shell, through a standby of a cluster with TLS and authentication. */
@Tag("full")
@Tag("scenarios")
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExecTest {
    @TempDir
    static Path home;

    private static final List<MoorProcess> processes = new ArrayList<>();
    private static final Map<String, String> environment = new HashMap<>();
    private static String secret;
    private static List<String> masters;
    private static Path auditLog;

    @BeforeAll
    static void start() throws Exception {
        var launcher = Files.writeString(
                home.resolve("moor"),
                "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp '%s' io.moorage.cli.Moor \"$@\"\n"
                        .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        environment.put("HOME", home.toString());
        moor("cluster", "init");
        secret = home.resolve(".moor/cluster.secret").toString();
        masters = List.of(address(), address(), address());
        var all = String.join(",", masters);
        // Two of the three are a majority.
        for (int i = 0; i < 2; i++) {
            startProcess("m" + i, "master", masters.get(i), "--masters=" + all);
        }
        startProcess("a", "agent", address(), "--master=" + all);
        environment.put("MOOR_MASTER", "https://" + masters.getFirst());
        await("a leader issues a token", () -> {
            environment.put("MOOR_TOKEN", token("ann", "--admin"));
            return true;
        });
        int leader = Files.readString(home.resolve("m0/audit.log")).contains("\"status\":20") ? 0 : 1;
        auditLog = home.resolve("m" + leader + "/audit.log");
        environment.put("MOOR_MASTER", "https://" + masters.get(1 - leader));
        run("web");
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            moor("rm", "web");
        } finally {
            for (var process : processes.reversed()) {
                process.stop();
            }
            Keepers.endBelow(home);
        }
    }

    @Test
    void shouldPassBinaryStreamsArgumentsAndTheExitCode() throws Exception {
        assertThat(shell("""
    head -c 20000000 /dev/urandom >data
    ./moor exec -i -e KEY=hidden web -- sh -c 'cat; echo $0 $KEY >&2; exit 42' @data <data >copy
    echo $?; cmp data copy""")).isEqualTo("@data hidden\n42\n");
        assertThat(auditLog)
                .content()
                .containsPattern("\"who\":\"ann\".*/exec.*exit 42.*KEY.*201")
                .doesNotContain("hidden");
    }

    @Test
    void shouldFollowTheSizeOfTheLocalTerminalAndRestoreIt() throws Exception {
        Files.writeString(home.resolve("terminal.sh"), """
    stty rows 30 cols 100; before=$(stty -g); mkfifo ready
    (read x <ready; stty rows 40 </dev/tty) &
    ./moor exec -it web -- sh -c 'trap "stty size; exit" WINCH; stty size; echo >$0; while :; do sleep 0.1; done' $PWD/ready
    [ "$(stty -g)" = "$before" ] && echo restored
    """);
        assertThat(shell("script -qec 'sh terminal.sh' /dev/null")).isEqualTo("30 100\r\n40 100\r\nrestored\r\n");
    }

    @Test
    void shouldKillACommandThatIsBlockedInBothDirectionsWhenTheClientDies() throws Exception {
        var client = spawn("exec ./moor exec -i web -- sh -c 'setsid sleep 601 & yes' </dev/zero");
        awaitSleep("601", true);
        client.destroyForcibly();
        awaitSleep("601", false);
    }

    @Test
    void shouldKillTheCommandWithItsTask() throws Exception {
        run("brief");
        var client = spawn("./moor exec brief -- sleep 602");
        awaitSleep("602", true);
        moor("rm", "brief");
        assertThat(client.waitFor()).isEqualTo(143);
        awaitSleep("602", false);
    }

    @Test
    void shouldRejectAReadOnlyTokenAndCloseTheSessionOfARevokedOne() throws Exception {
        assertThat(shell("MOOR_TOKEN=%s ./moor exec web -- true; echo $?".formatted(token("viewer", "--read-only"))))
                .contains("read-only")
                .endsWith("1\n");
        var client = spawn("MOOR_TOKEN=%s ./moor exec web -- sleep 603".formatted(token("bob", "--admin")));
        awaitSleep("603", true);
        moor("token", "revoke", "bob");
        assertThat(output(client)).contains("revoked");
        awaitSleep("603", false);
    }

    @Test
    void shouldCloseASessionThatNewAclsDeny() throws Exception {
        // A change of the rules needs the capabilities of every master.
        startProcess("m2", "master", masters.get(2), "--masters=" + String.join(",", masters));
        var acls = Files.writeString(home.resolve("acls.json"), "{}");
        await(
                "the rules are stored",
                () -> !moor("rules", "apply", "--acls", acls.toString()).isEmpty());
        var client = spawn("MOOR_TOKEN=%s ./moor exec web -- sleep 605".formatted(token("eve", "--admin")));
        awaitSleep("605", true);

        Files.writeString(acls, """
                {"exec_tasks": [{"principals": {"values": ["eve"]}, "users": {"type": "NONE"}}]}""");
        moor("rules", "apply", "--acls", acls.toString());

        assertThat(output(client)).contains("revoked");
        awaitSleep("605", false);
        processes.removeLast().stop();
    }

    @Test
    void shouldKillTheCommandsOfACrashedAgentWhenItRestarts() throws Exception {
        var client = spawn("./moor exec web -- sleep 604");
        awaitSleep("604", true);
        processes.getLast().killHard();
        assertThat(output(client)).contains("was lost");
        processes.getLast().startAgain();
        awaitSleep("604", false);
        await(
                "the task can be entered again",
                () -> moor("exec", "web", "--", "echo", "ok").equals("ok\n"));
    }

    private static String address() {
        return "127.0.0.1:" + Ports.freeForMaster();
    }

    private static void startProcess(String name, String command, String http, String mastersFlag) throws IOException {
        processes.add(new MoorProcess(
                home,
                name,
                command,
                "--http=" + http,
                mastersFlag,
                "--cluster-secret=" + secret,
                "--data=" + home.resolve(name)));
    }

    private static void run(String id) throws IOException {
        var app = Files.writeString(
                home.resolve(id + ".json"),
                "{\"id\":\"%s\",\"cmd\":\"sleep 900\",\"cpus\":0.1,\"mem\":64}".formatted(id));
        await("the app runs", () -> !moor("run", app.toString()).isEmpty());
    }

    private static String token(String... arguments) {
        return Recording.json(moor(Stream.concat(Stream.of("token", "create", "-o", "json"), Stream.of(arguments))
                        .toArray(String[]::new)))
                .path("token")
                .asText();
    }

    private static String moor(String... arguments) {
        return new InProcessMoor(home, environment).succeed(arguments);
    }

    private static Process spawn(String script) throws IOException {
        var builder =
                new ProcessBuilder("sh", "-c", script).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static String shell(String script) throws IOException {
        return output(spawn(script));
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void awaitSleep(String seconds, boolean running) {
        await(
                "sleep " + seconds + (running ? " runs" : " is gone"),
                () -> running
                        == ProcessHandle.allProcesses()
                                .filter(process -> Processes.worksBelow(home.resolve("a"), process))
                                .anyMatch(process ->
                                        process.info().commandLine().orElse("").endsWith("/sleep " + seconds)));
    }

    private static void await(String what, BooleanSupplier condition) {
        Outages.AWAIT
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(what, condition::getAsBoolean);
    }
}
