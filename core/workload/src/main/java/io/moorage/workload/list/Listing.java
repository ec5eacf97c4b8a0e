package io.moorage.workload.list;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.http.Answer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that a list supports: {@code q}, {@code status}, {@code sort}, {@code offset}, {@code limit} and its
 * own filters. Configure it once; after that, threads may share it.
 */
@Internal
public final class Listing<T> {
    public static final int LIMIT_DEFAULT = 50;
    public static final int LIMIT_MAX = 500;
    static final int SEARCH_LENGTH_MAX = 500;

    private static final String STATUS = "status";
    private static final List<String> PAGING = List.of("sort", "offset", "limit");
    private static final List<String> STANDARD = List.of("q", STATUS, "sort", "offset", "limit");

    private final String defaultSort;
    private final Comparator<T> ties;
    private final Map<String, Comparator<T>> sorts = new TreeMap<>();
    private final Map<String, Function<String, Predicate<T>>> filters = new TreeMap<>();
    private Function<T, List<String>> texts = row -> List.of();
    private Function<T, String> status = row -> "";
    private List<String> statuses = List.of();

    /** Starts a definition. The order of {@code ties} must be total, so that pages do not overlap. */
    public Listing(String defaultSort, Comparator<T> ties) {
        this.defaultSort = defaultSort;
        this.ties = ties;
    }

    /** Sets the texts of a row that {@code q} searches. */
    public Listing<T> search(Function<T, List<String>> searched) {
        texts = searched;
        return this;
    }

    /** Sets the status of a row, and all possible values in their sort order. */
    public Listing<T> status(Function<T, String> value, List<String> values) {
        status = value;
        statuses = List.copyOf(values);
        return sort(STATUS, row -> statuses.indexOf(value.apply(row)));
    }

    /** Adds a sort key. Rows without a value come last in both directions. */
    public <V extends Comparable<? super V>> Listing<T> sort(String key, Function<T, @Nullable V> value) {
        Comparator<@Nullable V> ascending = Comparator.nullsLast(Comparator.<V>naturalOrder());
        Comparator<@Nullable V> descending = Comparator.nullsLast(Comparator.<V>reverseOrder());
        sorts.put(key, (a, b) -> ascending.compare(value.apply(a), value.apply(b)));
        sorts.put("-" + key, (a, b) -> descending.compare(value.apply(a), value.apply(b)));
        return this;
    }

    /** Adds a parameter. The function may reject its value with an {@link IllegalArgumentException}. */
    public Listing<T> filter(String name, Function<String, Predicate<T>> filter) {
        filters.put(name, filter);
        return this;
    }

    /** Adds a parameter that must equal a row's value. */
    public Listing<T> equal(String name, Function<T, String> value) {
        return filter(name, wanted -> row -> wanted.equals(value.apply(row)));
    }

    /** Adds a parameter that names some of the allowed values, separated by commas. */
    public Listing<T> choice(String name, Function<T, String> value, List<String> allowed) {
        return filter(name, text -> {
            var wanted = choices(name, text, allowed);
            return row -> wanted.contains(value.apply(row));
        });
    }

    /**
     * Reads the parameters of a request. Empty values are ignored, and repeated ones are joined by commas.
     *
     * @throws IllegalArgumentException with a message for the client, if a parameter is unknown or invalid
     */
    public ListQuery<T> parse(Map<String, List<String>> parameters) {
        var names = Stream.concat(STANDARD.stream(), filters.keySet().stream()).toList();
        var given = new HashMap<String, String>();
        parameters.forEach((name, values) -> {
            require("parameter", name, names);
            values.stream()
                    .filter(value -> !value.isEmpty())
                    .forEach(value -> given.merge(name, value, (a, b) -> a + "," + b));
        });
        var matches = matcher(given.getOrDefault("q", ""));
        for (var filter : filters.entrySet()) {
            var value = given.get(filter.getKey());
            matches = value == null ? matches : filter.getValue().apply(value).and(matches);
        }
        var sort = given.getOrDefault("sort", defaultSort);
        return new ListQuery<>(
                matches,
                status,
                given.containsKey(STATUS) ? choices(STATUS, given.get(STATUS), statuses) : Set.of(),
                order(sort),
                Optional.of(sort).filter(any -> PAGING.containsAll(given.keySet())),
                number(given, "offset", 0, Integer.MAX_VALUE),
                number(given, "limit", LIMIT_DEFAULT, LIMIT_MAX));
    }

    /** Responds with the requested page, or with status 400 if a parameter is invalid. */
    public Response respond(Request request, Iterable<T> rows, Function<T, ? extends JsonNode> render) {
        ListQuery<T> query;
        try {
            query = parse(request.query());
        } catch (IllegalArgumentException invalid) {
            return Answer.message(400, String.valueOf(invalid.getMessage()));
        }
        return Answer.json(200, query.page(rows, render));
    }

    private Comparator<T> order(String key) {
        var order = sorts.get(key);
        if (order == null) {
            throw unknown(
                    "sort key",
                    key,
                    sorts.keySet().stream()
                            .filter(name -> !name.startsWith("-"))
                            .toList());
        }
        return order.thenComparing(ties);
    }

    private Predicate<T> matcher(String search) {
        if (search.length() > SEARCH_LENGTH_MAX) {
            throw new IllegalArgumentException("'q' must have at most %d characters.".formatted(SEARCH_LENGTH_MAX));
        }
        if (search.isBlank()) {
            return row -> true;
        }
        var words = Stream.of(search.toLowerCase(Locale.ROOT).split("\\s+", -1))
                .distinct()
                .toList();
        return row -> {
            var searched = texts.apply(row);
            for (var word : words) {
                if (!occurs(word, searched)) {
                    return false;
                }
            }
            return true;
        };
    }

    private static boolean occurs(String word, List<String> texts) {
        for (var text : texts) {
            if (text.toLowerCase(Locale.ROOT).contains(word)) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> choices(String name, String text, List<String> allowed) {
        var values = List.of(text.split(",", -1));
        values.forEach(value -> require(name, value, allowed));
        return Set.copyOf(values);
    }

    private static void require(String what, String value, List<String> allowed) {
        if (!allowed.contains(value)) {
            throw unknown(what, value, allowed);
        }
    }

    private static IllegalArgumentException unknown(String what, String value, List<String> allowed) {
        return new IllegalArgumentException(
                "Unknown %s '%.100s'. Use one of: %s.".formatted(what, value, String.join(", ", allowed)));
    }

    private static int number(Map<String, String> given, String name, int absent, int max) {
        var text = given.get(name);
        if (text != null && !(text.matches("[0-9]{1,10}") && Long.parseLong(text) <= max)) {
            throw new IllegalArgumentException(
                    "'%s' must be an integer from 0 to %d; got '%.100s'.".formatted(name, max, text));
        }
        return text == null ? absent : Integer.parseInt(text);
    }
}
