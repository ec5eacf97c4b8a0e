package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code examples/volume.yaml} on two agents with a team's token. Each start of the service adds a line to the volume. */
@Tag("root")
@Tag("restic")
class NamedVolumeEndToEndTest {
    private static final String ACLS = """
            {"use_plugins":[{"principals":{"values":["auditor"]},"plugins":{"type":"NONE"}}]}""";

    private LocalCluster up;
    private TokenHolder operator;
    private TokenHolder team;

    @BeforeEach
    void start() throws IOException {
        up = new LocalCluster("marathon-like", "batch", "chronos-like", "applications");
        Files.copy(
                Path.of("../../plugins/directory-store/target/directory.zip"),
                Files.createDirectories(up.data().resolve("master/stores")).resolve("directory.zip"));
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        up.start(
                "--authenticate",
                "--acls",
                ACLS,
                "--agents",
                "2",
                "--runtime",
                "process",
                "--archive",
                up.home().resolve("store").toString());
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        team = TokenHolder.create(up, "developer --role shop");
    }

    @AfterEach
    void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldShareSnapshotMoveAndRecoverAVolume() throws IOException {
        run(team, "run ../../examples/volume.yaml");
        assertThat(run(team, "logs reader")).contains("started");
        var yearly = Files.writeString(up.home().resolve("yearly.yaml"), """
                moorage: 1
                kind: job
                id: yearly
                schedule: "@yearly"
                command: cat data/log
                volumes: {data: {name: journal, readOnly: true}}
                """);
        run(team, "run " + yearly);
        assertThat(run(team, "describe yearly")).contains("Named volumes:");
        assertThat(TokenHolder.create(up, "auditor --role shop")
                        .moor("volume", "move", "journal")
                        .errors())
                .contains("not authorized");

        run(team, "volume snapshot journal");
        assertThat(run(team, "describe writer")).containsPattern("journal +shop +ready .* ago");
        assertThat(run(operator, "drain %s --dry-run".formatted(holder())))
                .contains("restarts where the volume goes", "moves to agent");

        var first = holder();
        team.moor("exec", "writer", "--", "sh", "-c", "echo later >> data/log");
        run(team, "volume move journal");
        assertThat(holder()).isNotEqualTo(first);
        awaitLog("started\nlater\nstarted\n");

        assertThat(team.moor("volume", "recover", "journal").errors()).contains("--force");
        assertThat(run(team, "volume recover journal --force")).containsPattern("snapshot \\w{8} .* old");
        awaitLog("started\nstarted\n");
        assertThat(operator.moor("doctor").output()).contains("has a kept copy", "generation 2");

        run(team, "volume recover journal --force --copy-on %s --generation 2".formatted(holder()));
        awaitLog("started\nlater\nstarted\nstarted\n");

        run(team, "volume restore journal --as replaced --copy-on %s --generation 3".formatted(holder()));
        run(team, "volume delete journal --copy-on %s --generation 1".formatted(first));
        assertThat(run(team, "volume describe journal")).doesNotContain("Kept copy");
        assertThat(run(team, "volume list")).containsPattern("replaced +shop +ready");

        assertThat(run(team, "rm writer --purge")).contains("The named volume 'journal' stays.");
    }

    @Test
    void shouldKeepAnotherEnvironmentAndADestroyAwayFromAServicesVolume() throws IOException {
        var directory = Files.createDirectory(up.home().resolve("deploy"));
        var service = Files.writeString(directory.resolve("db.yaml"), """
                moorage: 1
                kind: service
                id: shop/${var.STAGE}/db
                mem: 32MiB
                command: echo ${var.STAGE} >> data/log; exec sleep 3600
                health: {command: test -s data/log}
                volumes: {data: {name: ledger, size: 16MiB}}
                """);
        var job = Files.writeString(directory.resolve("migrate.yaml"), """
                moorage: 1
                kind: job
                id: shop-migrate-${var.STAGE}
                mem: 32MiB
                command: echo migrated >> data/log; cat data/log
                volumes: {data: {name: ledger}}
                """);
        run(team, "run %s --var STAGE=prod".formatted(service));

        for (var file : List.of(service, job)) {
            assertThat(team.moor("run", file.toString(), "--var", "STAGE=staging")
                            .errors())
                    .contains("Cannot let", "allows one writer", "'service:shop/prod/db' writes to it");
        }
        assertThat(team.moor("scale", "shop/prod/db", "2").errors()).contains("allows one writer");
        run(team, "run %s --var STAGE=prod".formatted(job));
        assertThat(run(team, "logs shop-migrate-prod")).contains("prod\nmigrated\n");

        assertThat(run(team, "rm shop-migrate-prod"))
                .contains("'/shop/prod/db' mounts it")
                .doesNotContain("volume destroy");

        run(team, "scale shop/prod/db 0");
        assertThat(team.moor("volume", "destroy", "ledger").errors())
                .contains("the definition of 'service:shop/prod/db' mounts it");

        assertThat(run(team, "rm shop/prod/db")).contains("moor volume destroy ledger");
        assertThat(run(team, "volume describe ledger")).containsPattern("Workloads +none");
        run(team, "volume destroy ledger");
    }

    private void awaitLog(String expected) {
        Await.until(
                "the log",
                () -> team.moor("exec", "writer", "--", "cat", "data/log").output(),
                expected::equals);
    }

    private String holder() {
        return Json.read(run(team, "volume describe journal -o json"))
                .path("agentId")
                .asText();
    }

    private static String run(TokenHolder user, String command) {
        var result = user.moor(command.split(" ", -1));
        assertThat(result.exitCode()).as("moor %s: %s", command, result).isZero();
        return result.output();
    }
}
