package io.moorage.master.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.RoleUser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoveryRouteTest {

    @ParameterizedTest
    @CsvSource({"red,true,CLUSTER,true", "red,true,EXTERNAL,false", "red,false,CLUSTER,false", "*,true,CLUSTER,false"})
    void shouldHideATenantsTaskUnlessItIsExternal(
            String name, boolean roleUser, DiscoveryInfo.Visibility visibility, boolean hidden) {
        var role = new Role(name);
        var none = Optional.<String>empty();
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .name("t")
                .command(CommandInfo.shell("true", Map.of()).as(roleUser ? Optional.of(RoleUser.of(role)) : none))
                .discovery(
                        Optional.of(new DiscoveryInfo(visibility, none, none, none, none, List.of(), new TreeMap<>())))
                .build();

        assertThat(DiscoveryRoute.isPrivate(role, task, LaunchPolicy.NONE)).isEqualTo(hidden);
    }

    @ParameterizedTest
    @CsvSource({"a/b,true", "a/b.head-0,true", "ab,false", "a-b.head-0,false"})
    void shouldRecognizeTheNameOfAWorkloadInAGroup(String name, boolean path) {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .name(name)
                .command(CommandInfo.shell("true", Map.of()))
                .build();

        assertThat(DiscoveryRoute.isNamedByPath(task)).isEqualTo(path);
    }
}
