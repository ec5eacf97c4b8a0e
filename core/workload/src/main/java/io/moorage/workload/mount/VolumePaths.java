package io.moorage.workload.mount;

import io.moorage.api.Internal;
import io.moorage.api.isolation.Mount;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for the path of a persistent or named volume. Each method returns an error message. */
@Internal
public final class VolumePaths {
    private static final Pattern RESERVED = Pattern.compile("/(proc|sys|dev)(/.*)?|/mnt(/mesos(/sandbox(/.*)?)?)?");

    /** An agent cannot add a mount point where every user writes, and a cleaner would delete one. Two are links into /run. */
    private static final Pattern TEMPORARY = Pattern.compile("(/var)?/tmp/.*|/var/(run|lock)(/.*)?");

    private VolumePaths() {}

    public static Optional<String> problem(String path) {
        if (path.startsWith("/")
                ? !isPlain(path)
                : path.contains("/") || Set.of(".", "..", "stdout", "stderr").contains(path)) {
            return Optional.of(
                    "Must be a directory name such as 'data', or an absolute path without empty, '.' or '..' segments.");
        }
        return Optional.of("This path belongs to the kernel or the sandbox. Choose another.")
                .filter(any -> RESERVED.matcher(path).matches());
    }

    public static Optional<String> problemWithoutImage(String path) {
        return Optional.of(
                        "Without an image, a volume cannot be in a system or temporary directory. Use a path such as '/var/lib/NAME'.")
                .filter(any ->
                        Mount.isSystemPath(path) || TEMPORARY.matcher(path).matches());
    }

    private static boolean isPlain(String absolute) {
        return absolute.chars().noneMatch(Character::isISOControl)
                && Stream.of(absolute.substring(1).split("/", -1)).noneMatch(Set.of("", ".", "..")::contains);
    }
}
