package io.moorage.wire.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationMessagesTest {
    private static final String LAUNCH = """
            {"offer_ids": [{"value": "o"}], "operations": [{"type": "LAUNCH", "launch": {"task_infos": [
              {"name": "t", "task_id": {"value": "t"}, "agent_id": {"value": "a"},
                "command": {"value": "run", "user": "%s"}}]}}]}
            """;

    /** A task without a user runs as its agent does, and that may be root. */
    @ParameterizedTest
    @CsvSource({"ann, true", "root, false", "'', false"})
    void shouldLetNobodyBeRootWhoMayNot(String user, boolean allowed) throws Exception {
        assertThat(read(LAUNCH.formatted(user)).told()).hasSize(allowed ? 0 : 1);
    }

    private static ReadCall read(String accept) throws WireException {
        var call = new WireCodec(WireLimits.DEFAULT)
                .decode(
                        Encoding.JSON,
                        accept.getBytes(StandardCharsets.UTF_8),
                        Schema.mesosV1().message("scheduler.Call.Accept"));
        var framework = new FrameworkInfo(
                "f",
                "ann",
                List.of(new Role("r")),
                Duration.ZERO,
                Set.of(),
                "",
                "",
                Map.of(),
                Optional.empty(),
                FrameworkProfile.NONE);
        return OperationMessages.accept(call, "f", framework, new AllButRoot());
    }

    @Test
    void shouldRefuseTheTasksOfALaunchWithAnId() throws Exception {
        // when
        var read = read(LAUNCH.formatted("ann").replace("\"LAUNCH\",", "\"LAUNCH\", \"id\": {\"value\": \"o1\"},"));

        // then
        assertThat(read.faults()).containsOnlyKeys(new TaskId("t"));
        assertThat(read.faults().get(new TaskId("t"))).startsWith("A LAUNCH operation must not have an 'id'");
    }

    @ParameterizedTest
    @CsvSource({"r, true", "other, false", "'no role', false"})
    void shouldRefuseTasksOnResourcesOfARoleThatTheFrameworkIsNotIn(String role, boolean served) throws Exception {
        // given
        var allocated = """
                "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}, "allocation_info": {"role": "%s"}}],
                """.formatted(role);

        // when
        var read = read(LAUNCH.formatted("ann").replace("\"command\"", allocated + "\"command\""));

        // then
        assertThat(read.faults().keySet()).isEqualTo(served ? Set.of() : Set.of(new TaskId("t")));
    }

    @Test
    void shouldReadWhatAReservationIsMadeOf() throws Exception {
        // when
        var read = read(reserve("r", "p", "r"));

        // then
        assertThat(read.told()).isEmpty();
        assertThat(read.batch().calls())
                .singleElement()
                .extracting(call -> ((SchedulerCall.Accept) call).operations())
                .isEqualTo(List.of(new SchedulerCall.Convert(
                        Optional.empty(), new ResourceOperation.Reserve(Optional.of(cpu("r", "p")), cpu("r", "p")))));
    }

    /** AllButRoot may not undo what root reserved, nor reserve for role root. */
    @ParameterizedTest
    @CsvSource({"r, root, r, UNRESERVE_RESOURCES", "r, p, root, RESERVE_RESOURCES"})
    void shouldTakeTheRightToUndoOneReservationAndToMakeTheOther(String role, String by, String other, String deed)
            throws Exception {
        // when
        var read = read(reserve(role, by, other).replace("\"RESERVE\",", "\"RESERVE\", \"id\": {\"value\": \"o1\"},"));

        // then
        assertThat(read.told())
                .singleElement()
                .asString()
                .contains("Principal 'p' no authorized to perform action " + deed + " on object");
    }

    private static String reserve(String role, String by, String other) {
        var cpu = """
                [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1},
                  "reservations": [{"type": "DYNAMIC", "role": "%s", "principal": "%s"}]}]""";
        return """
                {"offer_ids": [{"value": "o"}], "operations": [{"type": "RESERVE", "reserve":
                  {"source": %s, "resources": %s}}]}
                """.formatted(cpu.formatted(role, by), cpu.formatted(other, "p"));
    }

    private static Resources cpu(String role, String by) {
        return Resources.of(1, 0, 0).reserve(Reservation.dynamic(new Role(role), Optional.of(by)));
    }

    private record AllButRoot() implements Permissions {
        @Override
        public Optional<String> principal() {
            return Optional.of("p");
        }

        @Override
        public boolean allows(Deed deed, Optional<Role> role, Optional<String> object) {
            return !object.equals(Optional.of("root"));
        }
    }
}
