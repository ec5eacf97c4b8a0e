package io.moorage.service.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.service.model.AppId;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficLimitsTest {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final AppId WEB = new AppId("/web");

    private final Traffic traffic = new Traffic();
    private Instant now = START;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldCountEachSecondOfTheLastFifteenMinutesLikeAList(long seed) {
        var random = new Random(seed);
        var model = new TreeMap<Instant, Long>();
        for (int i = 0; i < 3_000; i++) {
            now = now.plusSeconds(random.nextInt(100) == 0 ? random.nextInt(2_000) : random.nextInt(3));
            var at = now.minusSeconds(random.nextInt(10) == 0 ? random.nextInt(2_000) : 0);
            traffic.expire(now);
            traffic.add(sample("/web", START), name("/web", "shop"), at, now);
            model.merge(at, 1L, Long::sum);

            var from = now.minusSeconds(random.nextInt(901));
            var to = from.plusSeconds(random.nextInt(1_000));
            assertThat(traffic.counts(WEB, START, from, to).requests())
                    .as("step %d", i)
                    .isEqualTo(model.subMap(from, to).values().stream().reduce(0L, Long::sum));
        }
    }

    @Test
    void shouldContinueAfterTheClockWasSetBack() {
        add("/web", "shop", START);
        now = now.minusSeconds(RecentTraffic.SECONDS);

        add("/web", "shop", START);

        assertThat(traffic.counts(WEB, START, now, START.plusSeconds(1))).isEqualTo(new Counts(1, 0));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldMakeValidMetricsOfAnyNumbers(long seed) {
        var random = new Random(seed);
        var numbers = List.of(Long.MIN_VALUE, -1L, 0L, 1L, 7L, 2_000L, (long) Integer.MAX_VALUE, Long.MAX_VALUE);
        for (int i = 0; i < 500; i++) {
            var json = JsonText.object().put("id", "/web").put("release", random.nextBoolean() ? "x" : "");
            for (var field : List.of("requests", "errors", "rejected", "latencySumMicros")) {
                json.put(field, numbers.get(random.nextInt(numbers.size())));
            }
            var buckets = json.putArray("latencyMicros").add("text");
            for (int j = 0; j < 3; j++) {
                buckets.addArray()
                        .add(numbers.get(random.nextInt(numbers.size())))
                        .add(numbers.get(random.nextInt(numbers.size())));
            }
            var sample = Sample.read(json);

            traffic.add(sample, name("/web", "shop"), now, now);

            assertThat(List.of(sample.counts().errors(), sample.latency().count()))
                    .allMatch(count -> count >= 0 && count <= sample.counts().requests());
            assertThat(new TrafficMetrics(traffic).collect()).allMatch(metric -> metric.value() >= 0);
        }
    }

    @Test
    void shouldKeepTheReleasesThatWereUsedLast() {
        for (int i = 1; i <= 2 * Traffic.RELEASES_PER_WORKLOAD_MAX; i++) {
            now = now.plusSeconds(1);
            add("/web", "shop", START);
            add("/web", "shop", now);
        }
        assertThat(traffic.releases("/web")).hasSize(Traffic.RELEASES_PER_WORKLOAD_MAX);
        assertThat(traffic.counts(WEB, START, START, now.plusSeconds(1)).requests())
                .isEqualTo(2L * Traffic.RELEASES_PER_WORKLOAD_MAX);

        traffic.expire(now.plusSeconds(1_000));

        assertThat(traffic.releases("/web")).map(one -> one.release).containsExactly(Optional.of(now));
    }

    @Test
    void shouldLimitEachTeamAndTheClusterUntilReleasesAreIdle() {
        for (var team : List.of("a", "b")) {
            for (int i = 0; i <= Traffic.RELEASES_PER_TEAM_MAX; i++) {
                add("/" + team + i, team + "/" + i % 3, START);
            }
        }
        add("/web", "shop", START);

        assertThat(List.of("/a2499", "/a2500", "/b2499", "/web"))
                .map(traffic::lacksRoom)
                .containsExactly(false, true, false, true);
        var metrics = new TrafficMetrics(traffic).collect();
        assertThat(new IoCall.PublishMetrics(metrics).metrics()).hasSize(3 * Traffic.RELEASES_MAX);

        now = now.plusSeconds(1_000);
        traffic.expire(now);
        List.of("/web", "/other").forEach(id -> add(id, "shop", START));

        assertThat(List.of("/web", "/other")).noneMatch(traffic::lacksRoom);
    }

    @Test
    void shouldRememberTheReportsOfTheLatestProxies() {
        for (int i = 0; i <= Traffic.PROXIES_MAX; i++) {
            traffic.isNew("p" + i, 1);
        }

        assertThat(List.of(traffic.isNew("p1", 1), traffic.isNew("p0", 1))).containsExactly(false, true);
    }

    private void add(String id, String role, Instant release) {
        traffic.add(sample(id, release), name(id, role), now, now);
    }

    private static Traffic.Name name(String id, String role) {
        return new Traffic.Name("service", id, new Role(role));
    }

    private static Sample sample(String id, Instant release) {
        return new Sample(id, Optional.of(release), new Counts(1, 0), 0, "", new Latency());
    }
}
