package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testing.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offers of a scheduler that does not return, long before its callback's time is up. */
class BlockedOffersTest {
    private final CountDownLatch hold = new CountDownLatch(1);
    private final TestFramework slow = new TestFramework("slow", "/slow").answering(this::slow);
    private final TestFramework calm = new TestFramework("calm", "/calm").answering(BlockedOffersTest::calm);
    private volatile boolean blocksOnOffers;

    @TempDir
    private Path data;

    private RunningMaster master;

    @BeforeEach
    void start() throws IOException {
        var usual = MasterConfig.Limits.DEFAULT;
        var patient = new MasterConfig.Limits(
                usual.engine(),
                usual.agentLinks(),
                Duration.ofHours(1),
                usual.answerTimeout(),
                usual.commitTimeout(),
                usual.eventTurnsMax(),
                usual.eventChangesMax(),
                usual.ring());
        master = RunningMaster.start(RunningMaster.shortTimeouts(data, Map.of("slow", slow, "calm", calm))
                .withLimits(patient));
        assertThat(master.get("/calm/suppress").statusCode()).isEqualTo(200);
    }

    @AfterEach
    void end() {
        hold.countDown();
        master.close();
    }

    private Batch slow(Delivery delivery) {
        return switch (delivery.event()) {
            case SchedulerEvent.Offers offers when blocksOnOffers -> block(Batch.NOTHING);
            case SchedulerEvent.Requested requested -> block(Batch.of(TestFramework.respond(requested, 200, "{}")));
            default -> Batch.NOTHING;
        };
    }

    private Batch block(Batch batch) {
        try {
            hold.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return batch;
    }

    private static Batch calm(Delivery delivery) {
        return delivery.event() instanceof SchedulerEvent.Requested requested
                ? Batch.of(
                        requested.request().path().equals("/calm/suppress")
                                ? new SchedulerCall.Suppress(Set.of())
                                : new SchedulerCall.Revive(Set.of()),
                        TestFramework.respond(requested, 200, "{}"))
                : Batch.NOTHING;
    }

    private FakeAgent agent() {
        return FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000));
    }

    private void othersAreOffered() {
        assertThat(master.get("/calm/revive").statusCode()).isEqualTo(200);
        var offered = calm.await(SchedulerEvent.Offers.class);
        assertThat(offered.offers().getFirst().resources().units(Resources.CPUS))
                .isEqualTo(4);
        assertThat(master.plugin("slow").getString("state")).isEqualTo("RUNNING");
    }

    @Test
    void shouldGiveBackTheOffersThatACallLooksAtForLong() {
        // given
        blocksOnOffers = true;

        // when
        try (var agent = agent()) {
            slow.await(SchedulerEvent.Offers.class);

            // then
            othersAreOffered();
        }
    }

    @Test
    void shouldGiveBackTheOffersThatWaitBehindALongCall() {
        // given
        var answer = CompletableFuture.supplyAsync(() -> master.send(HttpRequest.newBuilder(master.uri("/slow/hang"))));
        slow.await(SchedulerEvent.Requested.class);

        // when
        try (var agent = agent()) {
            Await.eventually("it waits", () -> master.framework("slow").getInteger("offers") == 1);

            // then
            othersAreOffered();
            hold.countDown();
            assertThat(answer.join().statusCode()).isEqualTo(200);
        }
    }
}
