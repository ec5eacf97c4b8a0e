package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Who is to be offered what is free of which agent: columns, in the order in which it was decided. */
public final class Plan {
    private int[] slots = new int[64];
    private int[] claimants = new int[64];
    private @Nullable Resources @Nullable [] parts;
    private int size;

    /** Only a part of what is free there. */
    void grant(int slot, int claimant, Resources part) {
        grant(slot, claimant);
        if (parts == null || parts.length < slots.length) {
            parts = parts == null ? new Resources[slots.length] : Arrays.copyOf(parts, slots.length);
        }
        parts[size - 1] = part;
    }

    /** All that is free there. */
    void grant(int slot, int claimant) {
        if (size == slots.length) {
            slots = Arrays.copyOf(slots, size * 2);
            claimants = Arrays.copyOf(claimants, size * 2);
        }
        slots[size] = slot;
        claimants[size++] = claimant;
    }

    /** More of the same agent for the same claimant; of a row that is a part. */
    void more(int row, Resources part) {
        var parts = Objects.requireNonNull(this.parts);
        parts[row] = parts[row].plus(part);
    }

    /** Replaces what a row grants. */
    void replace(int row, Resources resources) {
        var all = parts == null ? new Resources[slots.length] : parts;
        parts = all.length < slots.length ? Arrays.copyOf(all, slots.length) : all;
        parts[row] = resources;
    }

    public int size() {
        return size;
    }

    int slot(int row) {
        return slots[row];
    }

    int claimant(int row) {
        return claimants[row];
    }

    /** What is granted in that row. */
    Resources granted(int row, AgentTable agents) {
        var part = parts == null || row >= parts.length ? null : parts[row];
        return part == null ? agents.free(slots[row]) : part;
    }

    /** Returns the claimant if all rows have the same. */
    public Optional<Claimant> onlyClaimant(AllocationIndex index) {
        return size > 0 && Arrays.stream(claimants, 0, size).allMatch(claimant -> claimant == claimants[0])
                ? Optional.of(index.claimants().claimant(claimants[0]))
                : Optional.empty();
    }

    /** Returns the rows whose agent and resources pass the test, which sees them in order. */
    public Plan filter(AllocationIndex index, BiPredicate<AgentId, Resources> test) {
        var kept = new Plan();
        for (int row = 0; row < size; row++) {
            var granted = granted(row, index.agents());
            if (test.test(index.agents().agentAt(slots[row]), granted)) {
                kept.grant(slots[row], claimants[row], granted);
            }
        }
        return kept;
    }

    /** Counts the rows that a filtered plan lacks as offers to the only claimant, because their number decides between equal shares. */
    public void countSkipped(AllocationIndex index, Plan filtered) {
        index.claimants().charge(claimants[0], new long[index.dimensions().count()], size - filtered.size);
    }

    /** The same with names, a column for each claimant. */
    public List<ClaimantOffers> columns(AllocationIndex index) {
        var starts = new int[index.claimants().numbers() + 1];
        for (int row = 0; row < size; row++) {
            starts[claimants[row] + 1]++;
        }
        for (int claimant = 1; claimant < starts.length; claimant++) {
            starts[claimant] += starts[claimant - 1];
        }
        var sorted = new int[size];
        var known = parts;
        var sortedParts = known == null ? null : new Resources[size];
        var next = starts.clone();
        for (int row = 0; row < size; row++) {
            int place = next[claimants[row]]++;
            sorted[place] = slots[row];
            if (known != null && sortedParts != null && row < known.length) {
                sortedParts[place] = known[row];
            }
        }
        index.agents().expect(sorted);
        var columns = new ArrayList<ClaimantOffers>();
        var numbers = new int[starts.length - 1];
        for (int claimant = 0; claimant < starts.length - 1; claimant++) {
            if (starts[claimant] < starts[claimant + 1]) {
                numbers[columns.size()] = claimant;
                columns.add(column(index, claimant, sorted, sortedParts, starts[claimant], starts[claimant + 1]));
            }
        }
        index.claimants().expect(numbers);
        return columns;
    }

    private static ClaimantOffers column(
            AllocationIndex index,
            int claimant,
            int[] slots,
            @Nullable Resources @Nullable [] parts,
            int from,
            int to) {
        var agents = new AgentId[to - from];
        var resources = new Resources[to - from];
        for (int row = from; row < to; row++) {
            var part = parts == null ? null : parts[row];
            agents[row - from] = index.agents().agentAt(slots[row]);
            resources[row - from] = part == null ? index.agents().free(slots[row]) : part;
        }
        return new ClaimantOffers(index.claimants().claimant(claimant), List.of(agents), List.of(resources));
    }
}
