package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cron.CronSchedulerFactory;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.testkit.kind.SimulatedKindContract;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SchedulerTest(CronSchedulerFactory.class)
@WithKinds("batch")
class CronContractTest extends SimulatedKindContract {
    private static final String JOB = "/moorage/v1/workloads/cron/nightly";

    @Override
    protected String kindPath() {
        return "/moorage/v1/workloads/cron";
    }

    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "job", "id": "nightly", "command": "work", "schedule": "10 * * * *"}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("work", "rest");
    }

    @Override
    protected Set<String> verbs() {
        return Set.of("kill", "pause", "resume", "rollback");
    }

    @Override
    protected void awaitTasks() {
        assertThat(act("run", "{\"parameters\": {\"DAY\": \"monday\"}}").status())
                .isEqualTo(200);
        super.awaitTasks();
    }

    @Test
    void shouldSkipRunsWhilePausedEvenAfterARollback(SimulatedCluster cluster) {
        cluster.put(kindPath(), definition());
        cluster.put(kindPath(), changedDefinition());
        act("pause", "");
        assertThat(act("rollback", "").body()).contains("Rolling nightly back", "stays paused");
        cluster.advance(Duration.ofMinutes(11));
        act("resume", "");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.tasks()).isEmpty();

        assertThat(act("backfill", "{\"from\": \"yesterday\", \"to\": \"2020-01-01\"}")
                        .body())
                .contains("must be a date");
        assertThat(act("backfill", "{\"from\": \"2020-01-01\", \"to\": \"2020-01-02\"}")
                        .body())
                .contains("Running 48 of the past slots");
    }

    @Test
    void shouldKeepAndRestoreVersionsInChronosSyntax(SimulatedCluster cluster) {
        var job = """
                {"name": "nightly", "command": "%s", "schedule": "R/2020-01-01T04:30:00Z/P1D"}""";
        cluster.post("/v1/scheduler/iso8601", job.formatted("one"));
        cluster.post("/v1/scheduler/iso8601", job.formatted("two"));
        assertThat(act("rollback", "").status()).isEqualTo(200);

        var versions = cluster.get(JOB + "?view=versions").json().path("versions");
        assertThat(versions.findValuesAsText("command")).containsExactly("one", "two", "one");
        assertThat(versions.at("/0/changed").toString()).isEqualTo("[\"command\"]");
        assertThat(versions.at("/0/definition/name").asText()).isEqualTo("nightly");
    }
}
