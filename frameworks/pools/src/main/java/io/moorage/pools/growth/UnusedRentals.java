package io.moorage.pools.growth;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Pauses renting for a demand whose machines are returned unused again and again, such as one whose framework declines them. */
public final class UnusedRentals {
    private static final BackoffPolicy PAUSE = BackoffPolicy.doubling(Duration.ofMinutes(5), Duration.ofMinutes(320));
    private static final Duration MEMORY = Duration.ofDays(1);

    private final Map<DemandKey, Rounds> rounds = new HashMap<>();

    private record Rounds(int count, Instant last) {
        /** One unused round is normal: other resources became free while the machine started. */
        boolean pauses(Instant now) {
            return count > 1 && now.isBefore(last.plus(PAUSE.delay(count - 1)));
        }
    }

    /** Notes an unused machine. All machines that were requested before the previous one was returned count as one round. */
    public void returnedUnused(Set<DemandKey> demands, Instant requestedAt, Instant now) {
        for (var demand : demands) {
            rounds.merge(
                    demand,
                    new Rounds(1, now),
                    (old, first) -> requestedAt.isBefore(old.last()) ? old : new Rounds(old.count() + 1, now));
        }
    }

    public void used(Set<DemandKey> demands) {
        demands.forEach(rounds::remove);
    }

    public Set<DemandKey> paused(Instant now) {
        rounds.values().removeIf(each -> each.last().plus(MEMORY).isBefore(now));
        return rounds.entrySet().stream()
                .filter(each -> each.getValue().pauses(now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
