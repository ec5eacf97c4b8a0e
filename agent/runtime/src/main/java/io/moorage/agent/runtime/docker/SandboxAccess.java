package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.HostVolumes;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Lets a container that does not run as root use its sandbox and the files fetched into it. Runs before the container starts. */
final class SandboxAccess {
    private static final String UID = "unix:uid";
    private static final String MODE = "unix:mode";

    private SandboxAccess() {}

    static void grant(ContainerConfig container, int uid) throws IOException {
        var sandbox = Path.of(container.sandbox());
        var owner = Files.getAttribute(sandbox, UID);
        if (owner.equals(uid)
                && uid != 0
                && Files.getAttribute(Path.of("/proc/self"), UID).equals(0)) {
            grantVolumes(container, uid); // The user has fetched its own files.
        } else if (owner.equals(0)) {
            grantVolumes(container, uid);
            for (var path : contents(sandbox)) {
                Files.setAttribute(path, UID, uid, LinkOption.NOFOLLOW_LINKS);
            }
        } else if (!owner.equals(uid)) {
            share(sandbox);
            for (var volume : container.volumes()) {
                var path = Path.of(volume.hostPath());
                if (container.namedMount(volume).isPresent()
                        && owner.equals(Files.getAttribute(path, UID))
                        && !container.isReadOnly(volume)) {
                    Files.setAttribute(path, MODE, 0777);
                }
            }
        }
    }

    /**
     * Gives everyone the owner's permissions, for an agent that is not root and so cannot change owners. The parent
     * directory keeps the host's users out; the container's mount does not pass through it.
     */
    static void share(Path sandbox) throws IOException {
        Files.setPosixFilePermissions(
                Objects.requireNonNull(sandbox.getParent()), PosixFilePermissions.fromString("rwx------"));
        for (var path : contents(sandbox)) {
            int ownerBits = ((int) Files.getAttribute(path, MODE) >> 6) & 7;
            Files.setAttribute(path, MODE, ownerBits * 0b001_001_001);
        }
    }

    /** Lists the sandbox last, so that its new owner cannot interfere. Skips links, which may lead to the host's files. */
    private static List<Path> contents(Path sandbox) throws IOException {
        var found = new ArrayList<Path>();
        try (var paths = Files.walk(sandbox)) {
            for (var path : paths.toList()) {
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        || (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                                && Files.getAttribute(path, "unix:nlink").equals(1))) {
                    found.add(path);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        return found.reversed();
    }

    private static void grantVolumes(ContainerConfig container, int uid) throws IOException {
        for (var volume : container.volumes()) {
            if (HostVolumes.mayChangeOwner(container, volume)) {
                Files.setAttribute(Path.of(volume.hostPath()), UID, uid);
            }
        }
    }
}
