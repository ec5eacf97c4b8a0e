package io.moorage.master.usage.report;

import static io.moorage.master.usage.UsageFixture.MIDNIGHT;
import static io.moorage.master.usage.UsageFixture.key;
import static io.moorage.master.usage.UsageFixture.usage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.engine.state.Sight;
import io.moorage.master.server.Csv;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.workload.json.JsonText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two recorded hours with an unrecorded one between them. */
class UsageReportsTest {
    private static final long HOUR = 3_600_000;
    private static final Instant NOW = Instant.ofEpochMilli(MIDNIGHT + 48 * HOUR);

    private static UsageStore store;

    @BeforeAll
    static void record(@TempDir Path directory) throws IOException {
        store = new UsageStore(directory);
        var size = new Quantities(1, 1024, 0, 0);
        var sums = new UsageSums();
        sums.add(
                key("eng/web", "big"),
                usage(new Quantities(4, 2048, 1024, 1), 3600, new Quantities(0.5, 100, 0, 0), 1800));
        sums.add(key("eng", "ci--fits"), usage(size, 3600, size.times(0.75), 3600));
        sums.add(key("english", "=short"), usage(size, 3600, Quantities.NONE, 0));
        sums.add("a", new AgentUsage(size.times(8 * 3600), usage(size, 3600, size, 3600)));
        for (long from : List.of(MIDNIGHT, MIDNIGHT + 2 * HOUR)) {
            store.write(new Block(Resolution.HOUR, from, from + HOUR, HOUR), sums);
        }
    }

    @Test
    void shouldPriceAllocationAndCountOnlyMeasuredTimeAsIdle() {
        var report = hours("prices=cpus=1,mem=0,disk=0.5,gpus=10,currency=€&limit=1")
                .json()
                .get();

        assertThat(report.at("/items/0/allocated")).hasToString("{\"cpus\":8.0,\"mem\":4.0,\"disk\":2.0,\"gpus\":2.0}");
        assertThat(report.at("/items/0/cost").asDouble()).isEqualTo(29);
        assertThat(report.at("/items/0/idleCost").asDouble()).isEqualTo(3.5);
        assertThat(report.at("/totals/cost").asDouble()).isEqualTo(33);
        assertThat(report.path("unrecordedSeconds").asInt()).isEqualTo(3600);
    }

    @Test
    void shouldSelectSubRolesStepsAndPeriods() {
        assertThat(hours("by=role&role=eng").json().get().path("items").findValuesAsText("role"))
                .containsExactly("eng/web", "eng");
        assertThat(hours("workload=ci&to=2026-03-01T03:00:00+02:00")
                        .json()
                        .get()
                        .at("/totals/allocated/cpus")
                        .asDouble())
                .isEqualTo(1);
    }

    @Test
    void shouldSuggestSizesOnlyForMeasuredOversizedWorkloads() {
        var report = new UsageReports(store)
                .oversized(parameters("q="), Sight.ALL, NOW)
                .json()
                .get();

        assertThat(report.findValuesAsText("workload")).containsExactly("big");
        assertThat(report.at("/items/0/suggested")).hasToString("{\"cpus\":0.65,\"mem\":128.0}");
        assertThat(report.at("/items/0/saved")).hasToString("{\"cpus\":6.7,\"mem\":3.75}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            role=        | {"allocated":[6.0,null,6.0],"used":[1.0,null,1.0],"capacity":[8.0,null,8.0]}
            agent=a      | {"allocated":[1.0,null,1.0],"used":[1.0,null,1.0],"capacity":[8.0,null,8.0]}
            role=english | {"allocated":[1.0,null,1.0],"used":[null,null,null]}
            workload=ci  | {"allocated":[1.0,null,1.0],"used":[0.75,null,0.75]}
            """)
    void shouldPlotUnknownValuesAsGaps(String scope, String cpus) {
        assertThat(new UsageSeries(parameters(scope), Sight.ALL, NOW)
                        .read(store)
                        .path("cpus"))
                .hasToString(cpus);
    }

    @Test
    void shouldExportAllRowsAndLeaveUnmeasuredUseEmpty() {
        assertThat(hours("limit=1").csv().get().lines())
                .hasSize(4)
                .contains(
                        "\"2026-03-01T00:00:00Z\",\"2026-03-01T03:00:00Z\",\"english\",\"batch\",\"'=short\",2,2,0,,2,0,,0,0,,,");
    }

    @Test
    void shouldStartNoCellWithAFormula() {
        var random = new Random(1);
        var csv = new Csv().column("name", "/name");
        for (int i = 0; i < 2_000; i++) {
            var text = randomText(random, "=", "+", "-", "@", "\t", "\r", "\n", " ", "\"", ";", ",", "a", "＝");

            var lines = csv.write(Stream.of(JsonText.object().put("name", text)))
                    .lines()
                    .toList();

            assertThat(lines).as(text).hasSize(2);
            assertThat(lines.getLast()).matches("\"([^\"]|\"\")*\"");
            assertThat(lines.getLast().replaceAll("[\" ]", "").split("[;\t]", -1))
                    .noneMatch(cell -> cell.matches("[-=+@＝].*"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from=soon",
                "from=2026-02-30",
                "from=+999999999-01-01",
                "to=9d",
                "by=host",
                "rol=a",
                "role=a b",
                "prices=cpu=1",
                "prices=cpus=-1",
                "prices=cpus=NaN",
                "prices=mem=1,mem=2"
            })
    void shouldRejectInvalidParameters(String query) {
        assertThatThrownBy(() -> hours(query)).isExactlyInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldAcceptOrExplainAnyTimeAndPrice() {
        var random = new Random(2);
        for (int i = 0; i < 1_000; i++) {
            var query = i % 2 == 0
                    ? "from=" + randomText(random, "999999", "0", "d", "s", "-", "2026-03-01", "T00:00", "Z")
                    : "prices=" + randomText(random, "cpus=", "currency=", "=", ",", ".", "1", "$", " ");
            try {
                assertThat(hours(query)
                                .json()
                                .get()
                                .at("/totals/allocated/cpus")
                                .asDouble())
                        .as(query)
                        .isBetween(0.0, 12.0);
            } catch (IllegalArgumentException e) {
                assertThat(e).as(query).hasMessageMatching("(Invalid time|Invalid price|The period) .*");
            }
        }
    }

    private static String randomText(Random random, String... pieces) {
        return random.ints(random.nextInt(1, 6), 0, pieces.length)
                .mapToObj(i -> pieces[i])
                .collect(Collectors.joining());
    }

    private static UsageReports.Report hours(String query) {
        return new UsageReports(store).hours(parameters(query), Sight.ALL, NOW);
    }

    private static UsageParameters parameters(String query) {
        var values = new HashMap<>(Map.of("from", List.of("7d")));
        Stream.of(query.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> values.put(pair[0], List.of(pair[1])));
        return new UsageParameters(values, Set.of("batch"));
    }
}
