package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterruptibleTest {
    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private final AgentId owned = host.addAgent("owned", 1.5);
    private final AgentId spot = host.addAgent(
            "spot",
            1.5,
            10_000,
            Map.of(
                    MachineAttributes.MACHINE,
                    new Value.Text("m"),
                    MachineAttributes.INTERRUPTIBLE,
                    new Value.Text("true")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            apps | 'cmd':'x','instances':2
            apps | 'cmd':'x','everyAgent':true
            pods | 'containers':[{'name':'c','exec':{'command':{'shell':'x'}}}],'scaling':{'instances':2}
            """)
    void shouldUseAnInterruptibleMachineOnlyAfterOptingIn(String kind, String fields) {
        var path = "/v2/%s/web".formatted(kind);
        put(path, fields + ",'interruptible':false");
        assertThat(agents()).containsExactly(owned);
        assertThat(host.get(path).toString()).doesNotContain("interruptible");
        assertThat(host.sharing().demands()).hasSize(fields.contains("everyAgent") ? 0 : 1);
        host.request("DELETE", path + "?force=true", "");
        host.settle(3);

        put(path, fields + ",'interruptible':true");

        assertThat(agents()).containsExactlyInAnyOrder(owned, spot);
        assertThat(host.get(path).toString()).contains("\"interruptible\":true");
    }

    private void put(String path, String fields) {
        var response = host.request(
                path.contains("pods") ? "POST" : "PUT",
                path.replace("pods/web", "pods"),
                "{'id':'/web',%s}".formatted(fields));
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
        host.restart();
        host.settle(3);
    }

    private List<AgentId> agents() {
        return host.live().stream().map(task -> task.info().agentId()).toList();
    }
}
