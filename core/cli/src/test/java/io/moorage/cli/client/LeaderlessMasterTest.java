package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.testing.Await;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client whose first master is starting or cut off, and whose second one is down. */
class LeaderlessMasterTest {
    private static final String READY = "GET /moorage/v1/ready";
    private static final String NO_LEADER = "{\"message\": \"No leader.\", \"tryAnotherMaster\": true}";

    private FakeMaster first;
    private FakeMaster third;
    private MasterClient client;

    @BeforeEach
    void start() throws IOException {
        first = new FakeMaster().answer("POST /job", 503, NO_LEADER);
        third = new FakeMaster().answer("POST /job", 201, "{}");
        try (var second = new FakeMaster()) {
            var addresses = Stream.of(first, second, third)
                    .map(master -> MasterAddress.parse(master.address(), "the test"))
                    .toList();
            client = new MasterClient(addresses.getFirst(), "the test").failingOverTo(addresses);
        }
    }

    @AfterEach
    void stop() {
        first.close();
        third.close();
    }

    @Test
    void shouldMoveToAReadyMasterAndStayThere() {
        third.answer(READY, 200, "{}");

        assertThat(post().status()).isEqualTo(201);
        assertThat(post().status()).isEqualTo(201);

        assertThat(first.requests()).containsExactly("POST /job");
        assertThat(third.requests()).containsExactly(READY, "POST /job", "POST /job");
    }

    @Test
    void shouldKeepTheReasonAndSearchAgainAfterAnElection() {
        third.answerNow(READY, 503, "{}").answer(READY, 200, "{}");

        assertThat(post().reason()).isEqualTo("No leader.");
        assertThat(third.requests()).containsExactly(READY);

        Await.eventually("the client has moved", () -> post().status() == 201);
    }

    @Test
    void shouldNotSendOnAWriteThatMayHaveTakenEffect() {
        third.answer(READY, 200, "{}");
        first.answerNow("POST /job", 503, "{}");

        assertThat(post().status()).isEqualTo(503);
        assertThat(third.requests()).isEmpty();
    }

    private Answer post() {
        return client.post("/job", Optional.of(Json.object()));
    }
}
