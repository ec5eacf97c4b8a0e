package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The demand and elastic tasks that a scheduler has reported to a {@link SchedulerHost}. The test decides when resources
 * are held and tasks are asked to stop.
 */
public final class FakeSharing {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private final SchedulerHost host;
    private final Map<String, Demand> demands = new LinkedHashMap<>();
    private final Map<String, ElasticTasks> elastic = new LinkedHashMap<>();
    private final Map<OfferId, Answer> answers = new HashMap<>();
    private boolean reporting;

    /** A scheduler's response to a release request. */
    public enum Answer {
        NONE,
        ACCEPTED,
        DECLINED
    }

    FakeSharing(SchedulerHost host) {
        this.host = host;
    }

    /** Returns whether the scheduler has reported demand, even none, since it last subscribed. */
    public boolean reporting() {
        return reporting;
    }

    /** Returns the current demands, in the order of their first reports. */
    public List<Demand> demands() {
        return List.copyOf(demands.values());
    }

    public Optional<Demand> demand(String id) {
        return Optional.ofNullable(demands.get(id));
    }

    /** Returns the workloads that have elastic tasks. */
    public List<ElasticTasks> elastic() {
        return List.copyOf(elastic.values());
    }

    /** Offers all free resources of the agents in one event, as held for a reported demand. */
    public void offerHeld(String demandId, AgentId... agents) {
        var demand = demand(demandId)
                .orElseThrow(() -> new AssertionError(
                        "No demand '%s' is reported; there are %s.".formatted(demandId, demands.keySet())));
        host.offerHeld(demand, List.of(agents));
    }

    /**
     * Asks the scheduler to stop live tasks, which must be on one agent, and returns the ID of the request.
     *
     * @param role the role of the tasks
     */
    public OfferId requestRelease(Role role, boolean idleOnly, TaskId... taskIds) {
        var ids = List.of(taskIds);
        var tasks = host.live().stream()
                .map(SimTask::info)
                .filter(task -> ids.contains(task.taskId()))
                .toList();
        assertThat(tasks).as("the live tasks among %s", ids).isNotEmpty().hasSameSizeAs(ids);
        var agentId = tasks.getFirst().agentId();
        assertThat(tasks)
                .as("the tasks of one request")
                .allMatch(task -> task.agentId().equals(agentId));
        var request = new ReleaseRequest(
                new OfferId("r-" + answers.size()),
                SchedulerHost.FRAMEWORK,
                agentId,
                role,
                Resources.sum(tasks.stream().map(TaskInfo::resources).toList()),
                ids,
                idleOnly,
                host.now().plus(ANSWER_WITHIN));
        answers.put(request.id(), Answer.NONE);
        host.deliver(new SchedulerEvent.ReleaseRequested(List.of(request)));
        return request.id();
    }

    public Answer answer(OfferId requestId) {
        return answers.getOrDefault(requestId, Answer.NONE);
    }

    void subscribed() {
        reporting = false;
        demands.clear();
        elastic.clear();
    }

    void apply(SchedulerCall.ReportDemand report) {
        reporting = true;
        if (report.complete()) {
            demands.clear();
        }
        report.ended().forEach(demands::remove);
        report.changed().forEach(demand -> demands.put(demand.id(), demand));
        assertThat(demands.size()).as("the number of demands").isLessThanOrEqualTo(Demand.PER_FRAMEWORK_MAX);
    }

    void apply(ElasticTasks workload) {
        if (workload.tasks().isEmpty()) {
            elastic.remove(workload.id());
        } else {
            elastic.put(workload.id(), workload);
        }
    }

    /** Records the answers to release requests, and returns the other IDs, which are those of inverse offers. */
    List<OfferId> answered(Collection<OfferId> ids, Answer answer) {
        var others = ids.stream().filter(id -> !answers.containsKey(id)).toList();
        for (var id : ids) {
            if (!others.contains(id)) {
                assertThat(answers.put(id, answer))
                        .as("the earlier answer to release request %s", id)
                        .isEqualTo(Answer.NONE);
            }
        }
        return others;
    }
}
