package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

/** Checks that a cron job without retries keeps running, and runs no slot twice, while its definition is edited. */
final class SoakCron implements SoakActivity {
    private final ClusterApi api;
    private final RunLog log;
    private int edits;

    SoakCron(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
    }

    @Override
    public void start() {
        api.create("/v1/scheduler/iso8601", definition());
    }

    @Override
    public void step() {
        edits++;
        api.write("PUT", "/v1/scheduler/iso8601", definition());
    }

    private String definition() {
        return """
                {"name": "tick", "description": "edit %d", "schedule": "R/2020-01-01T00:00:00Z/PT3S", "retries": 0,
                 "cpus": 0.1, "mem": 16, "disk": 1, "command": "%s"}
                """.formatted(edits, log.command("$CHRONOS_JOB_RUN_TIME"));
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(23);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        log.awaitProgress();
        assertThat(log.repeats(run -> false)).as("cron slots that ran twice").isEmpty();
    }

    @Override
    public String summary() {
        return log.runs().size() + " cron runs";
    }
}
