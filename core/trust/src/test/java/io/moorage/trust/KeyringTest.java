package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyringTest {
    @TempDir
    private Path dir;

    @Test
    void shouldDecryptOnlyAnUnchangedCiphertextInItsContext() throws IOException {
        var keys = open(ClusterSecret.create(dir.resolve("a")));
        var random = new Random(1);
        for (int length = 0; length < 100; length++) {
            var value = new byte[length];
            random.nextBytes(value);
            var encrypted = keys.encrypt(keys.currentId(), value, "red db");
            assertThat(encrypted).isNotEqualTo(keys.encrypt(keys.currentId(), value, "red db"));
            assertThat(keys.decrypt(keys.currentId(), encrypted, "red db")).contains(value);
            assertThat(keys.decrypt(keys.currentId(), encrypted, "blue db")).isEmpty();
            assertThat(keys.decrypt(keys.currentId(), Arrays.copyOf(encrypted, length), "red db"))
                    .isEmpty();
            encrypted[random.nextInt(encrypted.length)] ^= 1;
            assertThat(keys.decrypt(keys.currentId(), encrypted, "red db")).isEmpty();
        }
    }

    @Test
    void shouldKeepAnImportedKeyAcrossARestart() throws IOException {
        var first = open(ClusterSecret.create(dir.resolve("a")));
        var second = ClusterSecret.create(dir.resolve("b"));
        var encrypted = first.encrypt(first.currentId(), new byte[] {7}, "");
        assertThat(open(second).decrypt(first.currentId(), encrypted, "")).isEmpty();

        open(second).importKey(first.exportKey(first.currentId()).orElseThrow());

        assertThat(open(second).decrypt(first.currentId(), encrypted, "")).contains(new byte[] {7});
        assertThatThrownBy(() -> first.importKey("x")).hasMessageContaining("is not a key");
    }

    @Test
    void shouldGenerateKeysThatTheClusterSecretDoesNotReveal() throws IOException {
        var secret = ClusterSecret.create(dir.resolve("a"));
        var keys = open(secret);
        var id = keys.generate();
        var encrypted = keys.encrypt(id, new byte[] {7}, "");

        var withoutFiles = new Keyring(secret, Optional.empty(), dir.resolve("other"));
        assertThat(withoutFiles.generate()).isNotEqualTo(id);
        assertThat(withoutFiles.ids())
                .allMatch(other -> withoutFiles.decrypt(other, encrypted, "").isEmpty());
        assertThat(open(secret).decrypt(id, encrypted, "")).contains(new byte[] {7});
    }

    private Keyring open(ClusterSecret secret) throws IOException {
        return new Keyring(secret, Optional.empty(), dir.resolve("keys"));
    }
}
