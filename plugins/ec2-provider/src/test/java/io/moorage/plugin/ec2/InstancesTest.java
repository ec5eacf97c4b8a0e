package io.moorage.plugin.ec2;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.Machine.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.SpotInstanceRequest;

class InstancesTest {
    @ParameterizedTest
    @CsvSource({
        "pending, fulfilled, STARTING",
        "running, fulfilled, RUNNING",
        "running, request-canceled-and-instance-running, RUNNING",
        "running, marked-for-termination, INTERRUPTED",
        "running, marked-for-stop, INTERRUPTED",
        "running, instance-terminated-no-capacity, INTERRUPTED",
        "running, instance-terminated-by-experiment, INTERRUPTED",
        "stopped, , INTERRUPTED",
        "shutting-down, instance-terminated-by-price, TERMINATED",
        "terminated, , TERMINATED"
    })
    void shouldCombineTheStateWithTheSpotStatus(String state, String code, State expected) {
        var request = SpotInstanceRequest.builder()
                .instanceId("i-1")
                .status(status -> status.code(code))
                .build();

        assertThat(Instances.machines(List.of(instance("i-1", "m", state)), List.of(request)))
                .containsExactly(new Machine("m", "i-1", expected));
    }

    @Test
    void shouldReportWhyAnInstanceEnded() {
        var ended = instance("i-1", "m", "terminated").toBuilder()
                .stateReason(reason -> reason.code("Client.InternalError").message("Client error on launch"))
                .build();

        assertThat(Instances.machines(List.of(ended), List.of()))
                .containsExactly(new Machine("m", "i-1", State.TERMINATED, "Client error on launch"));
    }

    @Test
    void shouldReportDuplicatesAsOneMachineWhileAnyExists() {
        var instances = List.of(
                instance("i-1", "m", "terminated"),
                instance("i-2", "m", "running"),
                instance("i-3", "m", "pending"),
                instance("i-4", "m", "terminated"));

        assertThat(Instances.machines(instances, List.of()))
                .containsExactly(new Machine("m", "i-2,i-3", State.RUNNING));
    }

    @Test
    void shouldMatchTagsExactlyAndIgnoreInvalidMachineIds() {
        var own = Tags.of(Pools.pool("c"), Optional.empty());

        assertThat(own.areOn(instance("i-1", "m", "running"))).isTrue();
        assertThat(own.areOn(instance("i-1", "Not an ID", "running"))).isFalse();
        assertThat(Tags.of(Pools.pool("*"), Optional.empty()).areOn(instance("i-1", "m", "running")))
                .isFalse();
    }

    private static Instance instance(String id, String machineId, String state) {
        return Instance.builder()
                .instanceId(id)
                .state(builder -> builder.name(state))
                .tags(Tags.of(Pools.pool("c"), Optional.of(machineId)).all())
                .build();
    }
}
