package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator that deploys schedules relies on. */
class OwnedScheduleTest extends CronScenario {
    private static final String KIND = "/moorage/v1/workloads/cron";
    private static final String OWNED = ",'source':'owner:application:shop'";
    private static final String A = "sha256:" + "a".repeat(64);
    private static final String B = "sha256:" + "b".repeat(64);

    private final FakeBatch batch = new FakeBatch(host);

    @ParameterizedTest
    @ValueSource(strings = {"'R//PT1H'", "'R1//PT1H'", "'0 * * * *'"})
    void shouldKeepTheRunTheScheduleAndTheImageWhenTheSourceChanges(String schedule) {
        put("a", "'source':'dir','schedule':" + schedule, "image=app:1@" + A, 201);
        host.advance(Duration.ofMinutes(61));
        var runs = batch.running();
        var next = explained("a").path("nextSlots");

        put("a", "'schedule':" + schedule + OWNED, "takeOver=true&retry=true", 200);

        assertThat(batch.running()).hasSize(1).isEqualTo(runs);
        assertThat(explained("a").path("nextSlots")).isEqualTo(next);
        assertThat(host.get(KIND + "/a").at("/images/app:1").asText()).isEqualTo(A);
        send("POST", "/a?action=rollback", "", 409);
    }

    @Test
    void shouldRunTheDigestThatASubmissionNames() {
        host.advance(MINUTE);
        put("a", "'schedule':'0 * * * *'", "image=app:1@" + A, 201);
        put("a", "'schedule':'0 * * * *'", "image=app:1@" + B, 200);

        host.restart();
        host.advance(Duration.ofHours(1));

        assertThat(batch.running().getFirst().at("/image/name").asText()).isEqualTo("app:1@" + B);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "b a"})
    void shouldRemoveDependentSchedulesInAnyOrder(String order) {
        put("a", "'schedule':'0 * * * *'", "", 201);
        put("b", "'schedule':{'after':['a']}", "", 201);

        for (var id : order.split(" ", -1)) {
            send("DELETE", "/" + id + "?force=true", "", 200);
        }

        assertThat(host.get(KIND).get("workloads")).isEmpty();
    }

    private void put(String id, String fields, String query, int status) {
        send(
                "PUT",
                query.isEmpty() ? "" : "?" + query,
                "{'moorage':1,'kind':'job','id':'%s','image':'app:1',%s}".formatted(id, fields),
                status);
    }

    private void send(String method, String path, String body, int status) {
        var response = host.request(method, KIND + path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(status);
    }
}
