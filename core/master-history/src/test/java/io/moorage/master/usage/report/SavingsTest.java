package io.moorage.master.usage.report;

import static io.moorage.master.usage.UsageFixture.MIDNIGHT;
import static io.moorage.master.usage.UsageFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.Sight;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageFixture;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hours in which the role "web" runs regular tasks and the role "batch" revocable ones. */
class SavingsTest {
    private static final long HOUR = 3_600_000;
    private static final Instant NOW = Instant.ofEpochMilli(MIDNIGHT + 48 * HOUR);

    private final EvictionLog evictions = new EvictionLog();
    private UsageStore store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = new UsageStore(directory);
    }

    @Test
    void shouldSeparateWhatPoolingAndReclaimSave() throws IOException {
        record(0, 10, 4, 3);
        record(2, 2, 8, 1);

        var report = savings("prices=cpus=0.5");

        assertThat(cpus(report, "separate", "pooled", "pool", "capacity")).containsExactly(18.0, 14.0, 11.0, 20.0);
        assertThat(cpus(report, "savedByPooling", "savedByReclaim", "saved")).containsExactly(4.0, 3.0, 7.0);
        assertThat(report.at("/saved/cost").asDouble()).as("two recorded hours").isEqualTo(7);
        assertThat(report.path("stepSeconds").asInt()).isEqualTo(3600);
        assertThat(report.path("items").findValuesAsText("cpusPeakAt"))
                .containsExactly("2026-03-01T00:00:00Z", "2026-03-01T02:00:00Z");
        assertThat(report.path("items").findValuesAsText("meanCpus")).containsExactly("6.0", "6.0");
    }

    @Test
    void shouldReportTheEvictionsAndLostWorkOfThePeriodAndRole() throws IOException {
        record(0, 10, 4, 3);
        evict(HOUR / 2, "batch", 30);
        evict(HOUR, "batch", 12.5);
        evict(HOUR, "web", 1);
        evict(-1000 * HOUR, "batch", 99);

        var report = savings("role=batch");

        assertThat(report.path("evictions").asInt()).isEqualTo(2);
        assertThat(report.path("lostCpuSeconds").asDouble()).isEqualTo(42.5);
    }

    private void evict(long millis, String role, double lost) {
        var at = Instant.ofEpochMilli(MIDNIGHT + millis);
        var account = UsageFixture.key(role, "job");
        var task = new TaskKey(new FrameworkId("f"), new TaskId("t"));
        evictions.add(new EvictionLog.Entry(at, task, account, new AgentId("a"), "a", "", lost), true);
    }

    @Test
    void shouldNotCreditRevocableWorkOnFreeResources() throws IOException {
        record(0, 10, 4, 0);

        assertThat(cpus(savings(""), "separate", "pool", "saved")).containsExactly(14.0, 14.0, 0.0);
    }

    @Test
    void shouldCompareOnlyTheSelectedRolesAndOmitTheCapacity() throws IOException {
        record(0, 10, 4, 3);

        var report = savings("role=batch");

        assertThat(cpus(report, "separate", "pool")).containsExactly(4.0, 1.0);
        assertThat(report.toString()).doesNotContain("web", "capacity");
    }

    @Test
    void shouldReportZeroWithoutHistoryAndRejectAWorkloadFilter() {
        assertThat(cpus(savings(""), "separate", "saved")).containsOnly(0.0);
        assertThat(savings("").path("recordedSeconds").asDouble()).isZero();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> savings("workload=job"))
                .withMessageContaining("'workload'");
    }

    @Test
    void shouldPlotRevocableWorkBesideTheAllocationAndStillChargeForIt() throws IOException {
        record(0, 10, 4, 3);

        var series = new UsageSeries(parameters(""), Sight.ALL, NOW).read(store);
        var hours = new UsageReports(store)
                .hours(parameters("prices=cpus=1"), Sight.ALL, NOW)
                .json()
                .get();

        assertThat(Stream.of("allocated", "revocable", "reclaimed")
                        .map(line -> series.at("/cpus/" + line + "/0").asDouble()))
                .containsExactly(10.0, 4.0, 3.0);
        assertThat(cpus(hours.path("totals"), "allocated", "revocable")).containsExactly(14.0, 4.0);
        assertThat(hours.at("/totals/cost").asDouble()).isEqualTo(14);
    }

    private void record(int hour, double regularCpus, double revocableCpus, double reclaimedCpus) throws IOException {
        var web = usage(regularCpus, 0);
        var batch = usage(revocableCpus, revocableCpus);
        var sums = new UsageSums();
        sums.add(key("web", "app"), web);
        sums.add(key("batch", "job"), batch);
        sums.add("a", new AgentUsage(anHourOf(20), web.plus(batch), anHourOf(reclaimedCpus), anHourOf(reclaimedCpus)));
        store.write(new Block(Resolution.HOUR, MIDNIGHT + hour * HOUR, MIDNIGHT + (hour + 1) * HOUR, HOUR), sums);
    }

    private static Usage usage(double cpus, double revocableCpus) {
        var none = Quantities.NONE;
        return new Usage(anHourOf(cpus), none, none, 3600, 0, none, none, anHourOf(revocableCpus));
    }

    private static Quantities anHourOf(double cpus) {
        return new Quantities(cpus * 3600, 0, 0, 0);
    }

    private JsonNode savings(String query) {
        return new UsageReports(store).savings(parameters(query), evictions, Sight.ALL, NOW);
    }

    private static UsageParameters parameters(String query) {
        return new UsageParameters(new QueryStringDecoder("?from=3d&" + query).parameters(), Set.of());
    }

    private static List<Double> cpus(JsonNode report, String... sizes) {
        return Stream.of(sizes)
                .map(size -> report.required(size).required("cpus").asDouble())
                .toList();
    }
}
