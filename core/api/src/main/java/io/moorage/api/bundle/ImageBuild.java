package io.moorage.api.bundle;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import io.moorage.api.TaskInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The command of a task that builds an image for its role. The agent replaces the command with its image builder. The task
 * fetches its context into {@link #CONTEXT}, and has its secrets as files in {@link #SECRETS} and at {@link #LOGIN}. After a
 * successful build, the agent stores the image and writes its name to {@link #RESULT}.
 *
 * @param dockerfile a path in the context
 * @param target the stage to build; empty for the last
 * @param args the values of {@code ARG} instructions
 */
@Experimental
public record ImageBuild(String dockerfile, Optional<String> target, SortedMap<String, String> args) {
    public static final String CONTEXT = "context";
    /** The prefix of a secret's file, which its ID follows. */
    public static final String SECRETS = "build-secrets/";
    /** A Docker {@code config.json} with the logins for base images. */
    public static final String LOGIN = "build-login.json";

    public static final String RESULT = "image";
    /** The place in a context's bundle of a Dockerfile that {@code COPY} must not see. */
    public static final String DETACHED_DOCKERFILE = ".moorage.Dockerfile";

    private static final String PROGRAM = "moorage:build";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}");

    public ImageBuild {
        args = Collections.unmodifiableSortedMap(new TreeMap<>(args));
        if (!BundleEntry.isInside(dockerfile)) {
            throw new IllegalArgumentException(
                    "The Dockerfile must be a path inside the context, without '.' or '..'.");
        }
        if (!target.stream().allMatch(ImageBuild::isName)
                || !args.keySet().stream().allMatch(ImageBuild::isName)) {
            throw new IllegalArgumentException(
                    "The names of a target and of arguments must have only letters, digits, '_', '.' and '-'.");
        }
    }

    /** Returns whether a text can name a stage, an argument or a secret. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns whether a task asks for a build, even if its arguments are not valid. */
    public static boolean isBuild(TaskInfo task) {
        var command = task.command();
        return command.value().equals(PROGRAM)
                && !command.shell()
                && task.executor().isEmpty()
                && task.container().filter(ContainerInfo::hasImage).isEmpty();
    }

    /** Reads the result of {@link #argv}; empty for any other command. */
    public static Optional<ImageBuild> parse(List<String> argv) {
        if (argv.size() < 3 || !argv.getFirst().equals(PROGRAM)) {
            return Optional.empty();
        }
        var args = new TreeMap<String, String>();
        for (var word : argv.subList(3, argv.size())) {
            var parts = word.split("=", 2);
            args.put(parts[0], parts[parts.length - 1]);
        }
        try {
            return Optional.of(
                            new ImageBuild(argv.get(1), Optional.of(argv.get(2)).filter(name -> !name.isEmpty()), args))
                    .filter(build -> build.argv().equals(argv));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the program and arguments of the task's command. */
    public List<String> argv() {
        var argv = new ArrayList<>(List.of(PROGRAM, dockerfile, target.orElse("")));
        args.forEach((name, value) -> argv.add(name + "=" + value));
        return List.copyOf(argv);
    }
}
