package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.codec.DiskFiles;
import io.moorage.protocol.api.StoreApi;
import io.moorage.testing.Await;
import io.moorage.testing.Fault;
import io.moorage.testing.Keepers;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A team's snapshots on their way to the store and back, with real processes, TLS and a confined token. */
@EnabledOnOs(OS.LINUX)
@Tag("restic")
@Tag("gate")
@Tag("faults")
@Timeout(900)
class SnapshotStoreTest {
    private static final Path PLUGINS =
            Path.of("../launcher/target/plugins").toAbsolutePath().normalize();
    private static final String RESTIC = System.getenv()
            .getOrDefault(
                    "MOORAGE_RESTIC",
                    Path.of("../../.build/restic/restic").toAbsolutePath().toString());

    @TempDir
    private Path home;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final String address = Ports.masterAddress();
    private final byte[] content = new byte[20 << 20];
    private InProcessMoor operator;
    private InProcessMoor team;

    @AfterEach
    void stop() throws Exception {
        processes.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
    }

    @Test
    void shouldExportAVolumeAndRecoverItWithOnlyTheStoreAndAnOlderBackup() throws Exception {
        // given a volume that is newer than the backup and its keys
        startCluster();
        operator.output("backup");
        operator.output("secret rotate-key");
        team.output("volume create orders --size 100 --on east");
        assertThat(team.run("volume export orders ~/export").text()).contains("no snapshot");
        new Random(1).nextBytes(content);
        Files.write(data("east").resolve("table"), content);
        team.output("volume snapshot orders");
        assertThat(team.output("store")).containsPattern("snapshots +red +2");
        checkExport();
        checkExportEndsWithItsToken();
        checkOutage();
        takeDamagedSnapshot();
        checkResticDiesWithTheAgent();

        // when
        processes.forEach(MoorProcess::killHard);
        DiskFiles.deleteTree(home.resolve("lost"));
        operator.output("restore --recovery-key ~/key --data ~/new --cluster-secret ~/new.secret --from ~/mount/store");
        start("master --data ~/new --config ~/new/restored/master.properties --http " + address);
        awaitOutput("volume list", "orders");
        operator.output("restore --confirm "
                + Json.read(operator.output("restore --status -o json"))
                        .path("code")
                        .asText());
        startAgent("west", "~/new.secret");
        var recovery = Outages.AWAIT_LONG.until(
                "the agent has reported its volumes",
                () -> team.run("volume recover orders --to west --yes --timeout 180"),
                result -> !result.text().matches("(?s).*(not yet reported its volumes|is unknown, disconnected).*"));
        assertThat(recovery.exitCode()).as(recovery.text()).isZero();
        assertThat(recovery.text())
                .containsPattern("Snapshot \\w{8} is damaged. Volume 'orders' recovers from snapshot \\w{8} ")
                .contains("Recovered volume 'orders'");

        // then it has the newest snapshot that is intact, and each snapshot that was tried has begun a generation
        assertThat(data("west").resolve("table")).hasBinaryContent(content);
        assertThat(Json.read(team.output("volume describe orders -o json"))
                        .findValue("generation")
                        .asLong())
                .isEqualTo(3);
        team.output("volume snapshot orders");
        var password = Files.readString(home.resolve("export/password")).strip();
        assertThat(processes).noneMatch(process -> process.output().contains(password));
    }

    private void checkExport() throws Exception {
        assertThat(client("blue --role blue")
                        .run("volume export orders ~/export --role red")
                        .text())
                .contains("not found");
        assertThat(client("viewer --role red --read-only")
                        .run("volume export orders ~/export")
                        .exitCode())
                .isNotZero();
        assertThat(team.run("volume export orders ~/lost").text()).contains("other files");
        assertThat(home.resolve("export")).doesNotExist();

        team.output("volume export orders ~/export");
        DiskFiles.deleteTree(home.resolve("export/repository/index"));
        var printed = team.output("volume export orders ~/export")
                .strip()
                .lines()
                .toList()
                .getLast();

        var restic = new ProcessBuilder("sh", "-c", printed.replace("restic ", "\"$0\" --no-cache "), RESTIC)
                .directory(home.resolve("export").toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(restic.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(restic.waitFor()).as(output).isZero();
        assertThat(home.resolve("export/TARGET/data/table")).hasBinaryContent(content);
        assertThat(Files.getPosixFilePermissions(home.resolve("export/password")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private void checkExportEndsWithItsToken() throws IOException {
        var token = Json.read(operator.output("token create leaver --role red -o json"));
        var grant = Json.read(curl(token.path("token").asText(), "POST", "/moorage/v1/named-volumes/orders/export"))
                .path("grant")
                .asText();
        var config = StoreApi.READ_SNAPSHOT_OBJECT.url("config");
        assertThat(curl(grant, "GET", config)).doesNotContain("message");

        operator.output("token revoke -- " + token.path("id").asText());

        Await.until("the grant ends", () -> curl(grant, "GET", config), text -> text.contains("was revoked"));
    }

    private String curl(String bearer, String method, String path) throws IOException {
        var curl = new ProcessBuilder(
                        "curl",
                        "-qsSk",
                        "--noproxy",
                        "*",
                        "-X",
                        method,
                        "--oauth2-bearer",
                        bearer,
                        "https://" + address + path)
                .redirectErrorStream(true)
                .start();
        return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private void checkOutage() throws IOException {
        Files.move(home.resolve("mount"), home.resolve("unmounted"));
        Fault.STORE_UNAVAILABLE.record();
        assertThat(team.run("volume snapshot orders").text())
                .contains("store is missing: it is unmounted")
                .doesNotContain(home.toString());
        Files.move(home.resolve("unmounted"), home.resolve("mount"));
    }

    private void takeDamagedSnapshot() throws IOException {
        var older = packs();
        var newer = new byte[content.length];
        new Random(2).nextBytes(newer);
        Files.write(data("east").resolve("table"), newer);
        team.output("volume snapshot orders");
        var added = packs().stream().filter(pack -> !older.contains(pack)).toList();
        assertThat(added).isNotEmpty();
        for (var pack : added) {
            Files.delete(pack);
        }
        Fault.SNAPSHOT_DAMAGED.record();
    }

    /** Returns the files in which restic keeps the snapshots' data. */
    private List<Path> packs() throws IOException {
        try (var paths = LiveFiles.walk(home.resolve("mount/store"))) {
            return paths.filter(path -> path.toString().matches(".*/volumes/[^/]+/data/.*[0-9a-f]{64}"))
                    .toList();
        }
    }

    private void checkResticDiesWithTheAgent() {
        var agent = ProcessHandle.of(processes.getLast().pid()).orElseThrow();
        team.output("volume snapshot orders --no-wait");
        var restic = Await.until(
                        "restic runs",
                        () -> agent.children()
                                .filter(child -> child.info()
                                        .commandLine()
                                        .filter(line -> line.contains("--quiet backup") && !line.contains("setpriv"))
                                        .isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        agent.destroyForcibly();
        Await.until("restic has died", () -> restic.info().commandLine().isEmpty());
    }

    private void startCluster() throws IOException {
        operator = new InProcessMoor(
                home, Map.of("MOOR_MASTER", "https://" + address, "MOOR_PLUGINS", PLUGINS.toString()));
        operator.output("cluster init --cluster-secret ~/lost/secret");
        Files.writeString(home.resolve("key"), operator.output("cluster recovery-key --cluster-secret ~/lost/secret"));
        Files.createDirectory(home.resolve("mount"));
        start(
                "master --protect-services=false --cluster-secret ~/lost/secret --archive ~/mount/store --backups ~/mount/store --data ~/lost/master --http "
                        + address);
        operator.outputOnceReady("token create operator --admin --save --secret ~/lost/secret");
        team = client("red --role red");
        startAgent("east", "~/lost/secret");
    }

    private InProcessMoor client(String arguments) {
        var token = Json.read(operator.output("token create --secret ~/lost/secret -o json " + arguments))
                .path("token")
                .asText();
        return new InProcessMoor(home, Map.of("MOOR_MASTER", "https://" + address, "MOOR_TOKEN", token));
    }

    private void startAgent(String name, String secret) throws IOException {
        var token = operator.output("cluster token --cluster-secret %s --master %s".formatted(secret, address))
                .strip();
        start(
                "agent join %s --data ~/%s --hostname %s --ip 127.0.0.1 --http 127.0.0.1:0 --runtime process --resources cpus:1;mem:512;disk:1000"
                        .formatted(token, name, name));
        awaitOutput("agents", name);
    }

    private Path data(String agent) {
        return Await.until(
                        "the agent has the volume",
                        () -> {
                            try (var paths = Files.walk(home.resolve(agent))) {
                                return paths.filter(path -> path.toString().matches(".*/named-volumes/[^/]+/data"))
                                        .findFirst();
                            }
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private void start(String command) throws IOException {
        processes.add(new MoorProcess(
                home,
                PLUGINS,
                "process-" + processes.size(),
                operator.words(command).toArray(String[]::new)));
    }

    private void awaitOutput(String command, String expected) {
        Outages.AWAIT_LONG
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(command, () -> operator.outputOnceReady(command), text -> text.contains(expected));
    }
}
