package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.moorage.master.peers.MasterAddress;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The usage history of real masters. */
class UsageHistoryTest {
    private static final String USAGE = "/moorage/v1/usage/";
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void shouldSurviveARestartAndShowTenantsOnlyTheirOwn(@TempDir Path data) throws IOException {
        // given
        String agentId;
        try (var tenants = new TwoTenants(data)) {
            agentId = tenants.agentId();
            assertThat(tenants.red.ask("GET", USAGE + "top", "").body())
                    .contains("red-task")
                    .doesNotContain(TwoTenants.OF_BLUE);
        }
        var acls = Acls.parse("""
                {"view_tasks":[{"principals":{"values":["red"]},"users":{"values":["red"]}},
                               {"principals":{"values":["red"]},"users":{"type":"NONE"}}]}""");

        // when
        try (var master = Asker.start(data, acls, "ops", "red")) {
            var ops = Asker.basic(master, "ops");
            var issued = ops.ask(
                    "POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"roles\":[\"red\"],\"ttlSeconds\":600}");
            var confined = Asker.bearer(master, new JsonObject(issued.body()).getString("token"));

            // then
            assertThat(ops.json(USAGE + "report").encode()).contains("red-framework/red-task", TwoTenants.OF_BLUE);
            double own = cpuSeconds(ops.json(USAGE + "report?role=red"));
            for (var tenant : List.of(Asker.basic(master, "red"), confined)) {
                for (var path : List.of("report", "report?by=role", "report?format=csv", "savings")) {
                    assertThat(tenant.ask("GET", USAGE + path, "").body())
                            .contains("\"red\"")
                            .doesNotContain(TwoTenants.OF_BLUE);
                }
                assertThat(cpuSeconds(tenant.json(USAGE + "report")))
                        .isPositive()
                        .isEqualTo(own);
                assertThat(tenant.json(USAGE + "series?role=" + TwoTenants.OF_BLUE)
                                .getJsonObject("cpus")
                                .encode())
                        .doesNotContainPattern("[1-9]");
                assertThat(tenant.ask("GET", USAGE + "series?agent=" + agentId, "")
                                .statusCode())
                        .isEqualTo(403);
            }
            assertThat(master.get("/moorage/v1/peer/usage").body()).isEmpty();
            assertThat(ops.ask("GET", USAGE + "report?from=soon", "").statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldSurviveAFailoverWithoutCountingTwice(@TempDir Path data) throws IOException {
        var framework = new TaskLauncher("task");
        try (var masters = new SeveralMasters(data, address -> framework.plugins(), config -> config)) {
            // given a task with 0.1 CPUs whose usage the standbys have copied
            var first = masters.leader();
            var leader = masters.at(first);
            var beforeLaunch = Instant.now();
            var agent = framework.runOn(leader);
            var launched = Instant.now();
            var before = reportAfter(leader, launched);
            for (var standby : masters.standbys()) {
                awaitCopy(data, first, standby);
            }

            // when
            var stopping = Instant.now();
            masters.end(first);
            var second = masters.leader();
            var next = masters.at(second);

            // then the past is unchanged
            assertThat(next.json(USAGE + "report?to=" + before.getString("to"))).isEqualTo(before);

            // when the agent returns, and the old leader with its last seconds
            try (var back = agent.redial(next.port())) {
                var outage = Duration.between(stopping, Instant.now());
                assertThat(back.running).containsKey("task");
                masters.start(first);
                awaitCopy(data, first, second);
                var after = reportAfter(next, Instant.now());

                // then only the outage is missing
                var end = after.getInstant("to");
                assertThat(cpuSeconds(after) / 0.1)
                        .isBetween(
                                Duration.between(launched, end).minus(outage).toMillis() / 1000.0 - 0.5,
                                Duration.between(beforeLaunch, end).toMillis() / 1000.0);
            }
        }
    }

    private static JsonObject reportAfter(RunningMaster master, Instant time) {
        Await.eventually("usage is recorded", DEADLINE, () -> {
            var report = master.json(USAGE + "report");
            return cpuSeconds(report) > 0 && report.getInstant("to").isAfter(time);
        });
        return master.json(USAGE + "report");
    }

    private static void awaitCopy(Path data, MasterAddress from, MasterAddress to) {
        var names = List.of(
                data.resolve("m" + from.port() + "/usage").toFile().list((directory, name) -> name.startsWith("10s-")));
        Await.eventually(
                "the history is copied",
                DEADLINE,
                () -> names.stream().allMatch(name -> Files.exists(data.resolve("m" + to.port() + "/usage/" + name))));
    }

    private static double cpuSeconds(JsonObject report) {
        return 3600 * report.getJsonObject("totals").getJsonObject("allocated").getDouble("cpus");
    }
}
