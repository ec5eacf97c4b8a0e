package io.moorage.engine.turn;

import io.moorage.api.Epoch;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.WantedPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The committed image: what the registry's commands add up to, by the same appliers that the loop uses. The registry writes
 * it from one thread; anyone may read {@link #decided()}. A snapshot is a command that makes the image from nothing, so there is
 * one format.
 */
public final class DecidedImage implements CommittedImage {
    private final ChangeCodec codec;
    private volatile Decided decided = Decided.EMPTY;
    private volatile long appliedIndex;
    private volatile long appliedTerm;

    public DecidedImage(ChangeCodec codec) {
        this.codec = codec;
    }

    public Decided decided() {
        return decided;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    /** The term of the last applied command; 0 if there is none besides the snapshot. */
    public long appliedTerm() {
        return appliedTerm;
    }

    @Override
    public void apply(long index, Epoch epoch, byte[] command) {
        try {
            decided = replay(decided, command);
            appliedIndex = index;
            appliedTerm = epoch.term();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read registry command %d: %s".formatted(index, e.getMessage()), e);
        }
    }

    private Decided replay(Decided from, byte[] command) throws IOException {
        var image = from;
        for (var turn : CommandFraming.split(command)) {
            image = codec.replay(image, turn);
        }
        return image;
    }

    @Override
    public Snapshot snapshot() {
        var now = decided;
        return out -> CommandFraming.write(SnapshotChunks.split(changesOf(now)), codec::encode, out);
    }

    @Override
    public void readFrom(InputStream in) throws IOException {
        Decided[] image = {Decided.EMPTY};
        var values = new EqualValues();
        CommandFraming.read(in, turn -> image[0] = values.apply(image[0], codec.decode(turn)));
        decided = image[0];
    }

    @Override
    public void clear() {
        decided = Decided.EMPTY;
        appliedIndex = 0;
        appliedTerm = 0;
    }

    /** The changes that make this image from an empty one. */
    static List<DurableChange> changesOf(Decided decided) {
        var changes = new ArrayList<DurableChange>();
        decided.agents().values().forEach(agent -> {
            changes.add(new DurableChange.AgentAdmitted(
                    agent.id(),
                    agent.slot(),
                    agent.hostname(),
                    agent.since(),
                    agent.resources(),
                    agent.nonce(),
                    agent.machine()));
            if (agent.standing() == Standing.UNREACHABLE) {
                changes.add(new DurableChange.AgentMarkedUnreachable(agent.id(), agent.since()));
            }
            if (agent.standing() == Standing.DOWN) {
                changes.add(new DurableChange.AgentTakenDown(agent.id(), agent.since(), agent.told()));
            }
            agent.deactivatedAt().ifPresent(at -> changes.add(new DurableChange.AgentDeactivated(agent.id(), at)));
            agent.drain().ifPresent(drain -> {
                changes.add(new DurableChange.AgentDrainStarted(
                        agent.id(), drain.config(), drain.since(), drain.moveUntil()));
                if (!agent.draining()) {
                    changes.add(new DurableChange.AgentDrained(agent.id()));
                }
            });
            agent.identity().ifPresent(name -> changes.add(new DurableChange.AgentIdentified(agent.id(), name)));
            if (agent.mesh().isPresent()) {
                changes.add(new DurableChange.AgentMeshChanged(agent.id(), agent.mesh()));
            }
            if (agent.gone()) {
                changes.add(new DurableChange.AgentMarkedGone(agent.id(), agent.since(), agent.goneCause()));
            }
            if (!agent.converted().isEmpty()) {
                changes.add(new DurableChange.ResourcesConverted(agent.id(), agent.converted()));
            }
        });
        decided.frameworks().values().forEach(framework -> {
            changes.add(new DurableChange.FrameworkSubscribed(framework.id(), framework.info(), framework.plugin()));
            framework
                    .failoverDeadline()
                    .ifPresent(at -> changes.add(new DurableChange.FrameworkDisconnected(framework.id(), at)));
            framework
                    .operations()
                    .forEach(operation -> changes.add(
                            new DurableChange.OperationFinished(framework.id(), operation.status(), operation.at())));
            framework
                    .tornDownAt()
                    .ifPresent(at -> changes.add(new DurableChange.FrameworkTornDown(framework.id(), at)));
        });
        // A plugin's framework of today comes after those of its past, which would otherwise take its place.
        decided.plugins().forEach((pluginId, plugin) -> {
            plugin.frameworkId()
                    .flatMap(decided::framework)
                    .filter(framework -> framework.tornDownAt().isEmpty())
                    .ifPresent(framework -> {
                        changes.add(new DurableChange.FrameworkSubscribed(
                                framework.id(), framework.info(), framework.plugin()));
                        framework
                                .failoverDeadline()
                                .ifPresent(
                                        at -> changes.add(new DurableChange.FrameworkDisconnected(framework.id(), at)));
                    });
            if (plugin.removed()) {
                changes.add(new DurableChange.PluginWanted(pluginId, "", ""));
                changes.add(new DurableChange.PluginUnwanted(pluginId, true));
                changes.add(new DurableChange.PluginForgotten(pluginId));
            }
            plugin.wanted().ifPresent(wanted -> {
                changes.add(new DurableChange.PluginWanted(pluginId, wanted.version(), wanted.sha256()));
                if (wanted.standing() != WantedPlugin.Standing.WANTED) {
                    changes.add(new DurableChange.PluginUnwanted(
                            pluginId, wanted.standing() == WantedPlugin.Standing.REPLACED));
                }
            });
            if (!plugin.settings().isEmpty()) {
                changes.add(new DurableChange.PluginConfigured(pluginId, plugin.settings()));
            }
            plugin.exemption()
                    .ifPresent(exemption -> changes.add(new DurableChange.PluginExempted(pluginId, exemption)));
            if (plugin.outOfProcess()) {
                changes.add(new DurableChange.PluginPlaced(pluginId, true));
            }
            if (!plugin.entries().isEmpty()) {
                changes.add(new DurableChange.PluginEntriesChanged(
                        pluginId,
                        List.copyOf(plugin.entries().keySet()),
                        List.copyOf(plugin.entries().values()),
                        List.of()));
            }
        });
        decided.roles().values().forEach(role -> {
            changes.add(new DurableChange.RoleQuotaSet(role.role(), role.quota()));
            changes.add(new DurableChange.RoleWeightSet(role.role(), role.weight()));
            if (role.priority().isPresent()) {
                changes.add(new DurableChange.RolePrioritySet(role.role(), role.priority()));
            }
        });
        var maintenance = decided.maintenance();
        if (!maintenance.schedule().windows().isEmpty()) {
            changes.add(new DurableChange.MaintenanceScheduled(maintenance.schedule()));
            changes.add(new DurableChange.MachinesTakenDown(List.copyOf(maintenance.down())));
        }
        // The newest first: with each one those are forgotten that had expired when it was issued.
        decided.tokens().values().stream()
                .sorted(Comparator.comparing(IssuedToken::issuedAt).reversed())
                .forEach(token -> changes.add(new DurableChange.TokenIssued(token)));
        decided.volumes().all().forEach(volume -> changes.add(new DurableChange.VolumeSet(volume)));
        changes.addAll(decided.clusterResources().changes());
        // First, because some of them have been created again.
        decided.removedSecrets()
                .lastVersions()
                .forEach((id, last) -> changes.add(new DurableChange.SecretRemoved(id, Optional.of(last))));
        decided.secrets().values().forEach(secret -> changes.add(new DurableChange.SecretSet(secret)));
        if (decided.rules().version() > 0) {
            changes.add(new DurableChange.RulesChanged(decided.rules()));
        }
        decided.secretKey().ifPresent(key -> changes.add(new DurableChange.SecretKeyRotated(key)));
        decided.killIntents()
                .values()
                .forEach(kill -> changes.add(new DurableChange.KillIntended(
                        kill.task(), kill.agentId(), kill.gracePeriod(), kill.preemption())));
        decided.hold().ifPresent(hold -> changes.addAll(hold.changes()));
        changes.add(new DurableChange.NumbersGiven(decided.nextAgentNumber(), decided.nextFrameworkNumber()));
        return changes;
    }
}
