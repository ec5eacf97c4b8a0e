package io.moorage.service.engine;

import io.moorage.api.DrainConfig;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall.LaunchGroup;
import io.moorage.service.engine.launch.Candidate;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EveryAgent;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.StayingDecider;
import io.moorage.workload.offer.Verdict;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds {@code everyAgent} to the matching and launching of an offer round. Other apps pass through unchanged. */
final class EveryAgentPlacement {
    /** An agent that needs no instance is not a reason why the app waits, so it gets no explanation. */
    private static final Verdict NOT_NEEDED = new Verdict.Wait("");

    private EveryAgentPlacement() {}

    static List<Decider<Candidate>> deciders(EveryAgentApps apps, List<Decider<Candidate>> others) {
        var vacant = Decider.<Candidate>named(
                EveryAgent.FIELD,
                (work, offer) -> !work.app().everyAgent() || apps.vacant(work.app(), offer.agentId())
                        ? Verdict.YES
                        : NOT_NEEDED);
        return Stream.concat(Stream.of(vacant), others.stream()).toList();
    }

    /** An agent needs its instance until it goes down. */
    static Decider<Candidate> ignoringMaintenance(Decider<Candidate> decider) {
        return decider instanceof StayingDecider
                ? Decider.named(
                        decider.name(),
                        (work, offer) -> work.app().everyAgent() ? Verdict.YES : decider.decide(work, offer))
                : decider;
    }

    static TaskInfo drainedLast(AppDefinition app, TaskInfo task) {
        if (!app.everyAgent()) {
            return task;
        }
        var labels = new TreeMap<>(task.labels());
        labels.put(DrainConfig.LAST_LABEL, "true");
        return task.toBuilder().labels(labels).build();
    }

    static LaunchGroup drainedLast(AppDefinition pod, LaunchGroup group) {
        return new LaunchGroup(
                group.executor(),
                group.tasks().stream().map(task -> drainedLast(pod, task)).toList());
    }
}
