package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator that deploys jobs relies on. */
class OwnedJobTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String JOB = "'kind':'job','command':'x','retries':0";
    private static final String WORKFLOW = "'kind':'workflow','steps':{'a':{'command':'x','retries':0}}";
    private static final String OWNED = ",'source':'owner:application:shop'";
    private static final String A = "sha256:" + "a".repeat(64);
    private static final String B = "sha256:" + "b".repeat(64);

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a", 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {JOB, WORKFLOW})
    void shouldKeepTasksAndResultsWhenTheSourceChanges(String work) {
        put("j", work + ",'source':'dir'", "", 201);
        host.start();

        put("j", work + OWNED, "takeOver=true", 200);
        host.exit(host.live().getFirst(), 0);
        put("j", work + ",'source':'owner:application:other'", "takeOver=true&retry=true", 200);

        assertThat(host.start()).isEmpty();
        assertThat(host.tasks()).hasSize(1);
        assertThat(report().get("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(report().get("owner").asText()).isEqualTo("application:other");
        send("POST", "/j?action=rollback", "", 409);
    }

    @Test
    void shouldKeepTheOwnerInARollback() {
        put("j", JOB + ",'source':'dir','cpus':2", "", 201);
        put("j", JOB, "", 200);
        put("j", JOB + OWNED, "takeOver=true", 200);

        send("POST", "/j?action=rollback", "", 200);

        assertThat(report().at("/definition/cpus").asInt()).isEqualTo(2);
        assertThat(report().get("owner").asText()).isEqualTo("application:shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {JOB, WORKFLOW})
    void shouldRetryFailedWorkOnlyWhenAsked(String work) {
        put("j", work, "", 201);
        host.start();
        host.exit(host.live().getFirst(), 1);

        assertThat(put("j", work + OWNED, "", 200).has("repeats")).isFalse();
        assertThat(put("j", work, "retry=true&dryRun=true", 200).has("repeats")).isTrue();
        assertThat(report().get("state").asText()).isEqualTo("FAILED");

        assertThat(put("j", work, "retry=true", 200).has("repeats")).isTrue();
        assertThat(report().get("state").asText()).isEqualTo("WAITING");
        host.runAll();
        assertThat(put("j", work, "retry=true", 200).has("repeats")).isFalse();
        assertThat(report().get("state").asText()).isEqualTo("SUCCEEDED");
    }

    @Test
    void shouldRetryAKilledJob() {
        put("j", JOB, "", 201);
        host.start();
        send("POST", "/j?action=kill", "", 200);
        host.world().settle(5);

        put("j", JOB, "retry=true", 200);

        assertThat(host.start()).containsExactly("j");
    }

    @Test
    void shouldRemoveAFailedPrerequisiteAfterItsDependents() {
        put("first", JOB, "", 201);
        put("j", JOB + ",'after':['first']", "", 201);
        put("pruned", JOB + ",'after':['first']", "", 201);
        host.start();
        host.exit(host.live().getFirst(), 1);

        put("j", JOB, "", 200);
        send("DELETE", "/pruned?force=true", "", 200);
        send("DELETE", "/first?force=true", "", 200);

        assertThat(host.start()).containsExactly("j");
    }

    @Test
    void shouldRunAgainOnlyForAnotherDigest() {
        var job = JOB + ",'image':'app:1'";
        put("j", job, "image=app:1@" + A, 201);
        host.runAll();
        assertThat(report().at("/images/app:1").asText()).isEqualTo(A);

        put("j", job, "image=app:1@" + A, 200);
        host.runAll();
        put("j", job, "image=app:1@" + B, 200);
        host.world().restart();
        host.runAll();

        assertThat(host.tasks())
                .map(task -> task.info().container().orElseThrow().image())
                .containsExactly("app:1@" + A, "app:1@" + B);
    }

    private JsonNode put(String id, String fields, String query, int status) {
        return send(
                "PUT", query.isEmpty() ? "" : "?" + query, "{'moorage':1,'id':'%s',%s}".formatted(id, fields), status);
    }

    private JsonNode send(String method, String path, String body, int status) {
        var response = host.world().request(method, KIND + path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(status);
        return BatchHost.json(response);
    }

    private JsonNode report() {
        return host.world().get(KIND + "/j");
    }
}
