package io.moorage.agent.engine;

import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.ConfigFile;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.link.EncodedSize;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.link.ToMaster.ReportedTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The task list of a registration, which must fit one frame. It limits launches by their encoded size.
 *
 * <p>A workflow's inputs count only while the task starts, and only if one is on another agent.
 */
final class TaskList {
    /** The rest of the frame is for the agent's own description. */
    static final long BYTES_MAX = LinkProtocol.FRAME_BYTES_MAX - 2L * 1024 * 1024;

    /** Set aside for a task's future status. If statuses need more, {@link #registration} shortens the list. */
    private static final int STATUS_BYTES = 512;

    /** The most that a frame adds to an agent's message. */
    private static final int ENVELOPE_BYTES = 128;

    private final EncodedSize size;

    /** At least the size of the list: launches add to it, and it is measured again only when it reaches the limit. */
    private long bytesAtMost = BYTES_MAX;

    /** The last measurement of each task and executor, kept while the list is nearly full. */
    private IdentityHashMap<Object, Long> measured = new IdentityHashMap<>();

    TaskList(EncodedSize size) {
        this.size = size;
    }

    /** Returns how much a task, or a task group, adds to the list while it starts. */
    long bytes(FrameworkId frameworkId, List<TaskInfo> unit) {
        return unit.stream()
                        .mapToLong(task -> bytes(frameworkId, task, TaskState.TASK_STAGING))
                        .sum()
                + unit.getFirst().executor().map(size::of).orElse(0L);
    }

    /** Returns whether the list has room for a launch, and counts the launch if so. */
    boolean reserve(AgentImage image, long bytes) {
        if (bytesAtMost + bytes > BYTES_MAX) {
            measure(image);
        }
        boolean fits = bytesAtMost + bytes <= BYTES_MAX;
        bytesAtMost += fits ? bytes : 0;
        return fits;
    }

    private void measure(AgentImage image) {
        var sizes = new IdentityHashMap<Object, Long>();
        image.heldTasks()
                .forEach(held -> held.task()
                        .ifPresent(task -> measure(sizes, held, () -> bytes(held.frameworkId(), task, held.state()))));
        image.heldExecutors().forEach(executor -> measure(sizes, executor, () -> size.of(executor.info())));
        bytesAtMost = sizes.values().stream().mapToLong(Long::longValue).sum();
        measured = bytesAtMost > BYTES_MAX / 2 ? sizes : new IdentityHashMap<>();
    }

    private void measure(IdentityHashMap<Object, Long> sizes, Object held, LongSupplier bytes) {
        var known = measured.get(held);
        sizes.put(held, known == null ? bytes.getAsLong() : known);
    }

    private long bytes(FrameworkId frameworkId, TaskInfo task, TaskState state) {
        boolean reportsBody =
                task.check().filter(check -> !check.reportBodyUntil().isEmpty()).isPresent();
        // A byte of the body that is not UTF-8 becomes three.
        return size.of(new ReportedTask(
                        frameworkId,
                        listed(task, state),
                        state,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Instant.MAX)))
                + STATUS_BYTES
                + (reportsBody ? 3L * CheckStatus.Body.BYTES_MAX : 0);
    }

    /** The master uses a task's files only to relay inputs from other agents while the task starts. It never uses the text of configuration files. */
    private static TaskInfo listed(TaskInfo whole, TaskState state) {
        var task = withoutFileTexts(whole);
        boolean starting = state == TaskState.TASK_STAGING || state == TaskState.TASK_STARTING;
        boolean unused = task.files()
                .filter(files -> !starting
                        || files.inputs().stream()
                                .allMatch(input -> input.agentId().equals(task.agentId())))
                .isPresent();
        return unused ? task.toBuilder().files(Optional.empty()).build() : task;
    }

    private static TaskInfo withoutFileTexts(TaskInfo task) {
        if (task.configFiles().isEmpty()) {
            return task;
        }
        var files = new TreeMap<>(task.configFiles());
        files.replaceAll(
                (path, file) -> new ConfigFile("", file.template(), file.secrets(), file.services(), file.onChange()));
        return task.toBuilder().configFiles(files).build();
    }

    /**
     * Returns the registration with all tasks. If it exceeds a frame, for example because an earlier version accepted too
     * much, the largest tasks are listed without their commands, and then without their statuses.
     */
    ToMaster.Register registration(Turn turn, Function<List<ReportedTask>, ToMaster.Register> withTasks) {
        var tasks = new ArrayList<ReportedTask>();
        turn.image()
                .heldTasks()
                .forEach(held -> held.task()
                        .ifPresent(task -> tasks.add(new ReportedTask(
                                held.frameworkId(),
                                listed(task, held.state()),
                                held.state(),
                                held.terms().role(),
                                Statuses.standing(turn, held),
                                held.since()))));
        long excess = size.of(withTasks.apply(tasks)) + ENVELOPE_BYTES - LinkProtocol.FRAME_BYTES_MAX;
        if (excess > 0) {
            turn.note("The registration exceeds the frame limit by %d bytes, so it omits details of the largest tasks."
                    .formatted(excess));
            shorten(tasks, shorten(tasks, excess, TaskList::withoutCommand), TaskList::withoutStatus);
        }
        return withTasks.apply(tasks);
    }

    /** Shortens the entries that save the most, and returns the remaining excess. */
    private long shorten(List<ReportedTask> tasks, long excess, UnaryOperator<ReportedTask> shortener) {
        long[] savings = tasks.stream()
                .mapToLong(task -> size.of(task) - size.of(shortener.apply(task)))
                .toArray();
        var order = IntStream.range(0, tasks.size())
                .boxed()
                .sorted(Comparator.comparingLong(at -> -savings[at]))
                .iterator();
        long left = excess;
        while (left > 0 && order.hasNext()) {
            int at = order.next();
            tasks.set(at, shortener.apply(tasks.get(at)));
            left -= savings[at];
        }
        return left;
    }

    private static ReportedTask withoutCommand(ReportedTask entry) {
        var command = entry.task().command();
        var task = entry.task().toBuilder()
                .command(new CommandInfo(command.shell(), "", List.of(), new TreeMap<>(), List.of(), command.user()))
                .data(Blob.EMPTY)
                .files(Optional.empty())
                .build();
        return new ReportedTask(
                entry.frameworkId(), task, entry.state(), entry.role(), entry.status(), entry.runningSince());
    }

    private static ReportedTask withoutStatus(ReportedTask entry) {
        return new ReportedTask(
                entry.frameworkId(), entry.task(), entry.state(), entry.role(), Optional.empty(), Optional.empty());
    }
}
