package io.moorage.agent.engine;

import io.moorage.api.PythonEnvironment;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The directories of Python environments. They are chosen here, so that the journal has a task's complete variables, which its
 * checks and {@code moor exec} use too. The runtime installs the environment into the directory.
 */
public final class PythonLayout {
    /** The parent of all environments, in the work directory. */
    public static final String DIRECTORY = "python";

    private static final int NAME_LENGTH = 32;

    private PythonLayout() {}

    /** Returns the container with the variables that activate its environment, if it has one. */
    static ContainerConfig activate(ContainerConfig container, String workDir, Optional<Role> role) {
        if (container.task().python().isEmpty()) {
            return container;
        }
        var python = container.task().python().get();
        var variables = new TreeMap<>(container.environment());
        var path = variables.getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
        // The path decides which Python is found.
        var identity = String.join(
                "\0",
                role.orElse(Role.DEFAULT).value(),
                container.task().command().user().orElse(""),
                python.version().orElse(""),
                python.source().orElse(""),
                python.lock().orElse(""),
                path);
        var name =
                BundleManifest.digest(identity.getBytes(StandardCharsets.UTF_8)).substring(0, NAME_LENGTH);
        var directory = String.join("/", workDir, DIRECTORY, name);
        variables.put(PythonEnvironment.VARIABLE, directory);
        variables.put("PATH", directory + "/bin:" + path);
        variables.putIfAbsent("PYTHONUNBUFFERED", "1");
        return container.withEnvironment(variables);
    }
}
