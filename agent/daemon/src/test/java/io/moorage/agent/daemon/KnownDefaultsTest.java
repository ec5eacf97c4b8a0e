package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.ClusterDefaults;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownDefaultsTest {
    @Test
    void shouldKeepTheAnnouncedDefaultsAcrossARestart(@TempDir Path data) {
        var first = new KnownDefaults(data);
        assertThat(first.get().atLeast(4)).isFalse();

        first.update(ClusterDefaults.LATEST);
        first.flush();

        assertThat(new KnownDefaults(data).get()).isEqualTo(ClusterDefaults.LATEST);
    }
}
