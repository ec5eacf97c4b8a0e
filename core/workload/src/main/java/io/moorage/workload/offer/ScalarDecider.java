package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.function.Function;

/** A decider that checks the scalar resources and devices of one task. Like the master, it compares thousandths. */
@Experimental
public final class ScalarDecider<W> implements Decider<W> {
    private final Function<W, Sizes> sizes;
    private final Function<W, RoleClaim> claim;

    public ScalarDecider(Function<W, Sizes> sizes, Function<W, RoleClaim> claim) {
        this.sizes = sizes;
        this.claim = claim;
    }

    @Override
    public String name() {
        return "sizes";
    }

    @Override
    public Verdict decide(W work, AgentOffer offer) {
        var needed = sizes.apply(work);
        var claimed = claim.apply(work);
        // These come first: an agent that lacks one will not become suitable when its other tasks finish.
        for (var other : needed.others().entrySet()) {
            var name = other.getKey();
            var reason = name.equals(Resources.GPUS) ? Verdict.Reason.GPUS : Verdict.Reason.OTHER;
            if (lack(offer, claimed, name, other.getValue().units(), name, reason) instanceof Verdict.No no) {
                return no;
            }
        }
        if (!needed.others().isEmpty() && onDevices(offer, claimed, needed) instanceof Verdict.No no) {
            return no;
        }
        var cpus = lack(offer, claimed, Resources.CPUS, needed.cpus(), "cpus", Verdict.Reason.CPUS);
        if (cpus instanceof Verdict.No) {
            return cpus;
        }
        var mem = lack(offer, claimed, Resources.MEM, needed.mem(), "MiB of memory", Verdict.Reason.MEMORY);
        return mem instanceof Verdict.No
                ? mem
                : lack(offer, claimed, Resources.DISK, needed.disk(), "MiB of disk", Verdict.Reason.DISK);
    }

    private static Verdict onDevices(AgentOffer offer, RoleClaim claim, Sizes needed) {
        var amounts = Resources.of(needed.others());
        var wanted = claim.revocable() ? amounts.asRevocable() : amounts;
        return offer.devices()
                .misfit(wanted)
                .<Verdict>map(name -> new Verdict.No(
                        name.equals(Resources.GPUS) ? Verdict.Reason.GPUS : Verdict.Reason.OTHER,
                        "agent " + offer.label() + " "
                                + offer.devices().problem(wanted).orElseThrow()))
                .orElse(Verdict.YES);
    }

    private static Verdict lack(
            AgentOffer offer, RoleClaim claim, String name, double needed, String unit, Verdict.Reason reason) {
        var need = Scalar.of(needed);
        long free = offer.free(claim).thousandths(name);
        return free >= need.thousandths()
                ? Verdict.YES
                : new Verdict.No(
                        reason,
                        // Concatenated, because a full cluster builds this for every pair of workload and agent.
                        "agent " + offer.label() + " offers " + new Scalar(free) + " " + unit
                                + (claim.revocable() ? " as revocable resources" : "") + ", but the task needs " + need,
                        1 - (double) free / need.thousandths());
    }
}
