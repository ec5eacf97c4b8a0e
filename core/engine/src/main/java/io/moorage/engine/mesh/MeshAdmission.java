package io.moorage.engine.mesh;

import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.engine.change.DurableChange.AgentMeshChanged;
import io.moorage.engine.command.Result;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.CertificateName;
import io.moorage.engine.state.Decided;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether an agent may have the address and key that it reports, and which relay number it gets. */
record MeshAdmission(Decided decided, AdmittedAgent agent, MeshPeer claim) {
    /** Returns why the claim is rejected, if it is. Visits the other agents only for a new address or key. */
    Optional<String> problem(Optional<MeshRange> range) {
        if (agent.mesh().filter(this::hasAddressAndKey).isPresent()) {
            return claim.problem();
        }
        return claim.problem()
                .or(() -> range.filter(own -> !own.isMember(claim.address()))
                        .map(own -> "its address is not in the masters' range " + own))
                .or(() -> others().flatMap(other -> conflict(other).stream()).findFirst());
    }

    private boolean hasAddressAndKey(MeshPeer stored) {
        return stored.address().equals(claim.address()) && stored.publicKey().equals(claim.publicKey());
    }

    private Optional<String> conflict(AdmittedAgent other) {
        // A host that is marked gone could otherwise keep its access under another ID while its certificate lasts.
        if ((other.gone() || other.mesh().isPresent())
                && other.identity().isPresent()
                && baseName(other).equals(baseName(agent))) {
            return Optional.of("its certificate belongs to agent '%s', which %s"
                    .formatted(other.id().value(), other.gone() ? "was marked gone" : "is a member"));
        }
        return other.mesh()
                .filter(peer -> peer.address().equals(claim.address())
                        || peer.publicKey().equals(claim.publicKey()))
                .map(peer -> "agent '%s' has the same address or key"
                        .formatted(other.id().value()));
    }

    private static Optional<String> baseName(AdmittedAgent agent) {
        return agent.identity().map(name -> CertificateName.parse(name).base());
    }

    /** Returns the changes that record the claim; none if it is recorded. */
    Result.Outcome outcome() {
        var draft = new Result.Draft();
        int held = agent.mesh().map(MeshPeer::relay).orElse(0);
        // A relay can drop the traffic of others, which a rented machine must not be able to do.
        int relay = claim.relay() == 0 || agent.machine().isPresent() ? 0 : held > 0 ? held : takeRelayNumber(draft);
        var peer = Optional.of(claim.withRelay(relay));
        if (!peer.equals(agent.mesh())) {
            draft.change(new AgentMeshChanged(agent.id(), peer));
        }
        return draft.build();
    }

    /** Takes a free number, or else that of a relay which is unreachable or down. Returns 0 if there is neither. */
    private int takeRelayNumber(Result.Draft draft) {
        var relays = others().filter(other -> relayNumber(other) > 0).toList();
        var free = IntStream.rangeClosed(1, MeshRange.RELAYS_MAX)
                .filter(number -> relays.stream().noneMatch(other -> relayNumber(other) == number))
                .findFirst();
        if (free.isPresent()) {
            return free.getAsInt();
        }
        for (var other : relays) {
            if (other.standing() != AdmittedAgent.Standing.ADMITTED) {
                draft.change(new AgentMeshChanged(other.id(), other.mesh().map(peer -> peer.withRelay(0))));
                return relayNumber(other);
            }
        }
        return 0;
    }

    private static int relayNumber(AdmittedAgent agent) {
        return agent.mesh().map(MeshPeer::relay).orElse(0);
    }

    private Stream<AdmittedAgent> others() {
        return decided.agents().values().stream().filter(other -> !other.id().equals(agent.id()));
    }
}
