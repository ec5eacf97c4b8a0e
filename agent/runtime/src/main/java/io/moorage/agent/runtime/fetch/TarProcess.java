package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A run of tar in a sandbox, with the rights of the task's user. */
final class TarProcess implements AutoCloseable {
    private static final int ERROR_BYTES_MAX = 500;

    private final Path errors;
    private final Process process;

    TarProcess(Path sandbox, Optional<HostUser> user, List<String> command) throws IOException {
        errors = Files.createTempFile("moor-tar", ".err");
        try {
            process = user.map(one -> one.process(command))
                    .orElseGet(() -> new ProcessBuilder(command))
                    .directory(sandbox.toFile())
                    .redirectError(errors.toFile())
                    .start();
        } catch (IOException e) {
            Files.delete(errors);
            throw e;
        }
    }

    Process process() {
        return process;
    }

    /** Returns false if tar has closed the pipe. Its exit status then has the cause. */
    boolean write(byte[] bytes, int count) {
        try {
            process.getOutputStream().write(bytes, 0, count);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    void endInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException ignored) {
            // The exit status has the cause.
        }
    }

    void awaitSuccess() throws IOException, InterruptedException {
        int code = process.waitFor();
        if (code != 0) {
            try (var in = Files.newInputStream(errors)) {
                throw new IOException("tar exited with code %d: %s"
                        .formatted(code, new String(in.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8).strip()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        Files.delete(errors);
    }
}
