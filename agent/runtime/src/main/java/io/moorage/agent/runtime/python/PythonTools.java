package io.moorage.agent.runtime.python;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Copies of uv and its scripts that every user can run, wherever Moorage is installed. Thread-safe. */
final class PythonTools {
    /** The variable through which a client's job finds the script that resolves requirements. */
    static final String VARIABLE = "MOORAGE_PYTHON_TOOL";

    /** The variable with a team's grants of local URLs. Without it, downloads are not limited. */
    static final String LOCAL_URLS = "MOORAGE_PYTHON_LOCAL_URLS";

    private static final String SCRIPT = "moorage-python";

    private final Path directory;
    private final Optional<Path> uv;
    private boolean written;

    PythonTools(Path directory, Optional<Path> uv) {
        this.directory = directory;
        this.uv = uv;
    }

    /** Returns the script. The first call writes the files. Blocks. */
    synchronized Path script() throws IOException {
        if (!written || !Files.exists(directory.resolve(SCRIPT))) {
            Files.createDirectories(directory);
            for (var shared : List.of(directory.resolveSibling(""), directory)) {
                Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwx--x--x"));
            }
            var program = uv.orElseThrow(() -> new IOException("this agent has no uv. Set MOORAGE_UV and restart it"));
            write("uv", Files.newInputStream(program));
            for (var name : List.of("environment.py", "guard.py", SCRIPT)) {
                write(name, Objects.requireNonNull(PythonTools.class.getResourceAsStream(name)));
            }
            written = true;
        }
        return directory.resolve(SCRIPT);
    }

    /** A task from before the agent's restart may still run the old file. */
    private void write(String name, InputStream content) throws IOException {
        var next = directory.resolve(name + ".next");
        try (content) {
            Files.copy(content, next, StandardCopyOption.REPLACE_EXISTING);
        }
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
