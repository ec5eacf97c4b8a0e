package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.Sight;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenServiceProblemsTest {
    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");

    @ParameterizedTest
    @CsvSource({"red, true, true", "red, false, false", "*, true, false"})
    void shouldReportATeamsServiceOnAnAgentWithoutAFirewallWhileItRuns(String role, String service, boolean reported) {
        var framework = new FakeFramework(scene, "services")
                .in(role)
                .labelled(ServiceAddresses.LABEL, service)
                .subscribe();
        framework.runs("web", agent);

        assertThat(titles())
                .isEqualTo(
                        reported
                                ? List.of("Services of role 'red' may be open to everyone on agent 'host1'")
                                : List.of());

        agent.says(framework.id(), new TaskId("web"), TaskState.TASK_KILLED);
        assertThat(titles()).isEmpty();
    }

    private List<String> titles() {
        return OpenServiceProblems.find(
                        new Viewer(scene.state(), Sight.ALL), new ServiceProtection(List.of(), List.of()))
                .stream()
                .map(Problem::title)
                .toList();
    }
}
