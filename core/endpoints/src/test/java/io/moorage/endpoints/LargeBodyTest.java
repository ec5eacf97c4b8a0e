package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LargeBodyTest {
    @Test
    void shouldReachWhoReadsInItsOwnTimeWhileOthersAreAnswered() throws Exception {
        // given
        var body = new byte[24 << 20];
        new Random(1).nextBytes(body);
        try (var served = new ServedRequests(
                Vertx.vertx(),
                request -> LargeBody.end(
                        request, request.path().equals("/large") ? Buffer.buffer(body) : Buffer.buffer("ok")))) {
            // when
            var large = served.send(served.request("/large"));
            var beside = served.send(served.request("/small")).body().readAllBytes();

            // then
            assertThat(beside).asString().isEqualTo("ok");
            assertThat(large.headers().firstValueAsLong("content-length")).hasValue(body.length);
            assertThat(large.body().readAllBytes()).isEqualTo(body);
        }
    }

    @Test
    void shouldRejectALargeBodyWhileSlowReadersHoldTheBudgetUntilTheyFinishOrLeave() throws Exception {
        // given
        var budget = new BodyBudget(1 << 20);
        var shared = Buffer.buffer(new byte[48 << 20]);
        try (var served = new ServedRequests(
                Vertx.vertx(),
                request -> LargeBody.end(
                        withTag(request),
                        switch (request.path()) {
                            case "/shared" -> shared;
                            case "/own" -> Buffer.buffer(new byte[1 << 18]);
                            default -> Buffer.buffer("ok");
                        },
                        budget))) {
            var leaving = served.requestSlowly("/shared");
            var finishing = served.requestSlowly("/shared");

            // when
            var rejected = served.send(served.request("/own"));

            // then
            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.headers().map()).containsKey("retry-after").doesNotContainKey("etag");
            assertThat(served.send(served.request("/small")).statusCode()).isEqualTo(200);

            // when
            assertThat(finishing.getInputStream().readAllBytes()).hasSizeGreaterThan(shared.length());
            finishing.close();
            assertThat(served.send(served.request("/own")).statusCode()).isEqualTo(503);
            leaving.close();

            // then
            Await.until(
                    "the budget is free",
                    () -> served.send(served.request("/own")).statusCode(),
                    status -> status == 200);
        }
    }

    @Test
    void shouldKeepAReserveForCallersWithoutAWaitingResponse() {
        var budget = new BodyBudget(100);
        var first = budget.take(Buffer.buffer(new byte[100]), "slow").orElseThrow();

        assertThat(budget.take(Buffer.buffer(new byte[100]), "slow")).isEmpty();
        assertThat(budget.take(Buffer.buffer(new byte[100]), "operator")).isPresent();
        assertThat(budget.take(Buffer.buffer(new byte[100]), "third")).isEmpty();
        first.run();
        assertThat(budget.take(Buffer.buffer(new byte[100]), "slow")).isPresent();
    }

    private static HttpServerRequest withTag(HttpServerRequest request) {
        request.response().putHeader("etag", "1");
        return request;
    }
}
