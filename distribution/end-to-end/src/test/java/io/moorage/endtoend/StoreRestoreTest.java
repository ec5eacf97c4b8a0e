package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.codec.DiskFiles;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.testing.SeaweedFs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The loss of every master's disk, after which only the store and the recovery key are left. Uses real processes and TLS. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Tag("scenarios")
@Timeout(900)
class StoreRestoreTest {
    private static final Path PLUGINS =
            Path.of("../launcher/target/plugins").toAbsolutePath().normalize();

    @TempDir
    private Path home;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private String address = Ports.masterAddress();

    @AfterEach
    void stop() throws Exception {
        processes.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
    }

    @Test
    void shouldBringBackThreeDestroyedMastersFromACopyOfTheStore() throws Exception {
        // given three masters, whose schedule survives a failover
        var addresses = List.of(address, Ports.masterAddress(), Ports.masterAddress());
        createKeys();
        Files.writeString(home.resolve("lost/acls.json"), "{\"permissive\": true}");
        Files.writeString(home.resolve("lost/config"), "history-days=9\nbackup-keep=2\n");
        for (var http : addresses) {
            start(
                    "master --cluster-secret ~/lost/secret --archive ~/store --backups ~/store/ --acls ~/lost/acls.json --config ~/lost/config --data ~/lost/%d --http %s --masters %s"
                            .formatted(processes.size(), http, String.join(",", addresses)));
        }
        signInAndAddWork();
        awaitOutput("backup --list", "\n1-");
        int leader = addresses.indexOf(Json.read(moor("masters -o json"))
                .path("masters")
                .valueStream()
                .filter(one -> one.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText());
        processes.get(leader).killHard();
        address = addresses.get((leader + 1) % 3);
        awaitOutput("backup --list", "\n1-");
        awaitOutput("ps", "web");
        assertThat(moor("backup")).contains("Saved backup '2-");
        assertThat(moor("backup")).contains("Saved backup '3-");
        assertThat(moor("backup --list")).doesNotContain("\n1-", "earlier");
        checkConfinedToken();
        runJob("newer");

        // when
        processes.subList(0, 3).forEach(MoorProcess::killHard);
        DiskFiles.deleteTree(home.resolve("lost"));
        Files.move(home.resolve("store"), home.resolve("copy"));
        var stored = objects();
        environment.put("TMPDIR", Files.createDirectory(home.resolve("tmp")).toString());
        assertThat(moor("restore --from ~/copy --recovery-key ~/key --trial")).contains("'3-", "can be restored");
        assertThat(home.resolve("tmp")).isEmptyDirectory();
        assertThat(objects()).isEqualTo(stored);
        restoreAndCheck("~/copy");

        // then
        assertThat(home.resolve("new/restored/master.properties"))
                .content()
                .contains("archive=" + home.resolve("copy"))
                .doesNotContain("lost", "masters=", "http=");
        assertThat(awaitOutput("settings", "history-days")).containsPattern("history-days +9 ");
        assertThat(awaitOutput("backup --list", "\n4-")).contains("\n2-", "\n3-");
        assertThat(objects().keySet())
                .containsAll(stored.keySet().stream()
                        .filter(file -> !file.toString().contains("/web"))
                        .toList());
        assertThat(moor("restore --from ~/copy --recovery-key ~/key --trial")).contains("'4-");
    }

    @Test
    @Tag("seaweedfs")
    void shouldRestoreFromS3WithUploadsThatWereElsewhere() throws Exception {
        try (var s3 = new SeaweedFs(home.resolve("s3"))) {
            // given
            createKeys();
            var zip = Path.of("../../plugins/s3-store/target/s3.zip");
            Files.copy(
                    zip, Files.createDirectories(home.resolve("lost/0/stores")).resolve("s3.zip"));
            Files.copy(
                    zip,
                    Files.createDirectories(home.resolve("shipped/optional")).resolve("s3.zip"));
            var store = "s3://" + SeaweedFs.BUCKET + "/moorage"
                    + s3.settings().entrySet().stream()
                            .map(setting -> " --set s3." + setting)
                            .collect(Collectors.joining());
            start(
                    "master --cluster-secret ~/lost/secret --data ~/lost/0 --archive ~/store --bundles ~/lost/uploads --backup-interval 5s --backup-keep 2 --http %s --backups %s"
                            .formatted(address, store));
            signInAndAddWork();
            Outages.AWAIT_LONG.until(
                    "the first backup is deleted",
                    () -> moor("backup --list"),
                    list -> list.contains("this") && !list.contains("\n1-"));
            moor("backup");
            assertThat(moor("backup --list -o json")).containsPattern("\"local\" ?: false");

            // when
            processes.getFirst().killHard();
            DiskFiles.deleteTree(home.resolve("lost"));
            Files.createDirectory(home.resolve("lost"));

            // then
            restoreAndCheck(store);
        }
    }

    private void createKeys() throws IOException {
        moor("cluster init --cluster-secret ~/lost/secret");
        Files.writeString(home.resolve("key"), moor("cluster recovery-key --cluster-secret ~/lost/secret"));
    }

    private void signInAndAddWork() throws IOException {
        client().outputOnceReady("token create operator --admin --save --secret ~/lost/secret");
        startAgent("east", "~/lost/secret");
        var stdin = System.in;
        System.setIn(new ByteArrayInputStream("hunter2".getBytes(StandardCharsets.UTF_8)));
        try {
            moor("secret set db");
        } finally {
            System.setIn(stdin);
        }
        moor("secret rotate-key");
        Files.writeString(Files.createDirectory(home.resolve("code")).resolve("text"), "uploaded ");
        Files.writeString(home.resolve("web.yaml"), """
        moorage: 1
        kind: service
        id: web
        user: root
        workdir: code
        env: {PW: {secret: db}}
        command: echo "$(cat text)$PW" >>%s; exec sleep 1000
        """.formatted(home.resolve("starts")));
        moor("run ~/web.yaml");
        runJob("older");
        moor("rm older");
    }

    private void runJob(String id) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(id)).resolve("text"), "log of " + id + "\n");
        Files.writeString(
                home.resolve("job.yaml"),
                "{kind: batch, id: %s, workdir: %s, command: cat text, cpus: 0.1, mem: 16}".formatted(id, id));
        moor("run ~/job.yaml");
        Outages.AWAIT_LONG.until(
                "the log is archived",
                () -> Json.read(moor("ps --history -o json " + id)).findValuesAsText("archive"),
                states -> !states.isEmpty() && !states.contains("pending"));
    }

    private void checkConfinedToken() {
        environment.put(
                "MOOR_TOKEN",
                Json.read(moor("token create red --role red --secret ~/lost/secret -o json"))
                        .path("token")
                        .asText());
        assertThat(moor("backup --list -o json")).contains("newestAt").doesNotContain(home.toString());
        assertThat(client().run("backup").exitCode()).isNotZero();
        environment.remove("MOOR_TOKEN");
    }

    /** Replaces the agent too, so that logs and uploads can come only from the store. */
    private void restoreAndCheck(String store) throws IOException {
        var agent = processes.getLast();
        assertThat(moor("restore --recovery-key ~/key --data ~/new --cluster-secret ~/new.secret --from " + store))
                .contains("It was taken");
        assertThat(home.resolve("new/usage")).isNotEmptyDirectory();
        start("master --data ~/new --config ~/new/restored/master.properties --http " + address);
        awaitOutput("restore --status", "1 agent connected");
        assertThat(client().run("backup").text()).contains("on hold");
        assertThat(awaitOutput("backup --list", "earlier")).doesNotContain("this");
        moor("restore --confirm "
                + Json.read(moor("restore --status -o json")).path("code").asText());
        awaitOutput("ps", "1/1");
        assertThat(home.resolve("starts")).hasContent("uploaded hunter2");

        moor("drain east --mark-gone --detach --yes");
        startAgent("west", "~/new.secret");
        Outages.AWAIT_LONG.until(
                "the service has moved",
                () -> Files.readAllLines(home.resolve("starts")),
                List.of("uploaded hunter2", "uploaded hunter2")::equals);
        agent.killHard();
        assertThat(moor("logs older")).contains("log of older");
    }

    private void startAgent(String name, String secret) throws IOException {
        var token = moor("cluster token --cluster-secret %s --master %s".formatted(secret, address))
                .strip();
        start(
                "agent join %s --data ~/%s --hostname %s --ip 127.0.0.1 --http 127.0.0.1:0 --runtime process --resources cpus:4;mem:2048;disk:1000"
                        .formatted(token, name, name));
        awaitOutput("agents", name);
    }

    private Map<Path, Long> objects() throws IOException {
        try (var files = Files.walk(home.resolve("copy"))) {
            return files.filter(Files::isRegularFile)
                    .collect(
                            Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }

    private void start(String command) throws IOException {
        processes.add(new MoorProcess(
                home,
                PLUGINS,
                "process-" + processes.size(),
                client().words(command).toArray(String[]::new)));
    }

    private String awaitOutput(String command, String expected) {
        return Outages.AWAIT_LONG
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(command, () -> client().outputOnceReady(command), text -> text.contains(expected));
    }

    private String moor(String command) {
        return client().output(command);
    }

    private InProcessMoor client() {
        environment.put("MOOR_MASTER", "https://" + address);
        environment.put("MOOR_PLUGINS", PLUGINS + ":" + home.resolve("shipped"));
        return new InProcessMoor(home, environment);
    }
}
