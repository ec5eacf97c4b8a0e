package io.moorage.agent.daemon.disk;

import io.moorage.agent.engine.SandboxLayout;
import io.moorage.api.TaskId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sandbox of a task group's executor. As in Mesos, members' sandboxes are {@code containers/CONTAINER}, and
 * {@code tasks/TASK} links to them. Any task can create such names in its own sandbox, so they count only if the agent
 * has put a marker file beside the directory.
 */
public record GroupSandbox(Path directory) {
    public static final String TASKS = "tasks";

    private static final Logger LOG = LoggerFactory.getLogger(GroupSandbox.class);

    /** Returns the group's sandbox at {@code run}; empty if that is any other directory. */
    public static Optional<GroupSandbox> at(Path run) {
        return Files.exists(marker(run)) ? Optional.of(new GroupSandbox(run)) : Optional.empty();
    }

    public static Path marker(Path run) {
        return run.resolveSibling(run.getFileName() + ".group");
    }

    /** Creates the parent's sandbox, the link and the shared directories of a container, if it is a group's member. */
    public static void prepare(ContainerConfig container) {
        container.parent().ifPresent(parent -> {
            try {
                new GroupSandbox(Path.of(parent.sandbox())).add(container);
            } catch (IOException e) {
                LOG.warn("Cannot prepare sandbox '{}' of a task group: {}", parent.sandbox(), e.toString());
            }
        });
    }

    /** Returns the sandboxes of all members that have had this ID, in any executor under {@code executors}. */
    public static List<Path> search(Path executors, TaskId taskId) throws IOException {
        var found = new ArrayList<Path>();
        for (var executor : Subdirectories.of(executors)) {
            for (var run : Subdirectories.of(executor.resolve("runs"))) {
                at(run).flatMap(group -> group.member(TASKS, taskId.value())).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Returns the member's sandbox at {@code tasks/NAME} or {@code containers/NAME}, if it exists. */
    public Optional<Path> member(String parent, String name) {
        try {
            var container = parent.equals(TASKS)
                    ? Files.readSymbolicLink(directory.resolve(TASKS).resolve(name))
                    : Path.of("..", parent, name);
            return Optional.of(directory.resolve(TASKS).resolve(container).normalize())
                    .filter(path ->
                            nested().equals(path.getParent()) && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException noLink) {
            return Optional.empty();
        }
    }

    public List<Path> members() throws IOException {
        return Subdirectories.of(nested());
    }

    private Path nested() {
        return directory.resolve(SandboxLayout.NESTED);
    }

    private void add(ContainerConfig member) throws IOException {
        var links = Files.createDirectories(directory.resolve(TASKS));
        Files.createDirectories(nested());
        // Tools expect every executor to have output files.
        for (var file : List.of(marker(directory), directory.resolve("stdout"), directory.resolve("stderr"))) {
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.createFile(file);
            }
        }
        for (var volume : member.volumes()) {
            var path = Path.of(volume.hostPath());
            if (directory.equals(path.getParent())) {
                Files.createDirectories(
                        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
            }
        }
        var link = links.resolve(member.task().taskId().value());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, links.relativize(Path.of(member.sandbox())));
    }
}
