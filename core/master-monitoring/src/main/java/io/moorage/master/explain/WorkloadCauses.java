package io.moorage.master.explain;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.machine.SupplyNote;
import io.moorage.engine.explain.ClusterResourceLack;
import io.moorage.engine.explain.ReclaimDelays;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.state.Sight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Composes the explanation of a workload that every client shows. A scheduler sees only its offers, so the causes that
 * only the master knows come first: agents that are out of service, quotas, and other work in the way. One instance serves one request.
 */
public final class WorkloadCauses {
    private static final int AGENTS_MAX = 3;

    /** The start of the workload library's message about a kept volume. */
    private static final String KEPT_VOLUME = "A kept volume";

    /** The start of its messages about a named volume. */
    private static final Pattern NAMED_VOLUME = Pattern.compile("[Vv]olumes? '");

    private final ClusterState state;
    private final AgentNames names;
    private final AgentCauses agents;
    private final QuotaCauses quotas;
    private final Remedies remedies;

    /**
     * A scheduler's report on a workload.
     *
     * @param row the JSON of its {@link io.moorage.workload.kind.ListEntry}
     * @param disconnected the disconnected agents with tasks of the workload, and whether such a task has a volume
     * @param demands what its framework reported for it, the oldest first
     */
    public record Report(
            Role role,
            String status,
            String message,
            JsonNode row,
            Map<String, Boolean> disconnected,
            List<Remedies.Reported> demands) {}

    public WorkloadCauses(ClusterState state, Sight sight, Remedies remedies) {
        this.state = state;
        this.remedies = remedies;
        names = new AgentNames(state);
        agents = new AgentCauses(state, names);
        quotas = new QuotaCauses(state, sight);
    }

    /** Returns the causes, the most important first. A workload that is fine has none. */
    public List<Cause> of(Report report) {
        var waiting = report.row().optional("waiting").map(json -> new WaitingTasks(report.role(), json));
        var placement = waiting.map(known -> placement(known, report)).orElse(List.of());
        var tasks = tasks(report);
        var supply = report.demands().stream()
                .flatMap(work -> remedies.supply(work).stream())
                .min(Comparator.comparing(note -> !note.starting()));
        boolean starting = supply.filter(SupplyNote::starting).isPresent();
        var machines = supply.map(note -> new Cause(Cause.Type.SHARING, note.message(), ""));
        var sharing = placement.isEmpty() && !starting
                ? report.demands().stream()
                        .flatMap(work -> remedies.cause(work).stream())
                        .findFirst()
                : Optional.<Cause>empty();
        var reclaim = waiting.filter(known -> placement.isEmpty()).flatMap(this::reclaim);
        // Advice to preempt other work or to add capacity is wrong for tasks that are going to use idle resources.
        UnaryOperator<Cause> advise = cause -> reclaim.isEmpty() ? cause : new Cause(cause.type(), cause.message(), "");
        var own = own(report, waiting, placement).map(advise);
        var causes = new ArrayList<Cause>();
        // The user's own kept volume is in the way, so advice to add capacity would mislead.
        if (placement.isEmpty()
                && own.filter(cause -> cause.message().startsWith(KEPT_VOLUME)).isPresent()) {
            causes.add(new Cause(Cause.Type.OFFERS, own.get().message(), ""));
            causes.addAll(tasks);
            return causes;
        }
        // A crash loop matters more than a task that is missing besides.
        boolean failing = report.status().equals("crashing");
        own.filter(cause -> failing).ifPresent(causes::add);
        machines.filter(cause -> starting).ifPresent(causes::add);
        causes.addAll(placement);
        causes.addAll(tasks);
        reclaim.ifPresent(causes::add);
        sharing.map(advise).ifPresent(causes::add);
        machines.filter(cause -> !starting).ifPresent(causes::add);
        own.filter(cause -> !failing).ifPresent(causes::add);
        return causes;
    }

    /** Returns the evictions that make tasks wait for regular resources, or the delay of idle resources that would suffice. */
    private Optional<Cause> reclaim(WaitingTasks waiting) {
        if (!waiting.claim().revocable() || waiting.missesOtherNeed()) {
            return waiting.evicted().map(sentence -> new Cause(Cause.Type.SHARING, sentence, ""));
        }
        var task = task(waiting);
        return state.decided().agents().keySet().stream()
                .filter(id -> waiting.constraints().isEmpty() || id.value().equals(waiting.missAgent()))
                .flatMap(id -> state.agent(id).stream())
                .flatMap(agent -> ReclaimDelays.of(agent, task)
                        .flatMap(ReclaimDelays::text)
                        .map(text -> names.rewrite(
                                "Agent '%s' %s.".formatted(agent.id().value(), text)))
                        .stream())
                .findFirst()
                .map(message -> new Cause(Cause.Type.SHARING, message, ""));
    }

    private List<Cause> tasks(Report report) {
        var hasVolume = new LinkedHashMap<>(report.disconnected());
        report.row().path("unreachable").forEachEntry((agent, volume) -> hasVolume.put(agent, volume.asBoolean()));
        return limited(hasVolume.entrySet().stream()
                .flatMap(agent -> agents.ofTask(agent.getKey(), agent.getValue()).stream())
                .toList());
    }

    private List<Cause> placement(WaitingTasks waiting, Report report) {
        if (state.decided().held()) {
            return List.of(new Cause(Cause.Type.AGENT, RestoreHold.MESSAGE, ""));
        }
        var volumes = waiting.volumeAgents().stream()
                .flatMap(agent -> agents.ofVolume(agent).stream())
                .toList();
        if (!volumes.isEmpty()) {
            return limited(volumes);
        }
        // Without a demand, the volume lets the task start nowhere, so no other agent would help.
        if (report.demands().isEmpty() && NAMED_VOLUME.matcher(report.message()).lookingAt()) {
            return List.of();
        }
        return clusterResource(waiting, report.role())
                .or(() ->
                        quotas.find(waiting, report.row().path("alternativeFix").asText()))
                .or(() -> waiting.overdue() && waiting.volumeAgents().isEmpty()
                        ? agents.ofCapacity(
                                waiting,
                                report.demands().stream()
                                        .map(remedies::suitableAgents)
                                        .reduce(Predicate::or)
                                        .orElse(agent -> true))
                        : Optional.empty())
                .or(() -> agents.ofRuntimes(waiting.missAgent()))
                .stream()
                .toList();
    }

    private Optional<Cause> clusterResource(WaitingTasks waiting, Role role) {
        return ClusterResourceLack.of(state, role, task(waiting))
                .map(reason -> new Cause(
                        Cause.Type.QUOTA,
                        "No task can start, because " + reason + ".",
                        "See 'moor resource list' and 'moor quota'."));
    }

    private static Resources task(WaitingTasks waiting) {
        var task = new TreeMap<String, Scalar>();
        waiting.task().forEach((name, thousandths) -> task.put(name, new Scalar(thousandths)));
        return Resources.of(task);
    }

    /** Returns the scheduler's message, unless it only describes the symptom of another cause. */
    private Optional<Cause> own(Report report, Optional<WaitingTasks> waiting, List<Cause> placement) {
        var message = names.rewrite(report.message());
        if (message.isBlank()) {
            return Optional.empty();
        }
        if (!report.status().equals("unschedulable")) {
            return Optional.of(new Cause(Cause.Type.STATUS, message, ""));
        }
        if (!placement.isEmpty()
                && waiting.filter(known -> addsInformation(known, placement.getFirst()))
                        .filter(known -> clusterResource(known, report.role()).isEmpty())
                        .isEmpty()) {
            return Optional.empty();
        }
        var otherFix = report.row().path("alternativeFix").asText();
        return Optional.of(new Cause(
                Cause.Type.OFFERS,
                Character.toUpperCase(message.charAt(0)) + message.substring(1) + (message.endsWith(".") ? "" : "."),
                otherFix.isEmpty()
                                || waiting.filter(WaitingTasks::missesOtherNeed).isPresent()
                                || !placement.isEmpty()
                        ? ""
                        : "Add capacity, or %s.".formatted(otherFix)));
    }

    private boolean addsInformation(WaitingTasks waiting, Cause first) {
        return !waiting.missAgent().isEmpty()
                && !agents.outOfService(waiting.missAgent())
                && waiting.volumeAgents().isEmpty()
                && (first.type() == Cause.Type.AGENT || waiting.missesOtherNeed());
    }

    private static List<Cause> limited(List<Cause> causes) {
        if (causes.size() <= AGENTS_MAX) {
            return causes;
        }
        var first = new ArrayList<>(causes.subList(0, AGENTS_MAX));
        first.add(new Cause(
                Cause.Type.AGENT,
                "More of the workload's agents are out of service.",
                "List them with 'moor agents'."));
        return first;
    }
}
