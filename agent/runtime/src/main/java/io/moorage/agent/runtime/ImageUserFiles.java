package io.moorage.agent.runtime;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The sandbox and volumes of a tenant's container that runs as a user of its image. The container can give its files any owner
 * and mode, so the directories above them keep the host's users out. Its mounts do not pass through those. Blocks.
 *
 * @param team the role's user, which fetches the container's files and archives its outputs
 */
public record ImageUserFiles(ContainerConfig container, HostUser team) {
    private static final HostUsers USERS = HostUsers.named();
    private static final String UID = "unix:uid";
    private static final String MODE = "unix:mode";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /**
     * Files do not become writable for all, because programs such as MySQL ignore such a configuration. Root owns the mount points
     * that the engine has created when the agent looked up a user's name, and chmod fails for those.
     */
    private static final String SHARE = "chmod -fR a+rX .; find . -type d ! -user 0 -exec chmod a+w {} +";

    public static ImageUserFiles of(ContainerConfig container) throws IOException {
        return new ImageUserFiles(
                container,
                USERS.fetching(container.task())
                        .orElseThrow(() -> new IOException(
                                "an image's user needs a role's user, and an agent that runs as root")));
    }

    /** Closes the directories to the host, and opens them to the container, which starts as {@code uid}. */
    public void prepare(int uid) throws IOException {
        var sandbox = Path.of(container.sandbox());
        var outermost =
                container.parent().map(parent -> Path.of(parent.sandbox())).orElse(sandbox);
        Files.setAttribute(Objects.requireNonNull(outermost.getParent()), MODE, 0700);
        // Most sandboxes are empty, and starting the programs below would only delay the container.
        if (belongsToTeam(sandbox) && !TaskFile.isEmptyDirectory(sandbox)) {
            // With root's rights, a link that replaces a fetched file meanwhile could redirect the change.
            if (!team.perform(sandbox, List.of("/bin/sh", "-c", SHARE), TIMEOUT)) {
                throw new IOException("cannot make the sandbox's files readable for the image's users");
            }
            changeOwner(sandbox, uid);
        }
        Files.setAttribute(sandbox, UID, uid);
        Files.setAttribute(sandbox, MODE, 0777);
        for (var mounted : container.volumes()) {
            var volume = Path.of(mounted.hostPath());
            if (!volume.startsWith(outermost)) {
                VolumeAccess.close(volume, team);
            }
            if (HostVolumes.mayChangeOwner(container, mounted)) {
                handOver(volume, uid);
            }
        }
    }

    /** Gives the sandbox of an exited container to the role's user, so that outputs are never read with root's rights. */
    public void returnSandbox() throws IOException {
        changeOwner(Path.of(container.sandbox()), team.uid());
    }

    /** An owner or mode that an image has set stays, because databases check both when they start. */
    private void handOver(Path volume, int uid) throws IOException {
        if (belongsToTeam(volume) && uid != 0) {
            changeOwner(volume, uid);
        } else if (belongsToTeam(volume) || Files.getAttribute(volume, UID).equals(0)) {
            if (TaskFile.isEmptyDirectory(volume)) {
                Files.setAttribute(volume, MODE, 0777);
            }
            if (uid != 0) {
                Files.setAttribute(volume, UID, uid);
            }
        }
    }

    private boolean belongsToTeam(Path path) throws IOException {
        return Files.getAttribute(path, UID).equals(team.uid());
    }

    /** Unlike a walk by path, chown(1) follows no link even if the tree changes. It changes the top last, so a retry repeats it. */
    private static void changeOwner(Path tree, int uid) throws IOException {
        var process = new ProcessBuilder(
                        "chown",
                        "-hR",
                        Integer.toString(uid),
                        tree.toAbsolutePath().toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("cannot give the files in '%s' to user %d".formatted(tree, uid));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while changing the owner of '%s'".formatted(tree), e);
        } finally {
            process.destroyForcibly();
        }
    }
}
