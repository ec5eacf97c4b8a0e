package io.moorage.agent.keeper;

import java.nio.file.Path;
import java.util.ArrayList;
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
 * @param files absolute; opened for reading as descriptors 3, 4 and so on, before the keeper responds
 */
public record StartRequest(
        KeeperTaskId taskId,
        LaunchToken token,
        List<String> argv,
        Map<String, String> env,
        Path cwd,
        Path stdoutPath,
        Path stderrPath,
        List<Path> files) {
    public static final int ARGUMENTS_MAX = 4096;
    public static final int VARIABLES_MAX = 4096;

    /** A shell can name descriptors up to 9. */
    static final int FILES_MAX = 7;

    public StartRequest {
        argv = List.copyOf(argv);
        env = Map.copyOf(env);
        files = List.copyOf(files);
        check(files.size() <= FILES_MAX, "there must be at most " + FILES_MAX + " files");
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
        check(files.stream().allMatch(Path::isAbsolute), "paths must be absolute");
    }

    public StartRequest(
            KeeperTaskId taskId,
            LaunchToken token,
            List<String> argv,
            Map<String, String> env,
            Path cwd,
            Path stdoutPath,
            Path stderrPath) {
        this(taskId, token, argv, env, cwd, stdoutPath, stderrPath, List.of());
    }

    /** Returns the request for a keeper that cannot open files. A shell opens them, shortly after the keeper responds. */
    StartRequest openedByShell() {
        var script = new StringBuilder("exec");
        for (int i = 0; i < files.size(); i++) {
            script.append(" %d<\"$%d\"".formatted(3 + i, 1 + i));
        }
        var all = new ArrayList<>(
                List.of("/bin/sh", "-c", script + "; shift " + files.size() + "; exec \"$@\"", "open-files"));
        files.forEach(file -> all.add(file.toString()));
        all.addAll(argv);
        return new StartRequest(taskId, token, all, env, cwd, stdoutPath, stderrPath);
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
