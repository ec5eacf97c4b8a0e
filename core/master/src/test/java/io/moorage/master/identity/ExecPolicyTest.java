package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExecPolicyTest {
    private static final Role RED = new Role("red");
    private static final FrameworkInfo FRAMEWORK =
            new FrameworkInfo("f", "web", List.of(RED), Duration.ZERO, Set.of(), "", "");
    private static final ExecPolicy.Container TASK = container(Optional.empty(), "web");
    private static final Caller ANN = Caller.of("ann");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec_tasks",
                "run_tasks",
                "view_tasks",
                "view_frameworks",
                "access_sandboxes",
                "launch_nested_container_sessions_under_parent_with_user",
                "launch_nested_container_sessions_as_user",
                "attach_containers_input",
                "remove_nested_containers"
            })
    void shouldDenyIfAnyRelatedActionDoes(String action) {
        var acls = denyingAnn(action, "users");
        assertThat(ExecPolicy.denial(acls, ANN, TASK)).isPresent();
        assertThat(ExecPolicy.denial(acls, Caller.of("bob"), TASK)).isEmpty();
    }

    @Test
    void shouldRequireUseOfThePluginThatOwnsTheTask() {
        assertThat(ExecPolicy.denial(
                        denyingAnn("use_plugins", "plugins"), ANN, container(Optional.of(new PluginId("service")), "")))
                .contains("the 'use_plugins' ACLs deny it");
    }

    @Test
    void shouldTreatATaskWithoutAUserAsRoot() {
        var acls = Acls.NONE.submittingRoot(false);
        assertThat(ExecPolicy.denial(acls, ANN, container(Optional.empty(), "")))
                .isPresent();
        assertThat(ExecPolicy.denial(acls, ANN, TASK)).isEmpty();
    }

    @Test
    void shouldApplyTheRestrictionsOfAToken() {
        assertThat(ExecPolicy.denial(Acls.NONE, token(RED, false), TASK)).isEmpty();
        assertThat(ExecPolicy.denial(Acls.NONE, token(RED, true), TASK)).isPresent();
        assertThat(ExecPolicy.denial(Acls.NONE, token(new Role("blue"), false), TASK))
                .isPresent();
    }

    private static Caller token(Role role, boolean readOnly) {
        return new Caller(Optional.of("ann"), List.of(role), readOnly, false, Optional.of("t"));
    }

    private static ExecPolicy.Container container(Optional<PluginId> plugin, String user) {
        return new ExecPolicy.Container(FRAMEWORK, plugin, Optional.of(RED), user);
    }

    private static Acls denyingAnn(String action, String objects) {
        return Acls.parse("{\"%s\":[{\"principals\":{\"values\":[\"ann\"]},\"%s\":{\"type\":\"NONE\"}}]}"
                .formatted(action, objects));
    }
}
