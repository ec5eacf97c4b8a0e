package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnforwardedWritesTest {
    private static final String PAUSED = "{\"repeatAfterMillis\": 0}";

    private FakeMaster master;
    private MasterClient client;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        client = new MasterClient(MasterAddress.parse(master.address(), "the test"), "the test");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldRepeatWritesThatAPausedStandbyDidNotForward() {
        master.answer("POST /job", 503, PAUSED).answer("POST /job", 201, "{}");
        master.answer("PUT /part", 503, PAUSED).answer("PUT /part", 200, "{}");

        assertThat(client.post("/job", Optional.of(Json.object())).status()).isEqualTo(201);
        assertThat(client.put("/part", Optional.empty(), 1, () -> new ByteArrayInputStream(new byte[] {'x'}))
                        .status())
                .isEqualTo(200);
        assertThat(master.bodies()).containsExactly("{}", "{}", "x", "x");
    }

    @Test
    void shouldNotRepeatAWriteThatMayHaveTakenEffect() {
        master.answer("DELETE /job", 503, "{}").answer("DELETE /job", 200, "{}");

        assertThat(client.delete("/job").status()).isEqualTo(503);
    }

    @Test
    void shouldGiveUpOnAStandbyThatKeepsPausing() {
        var paused = new Answer("POST /job", 503, Json.read(PAUSED), PAUSED);
        int[] attempts = {0};

        var answer = UnforwardedWrites.repeat(() -> {
            attempts[0]++;
            return paused;
        });

        assertThat(answer).isEqualTo(paused);
        assertThat(attempts[0]).isEqualTo(UnforwardedWrites.ATTEMPTS_MAX);
    }
}
