package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.sun.net.httpserver.Headers;
import io.moorage.cli.FakeMaster;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.endpoints.LocalOwner;
import io.moorage.master.server.HttpException;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallerRelayTest {
    private static final int BODY_BYTES = 100_000;

    private final FakeMaster server = new FakeMaster();
    private final List<Headers> received = new CopyOnWriteArrayList<>();
    private final ReadBudget budget = new ReadBudget(BODY_BYTES * 5 / 2);

    CallerRelayTest() throws IOException {
        server.serve("/large", exchange -> {
            try (exchange) {
                received.add(exchange.getRequestHeaders());
                exchange.sendResponseHeaders(200, BODY_BYTES);
                exchange.getResponseBody().write(new byte[BODY_BYTES]);
            }
        });
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldNeverLendTheOwnersRightsToAnotherCaller() {
        try (var share = budget.new Share("red")) {
            client(Optional.of("Basic YTpi"), false, share, Duration.ofMinutes(1))
                    .get("/large");
            client(Optional.empty(), true, share, Duration.ofMinutes(1)).get("/large");
        }

        assertThat(received.get(0).getFirst("Authorization")).isEqualTo("Basic YTpi");
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        assertThat(LocalOwner.refusal(loopback, loopback, received.get(0)::containsKey))
                .contains("the request came through a proxy");
        assertThat(received.get(1)).doesNotContainKeys("Authorization", "Forwarded");
    }

    @Test
    void shouldChangeNothing() {
        assertThatIllegalStateException()
                .isThrownBy(() -> owner(budget.new Share("red")).delete("/large"));
        assertThat(received).isEmpty();
    }

    @Test
    void shouldEndAViewThatReadsTooMuchAndGiveItsPartBack() {
        try (var first = budget.new Share("red")) {
            owner(first).get("/large");
            assertThat(owner(first).get("/large").text()).hasSize(BODY_BYTES);

            try (var second = budget.new Share("red")) {
                assertThatExceptionOfType(HttpException.class)
                        .isThrownBy(() -> owner(second).get("/large"))
                        .matches(busy -> busy.status() == 503);
                try (var other = budget.new Share("blue")) {
                    assertThat(owner(other).get("/health").ok())
                            .as("a small view of another team")
                            .isTrue();
                }
            }
            assertThatExceptionOfType(HttpException.class)
                    .isThrownBy(() -> owner(first).get("/large"))
                    .matches(tooLarge -> tooLarge.status() == 422);
        }

        assertThat(owner(budget.new Share("red")).get("/large").ok()).isTrue();
    }

    @Test
    void shouldSendNothingAfterTheDeadline() {
        assertThatExceptionOfType(HttpException.class)
                .isThrownBy(() -> client(Optional.empty(), true, budget.new Share("red"), Duration.ZERO)
                        .get("/large"))
                .withMessageContaining("in time");
        assertThat(received).isEmpty();
    }

    private MasterClient owner(ReadBudget.Share share) {
        return client(Optional.empty(), true, share, Duration.ofMinutes(1));
    }

    private MasterClient client(Optional<String> authorization, boolean owner, ReadBudget.Share share, Duration time) {
        var transport = new MasterTransport(Optional::empty, true);
        return MasterClient.through(
                new CallerRelay(transport, authorization, owner, share, System.nanoTime() + time.toNanos()),
                MasterAddress.parse(server.address(), "test"));
    }
}
