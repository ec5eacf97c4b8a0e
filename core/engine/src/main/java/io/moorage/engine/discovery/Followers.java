package io.moorage.engine.discovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sessions that follow each service. */
final class Followers {
    private final Map<String, Set<Long>> byService = new HashMap<>();
    private final Map<Long, Set<String>> bySession = new HashMap<>();

    /** Returns whether the session is a new follower. */
    boolean add(long session, String name) {
        bySession.computeIfAbsent(session, first -> new HashSet<>()).add(name);
        return byService.computeIfAbsent(name, first -> new LinkedHashSet<>()).add(session);
    }

    void remove(long session, String name) {
        remove(bySession, session, name);
        remove(byService, name, session);
    }

    void removeSession(long session) {
        List.copyOf(bySession.getOrDefault(session, Set.of())).forEach(name -> remove(session, name));
    }

    void removeService(String name) {
        List.copyOf(of(name)).forEach(session -> remove(session, name));
    }

    Set<Long> of(String name) {
        return byService.getOrDefault(name, Set.of());
    }

    private static <K, V> void remove(Map<K, Set<V>> map, K key, V value) {
        map.computeIfPresent(key, (same, values) -> {
            values.remove(value);
            return values.isEmpty() ? null : values;
        });
    }
}
