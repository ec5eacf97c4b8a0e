package io.moorage.agent.runtime;

import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Keeps the host's users out of a volume in which a container can create setuid files. It closes the directory above the volume to
 * all but the role's user, whose processes reach their volumes through links and cannot gain privileges. Needs root; blocks.
 */
public final class VolumeAccess {
    private static final String MODE = "unix:mode";
    private static final String GID = "unix:gid";
    private static final int CLOSED = 0700;
    private static final int GROUP_ONLY = 0710;
    private static final int OF_A_PROCESS = 0750;

    private VolumeAccess() {}

    static void close(Path volume, HostUser team) throws IOException {
        var parent = Objects.requireNonNull(volume.getParent());
        if (mode(parent) == CLOSED || isOpenOnlyTo(parent, team)) {
            Files.setAttribute(parent, GID, team.gid());
            return;
        }
        if (isShared(parent)) {
            try (var others = Files.newDirectoryStream(parent, other -> !other.equals(volume))) {
                for (var other : others) {
                    int gid = (int) Files.getAttribute(other, GID);
                    if (mode(other) == OF_A_PROCESS && gid != 0 && gid != team.gid()) {
                        throw new IOException(
                                "closing '%s' to the host's users would lock out the process that has volume '%s'; use a named volume"
                                        .formatted(parent, other.getFileName()));
                    }
                }
            }
        }
        openOnlyTo(parent, team);
    }

    /** Lets the user of a process pass the directory above its volume, unless that is reserved for a role's user. */
    public static void admit(Path volume, HostUser user) throws IOException {
        var parent = Objects.requireNonNull(volume.getParent());
        if (mode(parent) != CLOSED && (mode(parent) != GROUP_ONLY || isOpenOnlyTo(parent, user))) {
            return;
        }
        int gid = (int) Files.getAttribute(parent, GID);
        if (gid != user.gid() && RoleUser.id(gid + ":" + gid).isPresent()) {
            throw new IOException(
                    "'%s' is open only to the team's user %d, because its containers can create setuid files there; remove 'user', or use a new named volume"
                            .formatted(parent, gid));
        }
        if (!isShared(parent)) {
            openOnlyTo(parent, user);
        }
    }

    /** In Mesos' layout, all volumes of a role have one parent, whose mode an operator may have set. */
    private static boolean isShared(Path parent) {
        return Objects.requireNonNull(parent.getParent()).endsWith("roles");
    }

    private static boolean isOpenOnlyTo(Path directory, HostUser user) throws IOException {
        return mode(directory) == GROUP_ONLY
                && Files.getAttribute(directory, GID).equals(user.gid());
    }

    private static void openOnlyTo(Path directory, HostUser user) throws IOException {
        Files.setAttribute(directory, GID, user.gid());
        Files.setAttribute(directory, MODE, GROUP_ONLY);
    }

    private static int mode(Path path) throws IOException {
        return (int) Files.getAttribute(path, MODE) & 0777;
    }
}
