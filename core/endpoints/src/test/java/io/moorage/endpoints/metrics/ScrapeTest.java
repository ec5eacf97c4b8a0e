package io.moorage.endpoints.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScrapeTest {
    private final Scrape scrape = new Scrape();

    @Test
    void shouldKeepUnconventionalNamesAndValuesOfPlugins() {
        scrape.counter("runs", "", 1);
        scrape.counter("runs_total", "", 2);
        scrape.counter("debt_total", "", -3);
        scrape.gauge("size_total", "", Double.POSITIVE_INFINITY);
        scrape.gauge("size_created", "", Double.NaN);

        assertThat(lines())
                .contains(
                        "runs 1.0",
                        "# TYPE runs untyped",
                        "runs_total 2.0",
                        "# TYPE runs_total counter",
                        "debt_total -3.0",
                        "size_total +Inf",
                        "size_created NaN");
    }

    @Test
    void shouldAddDuplicatesAndEscapeLabels() {
        scrape.gauge("depth", "", 1, "name", "a\"\\\nup 1");
        scrape.counter("depth", "", 2, "name", "a\"\\\nup 1");

        assertThat(lines()).containsExactly("# TYPE depth gauge", "depth{name=\"a\\\"\\\\\\nup 1\"} 3.0");
    }

    private List<String> lines() {
        return new String(scrape.encode(false), StandardCharsets.UTF_8).lines().toList();
    }
}
