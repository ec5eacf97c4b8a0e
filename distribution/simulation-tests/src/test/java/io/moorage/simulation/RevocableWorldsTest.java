package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.reclaim.Eviction;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Revocable batch and cron jobs beside a service, on the production engines, with random estimates and evictions. */
@Tag("simulation")
class RevocableWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final String JOBS = "/moorage/v1/batch";
    private static final int TASKS = 24;

    @Test
    void shouldFinishEveryTaskWithoutARetryThroughEvictionsAndFailovers() {
        for (long seed = 1; seed <= Seeds.count(1, 20); seed++) {
            // given
            var cluster = withEvictions(seed);
            var batch = new BatchWatch(cluster, true);
            assertThat(batch.create("exit 0 100", TASKS)).isEqualTo(201);
            post(
                    cluster,
                    BatchWatch.BATCH,
                    JOBS,
                    "'id':'gang','command':'exit 0 200','array':2,'gang':true,'cpus':0.5,'mem':32,'revocable':true");
            post(
                    cluster,
                    CronWatch.CRON,
                    "/v1/scheduler/iso8601",
                    "'name':'once','schedule':'R1//PT1H','command':'exit 0 200','retries':0,'mem':32,'disk':1,'revocable':true");

            // when
            for (int failover = 0; failover < 6; failover++) {
                batch.run(cluster.world().between(Duration.ofSeconds(20), Duration.ofSeconds(80)));
                cluster.master().losePower();
                batch.run(Duration.ofSeconds(1));
                cluster.heal();
            }
            batch.awaitEnd(Duration.ofMinutes(40));
            batch.run(Duration.ofMinutes(10));

            // then
            assertThat(batch.ends()).as("seed %d", seed).hasSize(TASKS).containsOnly("exitCode 0");
            assertThat(batch.results())
                    .allMatch(result -> result.path("tries").asInt() == 1)
                    .anyMatch(result -> result.path("evictions").asInt() > 0);
            assertThat(get(cluster, BatchWatch.BATCH, JOBS + "/gang")
                            .path("state")
                            .asText())
                    .as("seed %d", seed)
                    .isEqualTo("succeeded");
            var cron = get(cluster, CronWatch.CRON, "/v1/scheduler/job/once");
            assertThat(cron.path("successCount").asInt()).as("seed %d", seed).isEqualTo(1);
            assertThat(cron.path("errorCount").asInt()).isZero();
        }
    }

    @Test
    void shouldRunNoIndexTwiceThroughEvictionsAndAllFaults() {
        for (long seed = 1; seed <= Seeds.count(1, 20); seed++) {
            var cluster = withEvictions(seed);
            var batch = new BatchWatch(cluster, true);
            var faults = new Weather(cluster);
            assertThat(batch.createMixed(TASKS)).isEqualTo(201);

            faults.blow(Duration.ofMillis(100), Duration.ofSeconds(40));
            batch.run(Duration.ofMinutes(6));
            faults.calm();
            batch.awaitEnd(Duration.ofMinutes(60));

            assertThat(batch.checkMixed(TASKS)).as("seed %d", seed).isPositive();
        }
    }

    @Test
    void shouldStartARegularJobAtOnceInARoleThatRevocableTasksHaveFilled() {
        // given
        var cluster = boot(1);
        cluster.master()
                .setQuotas(Map.of(
                        new Role("eng"), new Quota(new TreeMap<>(), new TreeMap<>(Map.of("cpus", Scalar.of(3))))));
        post(
                cluster,
                BatchWatch.BATCH,
                JOBS,
                "'id':'spare','role':'eng','command':'run','array':9,'priority':9,'revocable':true");
        cluster.run(Duration.ofSeconds(10));
        assertThat(get(cluster, BatchWatch.BATCH, JOBS + "/spare").path("live").asInt())
                .isEqualTo(3);

        // when
        post(cluster, BatchWatch.BATCH, JOBS, "'id':'plain','role':'eng','command':'run','array':2");
        cluster.run(Duration.ofSeconds(2));

        // then
        assertThat(get(cluster, BatchWatch.BATCH, JOBS + "/plain").path("live").asInt())
                .isEqualTo(2);
        cluster.run(Duration.ofSeconds(20));
        var spare = get(cluster, BatchWatch.BATCH, JOBS + "/spare");
        assertThat(spare.path("live").asInt()).isEqualTo(1);
        assertThat(spare.path("evictions").asInt()).isEqualTo(2);
        assertThat(spare.path("lastFailures")).isEmpty();
    }

    @Test
    void shouldRestartEveryKindOnReclaimedResourcesIfNoRegularOnesEverComeFree() {
        // given
        var cluster = boot(1);
        cluster.agents()
                .forEach(agent -> new SimReclaim(cluster.world(), agent).start().steady());
        double cpus = cluster.master().released().orElseThrow().agents().stream()
                .findFirst()
                .orElseThrow()
                .info()
                .resources()
                .units(Resources.CPUS);
        post(cluster, SERVICE, "/v2/apps", "'id':'/web','cmd':'run','cpus':%s,'instances':2".formatted(cpus));
        cluster.run(Duration.ofSeconds(10));
        var task = "'command':'run','cpus':0.5,'mem':32,'revocable':true";
        post(cluster, BatchWatch.BATCH, JOBS, "'id':'array','array':1," + task);
        post(cluster, BatchWatch.BATCH, JOBS, "'id':'gang','array':2,'gang':true," + task);
        post(cluster, CronWatch.CRON, "/v1/scheduler/iso8601", "'name':'once','schedule':'R1//PT1H'," + task);

        for (int waitSeconds : new int[] {0, 0, 0, 10, 20}) {
            // when
            cluster.run(Duration.ofSeconds(waitSeconds + 20));

            // then
            assertThat(evictAll(cluster))
                    .as("after a wait of %d s", waitSeconds)
                    .isEqualTo(4);
        }
        cluster.run(Duration.ofSeconds(5));
        assertThat(get(cluster, BatchWatch.BATCH, JOBS + "/gang")
                        .path("evictions")
                        .asInt())
                .isEqualTo(5);
    }

    private static int evictAll(SimCluster cluster) {
        int evicted = 0;
        for (var agent : cluster.agents()) {
            for (var config : agent.runningTasks()) {
                if (config.task().resources().anyRevocable()) {
                    agent.handle(new AgentInput.Evict(new Eviction(config.containerId(), "A test.", true)));
                    evicted++;
                }
            }
        }
        return evicted;
    }

    /** The service leaves few free CPUs, so most revocable tasks need reclaimed ones. */
    private static SimCluster withEvictions(long seed) {
        var cluster = boot(seed);
        cluster.agents().forEach(agent -> new SimReclaim(cluster.world(), agent).start());
        post(cluster, SERVICE, "/v2/apps", "'id':'/web','cmd':'run','cpus':1.5,'instances':4");
        return cluster;
    }

    private static SimCluster boot(long seed) {
        var cluster = new SimCluster(seed, 2)
                .host(SERVICE, new ServiceSchedulerFactory())
                .host(CronWatch.CRON, new CronSchedulerFactory())
                .host(BatchWatch.BATCH, new BatchSchedulerFactory())
                .boot();
        cluster.run(Duration.ofSeconds(3));
        return cluster;
    }

    private static void post(SimCluster cluster, PluginId plugin, String path, String fields) {
        var response = Http.send(
                cluster, plugin, "POST", path, "{%s}".formatted(fields).replace('\'', '"'));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 204);
    }

    private static JsonNode get(SimCluster cluster, PluginId plugin, String path) {
        return SchedulerHost.json(Http.send(cluster, plugin, "GET", path, ""));
    }
}
