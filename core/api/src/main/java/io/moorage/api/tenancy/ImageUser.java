package io.moorage.api.tenancy;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Internal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The user of a tenant's confined container, see {@link ContainerInfo#imageUser}. A stored definition has it in its field
 * {@code user} as {@code NAME@ID}, so it reaches the tasks in the same way as a {@link RoleUser}.
 *
 * @param name a user of the image, or an empty string for the image's default
 * @param roleId the ID of the role's user
 */
@Internal
public record ImageUser(String name, int roleId) {
    /** The key of the launch policy that lists the roles with such users. */
    public static final String RULE = "image_users";

    /** As a submitted {@code user}, requests the image's default user in any syntax. It is never stored. */
    public static final String REQUEST = "@image";

    private static final String DEFAULT = "image";
    private static final Pattern FORM = Pattern.compile("(.+)@([0-9]{10})");

    /** Parameters that need no privilege, but reach the host's files or change what the firewall knows the container by. */
    private static final Set<String> EXCLUDED = Set.of("mount", "network", "ip", "ip6", "mac-address");

    /** Reads the result of {@link #text}; empty for any other user. */
    public static Optional<ImageUser> parse(String user) {
        var match = FORM.matcher(user);
        return match.matches()
                ? RoleUser.id(match.group(2) + ":" + match.group(2))
                        .map(id -> new ImageUser(match.group(1).equals(DEFAULT) ? "" : match.group(1), id))
                : Optional.empty();
    }

    /** Returns the role's user in the text of an image user, and any other user unchanged. */
    public static String onHost(String user) {
        return parse(user).map(found -> found.roleId + ":" + found.roleId).orElse(user);
    }

    /** Returns a setting with which the container cannot be confined. Host volumes are left to the caller. */
    public static Optional<String> conflict(ContainerInfo container) {
        if (container.network() == ContainerInfo.Network.HOST
                || !container.networks().isEmpty()) {
            return Optional.of("a network other than 'own'");
        }
        if (container.privileged()) {
            return Optional.of("'privileged'");
        }
        return container.parameters().stream()
                .filter(parameter ->
                        DockerOptions.privileged(parameter) || EXCLUDED.contains(DockerOptions.name(parameter)))
                .findFirst()
                .map(parameter -> "the Docker parameter '%s'".formatted(parameter.key()));
    }

    /** Returns the stored form, such as {@code postgres@1912345678}, or {@code image@1912345678} for the default. */
    public String text() {
        return (name.isEmpty() ? DEFAULT : name) + "@" + roleId;
    }
}
