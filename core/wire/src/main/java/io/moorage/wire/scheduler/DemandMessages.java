package io.moorage.wire.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.WireException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Mesos' REQUEST call as a report of all of a framework's demand, and the labels with which a framework takes part in
 * sharing.
 *
 * <p>An empty list withdraws the demand, and the demand of a suppressed role has no effect. Node pools rent machines
 * only for requests without an agent ID, and in a remote region only for a REGION_AWARE framework.
 */
final class DemandMessages {
    /** The framework label that gives REQUEST an effect. */
    static final String DEMAND = "moorage.demand";

    static final int REQUESTS_MAX = Demand.PER_FRAMEWORK_MAX;

    /** Each name becomes a metric series. */
    static final int NAMES_MAX = 100;

    private record WaitingTask(Role role, Resources resources, Optional<AgentId> agent) {
        /** The master keeps a demand's place in line by its ID, so the ID depends on neither the count nor the order. */
        Demand demand(int count, Instant now) {
            var content = role.value() + "\n" + agent.map(AgentId::value).orElse("") + "\n" + resources;
            var agents = new AgentChoice(
                    OfferConstraints.NONE, agent.stream().toList(), List.of(), Integer.MAX_VALUE, List.of());
            var id = "request-%016x"
                    .formatted(UUID.nameUUIDFromBytes(content.getBytes(UTF_8)).getMostSignificantBits());
            return Demand.of(id, role, new Shape(resources, count, agents), now);
        }
    }

    private DemandMessages() {}

    /** Throws {@link IllegalArgumentException} if one of a framework's sharing labels is invalid. */
    static void validate(Map<String, String> labels) {
        for (var label : List.of(DEMAND, SharingLabels.ELASTIC, SharingLabels.FINITE)) {
            if (!labels.getOrDefault(label, "true").matches("true|false")) {
                throw OfferLabels.wrong(label, labels.getOrDefault(label, ""), "true or false");
            }
        }
        var hold = labels.getOrDefault(SharingLabels.HOLD_SECONDS, "0");
        if (!hold.matches("[0-9]{1,18}")) {
            throw OfferLabels.wrong(SharingLabels.HOLD_SECONDS, hold, "a whole number of seconds");
        }
    }

    /** Returns the call that withdraws the demand of a framework that opts out, because it can no longer send one itself. */
    static Optional<SchedulerCall> withdrawal(FrameworkInfo before, FrameworkInfo after) {
        return optedIn(before) && !optedIn(after)
                ? Optional.of(new SchedulerCall.ReportDemand(List.of(), List.of(), true))
                : Optional.empty();
    }

    private static boolean optedIn(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(DEMAND));
    }

    /** Reads the body of a REQUEST. As in Mesos, it has no effect unless the framework has opted in. */
    static ReadCall read(Message body, FrameworkInfo framework, Instant now) throws WireException {
        if (!optedIn(framework)) {
            return ReadCall.NOTHING;
        }
        var requests = body.messages("requests");
        if (requests.size() > REQUESTS_MAX) {
            throw new WireException("The call has %d requests (limit %d). Send only those that should start first."
                    .formatted(requests.size(), REQUESTS_MAX));
        }
        var counts = new LinkedHashMap<WaitingTask, Integer>();
        for (int i = 0; i < requests.size(); i++) {
            try {
                counts.merge(task(requests.get(i), framework), 1, Integer::sum);
            } catch (WireException | IllegalArgumentException e) {
                throw new WireException("'requests[%d]': %s".formatted(i, e.getMessage()), e);
            }
        }
        long names = counts.keySet().stream()
                .flatMap(task -> task.resources().stream())
                .map(Resource::name)
                .distinct()
                .count();
        if (names > NAMES_MAX) {
            throw new WireException("The call names %d different resources (limit %d).".formatted(names, NAMES_MAX));
        }
        var demands = counts.entrySet().stream()
                .map(entry -> entry.getKey().demand(entry.getValue(), now))
                .toList();
        return ReadCall.of(Batch.of(new SchedulerCall.ReportDemand(demands, List.of(), true)));
    }

    private static WaitingTask task(Message request, FrameworkInfo framework) throws WireException {
        var messages = request.messages("resources");
        var resources = ResourceMessages.read(messages);
        if (resources.isEmpty()) {
            throw new WireException("It has no resources. List those of one waiting task.");
        }
        if (!resources.stream()
                .allMatch(resource ->
                        List.of(ResourceKind.PLAIN, ResourceKind.REVOCABLE).contains(resource.kind()))) {
            throw new WireException(
                    "It has a reservation, a volume or a disk source. List only what the task needs besides those.");
        }
        // The master must not make room for a task that it would then reject.
        var problem = ResourceRules.problem(resources).or(() -> ResourceRules.taskProblem(resources));
        if (problem.isPresent()) {
            throw new WireException(problem.get());
        }
        return new WaitingTask(
                role(messages, framework),
                resources,
                CallRules.id(request, "agent_id").map(AgentId::new));
    }

    private static Role role(List<Message> resources, FrameworkInfo framework) throws WireException {
        var named = resources.stream()
                .flatMap(resource -> resource.message("allocation_info").flatMap(info -> info.text("role")).stream())
                .distinct()
                .map(Role::new)
                .toList();
        var roles = named.isEmpty() ? framework.roles() : named;
        if (roles.size() != 1) {
            throw new WireException("Its resources must name exactly one role in 'allocation_info.role'.");
        }
        if (!framework.roles().contains(roles.getFirst())) {
            throw new WireException("The framework is not subscribed to role '%s'."
                    .formatted(roles.getFirst().value()));
        }
        return roles.getFirst();
    }
}
