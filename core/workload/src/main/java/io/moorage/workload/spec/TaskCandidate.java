package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.api.demand.Groups;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.mount.VolumeKey;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.RuntimeDecider;
import io.moorage.workload.offer.ScalarDecider;
import io.moorage.workload.offer.StayingDecider;
import io.moorage.workload.offer.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A specification during one offer round, with the locations of the workload's active tasks. A location maps attribute
 * names, including {@link AgentOffer#HOSTNAME}, to an agent's values.
 */
@Experimental
public final class TaskCandidate {
    private static final RuntimeDecider<TaskSpec> RUNTIME =
            new RuntimeDecider<>(spec -> spec.image().isPresent(), TaskSpec::runtimes);

    private final TaskSpec spec;
    private final Groups noPeers = new Groups(Set.of(), 0);
    private final Map<String, Groups> peers;

    /**
     * Creates a candidate.
     *
     * @param wanted the number of tasks that should be active at once
     * @param offers all offers of the round
     * @param locations those of the active tasks; consumed only if a constraint needs them
     */
    public TaskCandidate(TaskSpec spec, int wanted, List<AgentOffer> offers, Stream<Map<String, String>> locations) {
        this(spec, new HashMap<>());
        if (spec.dependsOnPeers()) {
            boolean grouped = spec.constraints().stream()
                    .anyMatch(constraint -> constraint.operator() == Constraint.Operator.GROUP_BY);
            var eligible = grouped ? offers.stream().filter(this::eligible).toList() : List.<AgentOffer>of();
            spec.constraints().stream()
                    .filter(Constraint::dependsOnPeers)
                    .map(Constraint::attribute)
                    .forEach(name -> peers.put(name, new Groups(values(name, eligible), wanted)));
            locations.forEach(this::count);
        }
    }

    private TaskCandidate(TaskSpec spec, Map<String, Groups> peers) {
        this.spec = spec;
        this.peers = peers;
    }

    /** Returns the candidate with one instance's own volumes. Both count the same tasks. */
    public TaskCandidate forInstance(int index) {
        return new TaskCandidate(spec.forInstance(index), peers);
    }

    /**
     * Returns the candidate with other named volumes. Both count the same tasks.
     *
     * @since 0.6
     */
    public TaskCandidate withMounts(List<NamedMount> mounts) {
        return mounts.equals(spec.mounts())
                ? this
                : new TaskCandidate(spec.withOptions(spec.options().withMounts(mounts)), peers);
    }

    /**
     * Returns the deciders for every requirement of a specification.
     *
     * @param constraintsName the name under which explanations list failed constraints
     */
    public static <W> List<Decider<W>> deciders(String constraintsName, Function<W, TaskCandidate> candidate) {
        var spec = candidate.andThen(TaskCandidate::spec);
        return List.of(
                Decider.named("volumes", (work, offer) -> checkVolumes(spec.apply(work), offer)),
                new RuntimeDecider<>(
                        work -> spec.apply(work).image().isPresent(),
                        work -> spec.apply(work).runtimes()),
                new ConstraintDecider<>(constraintsName, candidate),
                new StayingDecider<>(),
                new ScalarDecider<>(spec.andThen(TaskSpec::sizes), spec.andThen(TaskSpec::claim)),
                Decider.named(
                        MachineChoice.INTERRUPTIBLE, (work, offer) -> checkInterruptible(spec.apply(work), offer)));
    }

    public TaskSpec spec() {
        return spec;
    }

    /**
     * Counts a new task, and returns the location to store with it: the attributes that later rounds compare, the region
     * if the workload may choose it, the mark of an interruptible machine, and its named volumes.
     */
    public Map<String, String> place(AgentOffer offer) {
        var location = new HashMap<String, String>();
        peers.keySet().forEach(name -> offer.attribute(name).ifPresent(value -> location.put(name, value)));
        if (spec.machines().remoteRegions()) {
            offer.domain().ifPresent(domain -> location.putIfAbsent(AgentOffer.REGION, domain.region()));
        }
        if (offer.interruptible()) {
            location.putIfAbsent(MachineAttributes.INTERRUPTIBLE, "true");
        }
        VolumeKey.addTo(location, spec.claim().role(), spec.mounts());
        count(location);
        return Map.copyOf(location);
    }

    private void count(Map<String, String> location) {
        peers.forEach((name, groups) -> Optional.ofNullable(location.get(name)).ifPresent(groups::add));
    }

    private static Set<String> values(String attribute, List<AgentOffer> offers) {
        return offers.stream()
                .flatMap(offer -> offer.attribute(attribute).stream())
                .collect(Collectors.toSet());
    }

    /** Excludes unsuitable agents, each of which would form an empty group that blocks GROUP_BY. */
    private boolean eligible(AgentOffer offer) {
        return RUNTIME.decide(spec, offer) instanceof Verdict.Yes
                && checkInterruptible(spec, offer) instanceof Verdict.Yes
                && spec.sizes().others().keySet().stream()
                        .allMatch(name -> offer.free(spec.claim()).thousandths(name) > 0)
                && spec.constraints().stream()
                        .allMatch(constraint -> constraint.dependsOnPeers()
                                || constraint.holds(offer.attribute(constraint.attribute()), noPeers));
    }

    private static Verdict checkVolumes(TaskSpec spec, AgentOffer offer) {
        return spec.mounts().isEmpty()
                ? Verdict.YES
                : offer.volumes()
                        .decide(offer, spec.claim(), spec.mounts(), spec.sizes().disk());
    }

    private static Verdict checkInterruptible(TaskSpec spec, AgentOffer offer) {
        return spec.machines().interruptible() || !offer.interruptible()
                ? Verdict.YES
                : new Verdict.No(
                        Verdict.Reason.OPT_IN,
                        "agent %s is an interruptible machine, which needs \"%s\": true"
                                .formatted(offer.label(), MachineChoice.INTERRUPTIBLE));
    }

    private Verdict checkConstraints(AgentOffer offer) {
        for (var constraint : spec.constraints()) {
            var found = offer.attribute(constraint.attribute());
            var groups = peers.getOrDefault(constraint.attribute(), noPeers);
            if (!constraint.holds(found, groups)) {
                return new Verdict.No(
                        Verdict.Reason.CONSTRAINT,
                        "agent %s does not meet constraint '%s': %s"
                                .formatted(offer.label(), constraint, cause(constraint, found, groups)));
            }
        }
        return Verdict.YES;
    }

    private static String cause(Constraint constraint, Optional<String> found, Groups groups) {
        if (found.isEmpty()) {
            return "it has no attribute '%s'".formatted(constraint.field());
        }
        return constraint.dependsOnPeers()
                ? "its %s is '%s' (instances with that value: %d of %d)"
                        .formatted(constraint.field(), found.get(), groups.size(found.get()), groups.tasks())
                : "it has '%s'".formatted(found.get());
    }

    private record ConstraintDecider<W>(String name, Function<W, TaskCandidate> candidate) implements Decider<W> {
        @Override
        public Verdict decide(W work, AgentOffer offer) {
            return candidate.apply(work).checkConstraints(offer);
        }
    }
}
