package io.moorage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import org.junit.jupiter.api.Test;

class RemovedSecretsTest {
    @Test
    void shouldCoverTheVersionsOfTheEntriesThatItDeletes() {
        var removed = RemovedSecrets.NONE.with(id("low"), 2).with(id("high"), 9);
        assertThat(removed.lastVersion(id("new"))).isZero();

        for (int i = 1; i < RemovedSecrets.COUNT_MAX; i++) {
            removed = removed.with(id("s" + i), 3);
        }

        assertThat(removed.lastVersions()).hasSize(RemovedSecrets.COUNT_MAX).doesNotContainKey(id("low"));
        assertThat(removed.lastVersion(id("low"))).isEqualTo(3);
        assertThat(removed.lastVersion(id("high"))).isEqualTo(9);
    }

    private static SecretId id(String name) {
        return new SecretId(Role.DEFAULT, name);
    }
}
