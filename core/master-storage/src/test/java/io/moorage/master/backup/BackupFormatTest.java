package io.moorage.master.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFormatTest {
    private RecoveryKey key;

    @BeforeEach
    void readKey(@TempDir Path dir) throws IOException {
        key = RecoveryKey.of(ClusterSecret.read(
                Files.writeString(Files.createTempFile(dir, "", ""), "moorage-cluster-secret-1 " + "A".repeat(43))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 200})
    void shouldRejectEveryChangedByteEveryOtherLengthAndAnotherName(int size) throws IOException {
        var content = new byte[size];
        new Random(size).nextBytes(content);
        var cipher = new BackupCipher(key);
        var object = cipher.encrypt("a", content);

        assertThat(cipher.decrypt("a", object)).isEqualTo(content);
        assertThat(cipher.encrypt("a", content)).isNotEqualTo(object);
        assertThatThrownBy(() -> cipher.decrypt("b", object)).isInstanceOf(DamagedBackupException.class);
        for (int at = 0; at < object.length; at++) {
            var changed = object.clone();
            changed[at] ^= 1;
            for (var damaged :
                    List.of(changed, Arrays.copyOf(object, at), Arrays.copyOf(object, object.length + at + 1))) {
                assertThatThrownBy(() -> cipher.decrypt("a", damaged), "byte %d", at)
                        .isInstanceOf(DamagedBackupException.class);
            }
        }
    }

    /** Never rewrite these objects or the key: operators have both. */
    @Test
    void shouldReadABackupOfRelease05() throws IOException {
        var store = new FakeObjectStore();
        store.objects.put(
                "backups/4de167da9bae8f48/00000063-1/fffd0cb7e2e6ebf8634ab46233e53ae204f4ff2e",
                Base64.getDecoder()
                        .decode(
                                "TU9PUkJBSwEguhh+OqyRI7PSbZlP4V1PgQQZcqAVlZeonka3GzE+fYsbCPZt29po2RMMI2PVzDS6uLy6L5kX7c4KZA=="));
        store.objects.put(
                "backups/4de167da9bae8f48/1-19700101T000000Z-00000063-1",
                Base64.getDecoder()
                        .decode(
                                "TU9PUkJBSwEuW2zwOOC1ns/7G+Fs6LhhXT0tw5bYlL4V9Njy0zVFdytFT3A6rn/Mj0FERJEzby+VMfsEtIWPXfSXtVnkA+yPKEb+rTuKiByYIU5DPxSqkE6g5cJ6VSBc77YPFPwMFNnn/nzNADmXDQYO6hJZoZo12EL0pzBpGi6AZ1D80wufzbI8vw/PTAENUWY9Pf0mlyRu6l6/4q/k4hdQQs+7QjhufGDKt2fFX+66kPxV+R3uogQ8dSnKa2crKVFtatkj9bfFL5qSxHlGJQLRxuTybEba3bchm109avotk0nABt0pQ5E="));
        assertThat(key.text())
                .isEqualTo(
                        "moorage-recovery-1-11734a3c-4bf497da-37b39cb5-9aea7535-c40b6128-bcb0f638-0498c3e6-b05b0d0a-1266c297");
        var repository = new BackupRepository(store, key);
        var name = BackupChoice.of(repository, Optional.empty());
        var index = repository.index(name);
        var out = new ByteArrayOutputStream();

        repository.copy(name, index.entries().getFirst(), out);

        assertThat(out.toByteArray()).containsExactly(1, 2, 3);
        assertThat(index)
                .isEqualTo(new BackupIndex(
                        new BackupIndex.Summary(new ClusterId("c"), 7, Instant.EPOCH, 3, List.of("b")),
                        "/store",
                        Map.of("roles", "a"),
                        List.of(new BackupIndex.Entry(
                                BackupIndex.STATE, 3, index.entries().getFirst().chunks())),
                        List.of("w")));
    }
}
