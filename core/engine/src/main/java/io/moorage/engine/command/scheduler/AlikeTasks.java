package io.moorage.engine.command.scheduler;

import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import java.util.Optional;

/**
 * Has tasks that are launched one after the other share what is equal of them: those of one service or job differ in little but their ids,
 * and a master keeps each for as long as it runs.
 */
final class AlikeTasks {
    private Optional<TaskInfo> last = Optional.empty();

    /** The same task, of parts of the one before. */
    TaskInfo of(TaskInfo task) {
        var kept = last.map(before -> task.toBuilder()
                        .name(same(before.name(), task.name()))
                        .resources(same(before.resources(), task.resources()))
                        .command(same(before.command(), task.command()))
                        .container(same(before.container(), task.container()))
                        .healthChecks(same(before.healthChecks(), task.healthChecks()))
                        .killGracePeriod(same(before.killGracePeriod(), task.killGracePeriod()))
                        .labels(same(before.labels(), task.labels()))
                        .discovery(same(before.discovery(), task.discovery()))
                        .maxCompletionTime(same(before.maxCompletionTime(), task.maxCompletionTime()))
                        .check(same(before.check(), task.check()))
                        .limits(same(before.limits(), task.limits()))
                        .executor(same(before.executor(), task.executor()))
                        .files(same(before.files(), task.files()))
                        .configFiles(same(before.configFiles(), task.configFiles()))
                        .submission(same(before.submission(), task.submission()))
                        .volumes(same(before.volumes(), task.volumes()))
                        .python(same(before.python(), task.python()))
                        .models(same(before.models(), task.models()))
                        .settings(same(TaskSettings.of(before), TaskSettings.of(task)))
                        .build())
                .orElse(task);
        last = Optional.of(kept);
        return kept;
    }

    private static <T> T same(T before, T now) {
        return before.equals(now) ? before : now;
    }
}
