package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shares of GPUs, with the production master, agents and schedulers. */
class DeviceWorldsTest {
    private static final int GPUS = 2;
    private static final Resources MACHINE = Resources.of(32, 65_536, 4096)
            .with(Resources.PORTS, Value.Ranges.of(31_000, 31_099))
            .with(Resources.GPUS, Scalar.of(GPUS));
    private static final List<Double> REQUESTS = List.of(0.25, 0.25, 0.4, 0.5, 0.7, 1.0, 2.0);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @Tag("full")
    @Tag("simulation")
    void shouldFinishEveryJobThroughFaultsWithoutOverfillingAGpu(long seed) {
        var random = new Random(seed);
        var cluster = cluster(new BatchSchedulerFactory(), seed, 2);
        cluster.tasksExitWith(0, Duration.ofSeconds(20));
        int jobs = 16;
        int mostOnOneGpu = 0;
        for (int job = 0; job < jobs; job++) {
            post(
                    cluster,
                    "/moorage/v1/batch",
                    "{'id':'j%d','command':'run','array':%d,'retry':{'attempts':20},'cpus':1,'mem':64,'gpus':%s,'revocable':%s}"
                            .formatted(
                                    job,
                                    1 + random.nextInt(3),
                                    REQUESTS.get(random.nextInt(REQUESTS.size())),
                                    job % 4 == 3));
            cluster.advance(Duration.ofSeconds(random.nextInt(8)));
            mostOnOneGpu = Math.max(mostOnOneGpu, checkDevices(cluster));
        }
        for (int step = 0; step < 200; step++) {
            if (step % 20 == 2 && step < 60) {
                cluster.changeLeader();
                cluster.weather(Duration.ofSeconds(10));
                cluster.settle();
            }
            cluster.advance(Duration.ofSeconds(4));
            mostOnOneGpu = Math.max(mostOnOneGpu, checkDevices(cluster));
        }

        assertThat(mostOnOneGpu).isGreaterThan(1);
        for (int job = 0; job < jobs; job++) {
            assertThat(cluster.get("/moorage/v1/batch/j" + job)
                            .json()
                            .path("state")
                            .asText())
                    .as("job %d", job)
                    .isEqualTo("succeeded");
        }
    }

    @Test
    void shouldPlacePodsAndInstancesWithVolumesOnShares() {
        var cluster = cluster(new ServiceSchedulerFactory(), 1, 1);
        var container = "{'name':'%s','exec':{'command':{'shell':'run'}},'resources':{'cpus':1,'mem':64,'gpus':0.25}}";

        post(
                cluster,
                "/v2/pods",
                "{'id':'/pod','containers':[%s,%s]}".formatted(container.formatted("a"), container.formatted("b")));
        post(
                cluster,
                "/v2/apps",
                "{'id':'db','cmd':'run','cpus':1,'mem':64,'gpus':0.5,'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}}");
        post(cluster, "/v2/apps", "{'id':'custom','cmd':'run','cpus':1,'mem':64,'gpus':1}");
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.tasks()).hasSize(4);
        assertThat(checkDevices(cluster)).isEqualTo(3);
    }

    /** Returns the most regular tasks that share one GPU. */
    private static int checkDevices(SimulatedCluster cluster) {
        int most = 0;
        var byAgent = cluster.tasks().stream().map(RunningTask::info).collect(Collectors.groupingBy(TaskInfo::agentId));
        for (var tasks : byAgent.values()) {
            most = Math.max(most, DeviceWatch.check(tasks, GPUS));
        }
        return most;
    }

    private static SimulatedCluster cluster(SchedulerFactory factory, long seed, int agents) {
        var cluster = SimulatedCluster.hosting(factory, seed);
        IntStream.range(0, agents).forEach(number -> cluster.addAgent("gpu" + number, MACHINE, Map.of()));
        cluster.settle();
        return cluster;
    }

    private static void post(SimulatedCluster cluster, String path, String body) {
        var answer = cluster.post(path, body.replace('\'', '"'));
        assertThat(answer.status()).as("%s", answer).isEqualTo(201);
    }
}
