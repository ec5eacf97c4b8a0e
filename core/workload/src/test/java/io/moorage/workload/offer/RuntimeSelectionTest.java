package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Devices;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.VolumeSupport;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeSelectionTest {
    private static final List<RuntimeStatus> KNOWN = List.of(
            new RuntimeStatus("pods", true, "", List.of("image", "own-network", "user")),
            new RuntimeStatus("safe", true, "", List.of("confinement", "image", "own-network", "user")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            pods    | app | false |
            docker  | app | true  |
            process |     | false |
            safe    | app | false |
            safe    | app | true  | rule 'runtimes' of role 'shop' does not allow 'safe'
            pod     | app | false | 'pod': no agent has it. Choose one of docker, pods, process, safe,
            python  |     | false | 'python': no agent has it
            docker  |     | false | it needs an image
            process | app | false | it runs no images
            pods    |     | false | runtime 'pods' does not support host-command
            pods    | app | true  | runtime 'pods' cannot confine the tasks of teams
            """)
    void shouldAdmitOnlyARuntimeThatCanRunTheTask(String runtime, String image, boolean team, String rejection) {
        var caller = Requester.of(team ? List.of(new Role("shop")) : List.of(), LaunchPolicy.NONE)
                .withRuntimes(KNOWN);

        var admission = Admission.of(caller, spec(runtime, image), Optional.empty());

        if (rejection == null) {
            assertThat(admission.rejection()).isEmpty();
        } else {
            assertThat(admission.rejection().orElseThrow()).contains(rejection);
        }
    }

    @Test
    void shouldLetAnUpdateKeepARuntimeWhoseAgentsAreAway() {
        var spec = spec("pods", "app");

        assertThat(Admission.of(Requester.UNRESTRICTED.withRuntimes(List.of()), spec, Optional.of(spec))
                        .rejection())
                .isEmpty();
    }

    @Test
    void shouldPlaceATaskOnlyOnAnAgentWithItsRuntime() {
        var decider = new RuntimeDecider<TaskSpec>(work -> true, TaskSpec::runtimes);
        var any = Agents.offer("o", "a", 1);
        var withoutDocker = new Offer(
                any.id(),
                any.frameworkId(),
                any.agentId(),
                any.hostname(),
                any.ip(),
                any.role(),
                any.resources(),
                any.attributes(),
                any.domain(),
                any.unavailability(),
                List.of("docker"),
                List.of(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of(),
                List.of("pods"));

        assertThat(decider.decide(spec("pods", "app"), Agents.agent(withoutDocker)))
                .isEqualTo(Verdict.YES);
        assertThat(decider.decide(spec("pods", "app"), Agents.agent(any)).toString())
                .contains("has no working runtime 'pods'");
    }

    private static TaskSpec spec(String runtime, String image) {
        var job = BundledFields.job().begin("j").put("command", "true").put("runtime", runtime);
        if (image != null) {
            job.put("image", image);
        }
        return TaskFields.read(BundledFields.job().read(job), name -> false);
    }
}
