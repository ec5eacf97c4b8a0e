package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Identifies the settings of a task that a launch policy could forbid. */
@Experimental
public final class HostAccess {
    private static final LaunchRules NOTHING_ALLOWED = new LaunchRules(
            Optional.empty(), false, false, Map.of("devices", List.of(), "docker_parameters", List.of()));

    private HostAccess() {}

    /** Returns a digest for each user, mount, privilege and similar setting that the task uses in the role. */
    public static Stream<String> of(Role role, TaskInfo task) {
        return NOTHING_ALLOWED.violations(task, user -> false, false).stream()
                .map(use -> digest(role.value() + " " + use.rule() + " " + use.subject()));
    }

    /** Digests are stored in the registry, so their input must not change between versions. */
    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
