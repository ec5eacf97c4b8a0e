package io.moorage.engine.command.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.SetSecret.Mode;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.Scene;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecretHandlerTest {
    private final Scene scene = new Scene();

    @Test
    void shouldLeaveRoomForOtherTeamsWhenOneHasUsedAllBytes() {
        var full = secretIn("big/a", (int) SecretHandler.BYTES_MAX / 64);
        for (int i = 0; i < 64; i++) {
            assertThat(set(
                            i == 0
                                    ? full
                                    : secretIn("big/" + i, full.ciphertext().length()),
                            Optional.empty()))
                    .isInstanceOf(Effect.Confirm.class);
        }

        assertThat(set(secretIn("big/b", 1), Optional.empty())).isInstanceOf(Effect.Refuse.class);
        assertThat(set(secretIn("small", 1), Optional.empty())).isInstanceOf(Effect.Confirm.class);
        assertThat(set(full, Optional.of(full))).as("a re-encryption").isInstanceOf(Effect.Confirm.class);
    }

    private static StoredSecret secretIn(String role, int bytes) {
        return new StoredSecret(new SecretId(new Role(role), "s"), "key", Blob.of(new byte[bytes]), Instant.EPOCH);
    }

    @Test
    void shouldNotLetAReencryptionUndoAChange() {
        set(secret("a", 1), Optional.empty());
        set(secret("a", 2), Optional.empty());

        assertThat(set(secret("a", 3), Optional.of(secret("a", 1)))).isInstanceOf(Effect.Refuse.class);

        scene.takeOver();
        assertThat(stored("a").ciphertext().length()).isEqualTo(2);
    }

    @Test
    void shouldKeepTheLastVersionsAndAddNoneForTheSameValue() {
        for (int bytes = 1; bytes <= SecretHandler.VERSIONS_MAX + 2; bytes++) {
            set(secret("a", bytes), Optional.empty());
            assertThat(set(secret("a", bytes), Optional.empty())).isInstanceOf(Effect.Confirm.class);
        }

        scene.takeOver();

        assertThat(stored("a").versions())
                .hasSize(SecretHandler.VERSIONS_MAX)
                .allMatch(version -> version.number() == version.ciphertext().length());
        assertThat(stored("a").newest().number()).isEqualTo(22);
        assertThat(stored("a").versions().getLast().number()).isEqualTo(3);
    }

    @Test
    void shouldDeleteOldVersionsInsteadOfRejectingAValue() {
        int bytes = (int) SecretHandler.BYTES_MAX / 32;
        for (int i = 0; i < 16; i++) {
            for (int version = 0; version < 3; version++) {
                set(secret("s" + i, bytes - version), Optional.empty());
            }
        }

        assertThat(set(secret("s0", 1), Optional.empty())).isInstanceOf(Effect.Confirm.class);

        assertThat(stored("s0").versions())
                .extracting(StoredSecret.Version::number)
                .containsExactly(4, 3, 2);
    }

    @Test
    void shouldNotReuseTheNumbersOfARemovedSecret() {
        set(secret("a", 1), Optional.empty());
        set(secret("a", 2), Optional.empty());
        remove("a");
        scene.takeOver();

        set(secret("a", 3), Optional.empty());
        set(secret("b", 1), Optional.empty());

        assertThat(stored("a").versions())
                .extracting(StoredSecret.Version::number)
                .containsExactly(3);
        assertThat(stored("b").newest().number()).isEqualTo(1);
    }

    private void remove(String name) {
        scene.submit(new Command.RemoveSecret(new Ticket(1), new SecretId(Role.DEFAULT, name)));
    }

    private StoredSecret stored(String name) {
        return scene.state().decided().secrets().get(new SecretId(Role.DEFAULT, name));
    }

    @Test
    void shouldNotLetAGeneratedValueReplaceAnother() {
        scene.submit(new Command.SetSecret(new Ticket(1), secret("a", 1), Optional.empty(), Mode.IF_ABSENT));
        scene.submit(new Command.SetSecret(new Ticket(2), secret("a", 2), Optional.empty(), Mode.IF_ABSENT));

        assertThat(scene.state().decided().secrets().values()).containsExactly(secret("a", 1));
    }

    @Test
    void shouldOnlyReplaceSecretsOfAFullRole() {
        for (int i = 0; i < SecretHandler.PER_ROLE_MAX; i++) {
            assertThat(set(secret("s" + i, 1), Optional.empty())).isInstanceOf(Effect.Confirm.class);
        }

        assertThat(set(secret("more", 1), Optional.empty()).toString()).contains("1000 secrets per role");
        assertThat(set(secret("s0", 2), Optional.empty())).isInstanceOf(Effect.Confirm.class);
        assertThat(set(secret("s0", (int) SecretHandler.BYTES_MAX), Optional.empty()))
                .isInstanceOf(Effect.Refuse.class);
    }

    @Test
    void shouldRejectACiphertextOfTheOldKeyAfterARotation() {
        var old = secret("db", 1);
        set(old, Optional.empty());

        scene.submit(new Command.RotateSecretKey(new Ticket(2), "new"));

        assertThat(set(secret("db", 2), Optional.empty()).toString()).contains("the key has just been rotated");
        assertThat(set(new StoredSecret(old.id(), "new", old.ciphertext(), old.updatedAt()), Optional.of(old)))
                .isInstanceOf(Effect.Confirm.class);
    }

    private Effect set(StoredSecret secret, Optional<StoredSecret> replaces) {
        scene.submit(new Command.SetSecret(new Ticket(1), secret, replaces));
        return scene.answers().getLast();
    }

    private static StoredSecret secret(String name, int bytes) {
        return new StoredSecret(new SecretId(Role.DEFAULT, name), "key", Blob.of(new byte[bytes]), Instant.EPOCH);
    }
}
