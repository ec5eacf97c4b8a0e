package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskId;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an operator that deploys engines relies on. */
class OwnedEngineTest {
    private static final String TOY = "'image':'toy:1'," + AdjustingHost.TOY;
    private static final String OWNED = ",'source':'owner:application:shop'";
    private static final String A = "sha256:" + "a".repeat(64);
    private static final String B = "sha256:" + "b".repeat(64);

    private final EngineHost engine = new EngineHost();

    @Test
    void shouldKeepTheTasksWhenTheSourceChanges() {
        put(TOY + ",'source':'dir'", "");
        engine.converge();
        var tasks = tasks();

        put(TOY + OWNED, "?takeOver=true&retry=true");
        engine.host.restart();
        engine.converge();

        assertThat(tasks()).hasSize(3).isEqualTo(tasks);
        assertThat(engine.field("/owner")).isEqualTo("application:shop");
        assertThat(put(TOY + OWNED, "").get("changed").asBoolean()).isFalse();
        assertThat(engine.host
                        .request("POST", EngineHost.PATH + "/c?action=rollback", "")
                        .status())
                .isEqualTo(409);
    }

    @Test
    void shouldStartAFailedEngineForARetryButNotForANewSource() {
        put(TOY, "");
        while (!engine.field("/state").equals("FAILED")) {
            engine.host.settle(5);
            engine.host.live("c.head-0").forEach(task -> engine.exit(task, 1));
        }

        put(TOY + OWNED, "");
        assertThat(engine.field("/state")).isEqualTo("FAILED");

        assertThat(put(TOY + OWNED, "?retry=true").has("repeats")).isTrue();
        assertThat(engine.field("/state")).isNotEqualTo("FAILED");
    }

    @Test
    void shouldRunTheDigestThatASubmissionNames() {
        for (var digest : List.of(A, B)) {
            put(TOY, "?image=toy:1@" + digest);
            engine.converge();
            engine.converge();

            assertThat(engine.field("/images/toy:1")).isEqualTo(digest);
            assertThat(engine.host.live())
                    .map(task -> task.info().container().orElseThrow().image())
                    .hasSize(3)
                    .containsOnly("toy:1@" + digest);
        }
    }

    private JsonNode put(String fields, String query) {
        var response = engine.host.request(
                "PUT", EngineHost.PATH + query, "{'moorage':1,'kind':'engine','id':'c',%s}".formatted(fields));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        return SchedulerHost.json(response);
    }

    private List<TaskId> tasks() {
        return engine.host.live().stream().map(task -> task.info().taskId()).toList();
    }
}
