package io.moorage.engine.command;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.Live;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a handler may see: the newest state of the loop, the settings, and what the allocation keeps of agents.
 */
public record View(ClusterState state, EngineConfig config, Allocation allocation, CapabilityGate capabilities) {
    /** What no state tells, or only to who looks at all of it. */
    public interface Allocation {
        /** The outstanding offers of an agent. */
        List<MadeOffer> offersOf(AgentId id);

        /** Why the offer of that number is over; absent if whoever held it ended it, or it was long ago. */
        Optional<OfferEnd> endOf(long offerNumber);

        /** In which roles the framework left offers unanswered and has not spoken since. */
        Set<Role> silentRoles(FrameworkId id);
    }

    public Decided decided() {
        return state.decided();
    }

    public Live live() {
        return state.live();
    }

    /** Returns the stored launch policy, or else that of this master's flag. */
    public LaunchPolicy launchPolicy() {
        return decided().rules().launchPolicy().orElse(config.launchPolicy());
    }

    public Epoch epoch() {
        return live().epoch().orElseThrow(() -> new IllegalStateException("Received a command before BeginEpoch."));
    }

    public Optional<LiveAgent> agent(AgentId id) {
        return state.agent(id);
    }

    /** The agent, if it speaks over that link: what comes over an older one is void. */
    public Optional<LiveAgent> agent(AgentId id, long session) {
        return agent(id).filter(agent -> agent.session() == session && agent.connected());
    }

    public Optional<LiveTask> task(TaskKey key, AgentId agentId) {
        return agent(agentId).map(agent -> agent.tasks().get(key));
    }

    /** The task, wherever it is. */
    public Optional<LiveTask> task(TaskKey key) {
        return live().framework(key.frameworkId())
                .flatMap(framework -> Optional.ofNullable(framework.tasks().get(key.taskId())))
                .flatMap(agentId -> task(key, agentId));
    }

    /** The framework, unless it is over. */
    public Optional<DecidedFramework> framework(FrameworkId id) {
        return decided()
                .framework(id)
                .filter(framework -> framework.tornDownAt().isEmpty());
    }

    /** The id that the master gives to the framework of that number. */
    public FrameworkId frameworkId(long number) {
        return new FrameworkId("%s-F%d".formatted(epoch().clusterId().value(), number));
    }

    public boolean connected(FrameworkId id) {
        return live().framework(id).filter(LiveFramework::connected).isPresent();
    }

    public boolean partitionAware(FrameworkId id) {
        return decided()
                .framework(id)
                .filter(framework -> framework.info().partitionAware())
                .isPresent();
    }

    public List<LiveFramework> connectedFrameworks() {
        return live().frameworks().values().stream()
                .filter(LiveFramework::connected)
                .toList();
    }

    public List<LiveAgent> agents() {
        return state.agents();
    }

    /** Whether the framework subscribed over HTTP and is not a plugin. */
    public boolean usesMesosApi(FrameworkId id) {
        return decided()
                .framework(id)
                .filter(framework -> framework.plugin().isEmpty())
                .isPresent();
    }
}
