package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Offer;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DevicePlacementTest {
    private static final Resources BASE = Resources.of(16, 4096, 0);
    private static final Resources TASK = Resources.of(1, 128, 0);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Scene scene = new Scene();

    @Test
    void shouldPutEachShareOnTheFullestDeviceThatHasRoom() {
        var agent = gpus(3);
        var shares = framework("shares").checkingDevices().subscribe();

        launch(shares, "gpus", "a", 0.5, "b", 0.7, "c", 0.3, "d", 1, "e", 0.5);

        assertThat(agent.held().values())
                .extracting(task -> task.task().devices().getOrDefault("gpus", "any"))
                .containsExactly("shared-1", "shared-2", "shared-2", "any", "shared-1");
    }

    @Test
    void shouldNotTakeTwoHalfFreeGpusForOneEvenAfterAFailover() {
        var agent = gpus(2);
        var shares = halfFilled(agent);
        scene.takeOver();
        agent.register();
        shares.subscribe();

        assertThat(shares.offerOf(agent).resources().units("gpus")).isEqualTo(1);
        assertThat(shares.offerOf(agent).devices().fits(wanting("gpus", 1))).isFalse();
        assertThat(explanation(shares, agent, wanting("gpus", 1)))
                .contains("no-device-fits", "has 0 gpus that no task shares");
        launch(shares, "gpus", "whole", 1, "half", 0.5);

        assertThat(shares.statesOf("whole")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(shares.statesOf("half")).isEmpty();
    }

    @Test
    void shouldOfferOtherFrameworksOnlyWholeGpusAndIgnoreTheirFilterWhenOneBecomesFree() {
        var agent = gpus(2);
        var shares = halfFilled(agent);
        shares.stop();
        var plain = framework("plain").subscribe();

        assertThat(plain.offerOf(agent).resources().units("gpus")).isZero();
        plain.decline(plain.offerOf(agent), HOUR);
        shares.subscribe();
        launch(shares, "gpus", "fills-first", 0.5);
        shares.stop();
        agent.says(shares.id(), new TaskId("c"), TaskState.TASK_FINISHED);

        assertThat(plain.offerOf(agent).resources().units("gpus")).isEqualTo(1);
    }

    @Test
    void shouldKeepAnOfferedWholeGpuFromOtherOffersOfTheSameCycle() {
        var agent = gpus(3);
        var shares = halfFilled(agent);
        shares.stop();
        var plain = framework("plain")
                .on(OfferTerms.NONE.with(OfferSlice.of(wanting("gpus", 1), 2)))
                .subscribe();

        assertThat(plain.offers())
                .extracting(offer -> offer.resources().units("gpus"))
                .containsExactly(1.0, 0.0);
        plain.decline(plain.offers().getLast(), HOUR);
        shares.subscribe();
        launch(shares, "gpus", "large", 0.8);
        launch(plain, "gpus", "whole", 1);

        assertThat(shares.statesOf("large")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(plain.statesOf("whole")).isEmpty();
    }

    @Test
    void shouldKeepAReservedGpuWhole() {
        var reserved = Resources.NONE.with("gpus", Scalar.of(1)).reserve(Reservation.fixed(new Role("vip")));
        agent(BASE.with("gpus", Scalar.of(2)).plus(reserved)).register();
        var shares = framework("shares").checkingDevices().subscribe();

        launch(shares, "gpus", "a", 0.6, "b", 0.6, "c", 0.6);

        assertThat(shares.statesOf("b")).isEmpty();
        assertThat(shares.statesOf("c")).containsExactly(TaskState.TASK_DROPPED);
    }

    @Test
    void shouldPlaceNoShareOnAnUnhealthyDevice() {
        var agent = gpus(1);
        var shares = framework("shares").checkingDevices().subscribe();
        launch(shares, "gpus", "a", 0.5);

        agent.divides("gpus", new UnitLayout(UnitPolicy.SHARED, new TreeMap<>(), new TreeSet<>(Set.of("shared-1"))))
                .register();

        assertThat(shares.offerOf(agent).devices().fits(wanting("gpus", 0.1))).isFalse();
    }

    @Test
    void shouldTakeUnitsFromOneDevice() {
        var layout = new UnitLayout(UnitPolicy.ONE_DEVICE, new TreeMap<>(Map.of("x", 4, "y", 4)), new TreeSet<>());
        var agent = agent(BASE.with("slices", Scalar.of(8)))
                .divides("slices", layout)
                .register();
        var plain = framework("plain").subscribe();

        launch(plain, "slices", "a", 3, "b", 3);

        assertThat(agent.held().values())
                .extracting(task -> task.task().devices().get("slices"))
                .containsExactly("x", "y");
        assertThat(plain.offerOf(agent).resources().units("slices")).isEqualTo(1);
        assertThat(explanation(plain, agent, wanting("slices", 2))).contains("has at most 1 slices free on one device");
        assertThat(explanation(plain, agent, wanting("slices", 5))).contains("device-too-small");
    }

    @Test
    void shouldRejectAFractionOfWholeUnits() {
        var name = "seats";
        var agent = new FakeAgent(scene, "host")
                .has(BASE.with(name, Scalar.of(2)))
                .divides("seats", UnitLayout.of(UnitPolicy.WHOLE))
                .register();
        var shares = framework("shares").checkingDevices().subscribe();

        assertThat(shares.offerOf(agent).devices().fits(wanting(name, 0.5))).isFalse();
        launch(shares, name, "half", 0.5);

        assertThat(shares.statesOf("half")).containsExactly(TaskState.TASK_ERROR);
        assertThat(shares.statuses("half").getFirst().message()).contains("only in whole units");
    }

    /** Leaves task 'a' with half of one GPU and 'c' with half of another. */
    private FakeFramework halfFilled(FakeAgent agent) {
        var shares = framework("shares").checkingDevices().subscribe();
        launch(shares, "gpus", "a", 0.5, "b", 0.5, "c", 0.5);
        agent.says(shares.id(), new TaskId("b"), TaskState.TASK_FINISHED);
        return shares;
    }

    private String explanation(FakeFramework framework, FakeAgent agent, Resources wanted) {
        framework.offers().forEach(offer -> framework.decline(offer, Duration.ofSeconds(1)));
        var subject = new Question.Subject.OfFramework(framework.id(), Optional.empty());
        var text = scene.explain(new Question(subject, Optional.of(agent.id()), wanted))
                .orElseThrow()
                .toString();
        scene.advance(Duration.ofSeconds(2));
        return text;
    }

    /** Launches tasks, given as pairs of ID and amount, on all offers. */
    private static void launch(FakeFramework framework, String resource, Object... tasks) {
        var offers = framework.offers();
        var infos = new TaskInfo[tasks.length / 2];
        for (int i = 0; i < infos.length; i++) {
            infos[i] = NewTask.named((String) tasks[2 * i])
                    .on(offers.getFirst())
                    .with(wanting(resource, ((Number) tasks[2 * i + 1]).doubleValue()))
                    .build();
        }
        framework.accept(offers.stream().map(Offer::id).toList(), Filters.NONE, infos);
    }

    private static Resources wanting(String name, double amount) {
        return TASK.with(name, Scalar.of(amount));
    }

    private FakeAgent gpus(int count) {
        return agent(BASE.with("gpus", Scalar.of(count))).register();
    }

    private FakeAgent agent(Resources resources) {
        return new FakeAgent(scene, "host").has(resources);
    }

    private FakeFramework framework(String name) {
        return new FakeFramework(scene, name)
                .capableOf(FrameworkCapability.PARTITION_AWARE, FrameworkCapability.GPU_RESOURCES);
    }
}
