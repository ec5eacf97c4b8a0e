package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SchedulerHost;
import org.junit.jupiter.api.Test;

class ServicePortsTest {
    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 7);

    @Test
    void shouldKeepThePortOfARemovedAppForAnUndo() {
        // given
        host.addAgent("a1", 4);
        create("old");
        host.settle(3);
        host.request("DELETE", "/v2/apps/old?force=true", "");
        var removal = host.get("/v2/deployments").path(0).path("id").asText();

        // when
        create("new");
        host.request("DELETE", "/v2/deployments/" + removal, "");

        // then
        assertThat(port("old")).isEqualTo(10_000);
        assertThat(port("new")).isEqualTo(10_001);
    }

    @Test
    void shouldReuseThePortOnceTheRemovalHasFinished() {
        create("old");
        host.request("DELETE", "/v2/apps/old?force=true", "");

        create("new");

        assertThat(port("new")).isEqualTo(10_000);
    }

    private void create(String id) {
        host.request("POST", "/v2/apps", "{'id':'%s','cmd':'run','cpus':0.1,'mem':8}".formatted(id));
    }

    private int port(String id) {
        return host.get("/v2/apps/" + id).at("/app/portDefinitions/0/port").asInt();
    }
}
