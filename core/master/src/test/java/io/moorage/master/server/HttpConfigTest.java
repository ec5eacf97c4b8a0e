package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.server.HttpConfig.Shown;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HttpConfigTest {
    @Test
    void shouldHaveEachNameByWhichClientsAreSentToIt() throws IOException {
        // given
        var config = HttpConfig.on("127.0.0.1", 0)
                .called(Set.of("moor.example.org"))
                .shownAs(new Shown(Optional.of("Master.example.org"), Optional.empty()));

        // when, then
        assertThat(config.reachedAs())
                .containsExactlyInAnyOrder("127.0.0.1", "::1", "localhost", "master.example.org", "moor.example.org");
    }
}
