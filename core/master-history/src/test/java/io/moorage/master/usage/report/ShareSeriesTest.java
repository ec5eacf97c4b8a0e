package io.moorage.master.usage.report;

import static io.moorage.master.usage.UsageFixture.MIDNIGHT;
import static io.moorage.master.usage.UsageFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.moorage.api.Role;
import io.moorage.engine.state.Sight;
import io.moorage.master.TenantSight;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.protocol.api.SharingApi.ShareHistory;
import io.moorage.protocol.api.SharingApi.ShareLine;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hours of a cluster with 10 CPUs and 1,000 MiB of memory. */
class ShareSeriesTest {
    private static final long HOUR = 3_600_000;
    private static final Instant NOW = Instant.ofEpochMilli(MIDNIGHT + 48 * HOUR);

    private UsageStore store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = new UsageStore(directory);
    }

    @Test
    void shouldPlotTheLargestFractionOfAnyResourceThatCounts() throws IOException {
        record(0, Map.of("web", anHourOf(1, 400), "ray", anHourOf(9, 100)));
        record(2, Map.of("ray", anHourOf(5, 100)));

        var history = read("", Sight.ALL, Set.of());

        assertThat(history.times()).containsExactly(MIDNIGHT / 1000, (MIDNIGHT + 2 * HOUR) / 1000);
        assertThat(history.roles())
                .containsExactly(new ShareLine("ray", List.of(0.9, 0.5)), new ShareLine("web", List.of(0.4, 0.0)));
        assertThat(read("role=web", Sight.ALL, Set.of("mem")).roles())
                .containsExactly(new ShareLine("web", List.of(0.1, 0.0)));
        assertThatIllegalArgumentException().isThrownBy(() -> read("agent=a", Sight.ALL, Set.of()));
    }

    @Test
    void shouldKeepTheLargestRolesThatTheViewerMaySee() throws IOException {
        record(
                0,
                IntStream.rangeClosed(0, ShareSeries.ROLES_MAX)
                        .boxed()
                        .collect(Collectors.toMap(i -> "r" + i, i -> anHourOf(0.1 * (i + 1), 1))));

        var all = read("", Sight.ALL, Set.of());
        var own = read("", new TenantSight(new Role("r0")), Set.of());

        assertThat(all.roles())
                .extracting(ShareLine::role)
                .hasSize(ShareSeries.ROLES_MAX)
                .doesNotContain("r0");
        assertThat(all.rolesInAll()).isEqualTo(ShareSeries.ROLES_MAX + 1);
        assertThat(own.roles()).extracting(ShareLine::role).containsExactly("r0");
        assertThat(own.rolesInAll()).isOne();
    }

    private void record(int hour, Map<String, Quantities> roles) throws IOException {
        var none = Quantities.NONE;
        var sums = new UsageSums();
        roles.forEach(
                (role, size) -> sums.add(key(role, "app"), new Usage(size, none, none, 3600, 0, none, none, none)));
        sums.add("a", new AgentUsage(anHourOf(10, 1000), Usage.NONE, none, none));
        store.write(new Block(Resolution.HOUR, MIDNIGHT + hour * HOUR, MIDNIGHT + (hour + 1) * HOUR, HOUR), sums);
    }

    private static Quantities anHourOf(double cpus, double mem) {
        return new Quantities(cpus, mem, 0, 0).times(3600);
    }

    private ShareHistory read(String query, Sight sight, Set<String> excluded) {
        var parameters = new UsageParameters(new QueryStringDecoder("?from=3d&" + query).parameters(), Set.of());
        return new ShareSeries(parameters, sight, excluded, NOW).read(store);
    }
}
