package io.moorage.replay.rehearsal;

import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The agents of a history over time. An agent that replaces another of its size takes that one's slot. Only the slots that last to the end count, and can be removed. */
final class Fleet {
    /** A replacement may join this long before the other agent leaves. */
    private static final double OVERLAP_SECONDS = 900;

    private final List<Stay> departed = new ArrayList<>();
    private final List<Stay> rented = new ArrayList<>();
    private final List<List<Stay>> slots = new ArrayList<>();
    private final Set<String> pinnedHosts = new HashSet<>();

    /** The time of one agent in the cluster, which is infinite if it has not left. */
    record Stay(double from, double to, Map<String, Double> resources, Map<String, String> attributes) {}

    Fleet(History history) {
        var stays = new ArrayList<Stay>();
        var present = new LinkedHashMap<String, History.Change>();
        for (var change : history.changes()) {
            var last = present.get(change.subject());
            if (change.type().equals("agent")
                    && (last == null || !last.amounts().equals(change.amounts()))) {
                if (last != null) {
                    stays.add(new Stay(last.at(), change.at(), last.amounts(), last.attributes()));
                }
                present.compute(change.subject(), (id, old) -> change.amounts().isEmpty() ? null : change);
            }
        }
        present.values()
                .forEach(last ->
                        stays.add(new Stay(last.at(), Double.POSITIVE_INFINITY, last.amounts(), last.attributes())));
        stays.sort(Comparator.comparingDouble(Stay::from));
        for (var stay : stays) {
            if (History.Pool.price(history.header().pools(), stay.attributes()).isPresent()) {
                rented.add(stay);
            } else {
                slotFor(stay).add(stay);
            }
        }
        double end =
                slots.stream().mapToDouble(slot -> slot.getLast().to()).max().orElse(0);
        // When a cluster is shut down, its agents leave one after another.
        Predicate<List<Stay>> leavesEarly = slot -> slot.getLast().to() < end - OVERLAP_SECONDS;
        slots.stream().filter(leavesEarly).forEach(departed::addAll);
        slots.removeIf(leavesEarly);
        history.tasks().stream()
                .flatMap(task -> task.constraints().stream())
                .filter(constraint -> constraint.matches("@?hostname:(IS|EQUALS|CLUSTER|LIKE):.*"))
                .forEach(constraint -> pinnedHosts.add(constraint.split(":", 3)[2]));
    }

    private List<Stay> slotFor(Stay stay) {
        for (var slot : slots) {
            var last = slot.getLast();
            boolean replaces = last.to() <= stay.from()
                    || (stay.from() > last.from()
                            && last.to() <= stay.from() + OVERLAP_SECONDS
                            && stay.to() > last.to() + OVERLAP_SECONDS);
            if (replaces && last.resources().equals(stay.resources())) {
                return slot;
            }
        }
        slots.add(new ArrayList<>());
        return slots.getLast();
    }

    int departed() {
        return departed.size();
    }

    int size() {
        return slots.size();
    }

    /** Returns every agent, also those that a pool rented. */
    Stream<Stay> recorded() {
        return Stream.concat(slots.stream(), Stream.of(departed, rented)).flatMap(List::stream);
    }

    /**
     * Returns the agents that no pool rents. It adds or removes agents of the most common size, and removes the latest to
     * join first, but those that a constraint names last.
     */
    List<Stay> resized(int count) {
        var bySize = new LinkedHashMap<Map<String, Double>, ArrayDeque<List<Stay>>>();
        slots.stream()
                .sorted(Comparator.comparing(slot -> !isNamed(slot)))
                .forEach(slot -> bySize.computeIfAbsent(slot.getLast().resources(), size -> new ArrayDeque<>())
                        .add(slot));
        for (int present = slots.size(); present != count; present += Integer.signum(count - present)) {
            boolean removing = present > count;
            var common = bySize.values().stream()
                    .filter(same -> !same.isEmpty())
                    .max(Comparator.<ArrayDeque<List<Stay>>, Boolean>comparing(
                                    same -> removing && !isNamed(same.getLast()))
                            .thenComparingInt(ArrayDeque::size))
                    .orElseThrow(() -> new ReplayException("The history has no agent that could be copied."));
            if (removing) {
                common.removeLast();
            } else {
                var model = common.getLast().getLast();
                var attributes = new HashMap<>(model.attributes());
                attributes.put("hostname", "added" + present);
                common.add(List.of(new Stay(0, Double.POSITIVE_INFINITY, model.resources(), attributes)));
            }
        }
        return Stream.concat(bySize.values().stream().flatMap(ArrayDeque::stream), Stream.of(departed))
                .flatMap(List::stream)
                .toList();
    }

    private boolean isNamed(List<Stay> slot) {
        return pinnedHosts.contains(slot.getLast().attributes().get("hostname"));
    }
}
