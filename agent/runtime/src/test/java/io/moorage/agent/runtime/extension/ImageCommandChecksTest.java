package io.moorage.agent.runtime.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.health.CommandProbes;
import io.moorage.agent.runtime.health.ProbeResult;
import io.moorage.api.CheckStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageCommandChecksTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ON_HOST = 99;

    @ParameterizedTest
    @CsvSource({", 0", ", 1", ", 127", "root, 126", "postgres, 127", "2070075044, 127"})
    void shouldRunACheckOnlyInTheContainer(String user, int inside, @TempDir Path directory) {
        var command = CommandInfo.shell("check", Map.of()).as(Optional.ofNullable(user));
        var image = new ContainerInfo("i", ContainerInfo.Network.NONE, List.of(), List.of(), List.of(), false, false);
        CommandProbes onHost = (container, check, timeout) ->
                new ProbeResult(new CheckStatus.Command(Optional.of(ON_HOST)), Optional.empty());
        try (var agent = new ExtendedRuntime(directory, TIMEOUT, prepared -> new Exiting(inside))) {
            agent.recover(List.of());
            agent.events.started(
                    agent.launch(ExtendedRuntime.shell("run").command(command).container(Optional.of(image))));

            var result = agent.plugins.probes(onHost).run(agent.launched.getLast(), command, TIMEOUT);

            assertThat(result.found()).isEqualTo(new CheckStatus.Command(Optional.of(inside)));
        }
    }

    /** A runtime in whose containers every command exits with one code. */
    private static final class Exiting extends FakeRuntime {
        private final int code;

        Exiting(int code) {
            this.code = code;
        }

        @Override
        public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) {
            return new Exited(1, code);
        }
    }

    private record Exited(long pid, int code) implements ExecProcess {
        @Override
        public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
            return new ExitStatus.Exited(code);
        }

        @Override
        public void write(byte[] bytes) {}

        @Override
        public void closeInput() {}

        @Override
        public void resize(TerminalSize size) {}

        @Override
        public void signal(int signal) {}
    }
}
