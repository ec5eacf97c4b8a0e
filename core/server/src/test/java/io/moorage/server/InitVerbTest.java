package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitVerbTest {
    @TempDir
    private Path home;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "an agent requires Linux")
    @Tag("full")
    @Tag("scenarios")
    void shouldPrintDefinitionsThatRunOnARealCluster() throws Exception {
        try (var up = new LocalCluster("marathon-like", "chronos-like", "batch")) {
            // given
            up.start("--runtime", "process");
            var terminal = Terminal.at(up);

            // when each is submitted unchanged, and validated with its optional fields enabled
            for (String kind : List.of("service", "cron", "batch", "workflow")) {
                submit(terminal, init(kind, "my-" + kind), "--detach");
                submit(terminal, init(kind, "007").replaceAll("(?m)^#(?=[a-z]|  )", ""), "--dry-run");
            }
            // In the first minute after a slot, the new job is already running that slot.
            var started = terminal.run("jobs", "my-cron", "--now");
            assertThat(started.output() + started.errors()).containsAnyOf("Started a run", "still active");

            // then
            assertThat(terminal.run("ps").output()).contains("my-service", "my-cron", "my-batch");
            for (String id : List.of("my-service", "my-cron", "my-batch")) {
                up.await(id + " prints", () -> terminal.run("logs", id).output().contains("Hello from"));
            }
            up.await(
                    "the agent and the events show the service",
                    () -> terminal.run("describe", "A0")
                                    .output()
                                    .matches("(?s).*\nmy-service\\.\\w+ +marathon +\\* +running .*")
                            && terminal.run("events")
                                    .output()
                                    .matches("(?s).*Z  info +Task 'my-service\\.\\w+' is running.*"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "service, Web",
        "service, a//b",
        "service, shop/tasks",
        "cron, a\"b",
        "cron, ..",
        "batch, a/b",
        "batch, ''"
    })
    void shouldRejectANameThatTheFrameworkWouldReject(String kind, String name) {
        // when
        var result = new Terminal(home, Map.of()).run("init", kind, name);

        // then
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).isEmpty();
        assertThat(result.errors()).contains("named '" + name + "'", "The name must have");
    }

    @Test
    void shouldUseADefaultNameAndPrintJsonOnRequest() throws IOException {
        // when
        var json = new Terminal(home, Map.of())
                .run("init", "service", "-o", "json")
                .json();

        // then
        assertThat(json.path("yaml").asText()).isEqualTo(init("service", "my-service"));
        assertThat(init("service", "/shop/web")).contains("\nid: \"/shop/web\"\n");
    }

    private String init(String kind, String name) {
        return new Terminal(home, Map.of()).run("init", kind, name).output();
    }

    private void submit(Terminal terminal, String yaml, String flag) throws IOException {
        Path file = Files.writeString(home.resolve("definition.yaml"), yaml);
        var result = terminal.run("run", file.toString(), flag);
        assertThat(result.errors()).as(yaml).isEmpty();
        assertThat(result.exitCode()).isZero();
    }
}
