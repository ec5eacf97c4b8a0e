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

/** A job that waits for memory runs once somebody has done what {@code moor explain} advises. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class ExplainEndToEndTest {
    private LocalCluster up;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        up = new LocalCluster("batch");
        terminal = Terminal.at(up);
    }

    @AfterEach
    void end() throws IOException {
        up.close();
    }

    private void run(String id, int mem) throws IOException {
        var job = """
                {"id":"%s","tasks":["sleep 1000"],"cpus":0.1,"mem":%d}""".formatted(id, mem);
        var file = Files.writeString(up.home().resolve(id + ".json"), job);
        assertThat(terminal.run("run", file.toString(), "--detach").errors()).isEmpty();
    }

    private boolean runs(String id) throws IOException {
        return terminal.run("batch", "status", id, "-o", "json")
                        .json()
                        .path("live")
                        .asInt()
                == 1;
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldRunOnceWhatIsAdvisedIsDone() throws Exception {
        // given
        up.start("--resources", "cpus:2;mem:1000");
        run("first", 700);
        up.await("the first runs", () -> runs("first"));
        run("second", 512);

        // when
        up.await(
                "the second was offered too little",
                () -> terminal.run("explain", "second", "--details").output().contains("closest match: "));
        var explained = terminal.run("explain", "second").output();

        // then
        assertThat(explained)
                .contains("batch:second", "second: 1 task waiting")
                .contains("offers 300 MiB of memory, but the task needs 512")
                .contains("is short by 212 MiB of memory: task 'first")
                .containsPattern("to fix: free 212 MiB of memory on agent '.*': task 'first.*' holds .*700 MiB");

        // when
        assertThat(terminal.run("batch", "cancel", "first").errors()).isEmpty();

        // then
        up.await("the second runs", () -> runs("second"));
        assertThat(terminal.run("explain", "batch").output()).contains("Framework '", "in role '*'");
        assertThat(terminal.run("explain", "nothing").exitCode()).isEqualTo(1);
    }
}
