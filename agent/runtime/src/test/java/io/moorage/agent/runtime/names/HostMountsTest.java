package io.moorage.agent.runtime.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.scheduler.ClusterDefaults;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostMountsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mount -t tmpfs none /data            |                       | true  | true
            mount -t tmpfs none /data            | MARATHON_APP_ID       | true  | false
            mount -t tmpfs none /data            | MOORAGE_SERVICE_NAMES | false | false
            true && /sbin/mount.nfs a:/b /c      |                       | true  | true
            echo waiting for the mount now       |                       | true  | false
            mount > list; ./job --mount=x        |                       | true  | false
            'mount -l | wc -l; sh use.sh'        |                       | true  | false
            mount -v -t nfs 2>&1; sh use.sh      |                       | true  | false
            mount -l; mount -a                   |                       | true  | true
            ./job                                | MOORAGE_SERVICE_NAMES | false | false
            mount a b; psql -h db.shop.moorage   |                       | false | false
            java io.moorage.Main                 |                       | true  | false
            """)
    void shouldFollowTheVariableAndThenTheDefaults(String line, String variable, boolean with02, boolean after04) {
        var variables = new TreeMap<>(variable == null ? Map.<String, String>of() : Map.of(variable, "true"));
        var task = TaskInfo.process(
                new TaskId("t"), "t", new AgentId("a"), Resources.NONE, CommandInfo.shell(line, variables));
        var container = new ContainerConfig(new ContainerId("c"), new FrameworkId("f"), task, "/s", variables, "");

        Map.of("0.2", with02, "0.2+0.4", with02, "0.3", false, "0.3+0.4", after04, "0.4", after04, "0.5", false)
                .forEach((defaults, expected) -> assertThat(HostMounts.arePreferredBy(
                                container, ClusterDefaults.parse(defaults).orElseThrow()))
                        .as(defaults)
                        .isEqualTo(expected));
    }
}
