package io.moorage.service.engine.launch;

import io.moorage.service.model.EntryPort;
import io.moorage.service.model.Networking;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.Verdict;

/** Looks for the host ports that one instance needs. */
public final class PortsDecider implements Decider<Candidate> {
    @Override
    public String name() {
        return "ports";
    }

    @Override
    public Verdict decide(Candidate candidate, AgentOffer offer) {
        var app = candidate.app();
        var offered = offer.free(app.roles().claim()).ports();
        var missing = PortAssignment.missing(app.networking(), offered);
        for (int port : missing) {
            if (candidate.outdated().stream()
                    .anyMatch(old ->
                            old.agentId().equals(offer.agentId()) && old.ports().contains(port))) {
                var advice = app.lifecycle().upgrade().minimumHealthCapacity() == 0
                        ? ""
                        : "; set %s to stop the old instance first"
                                .formatted(app.behavior().wording().stopOldFirst());
                return no("an old instance holds port %d on agent %s%s".formatted(port, offer.label(), advice));
            }
        }
        if (!missing.isEmpty()) {
            return no("agent %s does not offer port %s; it offers %s"
                    .formatted(
                            offer.label(),
                            String.join(
                                    ", ", missing.stream().map(String::valueOf).toList()),
                            offered));
        }
        long needed = EntryPort.addTo(app).ports().stream()
                .filter(port -> port.hostPort() != Networking.UNPUBLISHED)
                .count();
        return offered.count() >= needed
                ? Verdict.YES
                : no("agent %s has too few ports: %d offered, %d needed"
                        .formatted(offer.label(), offered.count(), needed));
    }

    private static Verdict no(String sentence) {
        return new Verdict.No(Verdict.Reason.PORTS, sentence);
    }
}
