package io.moorage.workload.list;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A validated request for one page of a {@link Listing}. */
@Internal
public final class ListQuery<T> {
    private final Predicate<T> matches;
    private final Function<T, String> status;
    private final Set<String> statuses;
    private final Comparator<T> order;

    /** The sort key, if the request has no filter. */
    private final Optional<String> plainSort;

    private final int offset;
    private final int limit;

    ListQuery(
            Predicate<T> matches,
            Function<T, String> status,
            Set<String> statuses,
            Comparator<T> order,
            Optional<String> plainSort,
            int offset,
            int limit) {
        this.matches = matches;
        this.status = status;
        this.statuses = statuses;
        this.order = order;
        this.plainSort = plainSort;
        this.offset = offset;
        this.limit = limit;
    }

    /**
     * Returns the {@code items} of the page, the {@code total} of all pages, and the {@code counts} by status before
     * that filter. Only the rows up to the end of the page are sorted, and only those on it are rendered.
     */
    public ObjectNode page(Iterable<T> rows, Function<T, ? extends JsonNode> render) {
        var counts = new HashMap<String, int[]>();
        var first = new PriorityQueue<T>(order.reversed());
        int total = 0;
        for (var row : rows) {
            if (matches.test(row)) {
                var value = status.apply(row);
                counts.computeIfAbsent(value, absent -> new int[1])[0]++;
                if (selects(value)) {
                    total++;
                    keep(first, row);
                }
            }
        }
        counts.remove("");
        var json = JsonText.object().put("total", total).put("offset", offset).put("limit", limit);
        var byStatus = json.putObject("counts");
        counts.forEach((value, count) -> byStatus.put(value, count[0]));
        var items = json.putArray("items");
        while (first.size() > offset) {
            items.insert(0, render.apply(first.remove()));
        }
        return json;
    }

    /** Returns whether the request asks for all rows, sorted by this key. */
    public boolean selectsAllIn(String sort) {
        return plainSort.equals(Optional.of(sort));
    }

    /** Returns the number of rows up to the end of the page. */
    public long end() {
        return (long) offset + limit;
    }

    /** Returns the matching rows of all pages, in order. */
    public Stream<T> all(Collection<T> rows) {
        return rows.stream()
                .filter(matches)
                .filter(row -> selects(status.apply(row)))
                .sorted(order);
    }

    private boolean selects(String value) {
        return statuses.isEmpty() || statuses.contains(value);
    }

    private void keep(PriorityQueue<T> first, T row) {
        if (first.size() < end()) {
            first.add(row);
        } else if (!first.isEmpty() && order.compare(row, first.element()) < 0) {
            first.remove();
            first.add(row);
        }
    }
}
