package io.moorage.discovery.traefik;

import io.moorage.discovery.catalog.Service.Backend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instances that have left the routes, but that Traefik may still use. Times are those of {@link System#nanoTime}. */
final class Withdrawals {
    /** A request may have chosen the instance and not connected yet. */
    static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(Withdrawals.class);

    private final Duration timeout;
    private final Map<String, Withdrawn> withdrawn = new HashMap<>();
    private Map<String, List<Backend>> routed = Map.of();

    /** @param version the first configuration without the instance */
    private record Withdrawn(List<Backend> watched, long version, long atNanos, long mayRouteAtNanos) {}

    Withdrawals(Duration timeout) {
        this.timeout = timeout;
    }

    /** Traefik never closes an idle HTTP/2 connection to an instance, so those say nothing about its use. */
    void update(RouteTable routes, long version, long now) {
        var next = new HashMap<String, List<Backend>>();
        for (var target : routes.targets()) {
            for (var backend : target.port().backends()) {
                var watched = next.computeIfAbsent(backend.key(), key -> new ArrayList<>());
                if (!DynamicConfig.usesHttp2(target.port(), backend)) {
                    watched.add(backend);
                }
            }
        }
        routed.forEach((key, watched) -> {
            if (!next.containsKey(key)) {
                withdrawn.put(key, new Withdrawn(watched, version, now, now));
            }
        });
        withdrawn.keySet().removeIf(next::containsKey);
        routed = next;
    }

    /**
     * Returns the keys of the instances that must not be stopped yet.
     *
     * @param applied the configuration that Traefik runs
     */
    Set<String> busy(long applied, Predicate<Backend> connected, long now) {
        withdrawn.replaceAll((key, one) ->
                applied < one.version() ? new Withdrawn(one.watched(), one.version(), one.atNanos(), now) : one);
        withdrawn.values().removeIf(one -> {
            boolean late = now - one.atNanos() >= timeout.toNanos();
            if (late && applied < one.version()) {
                LOG.warn("Traefik has not withdrawn an instance within {} s; it stops anyway.", timeout.toSeconds());
            }
            return late
                    || (now - one.mayRouteAtNanos() >= GRACE.toNanos()
                            && one.watched().stream().noneMatch(connected));
        });
        return Set.copyOf(withdrawn.keySet());
    }
}
