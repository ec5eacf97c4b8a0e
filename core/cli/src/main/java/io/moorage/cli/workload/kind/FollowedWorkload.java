package io.moorage.cli.workload.kind;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import java.util.List;
import java.util.Optional;

/** The current state of a workload, for a command that outlives single tasks. Each call asks the master. */
public record FollowedWorkload(MasterClient master, Workload target) {
    /** Returns whether later tasks continue the target. They do not for a task, a removed workload or a schedule's run. */
    public boolean hasSuccessors() {
        return !(target instanceof SingleTask)
                && target.exists()
                && !(target instanceof WorkloadReport report && report.isRecurring());
    }

    public List<Sandbox> running() {
        return report().map(WorkloadReport::running).orElse(List.of());
    }

    /** Returns why the workload will start no more tasks, or empty if it may. */
    public Optional<String> whyOver() {
        var report = report();
        if (report.isEmpty()) {
            return Optional.of("'%s' was removed.".formatted(target.id()));
        }
        if (target.replacesTasks()) {
            // One whose deployment has failed still restarts its instances, and one that has finished is reported as
            // ready.
            return report.filter(one -> one.client().listedStatus(target.id()).equals("succeeded"))
                    .map(finished -> "'%s' has finished.".formatted(target.id()));
        }
        return report.map(WorkloadReport::state)
                .filter(state -> state.matches("succeeded|failed"))
                .map(state -> "'%s' has %s.".formatted(target.id(), state));
    }

    private Optional<WorkloadReport> report() {
        return KindClient.named(master, target.kind()).find(target.id());
    }
}
