package io.moorage.agent.keeper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/** What a start request comes to: the program found, the environment complete; and why it could not be started. */
final class TaskProgram {
    private static final String PATH_DEFAULT = "/usr/local/bin:/usr/bin:/bin";

    private TaskProgram() {}

    /** Empty if the program is a bare name that the task's own PATH does not hold. */
    static Optional<PosixSpawn.Program> of(StartRequest request) {
        var environment = new ArrayList<String>(request.env().size() + 1);
        request.env().forEach((name, value) -> {
            if (!name.equals(LaunchToken.VARIABLE)) {
                environment.add(name + "=" + value);
            }
        });
        environment.add(request.token().environmentEntry());
        return program(request)
                .map(path -> new PosixSpawn.Program(
                        path,
                        request.argv(),
                        environment,
                        request.cwd(),
                        request.stdoutPath(),
                        request.stderrPath(),
                        request.files()));
    }

    private static Optional<String> program(StartRequest request) {
        String name = request.argv().get(0);
        if (name.contains("/")) {
            return Optional.of(name); // relative to the task's directory, which the child enters first
        }
        for (String directory : path(request).split(":", -1)) {
            Path candidate = request.cwd().resolve(directory).resolve(name);
            if (Files.isRegularFile(candidate) && Files.isExecutable(candidate)) {
                return Optional.of(candidate.toString());
            }
        }
        return Optional.empty();
    }

    private static String path(StartRequest request) {
        return request.env().getOrDefault("PATH", PATH_DEFAULT);
    }

    static String notFound(StartRequest request) {
        return "Cannot start task '" + request.taskId() + "': program '"
                + request.argv().get(0) + "' not found in " + path(request)
                + ". Use an absolute path, or set PATH in the task environment.";
    }

    /** The C library says which error, not at which step; looking again usually tells. */
    static String failed(StartRequest request, int error) {
        String asked = "Cannot start task '" + request.taskId() + "': ";
        String said = ": " + Libc.describe(error) + ".";
        if (!Files.isDirectory(request.cwd())) {
            return asked + "working directory '" + request.cwd() + "' is not accessible" + said
                    + " Create it before starting the task.";
        }
        for (Path output : new Path[] {request.stdoutPath(), request.stderrPath()}) {
            if (!Files.isWritable(output)) {
                return asked + "output file '" + output + "' cannot be written" + said
                        + " Check its directory and permissions.";
            }
        }
        for (Path file : request.files()) {
            if (!Files.isReadable(file)) {
                return asked + "'" + file + "' cannot be opened" + said;
            }
        }
        return asked + "'" + request.argv().get(0) + "' cannot be executed" + said
                + " Check its path, permissions and shebang line.";
    }
}
