package io.moorage.master.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.protocol.api.StoreApi;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreReplacementTest {
    private static final Path DATA = Path.of("/master");

    @Test
    void shouldNameTheHostThatHasACopyOfTheLostStore() {
        var copy = new StoreApi.StoreCopyStatus("west", "/agent/store-copy/12ab", Instant.EPOCH);

        assertThat(StoreReplacement.howToUseCopy(Optional.of(copy), DATA))
                .contains("'/agent/store-copy/12ab' from host 'west' into '/master/store-copy' on the leader");
    }

    @Test
    void shouldSayWhereToLookForACopyThatTheLeaderDoesNotKnow() {
        assertThat(StoreReplacement.howToUseCopy(Optional.empty(), DATA))
                .contains("another host's DATA/store-copy", "into '/master/store-copy'");
    }
}
