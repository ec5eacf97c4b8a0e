package io.moorage.master.history;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.grid.Copy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Converts between a {@link ClusterHistory} and its pages. */
public final class HistoryPages {
    private HistoryPages() {}

    /** Returns the history as of that state, although the loop may have recorded later turns. On any thread. */
    public static List<HistoryPage> of(ClusterHistory clusterHistory, Copy cut) {
        var pages = new ArrayList<HistoryPage>();
        for (var page : cut.state().live().agentPages().values()) {
            var tasks = page.agents().values().stream()
                    .flatMap(agent -> agent.tasks().values().stream())
                    .map(task -> new HistoryPage.Statuses(
                            task.key(), clusterHistory.story(task).statuses()))
                    .filter(task -> task.statuses().size() > 1)
                    .toList();
            pages.add(new HistoryPage.Active(page.number(), tasks));
        }
        for (var id : cut.state().decided().frameworks().keySet()) {
            pages.add(clusterHistory.framework(id).page(id, cut.sequence()));
        }
        return pages;
    }

    /** Replaces the history with that of the pages. On the loop. */
    public static void restore(ClusterHistory clusterHistory, ClusterState state, List<HistoryPage> pages) {
        var statuses = new HashMap<TaskKey, List<TaskStatus>>();
        var frameworks = new HashMap<FrameworkId, FrameworkPast>();
        for (var page : pages) {
            switch (page) {
                case HistoryPage.Active active ->
                    active.tasks().forEach(task -> statuses.put(task.task(), task.statuses()));
                case HistoryPage.Removed removed ->
                    frameworks.put(removed.frameworkId(), FrameworkPast.of(removed.completed(), removed.unreachable()));
            }
        }
        var tasks = state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .map(task -> new RecordedTask(
                        task.key(),
                        task.info(),
                        task.role(),
                        task.agentId(),
                        task.latest(),
                        statuses.getOrDefault(
                                task.key(),
                                task.status().map(TaskStatus::withoutPayload).stream()
                                        .toList())))
                .toList();
        clusterHistory.restore(state, tasks, frameworks);
    }
}
