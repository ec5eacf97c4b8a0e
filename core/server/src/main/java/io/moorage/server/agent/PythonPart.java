package io.moorage.server.agent;

import io.moorage.agent.engine.PythonLayout;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.python.PythonEnvironments;
import io.moorage.endpoints.ShippedProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds what an agent needs for Python environments. */
final class PythonPart {
    private PythonPart() {}

    /** uv is {@code MOORAGE_UV}, or else the program of this release or checkout. Its version decides the format of locks. */
    static PythonEnvironments in(Path work, String taskPath, HostUsers users) {
        var named = System.getenv().getOrDefault("MOORAGE_UV", "");
        var uv = Optional.of(named.isEmpty() ? ShippedProgram.path("uv") : Path.of(named))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
        return new PythonEnvironments(work.resolve(PythonLayout.DIRECTORY), uv, taskPath, users);
    }
}
