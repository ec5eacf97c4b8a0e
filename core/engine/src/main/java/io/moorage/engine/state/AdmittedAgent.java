package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.change.RentedMachine;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An agent that the registry knows.
 *
 * @param slot dense number, given at admission and kept for life; 64 slots make a page
 * @param since when it came to this standing
 * @param converted what operations have made of its resources
 * @param deactivatedAt present while an operator wants that nothing of it is offered
 * @param identity the name in the certificate that it shows; absent if nobody asked for one yet
 * @param drain present from the order to drain it until it is reactivated; such an agent is deactivated, too
 * @param told tasks whose end their frameworks heard when its machine was taken down; none once it is back
 * @param resources the unreserved resources with which it first registered
 * @param nonce from its first registration; identifies the agent until it has learned its ID
 * @param machine present if it was rented when it first registered
 * @param goneCause present if it is gone, unless an older release removed it
 * @param mesh present while it is a member of the mesh
 */
public record AdmittedAgent(
        AgentId id,
        int slot,
        String hostname,
        Standing standing,
        Instant since,
        Resources converted,
        Optional<Instant> deactivatedAt,
        Optional<DrainInfo> drain,
        Optional<String> identity,
        List<TaskKey> told,
        Resources resources,
        Optional<Long> nonce,
        Optional<RentedMachine> machine,
        Optional<GoneCause> goneCause,
        Optional<MeshPeer> mesh) {
    public AdmittedAgent {
        // A page of a master that knows nothing of these leaves them out, and a codec then gives null.
        converted = converted == null ? Resources.NONE : converted;
        deactivatedAt = deactivatedAt == null ? Optional.empty() : deactivatedAt;
        drain = drain == null ? Optional.empty() : drain;
        identity = identity == null ? Optional.empty() : identity;
        resources = resources == null ? Resources.NONE : resources;
        nonce = nonce == null ? Optional.empty() : nonce;
        machine = machine == null ? Optional.empty() : machine;
        goneCause = goneCause == null ? Optional.empty() : goneCause;
        mesh = mesh == null ? Optional.empty() : mesh;
        told = told == null ? List.of() : List.copyOf(told);
    }

    static AdmittedAgent admitted(
            AgentId id,
            int slot,
            String hostname,
            Instant at,
            Resources resources,
            Optional<Long> nonce,
            Optional<RentedMachine> machine) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                Standing.ADMITTED,
                at,
                Resources.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                resources,
                nonce,
                machine,
                Optional.empty(),
                Optional.empty());
    }

    AdmittedAgent with(Standing other, Instant at) {
        return with(hostname, other, at, List.of());
    }

    AdmittedAgent readmitted(Optional<String> newName, Instant at) {
        return with(newName.orElse(hostname), Standing.ADMITTED, at, List.of());
    }

    private AdmittedAgent with(String name, Standing other, Instant at, List<TaskKey> ended) {
        return new AdmittedAgent(
                id,
                slot,
                name,
                other,
                at,
                converted,
                deactivatedAt,
                drain,
                identity,
                ended,
                resources,
                nonce,
                machine,
                goneCause,
                mesh);
    }

    AdmittedAgent takenDown(Instant at, List<TaskKey> ended) {
        return with(hostname, Standing.DOWN, at, ended);
    }

    AdmittedAgent with(Resources others) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                standing,
                since,
                others,
                deactivatedAt,
                drain,
                identity,
                told,
                resources,
                nonce,
                machine,
                goneCause,
                mesh);
    }

    AdmittedAgent identified(String name) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                standing,
                since,
                converted,
                deactivatedAt,
                drain,
                Optional.of(name),
                told,
                resources,
                nonce,
                machine,
                goneCause,
                mesh);
    }

    private AdmittedAgent with(Optional<Instant> deactivated, Optional<DrainInfo> drained) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                standing,
                since,
                converted,
                deactivated,
                drained,
                identity,
                told,
                resources,
                nonce,
                machine,
                goneCause,
                mesh);
    }

    AdmittedAgent inMesh(Optional<MeshPeer> peer) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                standing,
                since,
                converted,
                deactivatedAt,
                drain,
                identity,
                told,
                resources,
                nonce,
                machine,
                goneCause,
                peer);
    }

    AdmittedAgent deactivated(Instant at) {
        return with(Optional.of(at), drain);
    }

    AdmittedAgent draining(DrainInfo info) {
        return with(deactivatedAt.or(() -> Optional.of(info.since())), Optional.of(info));
    }

    AdmittedAgent drained() {
        return with(deactivatedAt, drain.map(DrainInfo::drained));
    }

    AdmittedAgent reactivated() {
        return with(Optional.empty(), Optional.empty());
    }

    /** What was made of it is forgotten with it; whose it was is not. */
    AdmittedAgent gone(Instant at, Optional<GoneCause> cause) {
        return new AdmittedAgent(
                id,
                slot,
                hostname,
                Standing.GONE,
                at,
                Resources.NONE,
                Optional.empty(),
                Optional.empty(),
                identity,
                List.of(),
                Resources.NONE,
                Optional.empty(),
                Optional.empty(),
                cause,
                Optional.empty());
    }

    /** Returns whether it is gone in Mesos' sense, which excludes an agent that unregistered or stayed unreachable. */
    public boolean markedGone() {
        return gone() && goneCause.map(GoneCause::markedGone).orElse(true);
    }

    public boolean gone() {
        return standing == Standing.GONE;
    }

    /** By an operator's word no task that it had runs any more. */
    public boolean leftByOrder() {
        return gone() || standing == Standing.DOWN;
    }

    /** Returns the deadline of a drain that is waiting for tasks to move. */
    public Optional<Instant> moveUntil() {
        return drain.flatMap(DrainInfo::moveUntil);
    }

    public boolean draining() {
        return drain.filter(info -> info.state() == DrainInfo.State.DRAINING).isPresent();
    }

    /** Why an operator wants that nothing of it is offered; empty where nobody does. */
    public Optional<String> withheld() {
        if (gone()) {
            return Optional.of("Agent '%s' was marked gone.".formatted(id.value()));
        }
        if (standing == Standing.DOWN) {
            return Optional.of("Agent '%s' is down for maintenance. Run 'moor maintenance up %s' to bring it back."
                    .formatted(id.value(), hostname));
        }
        if (draining()) {
            return Optional.of("Agent '%s' is draining.".formatted(id.value()));
        }
        return deactivatedAt.map(at -> "Agent '%s' is %s. Run 'moor reactivate %s' to resume offers."
                .formatted(id.value(), drain.isPresent() ? "drained" : "deactivated", id.value()));
    }

    /** What was decided of an agent. */
    public enum Standing {
        ADMITTED,
        UNREACHABLE,
        /** Its machine was taken down, and it has not come back since. */
        DOWN,
        /** Permanently removed. */
        GONE
    }
}
