package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.HealthResult;
import io.moorage.api.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the lists, the page, the description and the history report about a service. */
class ShownCausesTest extends FormatScenario {
    private static final String ROLLED_BACK = "was rolled back automatically to version ";

    @Test
    void shouldStateAnAutomaticRollbackEverywhere() {
        var restored = failThirdVersion();
        host.restart();
        pass(15);

        var sentence = ROLLED_BACK + restored;
        assertThat(page().at("/notices/0").asText()).contains(sentence, "failed 3 times");
        assertThat(host.get(KIND + "/web?include=details").toString()).contains(sentence);
        var row = row();
        assertThat(row.get("status").asText()).isEqualTo("ready");
        assertThat(row.at("/details/failure").asText()).contains(sentence);
        assertThat(row.get("events").findValuesAsText("text")).containsExactly("was rolled back automatically");
        var versions = versions().get("versions");
        assertThat(versions.at("/0/author").asText()).isEqualTo("automatic rollback");
        assertThat(versions.at("/1/failure").asText()).contains(sentence);
        assertThat(versions.at("/1/changed").toString()).contains("image").doesNotContain("container");
    }

    @Test
    void shouldGoBehindTheRestoredVersionOnlyByName() {
        var restored = failThirdVersion();
        send("PATCH", KIND + "/web", "{'count':4}", 200);
        pass(15);

        assertThat(versions().has("rollbackVersion")).isFalse();
        assertThat(versions().get("rollbackRefusal").asText()).contains("already returned", restored);
        assertThat(send("POST", KIND + "/web?action=rollback&confirm=true", "{}", 409)
                        .toString())
                .contains("already returned");
        assertThat(send("POST", "/v2/rollback/web", "", 404).toString()).contains("already returned");

        send("POST", KIND + "/web?action=rollback&confirm=true", "{'to':'4'}", 200);
        assertThat(stored().get("image").asText()).isEqualTo("shop:1");
    }

    @Test
    void shouldEndTheProblemWithTheNextUpdate() {
        failThirdVersion();
        run(image(4), 200);
        pass(30);

        assertThat(row().get("details").has("failure")).isFalse();
        assertThat(page().get("notices")).isEmpty();
        send("POST", KIND + "/web?action=rollback&confirm=true", "{}", 200);
        assertThat(stored().get("image").asText()).isEqualTo("shop:2");
    }

    @Test
    void shouldNameTheSecretThatAnUpdateWaitedFor() {
        start(image(1));
        pass(15);
        run(image(2), 200);
        host.offer();
        var message = "Preparing (secrets): Secret 'key' does not exist.";
        running("shop:2").forEach(task -> report(task, TaskState.TASK_STARTING, message, List.of()));
        host.advance(Duration.ofMinutes(6));

        assertThat(page().at("/notices/0").asText()).contains(ROLLED_BACK, "Secret 'key' does not exist.");
    }

    @Test
    void shouldNotBlameAQuotaForATaskThatIsTooLarge() {
        run("'image':'huge','cpus':1000", 201);
        pass(3);
        host.advance(Duration.ofMinutes(6));

        assertThat(page().at("/notices/0").asText())
                .contains("enough resources", "1000")
                .doesNotContain("quota", "full");
    }

    @Test
    void shouldLeadWithAnExitOnlyUntilItsReplacementWorks() {
        start("'image':'shop:1','port':8080");
        pass(15);
        var dead = running().getFirst();
        host.update(dead, TaskState.TASK_FAILED);
        assertThat(page().at("/failure/task/taskId").asText()).isEqualTo(dead.value());

        pass(15);
        assertThat(page().has("failure")).isFalse();
        assertThat(page().at("/tabs/0/output/first/taskId").asText())
                .isEqualTo(running().getFirst().value());
    }

    @Test
    void shouldNotShowTheStopsOfTheClusterAsFailures() {
        start(image(1));
        pass(15);

        host.live().stream()
                .map(task -> task.info().agentId())
                .distinct()
                .toList()
                .forEach(host::drainAgent);

        assertThat(page().has("failure")).isFalse();
        assertThat(host.get(KIND + "/web?view=table&table=Exits").toString()).contains("was stopped");
        assertThat(row().get("status").asText()).isNotEqualTo("crashing");
        assertThat(host.get(KIND + "/web").get("state").asText()).isEqualTo("WAITING");
    }

    @Test
    void shouldNotLeadWithAnExitOfTheRestoredVersionOnceItHasRecovered() {
        failThirdVersion();
        pass(60);
        assertThat(page().has("failure")).isTrue();

        host.update(running().getFirst(), TaskState.TASK_FAILED);
        pass(15);

        assertThat(page().has("failure")).isFalse();
    }

    @Test
    void shouldDateACrashLoopFromItsFirstExit() {
        start(image(1));
        pass(15);
        var first = host.now();

        for (int i = 0; i < 3; i++) {
            host.update(running().getFirst(), TaskState.TASK_FAILED);
            pass(5);
        }

        assertThat(row().get("status").asText()).isEqualTo("crashing");
        assertThat(row().get("sinceMillis").asLong()).isEqualTo(first.toEpochMilli());
    }

    @Test
    void shouldScaleWithinTheLimitOfADefinition() {
        start(image(1));

        for (int count : List.of(50_001, 100_001)) {
            assertThat(send("PATCH", KIND + "/web", "{'count':%d}".formatted(count), 422)
                            .toString())
                    .containsPattern("50,?000")
                    .doesNotContainPattern("100,?000");
        }
    }

    @Test
    void shouldCallAnInstanceUnhealthyOnlyOnceItsFailuresCount() {
        run("'image':'shop:1','port':8080", 201);
        host.offer();
        var task = running().getFirst();
        host.update(task, TaskState.TASK_RUNNING);
        assertThat(row().get("message").asText()).doesNotContain("0.0.0.0");

        var none = Optional.<Instant>empty();
        var slow = new HealthResult(false, 0, none, none, Optional.of(host.now()), "Connection refused");
        report(task, TaskState.TASK_RUNNING, "", List.of(slow));
        assertThat(row().get("status").asText()).isEqualTo("deploying");
        assertThat(row().get("message").asText()).contains("Connection refused", "may still be starting");
        assertThat(host.get(KIND + "/web").toString()).doesNotContain("unhealthy");

        report(task, TaskState.TASK_RUNNING, "", List.of(slow.afterFailure(host.now(), "Connection refused")));
        assertThat(row().get("status").asText()).isEqualTo("unhealthy");
        assertThat(row().get("message").asText()).contains("must listen on 0.0.0.0");
    }

    /** Returns the version that is restored. */
    private String failThirdVersion() {
        start(image(1));
        pass(15);
        run(image(2), 200);
        pass(40);
        var healthy = versions().at("/versions/0/version").asText();
        run(image(3), 200);
        pass(2);
        running("shop:3").forEach(task -> host.update(task, TaskState.TASK_FAILED));
        pass(15);
        assertThat(stored().get("image").asText()).isEqualTo("shop:2");
        return healthy;
    }

    private static String image(int version) {
        return WEB.replace("shop:1", "shop:" + version);
    }

    private JsonNode page() {
        return host.get(KIND + "/web?view=page").get("page");
    }

    private JsonNode row() {
        return host.get(KIND + "?view=rows&id=/web").at("/workloads/0");
    }

    private JsonNode versions() {
        return host.get(KIND + "/web?view=versions");
    }
}
