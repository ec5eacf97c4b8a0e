package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.GroupSandbox;
import io.moorage.agent.daemon.disk.LogTimes;
import io.moorage.agent.daemon.disk.SparseFile;
import io.moorage.agent.daemon.disk.Subdirectories;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.engine.SandboxLayout;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.endpoints.FileSteps;
import io.moorage.endpoints.LogMarks;
import io.moorage.endpoints.PublishedFiles;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads what lies in sandboxes, by {@link FileSteps}, for tasks write there as they like. Blocks; not for loops.
 */
final class SandboxFiles {
    static final int ENTRIES_MAX = 5_000;
    private static final int DEPTH_MAX = FileSteps.DEPTH_MAX;

    private final Path workDirectory;
    private final Function<TaskKey, Optional<Path>> inExecutor;
    private final Consumer<Path> updateLogTimes;

    SandboxFiles(Path workDirectory, Function<TaskKey, Optional<Path>> inExecutor) {
        this(workDirectory, inExecutor, sandbox -> {});
    }

    SandboxFiles(Path workDirectory, Function<TaskKey, Optional<Path>> inExecutor, Consumer<Path> updateLogTimes) {
        this.updateLogTimes = updateLogTimes;
        this.inExecutor = inExecutor;
        this.workDirectory = workDirectory;
    }

    ToMaster.FileContent read(AgentId agentId, ToAgent.ReadFile request) {
        try {
            return read(open(agentId, request), request);
        } catch (IOException e) {
            return new ToMaster.FileContent(
                    request.requestId(), request.offset(), -1, Blob.EMPTY, sentence("read", request.path(), e));
        }
    }

    /** Opens the requested file. The caller closes its channel. */
    PublishedFiles.Open open(AgentId agentId, ToAgent.ReadFile request) throws IOException {
        var sandbox = newest(agentId, request.frameworkId(), request.taskId());
        var steps = steps(request.path());
        SeekableByteChannel channel;
        if (steps.equals(List.of(LogMarks.FILE))) {
            updateLogTimes.accept(sandbox);
            channel = FileChannel.open(LogTimes.file(sandbox));
        } else if (request.forArchive() && steps.size() == 1) {
            channel = SparseFile.openUnshared(sandbox.resolve(steps.getFirst()));
        } else {
            channel = TaskFile.OPENER.read(sandbox, steps);
        }
        return new PublishedFiles.Open(
                request.path(), channel.size(), channel, () -> TaskLog.firstOffset(sandbox, steps));
    }

    ToMaster.FileListing browse(AgentId agentId, ToAgent.BrowseFiles request) {
        try {
            var sandbox = newest(agentId, request.frameworkId(), request.taskId());
            var steps = steps(request.path());
            return FileSteps.reach(sandbox, steps, (parent, name) -> {
                try (var folder = FileSteps.openDirectory(parent, name)) {
                    return list(folder, String.join("/", steps), request.requestId());
                }
            });
        } catch (IOException e) {
            return new ToMaster.FileListing(request.requestId(), List.of(), sentence("list", request.path(), e));
        }
    }

    /** The newest run of the task. */
    private Path newest(AgentId agentId, FrameworkId frameworkId, TaskId taskId) throws IOException {
        var shared = inExecutor.apply(new TaskKey(frameworkId, taskId)).filter(Files::isDirectory);
        if (shared.isPresent()) {
            return shared.get();
        }
        var runs = Path.of(SandboxLayout.runs(workDirectory.toString(), agentId, frameworkId, taskId));
        var own = Subdirectories.of(runs);
        var all = own.isEmpty() ? GroupSandbox.search(runs.resolve("../..").normalize(), taskId) : own;
        return all.stream()
                .max(Comparator.comparingLong(run -> run.toFile().lastModified()))
                .orElseThrow(() ->
                        new Unreadable("%s for task '%s'".formatted(ToMaster.FileContent.NO_SANDBOX, taskId.value())));
    }

    private static List<String> steps(String path) throws IOException {
        var steps = Arrays.stream(path.split("/", -1))
                .filter(step -> !step.isEmpty() && !step.equals("."))
                .toList();
        if (steps.contains("..") || path.indexOf('\0') >= 0 || steps.size() > DEPTH_MAX) {
            throw new Unreadable(
                    "the path must be relative to the sandbox, must not contain '..', and must be at most %d levels deep"
                            .formatted(DEPTH_MAX));
        }
        return steps;
    }

    private static ToMaster.FileContent read(PublishedFiles.Open file, ToAgent.ReadFile request) throws IOException {
        var channel = file.channel();
        try (channel) {
            var part = file.read(
                    Math.max(0, request.offset()), Math.clamp(request.length(), 0, LinkProtocol.FILE_CHUNK_BYTES_MAX));
            return new ToMaster.FileContent(request.requestId(), part.offset(), part.size(), part.data(), "");
        }
    }

    private static ToMaster.FileListing list(SecureDirectoryStream<Path> folder, String prefix, long requestId)
            throws IOException {
        var entries = new ArrayList<ToMaster.FileEntry>();
        for (var child : folder) {
            if (entries.size() == ENTRIES_MAX) {
                return new ToMaster.FileListing(
                        requestId, entries, "Only the first %d entries are listed.".formatted(ENTRIES_MAX));
            }
            var name = child.getFileName();
            var path = prefix.isEmpty() ? name.toString() : prefix + "/" + name;
            try {
                var attributes = attributes(folder, name);
                entries.add(new ToMaster.FileEntry(
                        path,
                        attributes.isDirectory(),
                        attributes.size(),
                        attributes.lastModifiedTime().toMillis(),
                        attributes.isSymbolicLink()
                                ? Optional.of("link")
                                : Optional.of("special").filter(any -> attributes.isOther())));
            } catch (NoSuchFileException e) {
                // the task has removed it meanwhile
            }
        }
        entries.sort(Comparator.comparing(ToMaster.FileEntry::path));
        return new ToMaster.FileListing(requestId, entries, "");
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> folder, Path name) throws IOException {
        return folder.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }

    private static String sentence(String verb, String path, IOException e) {
        var why = switch (e) {
            case Unreadable unreadable -> String.valueOf(unreadable.getMessage());
            case TaskFile.NotRegularException other -> other.isDirectory() ? "is a directory" : "not a regular file";
            case NoSuchFileException none -> "no such file";
            case NotDirectoryException file -> "a path component is not a directory";
            default ->
                e.getMessage() != null && e.getMessage().contains("symbolic links")
                        ? "the path contains a symbolic link, and links are not followed"
                        : String.valueOf(e.getMessage());
        };
        return "Cannot %s '%s': %s.".formatted(verb, path, why);
    }

    /** Why there is nothing to read; the message is the end of a sentence. */
    private static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1L;

        Unreadable(String why) {
            super(why);
        }
    }
}
