package io.moorage.simulation;

import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.allocation.Plan;
import io.moorage.engine.command.Command.PlanAnswer;
import io.moorage.engine.command.Command.PlanMade;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.PlanJudged;
import io.moorage.engine.explain.AllocatorReasons;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.offer.Allocators.Outside;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The bundled allocator, whose every plan is checked, and maybe one beside it, whose plans are late, lost or fail now and then. */
final class SimAllocators {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final SimWorld world;
    private Optional<SnapshotAllocator> beside = Optional.empty();

    SimAllocators(SimWorld world) {
        this.world = world;
    }

    void decidedBy(SnapshotAllocator other) {
        beside = Optional.of(other);
    }

    boolean bundledAlone() {
        return beside.isEmpty();
    }

    /** For one leadership; the consumer hears what the one beside it answers. */
    Allocators of(Consumer<PlanMade> answered) {
        return new Allocators(
                this::planFairly,
                beside.map(one -> new Outside("sim", snapshot -> plan(one, snapshot.values(), answered), TIMEOUT)));
    }

    private Plan planFairly(AllocationIndex index) {
        var plan = new DrfAllocator().plan(index);
        var unfair = world.checked() ? index.unfair(plan) : List.of();
        if (!unfair.isEmpty()) {
            throw world.broken("I7: fair shares are off by more than an offer: %s".formatted(unfair));
        }
        return plan;
    }

    private void plan(SnapshotAllocator one, AllocationSnapshot snapshot, Consumer<PlanMade> answered) {
        if (!world.checked()) {
            var planned = new PlanMade(snapshot.number(), new PlanAnswer.Planned(one.plan(snapshot)));
            world.after(Duration.ofMillis(1), () -> answered.accept(planned));
            return;
        }
        if (world.below(40) == 0) {
            world.reach("fault plan lost");
            return;
        }
        boolean fails = world.below(40) == 0;
        var answer = fails ? new PlanAnswer.Failed("it threw") : new PlanAnswer.Planned(planned(one, snapshot));
        world.after(
                world.skewed(Duration.ofMillis(1), TIMEOUT.multipliedBy(2)),
                () -> answered.accept(new PlanMade(snapshot.number(), answer)));
    }

    private List<Grant> planned(SnapshotAllocator one, AllocationSnapshot snapshot) {
        var plan = one.plan(snapshot);
        var mistakes = PlanDraft.mistakes(snapshot, plan);
        if (!mistakes.isEmpty()) {
            throw world.broken(
                    "I2: an allocation plan is invalid for the snapshot it was based on: %s".formatted(mistakes));
        }
        return plan;
    }

    /** With the reasons of the one beside the bundled one. */
    Explanation reasoned(Effect.Explain answer) {
        return beside.isPresent() && answer.left().isPresent()
                ? AllocatorReasons.add(answer.explanation(), answer.left().get(), beside.get())
                : answer.explanation();
    }

    void judged(PlanJudged judged) {
        judged.failed().ifPresent(reason -> world.reach("plan failed"));
        if (judged.offered() > 0) {
            world.reach("plan offered");
        }
        if (judged.cut() > 0) {
            world.reach("plan cut");
        }
        judged.dropped().keySet().forEach(fault -> world.reach("plan dropped " + fault));
    }
}
