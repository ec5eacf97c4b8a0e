package io.moorage.agent.runtime.names;

import io.moorage.api.ConfigFile;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.scheduler.ClusterDefaults;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides between service names and the host's mount namespace for a process task of root, which cannot have both. The task's
 * variable decides first, and otherwise the cluster's defaults. Only those of earlier releases look at the task's text.
 */
final class HostMounts {
    /** The program {@code mount} in the position of a command, with an argument. */
    private static final Pattern MOUNT = Pattern.compile(
            "(^|[;&|(\\n]|\\b(sudo|exec|then|else|do) )\\s*(/(usr/)?s?bin/)?u?mount(\\.\\w+)? +[^\\s;&|)>]");

    /** A call of {@code mount} that only lists file systems. */
    private static final Pattern LISTING = Pattern.compile(
            "\\bmount( +(-[lvhV]+|--show-labels|--verbose|--version|-t +[\\w,.]+)){0,4} *(?=$|[;&|)>\\n]|\\d>)");

    private static final Pattern SERVICE_NAME = Pattern.compile("\\w\\.moorage(?![\\w.-])");

    private HostMounts() {}

    static boolean arePreferredBy(ContainerConfig container, ClusterDefaults defaults) {
        var task = container.task();
        var command =
                task.command().value() + " " + String.join(" ", task.command().arguments());
        // Jobs that were written for 0.4 may rely on its guess.
        boolean jobMounts = defaults.hasBehaviorOf04()
                && !defaults.atLeast(5)
                && !container.environment().containsKey(NameService.APP_ID)
                && MOUNT.matcher(LISTING.matcher(command).replaceAll("true")).find();
        if ("true".equals(container.environment().get(NameService.VARIABLE)) || (defaults.atLeast(3) && !jobMounts)) {
            return false;
        }
        var files = task.configFiles().values().stream().map(ConfigFile::text);
        return Stream.concat(
                        Stream.concat(
                                Stream.of(
                                        command,
                                        task.healthChecks().toString(),
                                        task.check().toString()),
                                container.environment().values().stream()),
                        files)
                .noneMatch(text -> SERVICE_NAME.matcher(text).find());
    }
}
