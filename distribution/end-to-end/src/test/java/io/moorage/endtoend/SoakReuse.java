package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;

/** Runs arrays with {@code reuse}, with the promises of {@link SoakJobs}. The result of every index must be readable. */
final class SoakReuse implements SoakActivity {
    private static final int SIZE = 12;

    private final ClusterApi api;
    private final SoakJobs jobs;
    private final RunLog log;
    private int submitted;

    SoakReuse(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
        jobs = new SoakJobs(api, log);
    }

    @Override
    public void start() {
        step();
    }

    /** A job lasts until the next one starts, so that every fault meets busy slots. */
    @Override
    public void step() {
        var id = "reuse" + submitted++;
        var key = id + "/$MOORAGE_INDEX";
        jobs.submit(
                id,
                """
                "array": %d, "reuse": true, "concurrency": 2, "command": "%s; sleep 3; echo %s >$MOORAGE_RESULT"
                """.formatted(SIZE, log.command(key), key),
                IntStream.range(0, SIZE).mapToObj(index -> id + "/" + index).toList());
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(18);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        jobs.verify(damage, this::checkResults);
    }

    private void checkResults(String id) {
        var job = ClusterApi.BATCH + "/" + id;
        var framework = api.read(job + "/status").path("frameworkId").asText();
        var results = api.read(job + "/results").path("results");
        assertThat(results).hasSize(SIZE);
        for (var result : results) {
            var path = result.path("filePrefix").asText() + "result";
            assertThat(api.file(framework, result.path("taskId").asText(), path))
                    .as(result.toString())
                    .isEqualTo(id + "/" + result.path("index") + "\n");
        }
    }

    @Override
    public String summary() {
        return jobs.summary("reuse");
    }
}
