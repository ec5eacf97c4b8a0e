package io.moorage.workload.offer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.workload.json.JsonText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A report on a waiting workload and the offers evaluated for it.
 *
 * <p>Pass the specification's {@code placementNeeds()}, so that the master can name a blocking quota or agent.
 *
 * @param frameworkId the ID of the workload's framework, once assigned
 * @param waiting the number of tasks waiting for an offer
 * @param claim the role and reservations that the tasks may use
 * @param wants the resources that each task needs
 * @param ledger the offer statistics, or empty before any offer has been evaluated
 * @param sentences the framework's own explanation of the current state
 * @param secrets the names of the secrets that each task needs
 * @param needs the other requirements of the tasks
 */
@Experimental
public record WaitingWork(
        String id,
        Optional<FrameworkId> frameworkId,
        int waiting,
        RoleClaim claim,
        Sizes wants,
        Optional<OfferLedger> ledger,
        List<String> sentences,
        List<String> secrets,
        PlacementNeeds needs) {
    public WaitingWork {
        sentences = List.copyOf(sentences);
        secrets = List.copyOf(secrets);
    }

    /**
     * Returns the rejected agent that came closest to matching: the one that failed the latest check. Ties go to the
     * smallest shortfall, then to the most recent verdict.
     */
    public Optional<OfferLedger.Entry> nearestMiss() {
        return ledger.stream()
                .flatMap(known -> known.lastAnswers().stream())
                .filter(entry -> entry.verdict() instanceof Verdict.No)
                .max(Comparator.<OfferLedger.Entry, Verdict.Reason>comparing(
                                entry -> ((Verdict.No) entry.verdict()).reason())
                        .thenComparing(entry -> -((Verdict.No) entry.verdict()).missing())
                        .thenComparing(OfferLedger.Entry::at));
    }

    /** Returns the JSON representation served by the master's API. */
    public ObjectNode toJson() {
        var json = JsonText.object().put("id", id).put("waiting", waiting);
        json.put("role", claim.role().value());
        if (claim.reserved() != RoleClaim.Reserved.TOO) {
            json.put("takes", claim.reserved() == RoleClaim.Reserved.ONLY ? "reserved" : "unreserved");
        }
        if (claim.revocable()) {
            json.put("revocable", true);
        }
        frameworkId.ifPresent(framework -> json.put("frameworkId", framework.value()));
        json.putObject("wants")
                .put("cpus", wants.cpus())
                .put("mem", wants.mem())
                .put("disk", wants.disk());
        wants.others()
                .forEach((name, amount) -> json.withObjectProperty("wants").put(name, amount.units()));
        var said = json.putArray("sentences");
        sentences.forEach(said::add);
        secrets.forEach(name -> json.withArrayProperty("secrets").add(name));
        ledger.ifPresent(known -> {
            json.put("since", known.since().toString());
            json.put("offersConsidered", known.processed());
            var deciders = json.putArray("deciders");
            known.refusals()
                    .forEach(refusals -> deciders.addObject()
                            .put("decider", refusals.decider())
                            .put("reason", refusals.reason().name())
                            .put("offers", refusals.offers())
                            .put("agents", refusals.agents()));
        });
        nearestMiss()
                .ifPresent(entry -> json.putObject("nearestMiss")
                        .put("agentId", entry.agentId().value())
                        .put("hostname", entry.host())
                        .put("at", entry.at().toString())
                        .put("sentence", entry.verdict().sentence()));
        return json;
    }
}
