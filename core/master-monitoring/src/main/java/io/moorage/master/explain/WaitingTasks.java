package io.moorage.master.explain;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.AttributeConstraint;
import io.moorage.workload.offer.RoleClaim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The needs of a workload's waiting tasks, as {@link io.moorage.workload.kind.ListEntry#waiting} writes them. */
record WaitingTasks(Role role, JsonNode json) {
    private static final Set<String> SHORTAGES = Set.of("CPUS", "MEMORY", "DISK", "GPUS", "OTHER");

    /** Returns the next launch of a demand for regular resources. */
    static WaitingTasks of(Remedies.Reported work) {
        var demand = work.demand();
        var json = JsonText.object();
        var wants = json.putObject("wants");
        var task = demand.shapes().getFirst().resources().flattened().scalars();
        task.byName().keySet().forEach(name -> wants.put(name, task.thousandths(name) / 1000.0));
        if (demand.together()) {
            var together = json.putObject("together");
            work.total().forEach(together::put);
        }
        return new WaitingTasks(demand.role(), json);
    }

    boolean overdue() {
        return json.path("overdue").asBoolean();
    }

    RoleClaim claim() {
        return new RoleClaim(
                role,
                constant(RoleClaim.Reserved.values(), json.path("reserved")).orElse(RoleClaim.Reserved.TOO),
                json.path("revocable").asBoolean());
    }

    /** Returns the resources of one task, in thousandths. */
    SortedMap<String, Long> task() {
        return amounts(json.path("wants"));
    }

    /** Returns whether one launch needs more than one task's resources. */
    boolean together() {
        return json.has("together");
    }

    /** Returns the resources of one launch, in thousandths. */
    SortedMap<String, Long> launch() {
        return together() ? amounts(json.path("together")) : task();
    }

    /** Returns the scheduler's explanation if the tasks are revocable, but prefer regular resources after evictions. */
    Optional<String> evicted() {
        return json.optional("evicted").map(JsonNode::asText);
    }

    List<String> volumeAgents() {
        return json.path("volumeAgents").valueStream().map(JsonNode::asText).toList();
    }

    List<AttributeConstraint> constraints() {
        return json.path("constraints")
                .valueStream()
                .flatMap(one -> constant(AttributeConstraint.Operator.values(), one.path("operator"))
                        .map(operator -> new AttributeConstraint(
                                one.path("attribute").asText(),
                                operator,
                                one.path("value").asText()))
                        .stream())
                .toList();
    }

    /** Returns the agent that came closest to matching, or an empty string. */
    String missAgent() {
        return json.at("/miss/agentId").asText();
    }

    /** Returns whether that agent was rejected for something other than the size of its offer. */
    boolean missesOtherNeed() {
        return json.has("miss") && !SHORTAGES.contains(json.at("/miss/reason").asText());
    }

    private static SortedMap<String, Long> amounts(JsonNode amounts) {
        var thousandths = new TreeMap<String, Long>();
        amounts.forEachEntry((name, amount) -> {
            if (amount.asDouble() > 0 && amount.asDouble() <= Scalar.UNITS_MAX) {
                thousandths.put(name, Scalar.of(amount.asDouble()).thousandths());
            }
        });
        return thousandths;
    }

    private static <E extends Enum<E>> Optional<E> constant(E[] constants, JsonNode name) {
        return Stream.of(constants)
                .filter(constant -> constant.name().equals(name.asText()))
                .findFirst();
    }
}
