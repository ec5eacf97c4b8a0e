package io.moorage.engine.mesh;

import io.moorage.api.AgentId;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.Decided;
import io.moorage.link.MeshRoster;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The sender of the mesh's members. After its first report on a link, an agent gets all members unless it has them already, and
 * then only the changes, combined.
 */
public final class MeshFeed {
    /** The time that each agent adds between two rounds, which limits the leader to 10,000 messages a second. */
    static final Duration PER_AGENT = Duration.ofNanos(100_000);

    /** The members as the agents in {@link #sessions} have them. */
    private final Map<AgentId, MeshPeer> sent = new HashMap<>();

    private final MeshRoster roster = new MeshRoster();
    private final Set<AgentId> changed = new LinkedHashSet<>();
    private final Map<AgentId, Long> sessions = new LinkedHashMap<>();
    private final Map<AgentId, Command.AgentReportedMesh> joining = new LinkedHashMap<>();
    private Instant nextRound = Instant.EPOCH;

    public MeshFeed(Decided decided) {
        decided.agents().values().forEach(agent -> agent.mesh().ifPresent(peer -> sent.put(agent.id(), peer)));
        roster.apply(new ToAgent.MeshPeers(true, List.copyOf(sent.values()), List.of()));
    }

    /** Records an agent's claim, or rejects the agent.  */
    public Result.Outcome reported(View view, Command.AgentReportedMesh command) {
        var id = command.agentId();
        var live = view.agent(id, command.session());
        if (live.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var admission =
                new MeshAdmission(view.decided(), view.decided().agent(id).orElseThrow(), command.self());
        var problem = live.get().info().ip().equals(command.self().address())
                ? admission.problem(command.range())
                : Optional.of("it has registered with another address");
        if (problem.isPresent()) {
            var message = "Cannot admit agent '%s' to the mesh: %s. Join with an empty data directory and a new token."
                    .formatted(id.value(), problem.get());
            return new Result.Draft()
                    .effect(new Effect.SendToAgent(command.session(), new ToAgent.Refused(message, true)))
                    .effect(new Effect.CloseAgentLink(command.session(), message))
                    .effect(new Effect.Note(message))
                    .build();
        }
        if (!sessions.containsKey(id)) {
            joining.put(id, command);
        }
        return admission.outcome();
    }

    public void follow(Change change) {
        switch (change) {
            case DurableChange.AgentMeshChanged c -> changed.add(c.agentId());
            case DurableChange.AgentMarkedGone c -> {
                leave(c.agentId());
                if (sent.containsKey(c.agentId())) {
                    changed.add(c.agentId());
                }
            }
            case LiveChange.AgentConnected c -> leave(c.agentId());
            case LiveChange.AgentDisconnected c -> leave(c.agentId());
            case LiveChange.AgentRemoved c -> leave(c.agentId());
            default -> {}
        }
    }

    /** Adds the messages that are due to a turn's effects. */
    public void settle(Decided decided, List<Effect> effects, Instant now) {
        if (!changed.isEmpty() && !now.isBefore(nextRound)) {
            var message = takeChanges(decided);
            roster.apply(message);
            sessions.values().forEach(session -> effects.add(new Effect.SendToAgent(session, message)));
            nextRound = now.plus(PER_AGENT.multipliedBy(sessions.size()));
        }
        joining.forEach((id, report) -> {
            if (!report.digest().equals(roster.digest())) {
                effects.add(new Effect.SendToAgent(report.session(), roster.snapshot()));
            }
            sessions.put(id, report.session());
        });
        joining.clear();
    }

    /** Returns when the waiting changes are due, if there are any. */
    public Optional<Instant> nextRound() {
        return changed.isEmpty() ? Optional.empty() : Optional.of(nextRound);
    }

    public void clockStepped(Duration step) {
        nextRound = nextRound.plus(step);
    }

    private ToAgent.MeshPeers takeChanges(Decided decided) {
        var peers = new ArrayList<MeshPeer>();
        var removed = new ArrayList<String>();
        for (var id : changed) {
            var after = decided.agent(id).flatMap(AdmittedAgent::mesh);
            Optional.ofNullable(after.isPresent() ? sent.put(id, after.get()) : sent.remove(id))
                    .map(MeshPeer::address)
                    .filter(address -> !after.map(MeshPeer::address).equals(Optional.of(address)))
                    .ifPresent(removed::add);
            after.ifPresent(peers::add);
        }
        changed.clear();
        return new ToAgent.MeshPeers(false, peers, removed);
    }

    private void leave(AgentId id) {
        sessions.remove(id);
        joining.remove(id);
    }
}
