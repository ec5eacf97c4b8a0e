package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;

/** A cron scheduler with one agent, whose time begins at 2026-01-01T00:00Z. */
abstract class CronScenario {
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final String EVERY_MINUTE = "'schedule':'R/2026-01-01T00:01:00Z/PT1M'";

    final SchedulerHost host = new SchedulerHost(new CronSchedulerFactory(), 1);
    AgentId agent;

    @BeforeEach
    void prepare() {
        agent = host.addAgent("a1", 10);
    }

    void create(String name, String fields) {
        var response = host.request("POST", "/v1/scheduler/iso8601", body(name, fields));
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(204);
    }

    void depend(String name, String fields) {
        var response = host.request("POST", "/v1/scheduler/dependency", body(name, fields));
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(204);
    }

    static String body(String name, String fields) {
        return "{'name':'%s','command':'run %s',%s}".formatted(name, name, fields);
    }

    String refusal(String path, String fields) {
        var response = host.request("POST", "/v1/scheduler/" + path, "{'command':'true',%s}".formatted(fields));
        assertThat(response.status()).isEqualTo(400);
        return SchedulerHost.json(response).get("message").asText();
    }

    int status(String method, String path) {
        return host.request(method, "/v1/scheduler/" + path, "").status();
    }

    JsonNode job(String name) {
        return host.get("/v1/scheduler/job/" + name);
    }

    JsonNode explained(String name) {
        return job(name + "?embed=moorage.explain").get("moorage.explain");
    }

    JsonNode history(String name) {
        return job(name + "?embed=moorage.explain").get("moorage.explain").get("history");
    }

    List<String> history(String name, String field) {
        return StreamSupport.stream(history(name).spliterator(), false)
                .filter(entry -> entry.has(field))
                .map(entry -> entry.get(field).asText())
                .toList();
    }

    /** Offers, as soon as offers are wanted again, and starts what is launched. */
    SimTask onlyTask(String name) {
        assertThat(launched(name)).hasSize(1);
        return host.live(name).get(0);
    }

    void end(SimTask task, TaskState how) {
        host.update(task.info().taskId(), how);
    }

    void run(String name, TaskState how) {
        assertThat(status("PUT", "job/" + name)).isEqualTo(204);
        end(onlyTask(name), how);
    }

    static String millis(String instant) {
        return Long.toString(java.time.Instant.parse(instant).toEpochMilli());
    }

    Response post(String path, String body) {
        return host.request("POST", "/v1/scheduler/" + path, body);
    }

    /** Offers resources, and returns the job's live tasks. */
    List<SimTask> launched(String name) {
        host.advance(Duration.ofMillis(10));
        host.offer();
        host.progress();
        return host.live(name);
    }

    void succeed(String name) {
        end(onlyTask(name), TaskState.TASK_FINISHED);
    }

    /** Finishes runs, one at a time and with a failover after each, and returns their due times in minutes since midnight. */
    List<Long> drain(String name) {
        var minutes = new ArrayList<Long>();
        while (!launched(name).isEmpty()) {
            minutes.add(minute(onlyTask(name), "CHRONOS_JOB_RUN_TIME"));
            succeed(name);
            host.restart();
        }
        return minutes;
    }

    static long minute(SimTask task, String variable) {
        var time = Instant.ofEpochMilli(
                Long.parseLong(task.info().command().environment().get(variable)));
        return Duration.between(Instant.parse("2026-01-01T00:00:00Z"), time).toMinutes();
    }
}
