package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which versions count as healthy, and which time counts against an update. */
class RollbackTargetTest extends RequestScenario {
    private static final String FIXED = "'instances':1";

    @ParameterizedTest
    @ValueSource(strings = {FIXED, SCALE})
    void shouldNotReturnToAVersionThatOpenedItsPortAndCrashed(String count) {
        submit("web", "broken", count);
        for (int i = 0; i < 30; i++) {
            pass(3);
            crash("broken");
        }
        assertThat(outcomes()).isEmpty();

        submit("web", "next", count);
        host.offer();
        host.advance(Duration.ofMinutes(6));

        assertThat(image()).isEqualTo("next");
        assertThat(history().has("rollbackVersion")).isFalse();
        assertThat(send("POST", "/v2/rollback/web", "", 404).toString())
                .contains("no earlier configuration has worked");
    }

    @Test
    void shouldNotCallAVersionHealthyThatFellAsleepBeforeItCouldCrash() {
        submit("web", "web", SCALE.replace("'30s'", "'2s'"));
        pass(20);
        assertThat(asleep("web")).isTrue();
        assertThat(outcomes()).isEmpty();

        load("web", 1, 0);
        pass(15);

        assertThat(outcomes()).containsExactly("healthy");
    }

    @Test
    void shouldNotReturnToAVersionThatNeverStarted() {
        run("'image':'huge','cpus':1000", 201);
        pass(2);
        send("PUT", KIND + "?force=true", definition("web", "'image':'next'"), 200);
        pass(20);

        send("POST", "/v2/rollback/web", "", 404);
    }

    @Test
    void shouldDropAVersionThatCrashesSoonAfterItWasReplaced() {
        submit("web", "broken", FIXED);
        pass(2);
        submit("web", "next", FIXED);
        assertThat(history().has("rollbackVersion")).isTrue();
        assertThat(outcomes()).isEmpty();

        host.restart();
        crash("broken");

        assertThat(history().has("rollbackVersion")).isFalse();
    }

    @Test
    void shouldCallAVersionHealthyThatGoesOnWorkingAfterItWasReplaced() {
        submit("web", "web", FIXED);
        pass(2);
        submit("web", "next", FIXED);

        pass(11);

        assertThat(outcomes()).containsExactly("healthy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Preparing (checkout): Running.",
                "Installing the Python environment.",
                "Pulling image 'next': 1 of 3 layers.",
                "Loading image 'next'.",
                "Fetching the task's files."
            })
    void shouldNotCountTheTimeOfAPreparation(String message) {
        beginUpdate();

        startFor(20, message);
        assertThat(explained()).contains(message);
        report(only("next"), TaskState.TASK_RUNNING, "", List.of());
        host.advance(Duration.ofSeconds(290));
        assertThat(image()).isEqualTo("next");
        assertThat(explained()).doesNotContain(message);

        host.advance(Duration.ofSeconds(11));
        assertThat(image()).isEqualTo("web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Waiting for the Docker engine to respond.", "Preparing (secrets): Waiting for secrets."})
    void shouldCountAnyOtherWait(String message) {
        beginUpdate();

        startFor(6, message);

        assertThat(image()).isEqualTo("web");
    }

    @Test
    void shouldCountAgainWhenTheReportsStop() {
        beginUpdate();
        startFor(1, "Installing the Python environment.");

        host.advance(Duration.ofMinutes(6));

        assertThat(image()).isEqualTo("web");
    }

    private void beginUpdate() {
        submit("web", "web", FIXED);
        pass(15);
        submit("web", "next", FIXED);
        host.offer();
    }

    private void startFor(int minutes, String message) {
        var task = only("next");
        for (int i = 0; i < minutes; i++) {
            report(task, TaskState.TASK_STARTING, message, List.of());
            host.advance(Duration.ofMinutes(1));
        }
    }

    private void crash(String image) {
        running(image).forEach(task -> host.update(task, TaskState.TASK_FAILED));
    }

    private String image() {
        return stored().get("image").asText();
    }

    private JsonNode history() {
        return host.get("/v2/history/web");
    }

    private List<String> outcomes() {
        return history().findValuesAsText("outcome");
    }
}
