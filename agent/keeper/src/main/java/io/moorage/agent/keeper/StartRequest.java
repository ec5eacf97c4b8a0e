package io.moorage.agent.keeper;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A task to be started.
 *
 * @param argv the program and its arguments; a program without a slash is looked up in the PATH of {@code env}, never in the keeper's
 * @param env the whole environment of the task; the keeper adds {@value LaunchToken#VARIABLE} and nothing else
 * @param cwd absolute; must exist
 * @param stdoutPath absolute; created if absent, appended to
 * @param stderrPath as stdoutPath; may be the same file
 */
public record StartRequest(
        KeeperTaskId taskId,
        LaunchToken token,
        List<String> argv,
        Map<String, String> env,
        Path cwd,
        Path stdoutPath,
        Path stderrPath) {
    public static final int ARGUMENTS_MAX = 4096;
    public static final int VARIABLES_MAX = 4096;

    public StartRequest {
        argv = List.copyOf(argv);
        env = Map.copyOf(env);
        check(!argv.isEmpty() && argv.size() <= ARGUMENTS_MAX, "argv must have 1 to " + ARGUMENTS_MAX + " entries");
        check(env.size() <= VARIABLES_MAX, "env must have at most " + VARIABLES_MAX + " variables");
        check(!argv.get(0).isEmpty(), "the program must not be empty");
        check(argv.stream().noneMatch(StartRequest::holdsNul), "arguments must not contain NUL");
        env.forEach((name, value) -> {
            check(
                    !name.isEmpty() && name.indexOf('=') < 0 && !holdsNul(name),
                    "variable names must not be empty or contain '=' or NUL");
            check(!holdsNul(value), "variable values must not contain NUL");
        });
        check(cwd.isAbsolute() && stdoutPath.isAbsolute() && stderrPath.isAbsolute(), "paths must be absolute");
    }

    private static void check(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException("Invalid start request: " + rule + ".");
        }
    }

    private static boolean holdsNul(String text) {
        return text.indexOf('\0') >= 0;
    }

    /** Without environment and token: they may be secret and this may be logged. */
    @Override
    public String toString() {
        return "StartRequest[taskId=" + taskId + ", argv=" + argv.size() + " arguments, cwd=" + cwd + "]";
    }
}
