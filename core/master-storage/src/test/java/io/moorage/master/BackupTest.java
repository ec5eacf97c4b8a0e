package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.identity.Acls;
import io.moorage.master.restore.FileRestore;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final List<Integer> LIMITED_STATUSES = new ArrayList<>();

    @TempDir
    private static Path source;

    private static String annsToken = "";
    private static byte[] backup;

    @TempDir
    private Path dir;

    @BeforeAll
    static void download() throws Exception {
        try (var master = Asker.start(source, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            for (var limit : List.of("\"readOnly\":true", "\"roles\":[\"red\"]")) {
                var issued = ops.ask(
                        "POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"ttlSeconds\":600,%s}".formatted(limit));
                annsToken = new JsonObject(issued.body()).getString("token");
                LIMITED_STATUSES.add(Asker.bearer(master, annsToken)
                        .ask("POST", "/moorage/v1/backup", "")
                        .statusCode());
            }
            ops.ask("PUT", "/moorage/v1/secrets/db", "{\"value\":\"hunter2\"}");
            backup = RunningMaster.HTTP
                    .send(
                            ops.request("POST", "/moorage/v1/backup", "").build(),
                            HttpResponse.BodyHandlers.ofByteArray())
                    .body();
        }
    }

    private void restore(byte[] bytes, Path target) throws Exception {
        var key = RecoveryKey.of(ClusterSecret.read(source.resolve("secret")));
        FileRestore.restore(Files.write(dir.resolve("backup"), bytes), key, target, Instant.now());
    }

    @Test
    void shouldDenyReadOnlyAndRoleConfinedTokens() {
        assertThat(LIMITED_STATUSES).containsExactly(403, 403);
    }

    @Test
    void shouldRestoreWithTheKeysAndRejectEditsUntilAllowed() throws Exception {
        // given
        var target = dir.resolve("data");

        // when
        restore(backup, target);

        // then
        assertThat(target.toFile().list()).containsExactlyInAnyOrder("plugins", "registry", "secret", "store-keys");
        try (var master = Asker.start(target, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            assertThat(ops.ask("GET", "/moorage/v1/tokens", "").body()).contains("ann");
            assertThat(ops.ask("GET", "/moorage/v1/secrets", "").body()).contains("\"db\"", "\"keyAvailable\":true");
            assertThat(ops.ask("GET", "/board/things", "").statusCode()).isEqualTo(200);
            assertThat(ops.ask("POST", "/board/things", "{}").statusCode()).isEqualTo(423);
            assertThat(ops.ask("POST", "/moorage/v1/restore/confirm", "").statusCode())
                    .isEqualTo(409);
            assertThat(ops.ask("POST", "/moorage/v1/restore/allow-edits", "").statusCode())
                    .isEqualTo(200);
            assertThat(ops.ask("POST", "/board/things", "{}").statusCode()).isEqualTo(200);
            assertThat(ops.ask("DELETE", "/moorage/v1/plugins/board", "").statusCode())
                    .isEqualTo(423);
        }
    }

    @Test
    void shouldEndTheTokensOfABackupWhoseLaterRevocationsAreUnknown() throws Exception {
        // given a restore without the old store
        restore(backup, dir.resolve("data"));
        try (var master = Asker.start(dir.resolve("data"), Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            var ann = Asker.bearer(master, annsToken);
            var issued =
                    ops.ask("POST", "/moorage/v1/tokens", "{\"principal\":\"bob\",\"ttlSeconds\":600,\"admin\":true}");
            var bob = Asker.bearer(master, new JsonObject(issued.body()).getString("token"));
            var report = new JsonObject(
                    bob.ask("POST", "/moorage/v1/restore/report", "").body());
            assertThat(report.getJsonArray("suspendedTokens")).containsExactly("ann");
            assertThat(ann.ask("GET", "/moorage/v1/state", "").statusCode()).isEqualTo(401);

            // when
            var confirmed = bob.ask("POST", "/moorage/v1/restore/confirm?code=" + report.getString("code"), "");

            // then
            assertThat(confirmed.statusCode()).isEqualTo(200);
            assertThat(ann.ask("GET", "/moorage/v1/state", "").statusCode()).isEqualTo(401);
            assertThat(bob.json("/moorage/v1/tokens").getJsonArray("tokens")).hasSize(1);
        }
    }

    @Test
    void shouldRejectEveryChangedByteAndEveryTruncation() {
        var target = dir.resolve("data");
        for (int at = 0; at < backup.length; at++) {
            var changed = backup.clone();
            changed[at] ^= 1;
            for (var damaged : List.of(changed, Arrays.copyOf(backup, at))) {
                assertThatThrownBy(() -> restore(damaged, target), "byte %d", at)
                        .hasMessageContaining("damaged");
            }
        }
        assertThat(target).doesNotExist();
    }

    @Test
    void shouldRejectADirectoryThatIsNotEmpty() {
        assertThatThrownBy(() -> restore(backup, source)).hasMessageContaining("is not empty");
    }

    @Test
    void shouldNotStartAfterAnInterruptedRestore() throws IOException {
        Files.createDirectory(dir.resolve(DataDirectory.RESTORING));
        assertThatThrownBy(() -> DataDirectory.open(dir)).hasMessageContaining("has not finished");
    }

    @Test
    void shouldRejectABackupOfANewerVersion() {
        var manifest =
                new BackupManifest(1, new ClusterId("c"), Instant.EPOCH, List.of("future"), List.of(), List.of());
        assertThatThrownBy(manifest::checkSupported).hasMessageContaining("newer version");
    }

    @Test
    void shouldRevealNothingWithoutTheRecoveryKey() throws Exception {
        var file = Files.write(dir.resolve("backup"), backup);
        var other = RecoveryKey.of(ClusterSecret.random());

        assertThatThrownBy(() -> FileRestore.restore(file, other, dir.resolve("data"), Instant.now()))
                .hasMessageContaining("not the one that encrypted");
        assertThat(file)
                .content(StandardCharsets.ISO_8859_1)
                .contains("state/0", "keys/secret")
                .doesNotContain(
                        "registry/", Files.readString(source.resolve("secret")).strip());
    }
}
