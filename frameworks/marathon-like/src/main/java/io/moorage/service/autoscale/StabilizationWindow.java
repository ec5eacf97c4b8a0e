package io.moorage.service.autoscale;

import io.moorage.service.model.Autoscale;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** An app's recent recommendations. The count changes only as far as all of them agree. */
final class StabilizationWindow {
    private final NavigableMap<Instant, Integer> recommended = new TreeMap<>();

    /** Records a recommendation, which holds until the next one, and returns the count to run. */
    int stabilize(Autoscale policy, int current, int wanted, Instant now) {
        // Nothing is known about the time before the first, such as before a failover.
        if (recommended.isEmpty()) {
            recommended.put(Instant.MIN, current);
        }
        if (recommended.lastEntry().getValue() != wanted) {
            recommended.put(now, wanted);
        }
        var up = since(now.minusSeconds(policy.scaleUpSeconds()));
        var down = since(now.minusSeconds(policy.stabilizationSeconds()));
        int count = Math.clamp(current, Collections.min(up.values()), Collections.max(down.values()));
        recommended
                .headMap(Collections.min(List.of(up.firstKey(), down.firstKey())))
                .clear();
        return count;
    }

    private SortedMap<Instant, Integer> since(Instant start) {
        return recommended.tailMap(Objects.requireNonNullElse(recommended.floorKey(start), start));
    }
}
