package io.moorage.cli.workload;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.util.List;
import java.util.Optional;

/** A workload that only the task history knows, because it was removed or belongs to an external framework. */
public record PastWorkload(String id, PastTasks history, List<TaskRun> latest) implements Workload {
    private static final int SHOWN_MAX = 10;

    static Optional<Workload> find(MasterClient master, String text) {
        return new PastTasks(master)
                .ofWorkload(text, kind -> KindClient.pluginOf(master, kind))
                .flatMap(history -> {
                    var latest = history.with("running", true).latest(SHOWN_MAX);
                    return latest.stream().findFirst().map(last -> {
                        var id = last.workload().id().endsWith(text) ? text : text.substring(text.indexOf(':') + 1);
                        return new PastWorkload(id, history, latest);
                    });
                });
    }

    @Override
    public String kind() {
        return latest.getFirst().workload().kind();
    }

    /** Only such workloads have a path as their ID. */
    @Override
    public boolean replacesTasks() {
        return latest.getFirst().workload().id().startsWith("/");
    }

    @Override
    public boolean exists() {
        return false;
    }

    @Override
    public String label() {
        return kind() + ":" + id;
    }

    @Override
    public List<Sandbox> sandboxes() {
        return (latest.getFirst().end().isPresent() ? history.lastExit() : latest.subList(0, 1))
                .stream().map(history::sandbox).toList();
    }

    @Override
    public List<Sandbox> running() {
        return List.of();
    }
}
