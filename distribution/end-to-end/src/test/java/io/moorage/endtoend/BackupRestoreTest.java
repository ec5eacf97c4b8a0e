package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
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
@EnabledOnOs(OS.LINUX)
@Tag("system")
class BackupRestoreTest {
    @TempDir
    private Path home;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private String address;

    @AfterEach
    void stop() throws Exception {
        for (var process : processes) {
            process.killHard();
        }
        Keepers.endBelow(home);
    }

    @Test
    @Tag("full")
    @Tag("faults")
    @Timeout(600)
    void shouldKeepTasksVolumesSecretsAndPluginsAndGrowToThreeMasters() throws Exception {
        // given a backup, and a newer term, agent, volume and app
        address = Ports.masterAddress();
        var lost = startCluster();
        startAgent("east");
        setSecret();
        var oldTask = runApp("old");
        assertThat(moor("backup ~/backup")).contains("1 installed plugin", "needs the recovery key");
        assertThat(Files.getPosixFilePermissions(home.resolve("backup")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        restart(lost);
        restart(lost);
        startAgent("west");
        var volumeFile = createVolume();
        var newerTask = runApp("newer");

        // when
        lost.killHard();
        moor("restore ~/backup --data ~/restored --recovery-key ~/recovery.key");
        var restored = startMaster("restored", address, "");
        client().outputOnceReady("token create operator --admin --save --secret ~/secret");
        awaitOutput("restore --status", "2 agents connected");
        restart(restored);

        // then
        var report = awaitOutput("restore --status", "2 agents connected", "will KILL: 1");
        assertThat(report)
                .contains("west  joined after the backup", "pgdata", "Tasks newer than the backup: 1")
                .doesNotContain("old.instance");
        awaitOutput("ps", "old");
        assertThat(client().run("rm old").text()).contains("on hold");
        assertThat(client().run("volume destroy A1 db pgdata").text()).contains("on hold");
        assertThat(client().run("doctor").text()).contains("on hold");
        assertThat(client().run("restore --confirm wrong").exitCode()).isEqualTo(1);
        assertThat(newerTask.isAlive()).isTrue();

        // when
        moor("restore --confirm "
                + Json.read(moor("restore --status -o json")).path("code").asText());

        // then
        assertThat(newerTask.onExit()).succeedsWithin(Await.TIMEOUT);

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

    @Test
    @Timeout(600)
    void shouldReattachNewerVolumesAndListWorkThatRepeats() throws Exception {
        // given a backup with a running array, after which one app gets new volumes and two more are created
        address = Ports.masterAddress();
        var lost = startCluster();
        startAgent("east");
        startAgent("west");
        startOnVolume("renewed", "red", "");
        var outdated = volumeOf("renewed", "in-use");
        Files.writeString(
                home.resolve("array.json"),
                "{\"kind\":\"batch\",\"id\":\"array\",\"command\":\"sleep 1000\",\"cpus\":0.1,\"mem\":16,\"array\":2}");
        install("frameworks/batch");
        moor("run --detach ~/array.json");
        moor("backup ~/backup");
        moor("rm renewed");
        awaitRemovals();
        startOnVolume("renewed", "red", "");
        startOnVolume("repeated", "red", "");
        startOnVolume("forgotten", "red", "");
        var current = volumeOf("renewed", "in-use");
        var repeated = volumeOf("repeated", "in-use");
        var forgotten = volumeOf("forgotten", "in-use");

        // when
        lost.killHard();
        moor("restore ~/backup --data ~/restored --recovery-key ~/recovery.key");
        startMaster("restored", address, "");
        client().outputOnceReady("token create operator --admin --save --secret ~/secret");
        awaitOutput("restore --status", "2 agents connected", "REPEAT: 1", "batch  array", "not deleted: 3");
        var proxy = new MoorProcess(
                home,
                "proxy",
                "proxy",
                "--master",
                "https://" + address,
                "--http",
                "127.0.0.1:0",
                "--service-ports",
                "none",
                "--credential",
                Files.writeString(home.resolve("credential"), moor("token create edge --renewing ingress"))
                        .toString());
        processes.add(proxy);
        await(
                "a proxy starts during the hold",
                () -> Optional.of(proxy.output()).filter(text -> text.contains("Proxy listening")));
        proxy.stop();
        moor("restore --allow-edits");
        startOnVolume("repeated", "red", " --detach");
        awaitOutput("restore --status", "returns to '/repeated'");
        var report = Json.read(moor("restore --status -o json"));
        moor("restore --confirm " + report.path("code").asText());

        // then
        assertThat(report.path("reattachedVolumes").findValuesAsText("volumeId"))
                .containsExactly(current, repeated);
        assertThat(report.path("unownedVolumes").findValuesAsText("volumeId")).containsExactly(forgotten, outdated);
        awaitStarts(current, 2);
        awaitStarts(repeated, 2);
        assertThat(volumeOf("renewed", "unowned")).isEqualTo(outdated);
        assertThat(volumeOf("forgotten", "unowned")).isEqualTo(forgotten);
        startOnVolume("forgotten", "red", "");
        awaitStarts(forgotten, 2);
        assertThat(Json.read(moor("volume list -o json")).path("volumes")).hasSize(4);
    }

    @Test
    @Tag("full")
    @Tag("faults")
    @Timeout(600)
    void shouldLetATeamRestoreAndDestroyOnlyItsOwnKeptVolumes() throws Exception {
        // given
        address = Ports.masterAddress();
        startCluster();
        startAgent("east");
        startOnVolume("db", "red", "");
        startOnVolume("other", "blue", "");
        var data = volumeOf("db", "in-use");
        var foreign = volumeOf("other", "in-use");
        var removed = moor("rm db");
        assertThat(removed).contains("kept until", "moor volume restore /db");
        assertThat(client().run("volume restore db other").text()).contains("not in role 'red'");
        moor("rm other");
        awaitRemovals();
        startOnVolume("db", "red", "");
        var empty = volumeOf("db", "in-use");
        var team = Json.read(moor("token create red --role red --secret ~/secret -o json"));

        // when
        environment.put("MOOR_TOKEN", team.path("token").asText());
        moor("volume restore db");

        // then
        awaitStarts(data, 2);
        assertThat(moor("volume list"))
                .contains(data, "east", "64 MiB", "kept until")
                .doesNotContain(foreign);
        assertThat(client().run("volume restore db").text()).contains("replaced by a restore");
        assertThat(client().run("volume destroy " + foreign).text()).contains("No volume has this ID");
        assertThat(client().run("volume destroy " + data).text()).contains("belong to '/db'");
        assertThat(moor("volume destroy db")).contains(empty);
        moor("rm db --purge --yes");
        await(
                "only the destroyed data is left",
                () -> Optional.of(Json.read(moor("volume list -o json")))
                        .filter(list -> list.path("volumes").isEmpty()
                                && !list.path("namedVolumes").isEmpty()));

        // when an operator destroys the volume of a stopped app
        environment.remove("MOOR_TOKEN");
        moor("volume restore other");
        startOnVolume("other", "blue", "");
        awaitStarts(foreign, 2);
        moor("scale other 0");
        moor("volume destroy east blue " + volumeOf("other", "idle"));
        moor("scale other 1");

        // then
        assertThat(volumeOf("other", "in-use")).isNotEqualTo(foreign);

        // when a plugin with a volume is removed
        moor("rm other --purge --yes");
        install("plugins/example-crew");
        Files.writeString(
                home.resolve("crew.yaml"), "{kind: crew, id: demo, head: sleep 1000, worker: sleep 1000, workers: 0}");
        moor("run ~/crew.yaml");
        awaitOutput("volume list", "demo_head-0", "in use");
        moor("plugin remove crew");

        // then
        await(
                "only the volume is reserved",
                () -> Optional.of(Json.read(moor("agents -o json")).findValue("resourcesByKind"))
                        .filter(resources ->
                                resources.findValues("reservations").size() == 1));
        assertThat(moor("volume list")).contains("without owner");
    }

    private void install(String module) throws IOException {
        try (var zips = Files.newDirectoryStream(Path.of("../..", module, "target"), "*.zip")) {
            moor("plugin install --data ~/lost "
                    + zips.iterator().next().toAbsolutePath().normalize());
        }
    }

    private void startOnVolume(String id, String role, String flags) throws IOException {
        Files.writeString(home.resolve("app.json"), """
                {"id": "%s", "role": "%s", "cpus": 0.1, "mem": 16, "cmd": "echo started >>data/starts; exec sleep 1000",
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 64}}]}}""".formatted(id, role));
        moor("run ~/app.json" + flags);
    }

    private String volumeOf(String app, String status) {
        return await(
                "%s has a volume that is %s".formatted(app, status),
                () -> Json.read(moor("volume list -o json"))
                        .path("volumes")
                        .valueStream()
                        .filter(volume -> volume.path("workload").asText().equals("/" + app)
                                && volume.path("status").asText().equals(status))
                        .map(volume -> volume.path("id").asText())
                        .findFirst());
    }

    /** A removal locks its app until the tasks have stopped. */
    private void awaitRemovals() {
        await(
                "no deployment is in progress",
                () -> Optional.of(moor("deployments")).filter(list -> list.contains("No deployments")));
    }

    private void awaitStarts(String volume, int starts) {
        await(
                "%s has had %d starts".formatted(volume, starts),
                () -> Stream.of("east", "west")
                        .flatMap(agent -> Stream.of("red", "blue")
                                .map(role -> home.resolve(
                                        "%s/work/volumes/roles/%s/%s/starts".formatted(agent, role, volume))))
                        .filter(file -> file.toFile().length() == (long) starts * "started\n".length())
                        .findAny());
    }

    private MoorProcess startCluster() throws IOException {
        moor("cluster init --cluster-secret ~/secret");
        Files.writeString(home.resolve("recovery.key"), moor("cluster recovery-key --cluster-secret ~/secret"));
        try (var zips = Files.newDirectoryStream(Path.of("../../plugins/example-scheduler/target"), "*.zip")) {
            Files.copy(
                    zips.iterator().next(),
                    Files.createDirectories(home.resolve("lost/plugins")).resolve("example.zip"));
        }
        var master = startMaster("lost", address, "");
        client().outputOnceReady("token create operator --admin --save --secret ~/secret");
        return master;
    }

    private MoorProcess startMaster(String name, String http, String flags) throws IOException {
        var master = start(name, "master --protect-services=false --cluster-secret ~/secret --http " + http + flags);
        await(name + " listens", () -> Optional.of(master.output()).filter(log -> log.contains("Master listening")));
        return master;
    }

    private String addMaster(String name) throws IOException {
        var http = Ports.masterAddress();
        startMaster(name, http, " --join " + address);
        moor("masters add " + http);
        client().outputOnceReady("token create operator --admin --save --secret ~/secret --master https://" + http);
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
        processes.add(new MoorProcess(
                home, name, client().words(command + " --data ~/" + name).toArray(String[]::new)));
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
        moor("reserve A1 db disk:100");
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
        return Outages.AWAIT_LONG
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .untilPresent(what, check::get);
    }

    private String moor(String command) {
        return client().output(command);
    }

    private InProcessMoor client() {
        environment.put("MOOR_MASTER", "https://" + address);
        return new InProcessMoor(home, environment);
    }
}
