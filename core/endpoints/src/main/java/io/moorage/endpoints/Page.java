package io.moorage.endpoints;

import io.vertx.core.MultiMap;
import java.util.List;

/** Which part of a long list is wanted: {@code ?offset=N&limit=N}. */
public record Page(int offset, int limit) {
    /**
     * @param otherwise the limit where none is said
     * @throws IllegalArgumentException with a sentence if a number is none
     */
    public static Page of(MultiMap parameters, int otherwise) {
        return new Page(number(parameters, "offset", 0), number(parameters, "limit", otherwise));
    }

    private static int number(MultiMap parameters, String name, int otherwise) {
        var given = parameters.get(name);
        if (given == null) {
            return otherwise;
        }
        if (given.matches("-[0-9]{1,9}")) {
            return Integer.MAX_VALUE; // tools say -1 for all, since Mesos takes it for a very large number
        }
        if (!given.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    "Failed to parse query parameter '%s': expected a number from 0 to 999999999".formatted(name));
        }
        return Integer.parseInt(given);
    }

    public <T> List<T> of(List<T> all) {
        int from = Math.min(offset, all.size());
        return all.subList(from, (int) Math.min(all.size(), (long) from + limit));
    }
}
