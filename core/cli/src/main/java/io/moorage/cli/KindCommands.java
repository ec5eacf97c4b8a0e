package io.moorage.cli;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.workload.KindClient;
import io.moorage.cli.workload.WorkloadReport;
import java.util.List;
import java.util.Optional;

/** The commands for a workload of any kind. */
record KindCommands(Verb verb, WorkloadReport workload) implements WorkloadCommands {
    @Override
    public void describe() {
        verb.answer(workload.json());
        verb.say((Object) workload.details());
    }

    @Override
    public List<Sandbox> sandboxes() {
        var tasks = workload.list("tasks");
        if (tasks.isEmpty() || tasks.size() > LOG_TASKS_MAX) {
            throw FailedException.refused(
                    "Cannot show the logs of '%s'.".formatted(workload.reference()),
                    tasks.isEmpty()
                            ? "It has no tasks."
                            : "It has more than %d tasks; specify one of them.".formatted(LOG_TASKS_MAX),
                    "Inspect it with 'moor describe %s'.".formatted(workload.reference()));
        }
        var kind = workload.kind();
        return tasks.stream()
                .map(task -> new Sandbox(
                        kind.master(),
                        kind.frameworkId(),
                        task.path("id").asText(),
                        Optional.of(task.path("agentId").asText())))
                .toList();
    }

    @Override
    public void remove(boolean purge) {
        remove(verb, workload.kind(), workload.id(), purge);
    }

    static void remove(Verb verb, KindClient kind, String id, boolean purge) {
        verb.answer(kind.remove(id, purge));
        verb.say("Removed %s.".formatted(kind.reference(id)));
    }
}
