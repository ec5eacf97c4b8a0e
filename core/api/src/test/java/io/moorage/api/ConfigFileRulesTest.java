package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.template.FileTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileRulesTest {
    private static final List<String> VOLUMES = List.of("./data/", "/var/lib/db", "in/pw");

    private static Optional<String> problem(String path, ConfigFile file) {
        return ConfigFileRules.problem(TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .container(Optional.of(ContainerInfo.process(
                        List.of(new ContainerInfo.Volume("/srv", "data", false)), List.of(), List.of())))
                .configFiles(new TreeMap<>(Map.of(path, file)))
                .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.conf", "etc/ä b/c", "database", "/etc/nginx/nginx.conf", "/var/lib/db/extra.conf"})
    void shouldAcceptAPathInTheTask(String path) {
        assertThat(ConfigFileRules.pathProblem(path, true, List.of(path, "conf/a"), VOLUMES))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../a",
                "a/../../b",
                "/",
                "a/",
                "a\nb",
                "stdout",
                "stderr/a",
                ".moorage-outputs.tar",
                "data",
                "data/a",
                "in",
                "/var/lib/db",
                "conf",
                "conf/a/b"
            })
    void shouldRejectAPathOutsideTheTaskOrInTheWayOfAnother(String path) {
        assertThat(ConfigFileRules.pathProblem(path, true, List.of(path, "conf/a"), VOLUMES))
                .isPresent();
    }

    @Test
    void shouldCheckTheTaskOfAnyFramework() {
        var inline = new TreeMap<>(Map.of("s", SecretReference.ofInline(Blob.utf8("v"))));

        assertThat(problem("a", ConfigFile.literal("{{"))).isEmpty();
        assertThat(problem("/a", ConfigFile.literal("")).orElseThrow()).contains("needs an image");
        assertThat(problem("data/a", ConfigFile.literal("")).orElseThrow()).contains("overlaps 'data'");
        assertThat(problem("a", ConfigFile.literal("x".repeat(ConfigFile.LENGTH_MAX + 1)))
                        .orElseThrow())
                .contains("limits");
        assertThat(problem("a", new ConfigFile("{{secret s}}", true, inline, List.of(), Optional.empty()))
                        .orElseThrow())
                .contains("inline");
        assertThat(problem("a", FileTemplate.file("{{range /a}}{{end}}", Optional.of(new ConfigFile.Signal(0))))
                        .orElseThrow())
                .contains("no signal 0");
        var many = IntStream.range(0, 65)
                .mapToObj("{{range /a%d}}{{end}}"::formatted)
                .collect(Collectors.joining());
        assertThat(problem("a", FileTemplate.file(many, Optional.empty())).orElseThrow())
                .contains("more than 64 services");
    }
}
