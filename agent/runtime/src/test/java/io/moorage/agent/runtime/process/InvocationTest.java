package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Readers of a process that keeps calling exec. */
class InvocationTest {
    private final String seat = UUID.randomUUID().toString();
    private Process process;

    @BeforeEach
    void start() throws Exception {

        var script = "exec /bin/sh -c \"$0\" \"$0\" $(($1 + 1))";
        var builder = new ProcessBuilder("/bin/sh", "-c", script, script, "0");
        builder.environment().put("SEAT", seat);
        // Each variable lengthens the time in which the kernel shows the arguments but no environment.
        IntStream.range(0, 1000).forEach(i -> builder.environment().put("V" + i, "x"));
        process = builder.start();
    }

    @AfterEach
    void stop() throws Exception {
        process.destroyForcibly().waitFor();
    }

    @Test
    void shouldReadTheWholeEnvironment() throws Exception {
        var confined = new ConfinedProcess(process.toHandle());
        for (int read = 0; read < 200; read++) {
            assertThat(confined.environment().get("SEAT")).isEqualTo(seat);
        }
    }

    @Test
    void shouldFindTheProcessByItsTokenInEveryScan() {
        for (int scan = 0; scan < 50; scan++) {
            assertThat(ProcessTable.read("SEAT").find(Set.of(seat), Set.of(), List.of()))
                    .extracting(ProcessTable.Entry::handle)
                    .containsExactly(process.toHandle());
        }
    }

    @Test
    void shouldAcceptAnEmptyEnvironment() throws Exception {
        stop();
        var builder = new ProcessBuilder("/bin/cat");
        builder.environment().clear();
        process = builder.start();

        assertThat(new ConfinedProcess(process.toHandle()).environment()).isEmpty();
    }

    @Test
    void shouldNotWaitForAProcessThatHasExited() throws Exception {
        stop();

        assertThat(Invocation.of(process.pid(), Duration.ofDays(1))).isEmpty();
    }

    @Test
    @Timeout(60)
    void shouldNotWaitForAProcessThatHasUnmappedItsArguments(@TempDir Path proc) throws IOException {
        for (var name : List.of("cmdline", "environ", "exe")) {
            Files.createFile(proc.resolve(name));
        }
        Files.writeString(proc.resolve("stat"), "7 (stub) S" + " 1".repeat(49));

        assertThat(Invocation.of(proc, Duration.ofMinutes(2))).isEmpty();
    }
}
