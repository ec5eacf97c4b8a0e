package io.moorage.workload;

import static io.moorage.workload.Deliveries.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.http.Answer;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.offer.WaitingWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TurnSchedulerTest {
    private static final class Fragile extends TurnScheduler {
        @Override
        protected void on(Turn turn, SchedulerEvent event) {
            turn.call(new Delete("event"));
        }

        @Override
        protected Response answer(Turn turn, Request request) {
            throw new IllegalStateException("a bug");
        }

        @Override
        protected Response failure() {
            return Answer.message(500, "It failed.");
        }

        @Override
        protected Optional<JsonNode> waiting(Turn turn, String id) {
            return id.equals("shop/web")
                    ? Optional.of(new WaitingWork(
                                    id,
                                    Optional.empty(),
                                    2,
                                    RoleClaim.DEFAULT,
                                    new Sizes(1, 64, 0),
                                    Optional.empty(),
                                    List.of(),
                                    List.of(),
                                    PlacementNeeds.NONE)
                            .toJson())
                    : Optional.empty();
        }

        @Override
        protected void settle(Turn turn) {
            turn.call(new Delete("settled"));
        }
    }

    @Test
    void shouldSettleAfterEachEvent() {
        assertThat(new Fragile()
                        .on(Deliveries.of(NOW, new SchedulerEvent.Recovered()))
                        .calls())
                .containsExactly(new Delete("event"), new Delete("settled"));
    }

    @Test
    void shouldAnswerARequestThatTripsOverABug() {
        // given
        var request = new Request("GET", "/x", Map.of(), Map.of(), Blob.EMPTY);
        // when
        var calls = new Fragile()
                .on(Deliveries.of(NOW, new SchedulerEvent.Requested(new RequestId(1), request)))
                .calls();
        // then
        assertThat(calls)
                .containsExactly(
                        new Respond(new RequestId(1), Answer.message(500, "It failed.")), new Delete("settled"));
    }

    @Test
    void shouldSayWhatWaitsToWhomTheMasterPassesOn() {
        assertThat(asked("/moorage/v1/explain/work/fragile/shop/web").status()).isEqualTo(200);
        assertThat(asked("/moorage/v1/explain/work/fragile/shop/web").body().toUtf8())
                .contains("\"id\":\"shop/web\"", "\"waiting\":2", "\"mem\":64.0");
        assertThat(asked("/moorage/v1/explain/work/fragile/none").status()).isEqualTo(404);
    }

    private static Response asked(String path) {
        var request = new Request("GET", path, Map.of(), Map.of(), Blob.EMPTY);
        var calls = new Fragile()
                .on(Deliveries.of(NOW, new SchedulerEvent.Requested(new RequestId(1), request)))
                .calls();
        return ((Respond) calls.getFirst()).response();
    }
}
