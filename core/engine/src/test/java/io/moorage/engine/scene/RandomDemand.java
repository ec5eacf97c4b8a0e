package io.moorage.engine.scene;

import io.moorage.api.Filters;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.Value.Ranges;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Frameworks of a {@link RandomPlay} report random demand and elastic tasks, including extreme values and unknown tasks. */
public final class RandomDemand {
    private final Scene scene;
    private final List<FakeFramework> frameworks;
    private final Random random;

    public RandomDemand(Scene scene, List<FakeFramework> frameworks, long seed) {
        this.scene = scene;
        this.frameworks = frameworks;
        random = new Random(seed);
        for (var framework : frameworks) {
            framework
                    .labelled(SharingLabels.FINITE, Boolean.toString(random.nextBoolean()))
                    .labelled(SharingLabels.HOLD_SECONDS, oneOf("0", "30"))
                    .subscribe();
        }
    }

    public void step() {
        var framework = frameworks.get(random.nextInt(frameworks.size()));
        if (!framework.connected()) {
            return;
        }
        switch (random.nextInt(8)) {
            case 0, 1, 2 ->
                framework.call(
                        new SchedulerCall.ReportDemand(List.of(demand()), List.of(id()), random.nextInt(5) == 0));
            case 3 ->
                framework.call(new SchedulerCall.ReportElastic(
                        new ElasticTasks("w", tasks(40), oneOf(0, 2, Integer.MAX_VALUE))));
            case 4 -> answer(framework);
            default -> scene.advance(Duration.ofMillis(random.nextInt(3_000)));
        }
    }

    private void answer(FakeFramework framework) {
        var ids = framework.heard(SchedulerEvent.ReleaseRequested.class).stream()
                .flatMap(event -> event.requests().stream())
                .map(ReleaseRequest::id)
                .toList();
        framework.call(
                random.nextBoolean()
                        ? new SchedulerCall.AcceptInverseOffers(ids, Filters.DEFAULT)
                        : new SchedulerCall.DeclineInverseOffers(ids, Filters.DEFAULT));
    }

    private Demand demand() {
        boolean together = random.nextInt(3) == 0;
        var now = scene.now();
        return new Demand(
                id(),
                new Role(oneOf("*", "eng", "eng", "ops", "eng/ops1", "eng/ops2")),
                together && random.nextBoolean() ? List.of(shape(), shape()) : List.of(shape()),
                together,
                oneOf(0, 1, Integer.MIN_VALUE),
                oneOf(now, now, now.minusSeconds(60), now.plusSeconds(5), Instant.MIN, Instant.MAX),
                Optional.of(Duration.ofSeconds(oneOf(0L, 10L, Long.MAX_VALUE))),
                tasks(random.nextInt(2) * 20));
    }

    private Shape shape() {
        var size = Resources.of(oneOf(0.0, 0.5, 1.0, 2.0, 4.0, 1e6), oneOf(0, 64, 600), 0);
        return Shape.of(
                oneOf(size, size, size, size.asRevocable(), size.with(Resources.PORTS, Ranges.of(31000, 31000))),
                oneOf(1, 1, 2, 5, Integer.MAX_VALUE));
    }

    private String id() {
        return "d" + random.nextInt(4);
    }

    private List<TaskId> tasks(int count) {
        return IntStream.range(0, count).mapToObj(i -> new TaskId("t" + i)).toList();
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
