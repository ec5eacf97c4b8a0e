package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A file on the agent's host. */
record LocalSource(Path file, Optional<HostUser> user) implements FetchSource {
    private static final Duration READ_TIMEOUT = Duration.ofHours(1);

    @Override
    public void fetchTo(SandboxWriter writer, Path target) throws IOException, InterruptedException {
        writer.copy(file, target);
    }

    @Override
    public void fill(Slot slot) throws IOException, InterruptedException {
        var size = program("stat", "-Lc%s").output().strip();
        try (var out = slot.open(Long.parseLong(size))) {
            program("cat").run(out);
        }
    }

    private SourceProgram program(String... words) {
        var command = new ArrayList<>(List.of(words));
        command.addAll(List.of("--", file.toString()));
        return new SourceProgram(
                "'%s'".formatted(words[0]),
                user.map(one -> one.process(command)).orElseGet(() -> new ProcessBuilder(command)),
                READ_TIMEOUT);
    }
}
