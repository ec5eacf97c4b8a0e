package io.moorage.agent.daemon.http;

import io.moorage.agent.daemon.disk.GroupSandbox;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.SandboxLayout;
import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.containerizer.UploadDirectory;
import io.moorage.endpoints.FilePlaces;
import io.moorage.endpoints.FileSteps;
import io.moorage.endpoints.LogPlace;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The paths by which Mesos' tools find sandboxes, whether their tasks run or are long over:
 *
 * <pre>
 *   WORK/slaves/AGENT/frameworks/F/executors/TASK/runs/RUN/...   as /state has it; WORK may be the agent's data folder, too
 *   /frameworks/F/executors/TASK/runs/RUN/...                    of this agent
 * </pre>
 *
 * <p>RUN is the id of a container, or {@code latest}. Nothing above a run is shown.
 */
final class Sandboxes implements FilePlaces {
    private static final String LATEST = "latest";
    private static final List<String> SHORT = List.of("frameworks", "", "executors", "", "runs", "");

    private final ThisAgent agent;
    private final LogPlace log;

    Sandboxes(ThisAgent agent, LogPlace log) {
        this.agent = agent;
        this.log = log;
    }

    @Override
    public Optional<Place> find(List<String> path) {
        var inLog = log.find(path);
        var id = agent.image().get().agentId();
        return inLog.isPresent() || id.isEmpty() ? inLog : ofRun(path, id.get());
    }

    @Override
    public long firstOffset(Place place) {
        return TaskLog.firstOffset(place.root(), place.steps());
    }

    private Optional<Place> ofRun(List<String> path, AgentId id) {
        return ofFramework(below(path, id), id);
    }

    /** Whose files lie there; absent if that is no sandbox. */
    Optional<FrameworkId> owner(List<String> path) {
        return agent.image()
                .get()
                .agentId()
                .map(id -> below(path, id))
                .filter(steps -> steps.size() >= SHORT.size() && steps.get(0).equals(SHORT.get(0)))
                .map(steps -> new FrameworkId(steps.get(1)));
    }

    /** Without what stands before the part that all ways to a sandbox share. */
    private List<String> below(List<String> path, AgentId id) {
        for (var root : List.of(agent.workDirectory(), agent.dataDirectory())) {
            var above = below(root, id);
            if (path.size() > above.size() && path.subList(0, above.size()).equals(above)) {
                return path.subList(above.size(), path.size());
            }
        }
        return path;
    }

    private static List<String> below(Path root, AgentId id) {
        try {
            return FileSteps.of(root + "/slaves/" + id.value());
        } catch (NoSuchFileException e) {
            throw new IllegalStateException("Cannot resolve the path of the agent directory: " + root, e);
        }
    }

    private Optional<Place> ofFramework(List<String> path, AgentId id) {
        for (int i = 0; i < SHORT.size(); i++) {
            if (path.size() <= i || !(SHORT.get(i).isEmpty() || SHORT.get(i).equals(path.get(i)))) {
                return Optional.empty();
            }
        }
        try {
            var runs = Path.of(SandboxLayout.runs(
                    agent.workDirectory().toString(), id, new FrameworkId(path.get(1)), new TaskId(path.get(3))));
            var run = path.get(5).equals(LATEST) ? latest(runs) : Optional.of(runs.resolve(path.get(5)));
            return run.filter(folder ->
                            Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) && !UploadDirectory.is(folder))
                    .map(folder -> place(folder, path.subList(SHORT.size(), path.size())));
        } catch (IllegalArgumentException noIds) {
            return Optional.empty();
        }
    }

    /** Continues in a member's sandbox if the steps lead there. */
    private static Place place(Path run, List<String> steps) {
        return GroupSandbox.at(run)
                .filter(group -> steps.size() >= 2)
                .flatMap(group -> group.member(steps.get(0), steps.get(1)))
                .map(member -> new Place(member, steps.subList(2, steps.size())))
                .orElseGet(() -> new Place(run, steps));
    }

    /** The run that began last. */
    private static Optional<Path> latest(Path runs) {
        try (var all = Files.list(runs)) {
            return all.filter(run -> Files.isDirectory(run, LinkOption.NOFOLLOW_LINKS) && !UploadDirectory.is(run))
                    .max(Comparator.comparingLong(run -> run.toFile().lastModified()));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** Of the tasks that {@code /state} shows. */
    @Override
    public SortedMap<String, String> all() {
        var all = new TreeMap<>(log.all());
        AgentImage image = agent.image().get();
        var executors = ExecutorView.all(agent, image);
        ExecutorView.select(executors, true).forEach(executor -> show(executor, all));
        ExecutorView.select(executors, false).forEach(executor -> show(executor, all));
        return all;
    }

    private static void show(ExecutorView executor, SortedMap<String, String> all) {
        var directory = executor.directory();
        if (!directory.isEmpty()) {
            all.put(directory, directory);
            all.put(directory.substring(0, directory.lastIndexOf('/') + 1) + LATEST, directory);
            all.put(
                    "/frameworks/%s/executors/%s/runs/latest"
                            .formatted(executor.frameworkId().value(), executor.id()),
                    directory);
        }
    }

    @Override
    public SeekableByteChannel open(Place place) throws IOException {
        return TaskFile.OPENER.read(place.root(), place.steps());
    }
}
