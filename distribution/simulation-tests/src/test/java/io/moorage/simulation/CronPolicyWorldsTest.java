package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.cron.CronSchedulerFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Cron's policies, joins, backfills and webhooks on three masters, while jobs are edited and faults are injected. */
@Tag("simulation")
class CronPolicyWorldsTest {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:30Z");
    private static final Duration PERIOD = Duration.ofSeconds(20);
    private static final int SLOTS = 12;
    private static final String SCHEDULE = "'schedule':'R%d/%s/%s',".formatted(SLOTS, FIRST, PERIOD);
    private static final String SHORT = "'command':'exit 0 3',";
    private static final String LONG = "'command':'exit 0 25',";
    private static final String RETRYING = "'retries':20,'retryUnreachable':true,'unreachableTimeoutSeconds':5";
    private static final List<Map.Entry<String, String>> JOBS = List.of(
            Map.entry("all", SCHEDULE + LONG + "'overlap':'queue','missedRuns':'all','epsilon':'PT1S','retries':0"),
            Map.entry("latest", SCHEDULE + LONG + "'overlap':'replace','missedRuns':'latest','retries':0"),
            Map.entry("past", "'schedule':'R%d/2025-06-01T00:00:00Z/P1D',".formatted(SLOTS) + LONG + "'retries':0"),
            Map.entry(
                    "failing", SCHEDULE + "'command':'exit 3 2','retries':0,'webhook':{'url':'http://hooks.example'}"),
            Map.entry("top", SCHEDULE + SHORT + RETRYING),
            Map.entry("slow", "'parents':['top'],'overlap':'allow'," + LONG + RETRYING),
            Map.entry("fast", "'parents':['top'],'overlap':'allow'," + SHORT + RETRYING),
            Map.entry("end", "'parents':['slow','fast'],'overlap':'queue'," + SHORT + RETRYING));

    /** The due time of the root run, by task ID. */
    private final Map<String, String> rounds = new HashMap<>();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(1, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepEveryPolicyThroughEditsAndFailovers(long seed) {
        // given
        var cron = new CronWithReceiver(new HashSet<>(), new Random(seed));
        var cluster = new SimCluster(seed, 3, 3).host(CronWatch.CRON, cron).boot();
        var watch = new CronWatch(cluster);
        watch.run(Duration.ofSeconds(10));
        JOBS.forEach(
                job -> assertThat(watch.create(job.getKey(), job.getValue())).isEqualTo(204));
        Http.send(
                cluster,
                CronWatch.CRON,
                "POST",
                "/v1/scheduler/backfill/past",
                "{\"from\":\"2025-06-01\",\"to\":\"2025-06-30\"}");
        observe(cluster, watch);

        // when
        var weather = new Weather(cluster);
        weather.blow(Duration.ofSeconds(1), Duration.ofSeconds(40));
        for (int edit = 0; cluster.world().now().isBefore(FIRST.plus(PERIOD.multipliedBy(SLOTS))); edit++) {
            var job = JOBS.get(edit % JOBS.size());
            watch.create(job.getKey(), job.getValue() + ",'description':'edit %d'".formatted(edit));
            cluster.run(Duration.ofSeconds(2));
        }
        weather.calm();
        cluster.run(Duration.ofMinutes(10));

        // then
        var slots =
                Stream.iterate(FIRST, slot -> slot.plus(PERIOD)).limit(SLOTS).toList();
        assertThat(dueTimes(cluster, "all")).isEqualTo(slots);
        assertThat(dueTimes(cluster, "past")).hasSize(SLOTS).isSorted().doesNotHaveDuplicates();
        assertThat(dueTimes(cluster, "latest"))
                .isSubsetOf(slots)
                .doesNotHaveDuplicates()
                .endsWith(slots.getLast());
        watch.ask("latest", PERIOD);
        watch.checkAll("latest", FIRST, PERIOD, slots.getLast());
        assertThat(cron.reportedTasks())
                .containsAll(tasks(cluster, "failing", "FAILED").toList());
        checkJoins(cluster);
    }

    private void checkJoins(SimCluster cluster) {
        var slow = tasks(cluster, "slow", "SUCCEEDED").map(rounds::get).toList();
        var both = tasks(cluster, "fast", "SUCCEEDED")
                .map(rounds::get)
                .filter(slow::contains)
                .toList();
        assertThat(tasks(cluster, "end", "SUCCEEDED|KILLED").map(rounds::get))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(both);
    }

    /** Samples the agents' processes from now on. */
    private void observe(SimCluster cluster, CronWatch watch) {
        watch.look();
        var running = cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream())
                .toList();
        running.stream()
                .map(ContainerConfig::task)
                .forEach(task -> rounds.put(
                        task.taskId().value(), task.command().environment().getOrDefault("MOORAGE_ROOT_RUN_TIME", "")));
        // After a teardown, cron subscribes as a new framework while the old one's tasks are still being killed.
        assertThat(running.stream()
                        .filter(config -> Set.of("all", "latest", "past")
                                .contains(config.task().name()))
                        .map(config ->
                                Map.entry(config.frameworkId(), config.task().name())))
                .as("runs that must not overlap, at %s", cluster.world().now())
                .doesNotHaveDuplicates();
        cluster.world().after(Duration.ofSeconds(1), () -> observe(cluster, watch));
    }

    private static List<Instant> dueTimes(SimCluster cluster, String job) {
        return history(cluster, job).findValuesAsText("due").reversed().stream()
                .map(Instant::parse)
                .toList();
    }

    private static Stream<String> tasks(SimCluster cluster, String job, String outcomes) {
        return history(cluster, job)
                .valueStream()
                .filter(entry -> entry.path("outcome").asText().matches(outcomes))
                .map(entry -> entry.path("taskId").asText());
    }

    private static JsonNode history(SimCluster cluster, String job) {
        var response =
                Http.send(cluster, CronWatch.CRON, "GET", "/v1/scheduler/job/" + job + "?embed=moorage.explain", "");
        return CronWatch.json(response.body().toUtf8()).requiredAt("/moorage.explain/history");
    }

    /** The cron framework with a webhook receiver that rejects some requests. */
    private record CronWithReceiver(Set<String> reportedTasks, Random random) implements SchedulerFactory, SimIo {
        @Override
        public SchedulerDescription describe() {
            return new CronSchedulerFactory().describe();
        }

        @Override
        public Scheduler create(Start start) {
            return new CronSchedulerFactory().create(start);
        }

        @Override
        public void perform(IoCall call, Instant now, Consumer<IoEvent> results) {
            var request = (IoCall.SendHttp) call;
            boolean accepted = random.nextInt(4) > 0;
            if (accepted) {
                reportedTasks.add(
                        CronWatch.json(request.body().toUtf8()).path("taskId").asText());
            }
            results.accept(
                    new IoEvent.HttpResponded(request.id(), new Response(accepted ? 200 : 503, Map.of(), Blob.EMPTY)));
        }

        @Override
        public void reset() {}

        @Override
        public void expire(Instant now) {}
    }
}
