package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A table that the plugin searches, sorts and pages. Its rows are read only while it is on screen.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class PageTable<T> {
    private static final String GIVEN_ORDER = "order";

    private final String title;
    private final Supplier<? extends List<T>> rows;
    private final Function<T, String> key;
    private final List<Function<T, Content>> cells = new ArrayList<>();
    private final Listing<Row<T>> listing = new Listing<Row<T>>(GIVEN_ORDER, Comparator.comparingInt(Row::position))
            .sort(GIVEN_ORDER, Row::position)
            .search(row -> render(row.value()).findValuesAsText("text"));
    private final ObjectNode json = JsonText.object();

    private record Row<T>(int position, T value) {}

    /**
     * Starts a table.
     *
     * @param title unique in its page
     * @param rows in the order in which they are shown by default
     * @param key unique for each row
     */
    public PageTable(String title, Supplier<? extends List<T>> rows, Function<T, String> key) {
        this.title = title;
        this.rows = rows;
        this.key = key;
        json.put("title", title).put("empty", "None.").putArray("columns");
    }

    public PageTable<T> column(String heading, Function<T, Content> cell) {
        add(heading, cell);
        return this;
    }

    /** Adds a column by which users can sort. */
    public <V extends Comparable<? super V>> PageTable<T> column(
            String heading, Function<T, Content> cell, Function<T, V> order) {
        add(heading, cell).put("sort", heading);
        listing.sort(heading, row -> order.apply(row.value()));
        return this;
    }

    /** Adds the column Status, by which users can sort and filter, with all of its values in their sort order. */
    public PageTable<T> status(Function<T, String> status, List<String> values) {
        add("Status", row -> new Content().status(status.apply(row))).put("sort", "status");
        listing.status(row -> status.apply(row.value()), values);
        return this;
    }

    /** Starts with the rows sorted by their status. */
    public PageTable<T> sortedByStatus() {
        json.put("sort", "status");
        return this;
    }

    /** Sets the text that a search reads. The default, all text of a row, is too slow for many thousands of rows. */
    public PageTable<T> search(Function<T, String> text) {
        listing.search(row -> List.of(text.apply(row.value())));
        return this;
    }

    /** Sets the sentence that replaces an empty table. */
    public PageTable<T> whenEmpty(String sentence) {
        json.put("empty", sentence);
        return this;
    }

    ObjectNode toJson() {
        return json;
    }

    /** Responds with rows of the table that the query names. */
    static Response respond(Collection<PageTable<?>> tables, Request request) {
        var query = new HashMap<>(request.query());
        var wanted = query.getOrDefault("table", List.of());
        query.keySet().removeAll(List.of("view", "table"));
        var listed = new Request(request.method(), request.path(), query, request.headers(), request.body());
        return tables.stream()
                .filter(table -> wanted.contains(table.title))
                .findFirst()
                .map(table -> table.respond(listed))
                .orElseGet(() -> Answer.message(404, "The page has no such table. Use a title from 'view=page'."));
    }

    private Response respond(Request request) {
        var all = List.copyOf(rows.get());
        var numbered = IntStream.range(0, all.size()).mapToObj(i -> new Row<>(i, all.get(i)));
        return listing.respond(
                request,
                numbered.toList(),
                row -> JsonText.object().put("key", key.apply(row.value())).set("cells", render(row.value())));
    }

    private ArrayNode render(T row) {
        var rendered = JsonText.array();
        cells.forEach(cell -> rendered.add(cell.apply(row).json));
        return rendered;
    }

    private ObjectNode add(String heading, Function<T, Content> cell) {
        cells.add(cell);
        return json.withArrayProperty("columns").addObject().put("title", heading);
    }
}
