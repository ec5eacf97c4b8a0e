package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.AgentSettings.Address;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownMastersTest {
    private static final Address FIRST = new Address("a", 5050);
    private static final Address OTHER = new Address("::1", 5050);

    @Test
    void shouldRememberAnnouncedMastersUntilOthersAreConfigured(@TempDir Path data) {
        var masters = new KnownMasters(List.of(FIRST), data);
        assertThat(masters.update(List.of("[::1]:5050"))).isTrue();
        masters.save();

        assertThat(new KnownMasters(List.of(FIRST), data).all()).containsExactly(OTHER, FIRST);
        assertThat(new KnownMasters(List.of(new Address("b", 5050)), data).announced())
                .isEmpty();
    }
}
