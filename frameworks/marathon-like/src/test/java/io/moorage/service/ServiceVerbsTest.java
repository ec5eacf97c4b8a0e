package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceVerbsTest {
    private static final String KIND = "/moorage/v1/workloads/service";
    private static final String WEB = KIND + "/web";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    ServiceVerbsTest() {
        host.addAgent("a", 8);
    }

    private void send(String principal, String method, String path, String body) {
        host.actAs(new Requester(Optional.of(principal), List.of(), LaunchPolicy.NONE, UserAcl.ANY));
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        host.settle(8);
        host.advance(Duration.ofSeconds(15));
        host.settle(8);
    }

    @Test
    void shouldShowMarathonsVersionsWithTheirAuthorsAndStoreNoCopy() {
        send("ann", "POST", "/v2/apps", "{'id': '/web', 'cmd': 'one'}");
        send("bob", "PUT", "/v2/apps/web", "{'cmd': 'two'}");
        host.restart();
        send("eve", "POST", WEB + "?action=rollback", "");

        var versions = host.get(WEB + "?view=versions").path("versions");
        assertThat(versions.findValuesAsText("author")).containsExactly("eve", "bob", "ann");
        assertThat(versions.findValuesAsText("cmd")).containsExactly("one", "two", "one");
        assertThat(versions.findValues("version"))
                .containsExactlyInAnyOrderElementsOf(
                        host.get("/v2/apps/web/versions").path("versions"));
        assertThat(host.committed().keySet()).noneMatch(key -> key.startsWith("moorage.history:versions:"));
    }

    @Test
    void shouldPromoteCanariesAndReplaceOneTask() {
        var definition =
                "{'moorage': 1, 'kind': 'service', 'id': 'web', 'command': '%s', 'instances': 2, 'update': {'canaries': 1}}";
        send("ann", "PUT", KIND, definition.formatted("one"));
        assertThat(host.request("POST", WEB + "?action=promote", "").status()).isEqualTo(409);
        send("ann", "PUT", KIND, definition.formatted("two"));

        send("ann", "POST", WEB + "?action=promote", "");
        assertThat(host.live()).map(task -> task.info().command().value()).containsExactly("two", "two");

        var before = host.live().stream().map(task -> task.info().taskId()).toList();
        send("ann", "POST", WEB + "?replace=" + before.getFirst().value(), "");
        assertThat(host.live())
                .map(task -> task.info().taskId())
                .hasSize(2)
                .contains(before.getLast())
                .doesNotContain(before.getFirst());
    }
}
