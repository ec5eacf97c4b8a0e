package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The reason why a gang is waiting. */
final class GangExplanation {
    private final PersistentVolumes volumes;
    private final KnownAgents agents;
    private final Map<String, Scalar> quotaLimits;

    GangExplanation(PersistentVolumes volumes, KnownAgents agents, Map<String, Scalar> quotaLimits) {
        this.volumes = volumes;
        this.agents = agents;
        this.quotaLimits = quotaLimits;
    }

    WaitingWork of(
            Gang gang, Optional<GangPlan> lastPlan, Optional<String> evicted, Optional<FrameworkId> frameworkId) {
        var members = gang.members();
        var plan = lastPlan.map(last -> agents.plan(gang).complete() ? last : agents.plan(gang));
        var spec = plan.flatMap(GangPlan::unplaced).orElse(members.getFirst()).spec();
        var message = limitMessage(gang)
                .or(() -> plan.map(failed -> message(gang, failed)))
                .orElse("Waiting for offers.");
        return new WaitingWork(
                gang.id(),
                frameworkId,
                members.size(),
                spec.claim(),
                spec.sizes(),
                Optional.empty(),
                Stream.concat(Stream.of(message), evicted.stream()).toList(),
                spec.secretNames(),
                new PlacementNeeds(spec.placementNeeds().constraints(), volumeAgents(gang), together(gang)));
    }

    private List<AgentId> volumeAgents(Gang gang) {
        return gang.members().stream()
                .flatMap(member -> member.volumes().flatMap(request -> volumes.find(request.key())).stream())
                .map(VolumeBinding::agentId)
                .toList();
    }

    private static Optional<Sizes> together(Gang gang) {
        var total = gang.total();
        var others = new TreeMap<String, Scalar>();
        gang.members().stream()
                .flatMap(member -> member.spec().sizes().others().keySet().stream())
                .forEach(name -> others.put(name, new Scalar(total.thousandths(name))));
        return Optional.of(new Sizes(
                        total.units(Resources.CPUS), total.units(Resources.MEM), total.units(Resources.DISK), others))
                .filter(sum -> !sum.equals(gang.members().getFirst().spec().sizes()));
    }

    private Optional<String> limitMessage(Gang gang) {
        var subject = gang.members().size() == 1
                ? "Cannot place '%s': it needs"
                        .formatted(gang.members().getFirst().name())
                : "Cannot start the %d members together: they need"
                        .formatted(gang.members().size());
        return gang.exceededLimit(quotaLimits)
                .map(name -> "%s %s %s, but the quota limit for role '%s' is %s. Raise the limit or request less."
                        .formatted(
                                subject,
                                new Scalar(gang.total().thousandths(name)),
                                name,
                                gang.role().value(),
                                quotaLimits.get(name)));
    }

    private String message(Gang gang, GangPlan plan) {
        var cause =
                "Cannot place '%s': %s.".formatted(plan.unplaced().orElseThrow().name(), plan.cause());
        if (gang.members().size() == 1) {
            return cause;
        }
        var scope = agents.plan(gang).complete()
                ? gang.revocable() ? "the free and reclaimed resources" : "the free resources"
                : "the %d known agent%s even when idle".formatted(agents.size(), agents.size() == 1 ? "" : "s");
        return "The %d members must start together, but do not fit %s (%d placed). %s"
                .formatted(gang.members().size(), scope, plan.placed().size(), cause);
    }
}
