package io.moorage.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OperationTest {
    private static final Operation<?, ?> FILE =
            Operation.get("/tasks/{taskId}/files/{path*}", Permission.READ, "").returns();

    @Test
    void shouldKeepSlashesOnlyInTheRestOfAPath() {
        assertThat(FILE.url("a/b c+?", "/x//y z/")).isEqualTo("/moorage/v1/tasks/a%2Fb%20c%2B%3F/files/x/y%20z");
    }

    @Test
    void shouldRejectTheWrongNumberOfPathParameters() {
        assertThatThrownBy(() -> FILE.url("a")).hasMessageStartingWith("Too few");
        assertThatThrownBy(() -> FILE.url("a", "b", "c")).hasMessageStartingWith("Too many");
    }

    @Test
    void shouldDeriveTheStandbyModeFromThePermission() {
        assertThat(FILE.standby()).isEqualTo(StandbyMode.FORWARD);
        assertThat(Operation.external("GET", "/a", Permission.PUBLIC).returns().standby())
                .isEqualTo(StandbyMode.LOCAL);
        assertThat(Operation.external("GET", "/a", Permission.MESOS_READ)
                        .returns()
                        .standby())
                .isEqualTo(StandbyMode.REDIRECT);
    }
}
