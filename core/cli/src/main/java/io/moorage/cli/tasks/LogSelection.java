package io.moorage.cli.tasks;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Chooses the tasks whose logs {@code moor logs} prints. */
public record LogSelection(MasterClient master, Workload target, Consumer<String> warnings) {
    private static final Duration RECENT = Duration.ofMinutes(10);
    private static final int SEARCHED_MAX = 1_000;

    /** Returns the target's current tasks, and points to a recent failure of a service that they would hide. */
    public List<Sandbox> current(Instant now) {
        if (hasParts()) {
            return ofParts(part -> part.current(now));
        }
        var shown = target.sandboxes();
        if (target.replacesTasks()) {
            history().lastExit(LogSelection::ran).stream()
                    .limit(1)
                    .filter(run -> run.failed()
                            && !isAmong(run, shown)
                            && run.end().orElseThrow().at().plus(RECENT).isAfter(now))
                    .forEach(run ->
                            warnings.accept("%1$s failed %2$s. Read its log with 'moor logs %1$s --all-streams'."
                                    .formatted(
                                            Task.name(run.id()),
                                            Words.relative(
                                                    run.end().orElseThrow().at(), now))));
        }
        return shown;
    }

    /** Returns a service's last instance that ended, or the task before a given task or a job's current ones. */
    List<Sandbox> previous() {
        if (hasParts()) {
            return Optional.of(ofParts(LogSelection::previous))
                    .filter(found -> !found.isEmpty())
                    .orElseThrow(this::noPrevious);
        }
        var history = history();
        List<TaskRun> found;
        if (target instanceof SingleTask) {
            found = history.with("running", true).latest(1).stream()
                    .flatMap(own -> before(own).stream())
                    .toList();
        } else if (target.replacesTasks()) {
            found = history.lastExit(LogSelection::ran);
        } else {
            var shown = target.sandboxes();
            found = history.with("limit", SEARCHED_MAX).page().tasks().stream()
                    .filter(run -> ran(run) && !isAmong(run, shown))
                    .limit(1)
                    .toList();
        }
        if (found.isEmpty()) {
            throw noPrevious();
        }
        return found.stream().map(history::sandbox).toList();
    }

    public boolean hasParts() {
        return !target.children().isEmpty();
    }

    /** Chooses for each part as if it were the target. A part that has no such log is left out. */
    private List<Sandbox> ofParts(Function<LogSelection, List<Sandbox>> choice) {
        var resolver = new WorkloadResolver(master);
        var chosen = new ArrayList<Sandbox>();
        for (var part : target.children()) {
            if (chosen.size() >= Workload.LOG_TASKS_MAX) {
                warnings.accept("Showing only the first %d tasks. Name a part, such as '%s', or use --grep."
                        .formatted(chosen.size(), part));
                break;
            }
            try {
                chosen.addAll(choice.apply(new LogSelection(master, resolver.findOrPast(part), warnings)));
            } catch (FailedException failed) {
                if (failed.exitCode() != ExitCode.REFUSED || failed.denied()) {
                    throw failed;
                }
                if (failed.why().equals(Workload.TOO_MANY_TASKS)) {
                    warnings.accept(failed.what() + " " + failed.why());
                }
            }
        }
        return chosen;
    }

    /** If an ID ends with an index and an attempt, only the attempts of that index count. */
    private Optional<TaskRun> before(TaskRun own) {
        var workload = own.workload();
        var all = new PastTasks(master);
        var siblings = own.id().matches(".+\\.\\d+\\.\\d+")
                ? all.with("task", own.id().substring(0, own.id().lastIndexOf('.') + 1))
                : all.of(workload.kind(), workload.id());
        return siblings.with("limit", SEARCHED_MAX).page().tasks().stream()
                .filter(run ->
                        run.workload().equals(workload) && run.launchedAt().isBefore(own.launchedAt()))
                .filter(LogSelection::ran)
                .findFirst();
    }

    /** Returns the tasks that ran at or after a time, the oldest first. */
    List<Sandbox> since(Instant time) {
        var history = history().with("running", true).with("since", time).with("limit", Workload.LOG_TASKS_MAX);
        var page = history.page();
        if (page.next().isPresent()) {
            warnings.accept("Showing only the latest %d tasks. List the others with 'moor ps --history %s'."
                    .formatted(Workload.LOG_TASKS_MAX, hasParts() ? target.label() : target.id()));
        }
        return page.tasks().stream()
                .filter(LogSelection::ran)
                .sorted(Comparator.comparing(TaskRun::launchedAt))
                .map(history::sandbox)
                .toList();
    }

    PastTasks history() {
        var all = new PastTasks(master);
        if (hasParts()) {
            return all.ofOwner(target.label());
        }
        return target instanceof SingleTask ? all.with("task", target.id()) : all.of(target.plugin(), target.id());
    }

    /** A task that never started has no log. */
    private static boolean ran(TaskRun run) {
        return run.startedAt().isPresent()
                || run.end().flatMap(HistoryApi.TaskEnd::exitCode).isPresent()
                || run.outcome().equals("finished");
    }

    private static boolean isAmong(TaskRun run, List<Sandbox> sandboxes) {
        return sandboxes.stream().anyMatch(sandbox -> sandbox.taskId().equals(run.id()));
    }

    private FailedException noPrevious() {
        return FailedException.refused(
                "No previous log for '%s'.".formatted(target.id()),
                "The task history has no earlier task that started.",
                "Leave out --previous to read the current log.");
    }
}
