package io.moorage.agent.runtime.names;

import io.moorage.api.ConfigFile;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.scheduler.ReleaseDefaults;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides between service names and the host's mount namespace for a process task of root, which cannot have both. What the
 * task itself shows decides first, and otherwise the cluster's defaults.
 */
final class HostMounts {
    /** The program {@code mount} in the position of a command, with an argument. */
    private static final Pattern MOUNT = Pattern.compile(
            "(^|[;&|(\\n]|\\b(sudo|exec|then|else|do) )\\s*(/(usr/)?s?bin/)?u?mount(\\.\\w+)? +[^\\s;&|)>]");

    private static final Pattern SERVICE_NAME = Pattern.compile("\\w\\.moorage(?![\\w.-])");

    private HostMounts() {}

    static boolean arePreferredBy(ContainerConfig container, ReleaseDefaults defaults) {
        var task = container.task();
        var command =
                task.command().value() + " " + String.join(" ", task.command().arguments());
        // Release 0.3 gave every service a namespace, but a job only while its role saw a service.
        boolean jobMounts = !container.environment().containsKey(NameService.APP_ID)
                && MOUNT.matcher(command).find();
        if ("true".equals(container.environment().get(NameService.VARIABLE))
                || (defaults != ReleaseDefaults.V0_2 && !jobMounts)) {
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
