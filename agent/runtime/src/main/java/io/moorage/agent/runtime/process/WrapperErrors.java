package io.moorage.agent.runtime.process;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The error output of exec prefixes that run before the switch to a task's user. It stays outside the sandbox, where
 * that user could redirect it with a link, and becomes part of the task's terminal status.
 */
record WrapperErrors(Path directory) {
    private static final int BYTES_MAX = 1024;

    Path create(ContainerId id) throws IOException {
        return Files.createDirectories(directory).resolve(id.value());
    }

    /** Deletes the output, and returns it as a suffix for a status message. */
    String take(ContainerId id) {
        var file = directory.resolve(id.value());
        if (!Files.exists(file)) {
            return "";
        }
        try (var in = Files.newInputStream(file)) {
            Files.delete(file);
            var text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8).strip();
            return text.isEmpty() ? "" : ". An isolator's wrapper reported: " + text;
        } catch (IOException e) {
            return ". Cannot read the output of the isolators' wrappers: " + e;
        }
    }
}
