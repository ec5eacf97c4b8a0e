package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.HostVolumes;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lets the users of a container use its sandbox and the files fetched into it. Runs before the container starts. */
final class SandboxAccess {
    private static final String UID = "unix:uid";
    private static final String MODE = "unix:mode";
    private static final int NEW_DIRECTORY = 040750;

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
     * Opens the sandbox of a root container to the users that it may switch to. The parent directory then keeps out those whom the
     * sandbox did. It stays open if the group may have process tasks, whose users must pass it.
     */
    static void openToAllUsers(ContainerConfig container) throws IOException {
        var sandbox = Path.of(container.sandbox());
        var self = Files.getAttribute(Path.of("/proc/self"), UID);
        if (!self.equals(Files.getAttribute(sandbox, UID))
                || (container.parent().isPresent()
                        && ContainerCreation.networkMode(container).equals("host"))) {
            return;
        }
        var outermost =
                container.parent().map(parent -> Path.of(parent.sandbox())).orElse(sandbox);
        var parent = Objects.requireNonNull(outermost.getParent());
        Files.setAttribute(parent, MODE, (int) Files.getAttribute(parent, MODE) & 07770);
        for (var volume : container.volumes()) {
            var shared = Path.of(volume.hostPath());
            // A mode that another member has set stays.
            if (outermost.equals(shared.getParent())
                    && Files.readAttributes(shared, "unix:mode,uid", LinkOption.NOFOLLOW_LINKS)
                            .equals(Map.of("mode", NEW_DIRECTORY, "uid", self))) {
                Files.setAttribute(shared, MODE, 0777);
            }
        }
        for (var path : contents(sandbox)) {
            int mode = (int) Files.getAttribute(path, MODE) & 07777;
            if ((mode & 077) == 0 && !path.equals(sandbox)) {
                continue; // Programs such as ssh reject a key that others can read.
            }
            // Files do not become writable for all, because programs such as MySQL ignore such a configuration.
            int added = Files.isDirectory(path) ? 0777 : ((mode >> 6) & 5) * 0b001_001_001;
            Files.setAttribute(path, MODE, mode | added);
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
        for (var next = new ArrayDeque<>(List.of(sandbox)); !next.isEmpty(); ) {
            var path = next.remove();
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                found.add(path);
                next.addAll(TaskFile.list(path));
            } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    && Files.getAttribute(path, "unix:nlink").equals(1)) {
                found.add(path);
            }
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
