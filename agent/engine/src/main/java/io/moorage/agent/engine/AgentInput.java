package io.moorage.agent.engine;

import io.moorage.api.AgentPluginStatus;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.Epoch;
import io.moorage.api.HealthResult;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.UnitLayout;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.reclaim.Eviction;
import io.moorage.link.PeerMessage;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** What reaches an agent's engine, one at a time. */
public sealed interface AgentInput {
    /**
     * The first input of every life.
     *
     * @param bootId of the host's kernel
     * @param stopped the containers that an operator has stopped while no agent ran
     */
    record Started(String bootId, Set<ContainerId> stopped) implements AgentInput {
        public Started {
            stopped = Set.copyOf(stopped);
        }

        public Started(String bootId) {
            this(bootId, Set.of());
        }
    }

    /**
     * A connection to a master is up.
     *
     * @param linkId never used before in this life
     */
    record LinkOpened(long linkId) implements AgentInput {}

    /** A connection is gone. */
    record LinkClosed(long linkId) implements AgentInput {}

    /** A master said something; the epoch stood in its frame. */
    record FromMaster(long linkId, Epoch epoch, ToAgent message) implements AgentInput {}

    /** A containerizer said something. */
    record Container(ContainerEvent event) implements AgentInput {}

    /** A container has started and exited while {@link EventBatcher} held its events. */
    record ShortRun(ContainerEvent.Started started, ContainerEvent.Exited exited) implements AgentInput {}

    /**
     * A health check counted.
     *
     * @param kill whether the task is to be ended for it
     */
    record HealthChanged(
            ContainerId containerId, boolean healthy, boolean kill, String message, List<HealthResult> results)
            implements AgentInput {
        public HealthChanged(ContainerId containerId, boolean healthy, boolean kill, String message) {
            this(containerId, healthy, kill, message, List.of());
        }
    }

    /** The check of a container found this, new or not. */
    record Checked(ContainerId containerId, CheckStatus status) implements AgentInput {}

    /** Configuration files of a container have new content. */
    record FilesChanged(ContainerId containerId, List<String> paths) implements AgentInput {
        public FilesChanged {
            paths = List.copyOf(paths);
        }
    }

    /** A container must be killed for its disk usage; the message becomes that of its terminal status. */
    record DiskExceeded(ContainerId containerId, String message) implements AgentInput {}

    /** The QoS controller requests an eviction. */
    record Evict(Eviction eviction) implements AgentInput {}

    /**
     * The newest estimate, which the engine reports to the master when that is worthwhile. One that says reclaim is off
     * also means that no QoS controller is active, so the engine itself keeps CPUs and memory within the agent's total.
     */
    record Estimated(ReclaimEstimate estimate) implements AgentInput {}

    /** The state of the agent's runtimes, at startup and after each change. */
    record RuntimesChanged(List<RuntimeStatus> runtimes) implements AgentInput {
        public RuntimesChanged {
            runtimes = List.copyOf(runtimes);
        }
    }

    /** The state of the agent's plugins, at startup and after each change. */
    record PluginsChanged(List<AgentPluginStatus> plugins) implements AgentInput {
        public PluginsChanged {
            plugins = List.copyOf(plugins);
        }
    }

    /** The agent's total resources, including those that plugins detect. */
    record ResourcesChanged(Resources total) implements AgentInput {}

    /** The units or devices of the plugins' resources have changed. */
    record UnitsChanged(SortedMap<String, UnitLayout> units) implements AgentInput {}

    /** The instant of {@link AgentEngine#nextDeadline} has come. */
    record Deadline() implements AgentInput {}

    /** The system clock was stepped; negative if it was set back. It precedes every input with a later reading. */
    record ClockStepped(Duration step) implements AgentInput {}

    /** A call of the executor in the container. */
    record FromExecutor(ContainerId containerId, ExecutorCall call) implements AgentInput {}

    /**
     * A datagram of another agent.
     *
     * @param besideMaster whether this agent may fall silent when a master's host fails
     */
    record FromPeer(String ip, int port, PeerMessage message, boolean besideMaster) implements AgentInput {}

    /** The operator wants this agent to leave the cluster permanently. */
    record Unregister() implements AgentInput {}

    /** The tasks that mount this copy of a named volume must stop. They get the status of a drain, with the cause. */
    record ReleaseVolume(VolumeMount.Binding binding, boolean graceful, String cause) implements AgentInput {}
}
