package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the files of a released master and agent that were killed while each framework ran two tasks. */
class DataDirectoryTest {
    @TempDir
    static Path home;

    private static StoredState state;

    @BeforeAll
    static void open() throws Exception {
        Archives.extract(StoredState.RELEASED, home);
        assertThat(home).isDirectoryRecursivelyContaining("glob:**/sm/snapshot.*");
        state = StoredState.open(home);
    }

    @Test
    void shouldRecoverEverythingThatTheReleaseRecovers() throws IOException {
        var expected = Trees.JSON.readTree(home.resolve(StoredState.EXPECTED).toFile());

        assertThat(Trees.losses("state", expected, state.json())).isEmpty();
        assertThat(state.journal().reports()).isEmpty();
        assertThat(state.journal().image().containers()).hasSize(6);
        assertThat(state.keeperLog()).hasSize(12);
    }

    @Test
    void shouldLoadTheServices() {
        var services = io.moorage.service.engine.StateLoader.load(state.entriesOf("service"));

        assertThat(services.quarantine()).isEmpty();
        assertThat(services.apps()).map(app -> app.id().value()).containsExactlyInAnyOrder("/in-snapshot", "/in-log");
    }

    @Test
    void shouldLoadTheCronJobs() {
        var cron = io.moorage.cron.engine.StateLoader.load(state.entriesOf("cron"), Instant.EPOCH);

        assertThat(cron.quarantine()).isEmpty();
        assertThat(cron.jobs()).map(job -> job.name().value()).containsExactlyInAnyOrder("in-snapshot", "in-log");
    }

    @Test
    void shouldLoadTheBatchJobs() {
        var batch = io.moorage.batch.engine.StateLoader.load(state.entriesOf("batch"));

        assertThat(batch.setAside()).isEmpty();
        assertThat(batch.jobs()).map(job -> job.definition().id()).containsExactlyInAnyOrder("in-snapshot", "in-log");
    }
}
