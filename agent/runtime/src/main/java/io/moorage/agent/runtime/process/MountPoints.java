package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.StepDirectories;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the mounts of a process task and creates their targets in its sandbox, with the privileges of its user.
 *
 * @param agentDirectory the agent's data directory
 */
record MountPoints(ContainerConfig container, Optional<HostUser> user, Path agentDirectory) {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    /** The switch of user looks up accounts here, as root. Some distributions keep their programs in the last two. */
    private static final List<Path> TRUSTED = Stream.of(
                    "/var/run",
                    "/var/db/nscd",
                    "/var/db/passwd.db",
                    "/var/db/group.db",
                    "/var/lib/extrausers",
                    "/var/lib/misc",
                    "/var/lib/samba",
                    "/var/lib/sss",
                    "/var/yp",
                    "/nix",
                    "/gnu")
            .map(Path::of)
            .toList();

    /** A mirror of these would not follow the kernel's changes. */
    private static final Pattern KERNEL = Pattern.compile("/(proc|sys|dev)(/.*)?", Pattern.DOTALL);

    /**
     * Returns the bind mounts, with absolute paths that contain no link. A writable volume in the sandbox becomes a link instead, which
     * needs no privileges, unless an exec prefix might hide the link's target.
     */
    List<Mount> prepare(Isolation isolation) throws IOException {
        var mounts = new ArrayList<Mount>();
        var targets = new ArrayList<Path>();
        for (var volume : HostVolumes.of(container)) {
            // Only the agent can reach its models, so that the mount is the user's only way to them.
            var source = isModel(volume) ? Path.of(volume.hostPath()) : source(Path.of(volume.hostPath()));
            var target = target(volume);
            validate(volume, target, targets);
            if (coversHostWithOwnFiles(volume)) {
                requireUntrusted(volume, target, isolation);
            }
            targets.add(target);
            if (target.startsWith(sandbox())
                    && !volume.readOnly()
                    && !(user.isPresent() && isOfOwnStep(source))
                    && isolation.execPrefix().isEmpty()) {
                link(source, target);
            } else {
                mounts.add(bind(new Mount(source.toString(), volume.containerPath(), volume.readOnly())));
            }
        }
        for (var mount : isolation.mounts()) {
            mounts.add(bind(mount));
        }
        for (var device : isolation.devices()) {
            if (!device.hostPath().equals(device.containerPath())) {
                mounts.add(bind(new Mount(device.hostPath(), device.containerPath(), false)));
            }
        }
        return mounts;
    }

    /** Returns whether a setuid program could mistake the user's own files for the host's. */
    boolean coversHostWithOwnFiles() {
        return HostVolumes.of(container).stream().anyMatch(this::coversHostWithOwnFiles);
    }

    /** Any other source is a host path, which needs a grant. */
    private boolean coversHostWithOwnFiles(Mount volume) {
        var source = Path.of(volume.hostPath());
        return user.isPresent()
                && volume.containerPath().startsWith("/")
                && (source.startsWith(container.sandbox())
                        || source.startsWith(agentDirectory)
                        || container.volumes().stream().anyMatch(own -> source.startsWith(own.hostPath()))
                        || container.task().configFiles().containsKey(volume.containerPath()));
    }

    private static void requireUntrusted(Mount volume, Path target, Isolation isolation) throws IOException {
        var covered = TRUSTED.stream()
                .filter(path -> path.startsWith(target) || target.startsWith(path))
                .findFirst();
        for (var word : isolation.execPrefix()) {
            var path = Path.of(word.startsWith("/") ? word : "/");
            if (Files.isRegularFile(path)
                    && (path.startsWith(target) || path.toRealPath().startsWith(target))) {
                covered = Optional.of(path);
            }
        }
        if (covered.isPresent()) {
            throw new IOException(
                    "a task without an image cannot mount its own files at '%s', because programs that run as root use '%s'"
                            .formatted(volume.containerPath(), covered.get()));
        }
    }

    /** The master rejects a task with a volume at a model's path. */
    private boolean isModel(Mount volume) {
        return container.task().models().stream().anyMatch(model -> model.path().equals(volume.containerPath()));
    }

    /** Takes a path without links, because a step may have fetched one that leads out of its directory. */
    private boolean isOfOwnStep(Path real) throws IOException {
        for (int index = 0; index < TaskSettings.of(container.task()).steps().size(); index++) {
            if (real.startsWith(StepDirectories.in(agentDirectory.toRealPath()).of(container.containerId(), index))) {
                return true;
            }
        }
        return false;
    }

    private Path sandbox() throws IOException {
        return realSandbox(container);
    }

    /** A member's sandbox is inside its group's, where the user could replace it with a link, so that part is kept. */
    static Path realSandbox(ContainerConfig container) throws IOException {
        var outer =
                Path.of(container.parent().map(ContainerConfig.Parent::sandbox).orElse(container.sandbox()));
        return outer.toRealPath().resolve(outer.relativize(Path.of(container.sandbox())));
    }

    private Path source(Path source) throws IOException {
        if (source.startsWith(container.sandbox())) {
            create(source, true);
        }
        var real = HostVolumes.existing(source).toRealPath();
        if (user.isPresent() && !isOfOwnStep(real)) {
            // A bind mount would bypass the permissions of the parent directories.
            runAsUser("test -e \"$1\"", real, "access");
        }
        return real;
    }

    private Path target(Mount mount) throws IOException {
        var path = Path.of(mount.containerPath());
        if (path.isAbsolute()) {
            return Files.exists(path) ? path.toRealPath() : missingTarget(path.normalize());
        }
        var sandbox = sandbox();
        var target = sandbox.resolve(path).normalize();
        boolean inside = target.startsWith(sandbox) && !target.equals(sandbox);
        for (var part = target; inside && part != null && !part.equals(sandbox); part = part.getParent()) {
            inside = !Files.isSymbolicLink(part);
        }
        if (!inside) {
            throw new IOException(
                    "mount point '%s' is outside the sandbox, or in a link or another volume".formatted(path));
        }
        return target;
    }

    /** The task cannot add files to the directory that gets the mount point; see {@link MountTree}. */
    private Path missingTarget(Path path) throws IOException {
        var existing = MountTree.existingPart(path);
        if (existing.equals(path) || !Files.isDirectory(existing)) {
            throw new IOException("cannot mount at '%s': '%s' is a file or a broken link".formatted(path, existing));
        }
        var directory = existing.toRealPath();
        boolean writable = Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_WRITE)
                || user.map(HostUser::uid).equals(Optional.of(Files.getAttribute(directory, "unix:uid")));
        if (!directory.startsWith(sandbox())
                && (writable || KERNEL.matcher(directory.toString()).matches())) {
            throw new IOException(
                    "mount point '%s' does not exist, and adding it would make '%s' read-only for the task. Create it on the host, or use another path"
                            .formatted(path, existing));
        }
        return directory.resolve(existing.relativize(path));
    }

    private void validate(Mount volume, Path target, List<Path> others) throws IOException {
        if (others.stream().anyMatch(other -> other.startsWith(target) || target.startsWith(other))) {
            throw new IOException("the volume at '%s' overlaps another volume".formatted(volume.containerPath()));
        }
        if (Path.of(volume.containerPath()).isAbsolute()
                && (Mount.isSystemPath(target.toString())
                        || sandbox().startsWith(target)
                        || target.startsWith(agentDirectory.toRealPath()))) {
            throw new IOException(
                    "a task without an image cannot mount a volume at '%s', which belongs to the system or the agent"
                            .formatted(volume.containerPath()));
        }
    }

    private void link(Path source, Path target) throws IOException {
        if (source.equals(target)) {
            return;
        }
        if (Files.exists(target)) {
            throw new IOException("cannot link a volume at '%s': the path already exists".formatted(target));
        }
        new TaskSandbox(container, user).link(sandbox().relativize(target), source);
    }

    private Mount bind(Mount mount) throws IOException {
        var target = target(mount);
        boolean directory = Files.isDirectory(Path.of(mount.hostPath()));
        if (target.startsWith(sandbox())) {
            create(target, directory);
        }
        if (Files.exists(target) && Files.isDirectory(target) != directory) {
            throw new IOException("cannot mount '%s' at '%s': only one of them is a directory"
                    .formatted(mount.hostPath(), mount.containerPath()));
        }
        return new Mount(Path.of(mount.hostPath()).toRealPath().toString(), target.toString(), mount.readOnly());
    }

    private void create(Path path, boolean directory) throws IOException {
        if (Files.exists(path)) {
            return;
        }
        if (user.isPresent()) {
            runAsUser(directory ? "mkdir -p \"$1\"" : "mkdir -p \"${1%/*}\" && : >>\"$1\"", path, "create");
        } else if (directory) {
            Files.createDirectories(path);
        } else {
            Files.createDirectories(path.getParent());
            Files.createFile(path);
        }
    }

    /** Paths in the sandbox are passed as relative ones, because the user may lack access to its parents. */
    private void runAsUser(String script, Path path, String action) throws IOException {
        var argument = path.startsWith(sandbox()) ? "./" + sandbox().relativize(path) : path.toString();
        if (!user.orElseThrow()
                .perform(sandbox(), List.of("/bin/sh", "-c", script, action, argument), COMMAND_TIMEOUT)) {
            var remedy = path.startsWith(agentDirectory) && !path.startsWith(sandbox())
                    ? ". Let all users traverse the directories above the agent's data, or start it with --data outside /root"
                    : "";
            throw new IOException(
                    "user '%s' cannot %s '%s'%s".formatted(user.orElseThrow().name(), action, path, remedy));
        }
    }
}
