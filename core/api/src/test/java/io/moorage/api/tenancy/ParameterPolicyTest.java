package io.moorage.api.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ParameterPolicyTest {
    @Test
    void shouldNotLetAGrantOfAllParametersBypassOtherRules() {
        for (var key : List.of("privileged", "cap-add", "device", "pid", "volume", "volumes-from", "memory-swap")) {
            assertThat(violatedRules(false, key, "x")).as(key).containsExactly("privileged");
            assertThat(violatedRules(true, key, "x")).isEmpty();
        }
        assertThat(violatedRules(true, "net", "blue")).containsExactly("networks");
        assertThat(violatedRules(false, "network", "red")).isEmpty();
        assertThat(violatedRules(false, "net", "bridge")).isEmpty();
    }

    @Test
    void shouldGiveAnImageOfTypeMesosTheDefaultUserAndKeepItsType() {
        var image = new ContainerInfo(
                "app",
                ContainerInfo.Network.HOST,
                List.of(),
                List.of(),
                List.of(),
                false,
                false,
                List.of(),
                true,
                Optional.empty());
        var process = new ProcessAccess(CommandInfo.shell("true", Map.of()), Optional.of(image), Resources.NONE);

        var admitted = process.withDefault("shop");

        assertThat(admitted.user()).isEqualTo("shop");
        assertThat(admitted.container().orElseThrow().mesosImage()).isTrue();
    }

    private static List<String> violatedRules(boolean privileged, String key, String value) {
        var rules = new LaunchRules(
                Optional.empty(),
                privileged,
                true,
                Map.of("docker_parameters", List.of("*"), "networks", List.of("red")));
        var container = new ContainerInfo(
                "image",
                ContainerInfo.Network.HOST,
                List.of(),
                List.of(),
                List.of(new ContainerInfo.Parameter(key, value)),
                false,
                false);
        var process = new ProcessAccess(CommandInfo.shell("true", Map.of()), Optional.of(container), Resources.NONE);
        return rules.violations(process, user -> true, false).stream()
                .map(LaunchRules.Violation::rule)
                .toList();
    }
}
