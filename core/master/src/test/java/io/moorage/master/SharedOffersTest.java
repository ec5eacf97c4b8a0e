package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two frameworks that are offered the same. */
class SharedOffersTest {
    private static final OfferTerms SHARED = OfferTerms.NONE.with(OfferTerms.Holding.OPTIMISTIC);

    private final Map<String, Offer> offers = new ConcurrentHashMap<>();
    private final TestFramework eager = framework("eager");
    private final TestFramework keen = framework("keen");

    private TestFramework framework(String name) {
        return new TestFramework(name, "/" + name).onTerms(SHARED).answering(delivery -> answer(name, delivery));
    }

    /** Accepts what it was offered first when it is asked to. */
    private Batch answer(String name, Delivery delivery) {
        return switch (delivery.event()) {
            case SchedulerEvent.Offers made -> {
                offers.putIfAbsent(name, made.offers().getFirst());
                yield Batch.NOTHING;
            }
            case SchedulerEvent.Update update -> TestFramework.acknowledge(update);
            case SchedulerEvent.Requested requested -> {
                var offer = offers.get(name);
                var task = TestFramework.task(name, offer.agentId(), Resources.of(1, 32, 0), "true");
                var calls = new ArrayList<SchedulerCall>(List.of(new SchedulerCall.Accept(
                        List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE)));
                calls.add(TestFramework.respond(requested, 200, "{}"));
                yield new Batch(calls);
            }
            default -> Batch.NOTHING;
        };
    }

    @Test
    void shouldGiveToTheFirstThatAcceptsAndTellTheOther(@TempDir Path data) throws IOException {
        try (var master = RunningMaster.start(data, Map.of("eager", eager, "keen", keen));
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(1, 64, 0))) {
            // given
            var first = eager.await(SchedulerEvent.Offers.class).offers().getFirst();
            var same = keen.await(SchedulerEvent.Offers.class).offers().getFirst();
            assertThat(same.id()).isEqualTo(first.id());
            assertThat(same.agentId()).isEqualTo(agent.agentId.orElseThrow());

            // when
            assertThat(master.get("/keen").statusCode()).isEqualTo(200);

            // then
            keen.awaitUpdate("keen", TaskState.TASK_RUNNING);
            assertThat(eager.await(SchedulerEvent.Rescind.class).offerId()).isEqualTo(first.id());
            assertThat(master.get("/eager").statusCode()).isEqualTo(200);
            var refused = eager.await(
                    SchedulerEvent.Update.class,
                    update -> update.status().reason().equals(Optional.of(StatusReason.INVALID_OFFERS)));
            assertThat(refused.status().message()).contains("another framework accepted the same resources first");
            assertThat(agent.running).containsOnlyKeys("keen");
        }
    }
}
