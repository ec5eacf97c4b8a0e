package io.moorage.master.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TaskRolesTest {
    @Test
    void shouldDropOnlyTheOldestTaskOfANamedRole() {
        var roles = new TaskRoles();
        var red = new Role("red");
        for (int i = 0; i <= TaskRoles.TASKS_MAX; i++) {
            roles.record(key("red" + i), red);
        }
        for (int i = 0; i <= TaskRoles.DEFAULT_ROLE_TASKS_MAX; i++) {
            roles.record(key("any" + i), Role.DEFAULT);
        }

        assertThat(Stream.of("red0", "any0")).allMatch(id -> roles.find(key(id)).isEmpty());
        assertThat(roles.find(key("red1"))).contains(red);
    }

    private static TaskKey key(String id) {
        return new TaskKey(new FrameworkId("f"), new TaskId(id));
    }
}
