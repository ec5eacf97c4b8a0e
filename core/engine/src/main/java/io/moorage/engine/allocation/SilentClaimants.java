package io.moorage.engine.allocation;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Claimants that left offers unanswered until they timed out. They would be the first to be asked again, for their share is the smallest,
 * and nobody else ever would: so they want nothing until nobody else takes what is free, the longest silent first, or until they speak.
 */
final class SilentClaimants {
    private final Set<Integer> inOrder = new LinkedHashSet<>();
    private boolean askedAgain;

    void add(int claimant) {
        inOrder.add(claimant);
    }

    void remove(int claimant) {
        inOrder.remove(claimant);
    }

    void askedAgain() {
        askedAgain = true;
    }

    /** Whether one wants offers again since this was asked last. */
    boolean takeAskedAgain() {
        boolean taken = askedAgain;
        askedAgain = false;
        return taken;
    }

    boolean contains(int claimant) {
        return inOrder.contains(claimant);
    }

    Set<Role> roles(AllocationIndex index, FrameworkId frameworkId) {
        return inOrder.isEmpty()
                ? Set.of()
                : index.claimants().of(frameworkId).stream()
                        .filter(inOrder::contains)
                        .map(claimant -> index.claimants().claimant(claimant).role())
                        .collect(Collectors.toSet());
    }

    /** Who is to be asked again, as the plan leaves something that it may have; of a settled index. */
    Optional<Claimant> askAgain(AllocationIndex index, Plan plan) {
        // Wait for their remaining offers to time out. Otherwise the parts of an agent would time out and be offered
        // again one by one, and no other framework would ever see them together.
        if (inOrder.isEmpty()
                || inOrder.stream().anyMatch(claimant -> index.held().of(claimant) > 0)) {
            return Optional.empty();
        }
        var left = new HashMap<Integer, Resources>();
        var agents = index.agents();
        for (int row = 0; row < plan.size(); row++) {
            var granted = plan.granted(row, agents);
            left.merge(
                    plan.slot(row),
                    agents.free(plan.slot(row)).offerableBeside(granted),
                    (some, other) -> some.offerableBeside(granted));
        }
        return inOrder.stream()
                .filter(claimant -> {
                    var any = new boolean[1];
                    agents.forEachFree(slot -> any[0] |=
                            !any[0] && index.mayHave(claimant, slot, left.getOrDefault(slot, agents.free(slot))));
                    return any[0];
                })
                .findFirst()
                .map(index.claimants()::claimant);
    }
}
