package io.moorage.testkit.allocation;

import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.LeftReason;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.allocation.SnapshotAllocator;
import java.util.Set;
import java.util.function.Supplier;

/** The checks of {@link AllocatorContract}, one by one; each throws an {@link AssertionError} that names the seed. */
final class AllocatorChecks {
    private static final int SEEDS = 300;
    private static final int PLAYS = 40;

    private final Supplier<SnapshotAllocator> allocators;

    AllocatorChecks(Supplier<SnapshotAllocator> allocators) {
        this.allocators = allocators;
    }

    /** From a new allocator and from one that has planned before, of snapshots that are equal and not the same. */
    void samePlan() {
        var used = allocators.get();
        for (long seed = 0; seed < SEEDS; seed++) {
            var plan = used.plan(RandomSnapshots.snapshot(seed));
            var again = used.plan(RandomSnapshots.snapshot(seed));
            var fresh = allocators.get().plan(RandomSnapshots.snapshot(seed));
            if (!plan.equals(again) || !plan.equals(fresh)) {
                throw new AssertionError(
                        "Equal snapshots produced different plans (seed %d): first %s, then %s, and from a new allocator %s."
                                .formatted(seed, plan, again, fresh));
            }
        }
    }

    void neverFaulty(PlanFault... faults) {
        var looked = Set.of(faults);
        var allocator = allocators.get();
        long rows = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var snapshot = RandomSnapshots.snapshot(seed);
            var plan = allocator.plan(snapshot);
            rows += plan.size();
            for (var mistake : PlanDraft.mistakes(snapshot, plan)) {
                if (looked.contains(mistake.fault())) {
                    throw new AssertionError("Invalid plan (seed %d): %s.".formatted(seed, mistake));
                }
            }
        }
        if (rows == 0) {
            throw new AssertionError("The allocator granted nothing in any of %d snapshots.".formatted(SEEDS));
        }
    }

    /** Who has answered its offers because it was told that it gets more then does so, if nobody else wants anything. */
    void reasonsHold() {
        var allocator = allocators.get();
        for (long seed = 0; seed < SEEDS; seed++) {
            var snapshot = RandomSnapshots.snapshot(seed);
            for (var agent : snapshot.agents()) {
                for (var claimant : snapshot.claimants()) {
                    if (new PlanDraft(snapshot).most(agent, claimant).isEmpty()) {
                        continue; // a rule says no, and an allocator is not asked
                    }
                    var reason = allocator.whyLeft(snapshot, agent, claimant);
                    if (reason.filter(LeftReason::untilAnswered).isPresent()
                            && allocator.plan(answered(snapshot, claimant)).isEmpty()) {
                        throw new AssertionError(
                                "Framework '%s' received nothing after responding to its offers, although whyLeft set untilAnswered (seed %d): %s."
                                        .formatted(
                                                claimant.frameworkId().value(),
                                                seed,
                                                reason.get().sentence()));
                    }
                }
            }
        }
    }

    private static AllocationSnapshot answered(AllocationSnapshot snapshot, Claimant one) {
        var claimants = snapshot.claimants().stream()
                .map(claimant -> new Claimant(
                        claimant.number(),
                        claimant.frameworkId(),
                        claimant.role(),
                        claimant.equals(one),
                        claimant.held(),
                        claimant.offersMade(),
                        claimant.equals(one) ? 0 : claimant.offersHeld(),
                        claimant.slice(),
                        claimant.minimum(),
                        claimant.capabilities()))
                .toList();
        return new AllocationSnapshot(
                snapshot.number(),
                snapshot.agents(),
                claimants,
                snapshot.roles(),
                snapshot.total(),
                snapshot.excluded(),
                snapshot.frameworkOffersMax());
    }

    void nobodyStarves() {
        for (long seed = 0; seed < PLAYS; seed++) {
            new PlayedCycles(seed, allocators.get()).play();
        }
    }
}
