package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.Moor;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The documented recovery from the loss of a master's disk, with real processes and TLS. */
@Tag("full")
@Tag("faults")
@EnabledOnOs(OS.LINUX)
class BackupRestoreTest {
    @TempDir
    private Path home;

    private final List<MoorProcess> processes = new ArrayList<>();
    private String address;

    private record Output(int exitCode, String text) {}

    @AfterEach
    void stop() throws Exception {
        for (var process : processes) {
            process.killHard();
        }
        Keepers.endBelow(home);
    }

    @Test
    @Timeout(600)
    void shouldKeepTasksVolumesSecretsAndPluginsAndGrowToThreeMasters() throws Exception {
        // given a backup, and a newer term, agent, volume and app
        address = LostLeaderTest.freeAddress();
        var lost = startCluster();
        startAgent("east");
        setSecret();
        var oldTask = runApp("old");
        assertThat(moor("backup ~/backup")).contains("1 installed plugin", "omits the keys");
        assertThat(Files.getPosixFilePermissions(home.resolve("backup")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        restart(lost);
        restart(lost);
        startAgent("west");
        var volumeFile = createVolume();
        var newerTask = runApp("newer");

        // when
        lost.killHard();
        moor("restore ~/backup --data ~/restored");
        var restored = startMaster("restored", address, "");
        awaitOutput("restore --status", "2 agents connected");
        restart(restored);

        // then
        var report = awaitOutput("restore --status", "2 agents connected", "will KILL: 1");
        assertThat(report)
                .contains("west  joined after the backup", "pgdata", "Tasks newer than the backup: 1")
                .doesNotContain("old.instance");
        awaitOutput("ps", "old");
        assertThat(run("rm old").text()).contains("on hold");
        assertThat(run("volume destroy A1 db pgdata").text()).contains("on hold");
        assertThat(run("doctor").text()).contains("on hold");
        assertThat(run("restore --confirm wrong").exitCode()).isEqualTo(1);
        assertThat(newerTask.isAlive()).isTrue();

        // when
        moor("restore --confirm "
                + Json.read(moor("restore --status -o json")).path("code").asText());

        // then
        assertThat(newerTask.onExit()).succeedsWithin(Patience.USUAL);

        // when
        var standby = addMaster("second");
        addMaster("third");
        moor("backup ~/backup --master https://" + standby);
        restored.killHard();
        address = standby;

        // then
        awaitOutput("ps", "old");
        assertThat(runApp("newest").isAlive()).isTrue();
        assertThat(moor("backup ~/backup")).contains("1 installed plugin");
        assertThat(oldTask.isAlive()).isTrue();
        assertThat(volumeFile).hasContent("kept");
    }

    private MoorProcess startCluster() throws IOException {
        moor("cluster init --cluster-secret ~/secret");
        try (var zips = Files.newDirectoryStream(Path.of("../../plugins/example-scheduler/target"), "*.zip")) {
            Files.copy(
                    zips.iterator().next(),
                    Files.createDirectories(home.resolve("lost/plugins")).resolve("example.zip"));
        }
        var master = startMaster("lost", address, "");
        awaitOutput("token create operator --save --secret ~/secret");
        return master;
    }

    private MoorProcess startMaster(String name, String http, String flags) throws IOException {
        var master = start(name, "master --cluster-secret ~/secret --http " + http + flags);
        await(name + " listens", () -> Optional.of(master.output()).filter(log -> log.contains("Master listening")));
        return master;
    }

    private String addMaster(String name) throws IOException {
        var http = LostLeaderTest.freeAddress();
        startMaster(name, http, " --join " + address);
        moor("masters add " + http);
        awaitOutput("token create operator --save --secret ~/secret --master https://" + http);
        await(
                name + " has the plugin",
                () -> Stream.of(home.resolve(name + "/plugins").toFile().list())
                        .filter(file -> file.endsWith(".zip"))
                        .findAny());
        return http;
    }

    private void startAgent(String name) throws IOException {
        var token = moor("cluster token --cluster-secret ~/secret --master " + address)
                .strip();
        start(
                name,
                "agent join %s --hostname %s --ip 127.0.0.1 --http 127.0.0.1:0 --runtime process --resources cpus:2;mem:512;disk:1000"
                        .formatted(token, name));
        awaitOutput("agents", name);
    }

    private MoorProcess start(String name, String command) throws IOException {
        processes.add(new MoorProcess(home, name, arguments(command + " --data ~/" + name)));
        return processes.getLast();
    }

    private void restart(MoorProcess master) throws Exception {
        master.killHard();
        master.startAgain();
        awaitOutput("agents", "east");
    }

    /** Stores the value that every app checks before it reports its pid. */
    private void setSecret() {
        var stdin = System.in;
        System.setIn(new ByteArrayInputStream("hunter2".getBytes(StandardCharsets.UTF_8)));
        try {
            moor("secret set db");
        } finally {
            System.setIn(stdin);
        }
    }

    private Path createVolume() throws IOException {
        awaitOutput("reserve A1 db disk:100");
        moor("volume create A1 db pgdata --size 50 --path data");
        var volume = home.resolve("west/work/volumes/roles/db/pgdata");
        return Files.writeString(
                await("the volume exists", () -> Optional.of(volume).filter(Files::isDirectory))
                        .resolve("file"),
                "kept");
    }

    private ProcessHandle runApp(String id) throws IOException {
        var pid = home.resolve(id + ".pid");
        Files.writeString(
                home.resolve("app.json"),
                Json.object()
                        .put("id", id)
                        .put("cpus", 0.1)
                        .put("mem", 16)
                        .<ObjectNode>set("secrets", Json.read("{\"s\":{\"source\":\"db\"}}"))
                        .<ObjectNode>set("env", Json.read("{\"PW\":{\"secret\":\"s\"}}"))
                        .put("cmd", "test $PW = hunter2 && echo $$ >%s; exec sleep 1000".formatted(pid))
                        .toString());
        moor("run ~/app.json");
        await(id + " runs", () -> Optional.of(pid).filter(file -> file.toFile().length() > 0));
        return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    }

    private String awaitOutput(String command, String... expected) {
        return await(
                command,
                () -> Optional.of(moor(command))
                        .filter(text -> Stream.of(expected).allMatch(text::contains)));
    }

    private <T> T await(String what, Supplier<Optional<T>> check) {
        return Patience.await(
                Patience.USUAL,
                what,
                check,
                () -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")));
    }

    private String moor(String command) {
        var output = run(command);
        assertThat(output.exitCode()).as("moor %s: %s", command, output.text()).isZero();
        return output.text();
    }

    /** Returns standard output, followed by standard error if the command failed. */
    private Output run(String command) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = Moor.run(
                new Surroundings(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.of("MOOR_MASTER", "https://" + address),
                        home,
                        InstantSource.system(),
                        List.of()),
                arguments(command));
        return new Output(
                code, out.toString(StandardCharsets.UTF_8) + (code == 0 ? "" : err.toString(StandardCharsets.UTF_8)));
    }

    private String[] arguments(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("~/", home + "/"))
                .toArray(String[]::new);
    }
}
