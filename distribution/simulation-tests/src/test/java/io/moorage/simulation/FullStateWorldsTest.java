package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the bundled frameworks delete and accept when the master's state is full. */
@Tag("simulation")
class FullStateWorldsTest {
    private static final PluginId PLUGIN = new PluginId("plugin");

    private final SimCluster cluster = new SimCluster(1, 1);
    private StateLimitListener scheduler;

    @Test
    void shouldFreeAllOfADeletedApp() {
        boot(new ServiceSchedulerFactory());
        for (int i = 0; i < 5; i++) {
            send("POST", "/v2/apps", "{'id':'web','cmd':'run','instances':0}");
            send("DELETE", "/v2/apps/web", "");
        }
        assertThat(stored("change:")).isEqualTo(10);

        trim(false);

        assertThat(stored("")).isZero();
    }

    @Test
    void shouldKeepWhatARollbackNeeds() {
        boot(new ServiceSchedulerFactory());
        for (int i = 1; i <= 5; i++) {
            send("PUT", "/v2/apps/web", "{'cmd':'run','env':{'V':'v%d'}}".formatted(i));
            cluster.run(Duration.ofSeconds(15));
        }
        trim(false);
        assertThat(stored("version:")).isEqualTo(5);

        trim(true);

        assertThat(stored("version:")).isEqualTo(2);
        send("POST", "/v2/rollback/web", "{}");
        assertThat(send("GET", "/v2/apps/web", "")).contains("\"v4\"");
    }

    @Test
    void shouldAcceptOnlyRequestsThatReduceOrUndo() {
        boot(new ServiceSchedulerFactory());
        send("POST", "/v2/apps", "{'id':'web','cmd':'run','instances':2}");

        assertThat(accepts("PUT", "/v2/apps/web", "{'instances':1}")).isTrue();
        assertThat(accepts("PUT", "/v2/apps", "[{'id':'web','cmd':'run','instances':0}]"))
                .isTrue();
        assertThat(accepts("PUT", "/v2/apps/web", "{'version':'2026-01-01T00:00:00Z'}"))
                .isTrue();
        assertThat(accepts("PUT", "/v2/groups", "{'scaleBy':0.5}")).isTrue();
        assertThat(accepts("POST", "/v2/rollback/web", "")).isTrue();
        assertThat(accepts("POST", "/moorage/v1/workloads/service/web", "{'count':1}"))
                .isTrue();
        assertThat(accepts("POST", "/moorage/v1/workloads/service/web", "{'count':3}"))
                .isFalse();
        assertThat(accepts("PUT", "/v2/apps/web", "{'instances':3}")).isFalse();
        assertThat(accepts("PUT", "/v2/apps/web", "{'instances':1,'cmd':'longer'}"))
                .isFalse();
        assertThat(accepts("PUT", "/v2/apps/other", "{'instances':0,'cmd':'run'}"))
                .isFalse();
        assertThat(accepts("PUT", "/v2/groups", "{'scaleBy':'half'}")).isFalse();
        assertThat(accepts("POST", "/v2/deployments", "{}")).isFalse();
        assertThat(accepts("PUT", "/v2/apps/web", "{")).isFalse();
    }

    @Test
    void shouldShortenCronHistoriesAndLetAJobBeDisabled() {
        boot(new CronSchedulerFactory());
        var job = "{'name':'tick','command':'exit 0 1','schedule':'R//PT3S','disabled':%b}";
        send("POST", "/v1/scheduler/iso8601", job.formatted(false));
        cluster.run(Duration.ofSeconds(61));
        assertThat(accepts("POST", "/v1/scheduler/iso8601", job.formatted(false)))
                .isFalse();
        assertThat(accepts("POST", "/v1/scheduler/iso8601", job.formatted(true)))
                .isTrue();
        send("POST", "/v1/scheduler/iso8601", job.formatted(true));
        trim(false);
        assertThat(stored("history:")).isGreaterThan(15);

        trim(true);

        assertThat(stored("history:")).isEqualTo(5);
    }

    @Test
    void shouldKeepFinishedBatchJobsUntilTheUserDeletesThem() {
        boot(new BatchSchedulerFactory());
        send("POST", "/moorage/v1/batch", "{'id':'done','array':1,'command':'exit 0 1'}");
        send("POST", "/moorage/v1/batch", "{'id':'failed','array':1,'command':'exit 1 1'}");
        cluster.run(Duration.ofSeconds(70));

        trim(true);

        assertThat(stored("job:")).isEqualTo(2);
        send("DELETE", "/moorage/v1/batch/done", "");
        assertThat(stored("job:done")).isZero();
    }

    private void boot(SchedulerFactory factory) {
        cluster.host(PLUGIN, new SchedulerFactory() {
                    @Override
                    public SchedulerDescription describe() {
                        return factory.describe();
                    }

                    @Override
                    public Scheduler create(Start start) {
                        scheduler = (StateLimitListener) factory.create(start);
                        return scheduler;
                    }
                })
                .boot()
                .run(Duration.ofSeconds(3));
    }

    private void trim(boolean urgent) {
        var master = cluster.master();
        for (int i = 0; i < 8; i++) {
            master.batch(
                    PLUGIN,
                    master.plugin(PLUGIN).orElseThrow().incarnation(),
                    scheduler.trimHistory(cluster.world().now(), i, urgent));
            cluster.run(Duration.ofSeconds(1));
        }
    }

    private long stored(String prefix) {
        return cluster.master().released().orElseThrow().decided().plugin(PLUGIN).entries().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .count();
    }

    private boolean accepts(String method, String path, String json) {
        return scheduler.acceptsWhenFull(
                new Request(method, path, Map.of(), Map.of(), Blob.utf8(json.replace('\'', '"'))),
                cluster.world().now());
    }

    private String send(String method, String path, String json) {
        var response = Http.send(cluster, PLUGIN, method, path, json.replace('\'', '"'));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 299);
        return response.body().toUtf8();
    }
}
