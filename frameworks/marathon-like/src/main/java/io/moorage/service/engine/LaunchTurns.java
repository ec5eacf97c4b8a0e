package io.moorage.service.engine;

import io.moorage.service.model.AppId;
import io.moorage.workload.offer.Launchable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order of apps when more instances wait than one round can launch. A few apps then share each round, because every app in it has
 * a cost that grows with its size. They take turns, and a new small app goes first.
 */
final class LaunchTurns {
    /** The launches that an app gets in its turn, unless few apps wait. */
    private static final int TURN_LAUNCHES = 250;

    private final Map<AppId, Long> servedAt = new HashMap<>();
    private long turns;

    void served(AppId id) {
        servedAt.put(id, ++turns);
    }

    void remove(AppId id) {
        servedAt.remove(id);
    }

    /** Returns the order for these numbers of waiting instances. Without a backlog, all apps are equal. */
    Comparator<Launchable<AppId>> order(Collection<Integer> waiting) {
        return waiting.stream().mapToLong(Integer::longValue).sum() <= TURN_LAUNCHES
                ? Comparator.comparingInt(any -> 0)
                : Comparator.<Launchable<AppId>>comparingLong(ready -> servedAt.getOrDefault(ready.key(), 0L))
                        .thenComparingInt(Launchable::count);
    }

    /** Divides the apps into groups that can each fill a round. */
    static List<List<Launchable<AppId>>> groups(List<Launchable<AppId>> wanted, int roundSize) {
        var groups = new ArrayList<List<Launchable<AppId>>>();
        int from = 0;
        int launches = 0;
        for (int i = 0; i < wanted.size(); i++) {
            launches += Math.min(wanted.get(i).count(), TURN_LAUNCHES);
            if (launches >= Math.max(roundSize, 4 * TURN_LAUNCHES) || i == wanted.size() - 1) {
                groups.add(wanted.subList(from, i + 1));
                from = i + 1;
                launches = 0;
            }
        }
        return groups;
    }
}
