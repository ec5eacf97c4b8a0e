package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The bin-packing allocator's zip under a real {@code up}. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class AllocatorEndToEndTest {
    private static final int INSTANCES = 6;

    private LocalCluster up;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        up = new LocalCluster("marathon-like", "../plugins/bin-packing-allocator");
        terminal = Terminal.at(up);
    }

    @AfterEach
    void end() throws IOException {
        up.close();
    }

    @Test
    void shouldFillOneAgentBeforeTheOther() throws Exception {
        // given
        up.start("--agents", "2", "--allocator", "bin-packing");
        var definition = Files.writeString(up.home().resolve("web.json"), """
                {"id":"/web","cmd":"exec sleep 86417","cpus":0.05,"mem":8,"instances":%d}
                """.formatted(INSTANCES));

        // when
        assertThat(terminal.run("run", definition.toString(), "--detach").errors())
                .isEmpty();
        up.await("all run", () -> terminal.run("ps").output().contains("%1$d/%1$d".formatted(INSTANCES)));

        // then
        var hosts = terminal.master().get("/moorage/v1/state").json().path("agents");
        int used = 0;
        for (var agent : hosts) {
            used += agent.path("tasks").isEmpty() ? 0 : 1;
        }
        assertThat(used).isEqualTo(1);
        var allocator = terminal.master().get("/moorage/v1/allocator").json();
        assertThat(allocator.path("name").asText()).isEqualTo("bin-packing");
        assertThat(allocator.path("state").asText()).isEqualTo("RUNNING");
        assertThat(allocator.path("offers").asInt()).isPositive();
        assertThat(terminal.run("plugin", "list").output()).containsPattern("bin-packing .*running");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldRefuseAnAllocatorThatIsNotThere() {
        // when
        var refused = terminal.run(
                "master", "--http", "127.0.0.1:0", "--data", up.data().toString(), "--allocator", "nobody");

        // then
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.errors()).contains("Allocator 'nobody' not found (available: bin-packing, drf).");
    }
}
