package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterSearch;
import io.moorage.master.backup.BackupChoice;
import io.moorage.master.backup.BackupIndex;
import io.moorage.master.backup.BackupRepository;
import io.moorage.master.stores.StoreZips;
import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores of one master whose store and files go wrong. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class AutomaticBackupTest {
    private static final Path PLUGINS =
            Path.of("../launcher/target/plugins").toAbsolutePath().normalize();
    private static final String RESTORE =
            "restore --from ~/mount/store --recovery-key ~/key --data ~/new --cluster-secret ~/new.secret";

    @TempDir
    private Path home;

    private InProcessMoor moor;

    @Test
    void shouldReportFailuresAndRestoreOnlyWhatIsIntact() throws Exception {
        var address = Ports.masterAddress();
        Files.copy(
                PLUGINS.resolve("stores/directory.zip"),
                Files.createDirectories(home.resolve("plugins/stores")).resolve("directory.zip"));
        moor = new InProcessMoor(home, Map.of("MOOR_MASTER", "https://" + address, "MOOR_PLUGINS", PLUGINS.toString()));
        moor.output("cluster init --cluster-secret ~/secret");
        Files.writeString(home.resolve("key"), moor.output("cluster recovery-key --cluster-secret ~/secret"));
        Files.writeString(home.resolve("acls"), "{}");
        var flags =
                "master --cluster-secret ~/secret --data ~/old --backups ~/mount/store --acls ~/acls --no-root-submissions --trust a --trust b --cluster a#\\b --http ";
        var master = new MoorProcess(
                home,
                home.resolve("plugins"),
                "master",
                moor.words(flags + address).toArray(String[]::new));
        try {
            Await.until("the master listens", () -> {
                assertThat(master.alive()).as(master::output).isTrue();
                return master.output().contains("Master listening");
            });
            moor.outputOnceReady("token create operator --admin --save --secret ~/secret");
            backUpThroughFaults();
        } finally {
            master.killHard();
        }
        refuseWrongKeysAndSecrets();
        restoreDespiteDamage();
    }

    private void backUpThroughFaults() throws IOException {
        Await.until(
                "the failure is reported",
                () -> get("/moorage/v1/lists/problems?type=backup").contains("mount the parent"));
        assertThat(get("/metrics")).contains("moorage_backup_problem 1").doesNotContain("moorage_backup_newest");
        assertThat(moor.run("backup").text()).contains("Cannot back up", "mount the parent");
        moor.outputOnceReady("weight set a 2");
        Files.createDirectory(home.resolve("mount"));
        assertThat(moor.output("backup")).contains("'1-");
        assertThat(get("/metrics")).contains("moorage_backup_problem 0", "moorage_backup_newest_timestamp_seconds");
        Files.delete(home.resolve("acls"));
        assertThat(moor.outputAndWarnings("backup")).contains("'2-", "of --acls");
    }

    private void refuseWrongKeysAndSecrets() throws IOException {
        moor.output("cluster init --cluster-secret ~/new.secret");
        var other = Files.readString(home.resolve("new.secret"));
        Files.writeString(home.resolve("other"), moor.output("cluster recovery-key --cluster-secret ~/new.secret"));

        assertRefused(RESTORE, "the secret of another cluster");
        assertRefused(RESTORE.replace("~/key", "~/other"), "has no backups");
        assertRefused(RESTORE.replace("~/key", "~/secret"), "A recovery key starts with");
        assertRefused(RESTORE.replace("~/new ", "~/old "), "is not empty");

        assertThat(home.resolve("new.secret")).hasContent(other);
        Files.delete(home.resolve("new.secret"));
    }

    private void restoreDespiteDamage() throws IOException {
        truncate(2, BackupIndex.STATE);
        assertRefused(RESTORE + " --skip-damaged", "Backup '2-", "truncated", "--backup 1-");
        truncate(1, BackupIndex.HISTORY);
        assertRefused(RESTORE + " --backup 1 --trial", "history/", "--skip-damaged");
        assertRefused(RESTORE + " --backup 1", "history/", "--skip-damaged");
        assertThat(home.resolve("new.secret")).doesNotExist();

        assertThat(moor.outputAndWarnings(RESTORE + " --backup 1 --skip-damaged"))
                .contains("cannot be restored", "Restored into");

        assertThat(home.resolve("new.secret")).hasSameTextualContentAs(home.resolve("secret"));
        var config = new Properties();
        config.load(new StringReader(Files.readString(home.resolve("new/restored/master.properties"))));
        assertThat(config)
                .isEqualTo(Map.of(
                        "cluster-secret",
                        home + "/new.secret",
                        "backups",
                        home + "/mount/store",
                        "acls",
                        home + "/new/restored/acls",
                        "cluster",
                        "a#\\b"));
        assertThat(home.resolve("new/restored/acls")).hasContent("{}");
    }

    private void truncate(int number, String path) throws IOException {
        var store = home.resolve("mount/store");
        try (var zips = StoreZips.open(
                        store.toString(),
                        home.resolve("plugins/stores"),
                        List.of(),
                        home.resolve("unpacked"),
                        Map.of());
                var files = Files.walk(store)) {
            var repository =
                    new BackupRepository(zips.store(), RecoveryKey.parse(Files.readString(home.resolve("key"))));
            var chunk =
                    repository
                            .index(BackupChoice.of(repository, Optional.of(Integer.toString(number))))
                            .entries()
                            .stream()
                            .filter(entry -> entry.path().startsWith(path))
                            .findFirst()
                            .orElseThrow()
                            .chunks()
                            .getFirst();
            Files.write(files.filter(file -> file.endsWith(chunk)).findFirst().orElseThrow(), new byte[0]);
        }
    }

    private String get(String path) throws IOException {
        var invocation =
                new Invocation(System.out, System.err, moor.environment(), home, InstantSource.system(), List.of());
        try (var in = MasterSearch.find(Optional.empty(), invocation).bytes(path, "Cannot read " + path, "")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void assertRefused(String command, String... expected) {
        var output = moor.run(command);
        assertThat(output.text()).contains(expected);
        assertThat(output.exitCode()).isNotZero();
        assertThat(home.resolve("new")).isEmptyDirectory();
    }
}
