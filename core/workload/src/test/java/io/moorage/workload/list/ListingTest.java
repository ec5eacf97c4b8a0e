package io.moorage.workload.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListingTest {
    private record Row(
            int id, String name, String status, @Nullable Integer size) {}

    private static final Listing<Row> LIST = new Listing<>("size", Comparator.comparingInt(Row::id))
            .search(row -> List.of(row.name))
            .status(Row::status, List.of("failed", "ready"))
            .equal("name", Row::name)
            .sort("size", Row::size);
    private static final List<Row> ROWS = List.of(
            new Row(1, "Shop Web", "ready", 5),
            new Row(2, "shop db", "failed", null),
            new Row(3, "blog.*", "ready", 2));

    private static JsonNode page(List<Row> rows, String query) {
        var parameters = new HashMap<String, List<String>>();
        for (var pair : query.split("&", -1)) {
            var parts = pair.split("=", 2);
            parameters.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(parts[1]);
        }
        return LIST.parse(parameters).page(rows, row -> new IntNode(row.id));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        q=&sort=&limit= | [3,1,2]
        sort=-size | [1,3,2]
        sort=status | [2,1,3]
        q=WEB shop | [1]
        q=.* | [3]
        name=shop db | [2]
        status=ready&status=failed | [3,1,2]
        limit=0 | []
        offset=2147483647&limit=500 | []
        """)
    void shouldSelectAndOrderRows(String query, String ids) {
        assertThat(page(ROWS, query).path("items").toString()).isEqualTo(ids);
    }

    @Test
    void shouldCountStatusesAfterTheSearchAndBeforeTheStatusFilter() {
        var page = page(ROWS, "q=shop&status=failed");
        assertThat(page.path("total").asInt()).isOne();
        assertThat(page.path("counts"))
                .isEqualTo(JsonText.object().put("ready", 1).put("failed", 1));
    }

    @Test
    void shouldRejectInvalidParameters() {
        Map.of(
                        "page=2",
                        "Unknown parameter 'page'. Use one of: q,",
                        "sort=-age",
                        "Unknown sort key '-age'. Use one of: size, status.",
                        "status=ready,up",
                        "Unknown status 'up'",
                        "limit=501",
                        "'limit' must be an integer from 0 to 500",
                        "offset=-1",
                        "'offset' must be",
                        "offset=9999999999",
                        "'offset' must be",
                        "q=" + "x".repeat(Listing.SEARCH_LENGTH_MAX + 1),
                        "'q' must have at most")
                .forEach((query, message) -> assertThatThrownBy(() -> page(ROWS, query))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith(message));
    }

    @Test
    void shouldJoinPagesToTheSortedListWhateverTheOrderOfTheInput() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            var rows = new ArrayList<>(IntStream.range(0, random.nextInt(60))
                    .mapToObj(id -> new Row(id, "", "ready", id / 7))
                    .toList());
            int limit = 1 + random.nextInt(12);
            var ids = new ArrayList<Integer>();
            for (int offset = 0; offset <= rows.size(); offset += limit) {
                Collections.shuffle(rows, random);
                page(rows, "offset=%d&limit=%d".formatted(offset, limit))
                        .path("items")
                        .forEach(id -> ids.add(id.asInt()));
            }
            assertThat(ids)
                    .as("seed %d", seed)
                    .isEqualTo(IntStream.range(0, rows.size()).boxed().toList());
        }
    }
}
