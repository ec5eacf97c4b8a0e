package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.settings.Settings;
import io.moorage.testkit.SchedulerHost;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DefaultNetworkTest {
    private static final String GROUP = """
        {'id':'g','apps':[
          {'id':'new','cmd':'x','networks':[{'mode':'container'}]},
          {'id':'old','cmd':'x','ipAddress':{'labels':{'a':'b'}}},
          {'id':'docker','container':{'docker':{'image':'i','network':'USER'}}},
          {'id':'named','cmd':'x','networks':[{'name':'own'}]},
          {'id':'host','cmd':'x','networks':[{'mode':'host'}]}]}""";

    @Test
    void shouldLaunchEveryFormOfUnnamedNetworkOnTheDefault() {
        var host = new SchedulerHost(
                Settings.configured(new ServiceSchedulerFactory(), Map.of("default_network_name", "overlay")), 1);

        host.request("POST", "/v2/groups", GROUP);
        host.restart();
        host.addAgent("a", 8);
        host.settle(2);

        assertThat(host.live().stream()
                        .flatMap(task -> task.info().container().stream())
                        .flatMap(container -> container.networks().stream()))
                .extracting("name")
                .containsExactlyInAnyOrder("overlay", "overlay", "overlay", "own");
        host.request(
                "POST",
                "/v2/pods",
                "{'id':'p','networks':[{}],'containers':[{'name':'c','image':{'id':'i'},'resources':{'cpus':1,'mem':8}}]}");
        assertThat(host.get("/v2/pods/p").at("/networks/0/name").asText()).isEqualTo("overlay");
    }

    @Test
    void shouldRejectAnUnnamedNetworkWithoutADefault() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

        assertThat(host.request("POST", "/v2/groups", GROUP).status()).isEqualTo(422);
    }
}
