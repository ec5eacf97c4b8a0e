package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.VolumeAccess;
import io.moorage.api.FetchUri;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The folder in which a process task runs, with its volumes, made ready for the user whose task it is. What was fetched for that user may have
 * left links there, so the agent follows none.
 *
 * @param user absent for the agent's own
 */
record TaskSandbox(ContainerConfig container, Optional<HostUser> user) {
    private static final Duration LINKING_MAX = Duration.ofSeconds(10);
    private static final String LINK = "mkdir -p \"${1%/*}\" && { [ -L \"$1\" ] || ln -s \"$2\" \"$1\"; }";

    /**
     * Makes all of it.
     *
     * @throws IOException with the reason, as part of a sentence
     */
    void prepare() throws IOException {
        var sandbox = Path.of(container.sandbox());
        try {
            Sandbox.create(sandbox, user);
            if (user.isPresent()) {
                Files.deleteIfExists(sandbox.resolve("stdout"));
                if (!hasFetcherNotes(sandbox.resolve("stderr"))) {
                    Files.deleteIfExists(sandbox.resolve("stderr"));
                }
            }
        } catch (IOException e) {
            throw new IOException("failed to create sandbox '%s' (%s)".formatted(sandbox, e), e);
        }
        linkVolumes(sandbox);
    }

    /** The fetcher reports its use of the cache in stderr, which it writes with the user's rights. */
    private boolean hasFetcherNotes(Path stderr) {
        return container.task().command().uris().stream().anyMatch(FetchUri::cache)
                && Files.isRegularFile(stderr, LinkOption.NOFOLLOW_LINKS);
    }

    /** A process sees its volumes through links in its sandbox, as in Mesos without file system isolation. */
    private void linkVolumes(Path sandbox) throws IOException {
        for (var volume : container.volumes()) {
            var folder = Path.of(volume.hostPath());
            var link = sandbox.resolve(volume.containerPath()).normalize();
            if (!Files.isDirectory(folder)) {
                throw new IOException("volume '%s' does not exist on this host".formatted(folder));
            }
            boolean mounted = volume.containerPath().startsWith("/") || container.isReadOnly(volume);
            if (!mounted && (!link.startsWith(sandbox) || link.equals(sandbox))) {
                throw new IOException(
                        "the volume at '%s' points outside the sandbox".formatted(volume.containerPath()));
            }
            if (user.isPresent()) {
                VolumeAccess.admit(folder, user.get());
                if (!container.isReadOnly(volume)) {
                    takeOverFromRoot(folder, user.get());
                }
                if (container.namedMount(volume).isEmpty()) {
                    handOver(folder, user.get());
                } else if (HostVolumes.mayChangeOwner(container, volume)) {
                    user.get().own(folder);
                }
            }
            if (!mounted) {
                link(sandbox.relativize(link), folder);
            }
        }
    }

    /** Creates a link at a path relative to the sandbox. */
    void link(Path relative, Path target) throws IOException {
        var sandbox = Path.of(container.sandbox());
        if (user.isEmpty()) {
            var link = sandbox.resolve(relative);
            Files.createDirectories(link.getParent());
            if (!Files.isSymbolicLink(link)) {
                Files.createSymbolicLink(link, target);
            }
        } else if (!user.get().perform(sandbox, linkCommand(relative, target), LINKING_MAX)) {
            throw new IOException(
                    "failed to link the volume at '%s' in the sandbox; check whether the path already exists"
                            .formatted(relative));
        }
    }

    /**
     * A volume outlives its workload, so a confined process can get one that the default role filled as root, and an
     * environment a copy of it. Root keeps its access. The directory itself changes last, so an interrupted change is repeated.
     */
    private static void takeOverFromRoot(Path volume, HostUser owner) throws IOException {
        if ((owner.name().equals(RoleUser.DEFAULT) || RoleUser.isOfEnvironment(owner.name()))
                && Files.getAttribute(volume, "unix:uid").equals(0)) {
            var chown = new ProcessBuilder("chown", "-hR", "--from=0", owner.name(), volume.toString())
                    .redirectErrorStream(true)
                    .start();
            var output = new String(chown.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (chown.onExit().join().exitValue() != 0) {
                throw new IOException("cannot give the volume '%s' to the role's user (%s); set 'user: root'"
                        .formatted(volume, output.lines().findFirst().orElse("")));
            }
        }
    }

    /** From others, too, unless its owner has opened it to them. What an earlier task left in it stays whose it is. */
    private static void handOver(Path volume, HostUser owner) throws IOException {
        if (!Files.getAttribute(volume, "unix:uid").equals(owner.uid())) {
            Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxr-x---"));
            owner.own(volume);
        }
    }

    private static List<String> linkCommand(Path link, Path folder) {
        return List.of("/bin/sh", "-c", LINK, "link", "./" + link, folder.toString());
    }
}
