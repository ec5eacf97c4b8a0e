package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.AgentAdmitted;
import io.moorage.engine.change.DurableChange.AgentDeactivated;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.DurableChange.AgentDrained;
import io.moorage.engine.change.DurableChange.AgentIdentified;
import io.moorage.engine.change.DurableChange.AgentMarkedGone;
import io.moorage.engine.change.DurableChange.AgentMarkedUnreachable;
import io.moorage.engine.change.DurableChange.AgentReactivated;
import io.moorage.engine.change.DurableChange.AgentReadmitted;
import io.moorage.engine.change.DurableChange.AgentTakenDown;
import io.moorage.engine.change.DurableChange.FrameworkDisconnected;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.DurableChange.FrameworkTornDown;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.DurableChange.KillSettled;
import io.moorage.engine.change.DurableChange.MachinesBroughtUp;
import io.moorage.engine.change.DurableChange.MachinesTakenDown;
import io.moorage.engine.change.DurableChange.MaintenanceScheduled;
import io.moorage.engine.change.DurableChange.NumbersGiven;
import io.moorage.engine.change.DurableChange.OperationAcknowledged;
import io.moorage.engine.change.DurableChange.OperationFinished;
import io.moorage.engine.change.DurableChange.PluginConfigured;
import io.moorage.engine.change.DurableChange.PluginEntriesChanged;
import io.moorage.engine.change.DurableChange.PluginEntryDeleted;
import io.moorage.engine.change.DurableChange.PluginEntryPut;
import io.moorage.engine.change.DurableChange.PluginForgotten;
import io.moorage.engine.change.DurableChange.PluginPlaced;
import io.moorage.engine.change.DurableChange.PluginUnwanted;
import io.moorage.engine.change.DurableChange.PluginWanted;
import io.moorage.engine.change.DurableChange.ResourcesConverted;
import io.moorage.engine.change.DurableChange.RolePrioritySet;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.change.DurableChange.RoleWeightSet;
import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.state.AdmittedAgent.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The only makers of a new {@link Decided}: one per durable change, total and deterministic, the same on the leader, on every
 * other master and on replay. A change about something that is not there changes nothing, for it may come twice.
 */
public final class DecidedAppliers {
    private DecidedAppliers() {}

    public static Decided apply(Decided decided, DurableChange change) {
        return switch (change) {
            case NumbersGiven given -> decided.withNumbers(given.nextAgentNumber(), given.nextFrameworkNumber());
            case AgentAdmitted admitted -> agentAdmitted(decided, admitted);
            case AgentReadmitted readmitted ->
                agent(decided, readmitted.agentId(), agent -> agent.readmitted(readmitted.hostname(), readmitted.at()));
            case AgentIdentified identified ->
                agent(decided, identified.agentId(), agent -> agent.identified(identified.identity()));
            case DurableChange.AgentMeshChanged changed ->
                agent(decided, changed.agentId(), agent -> agent.inMesh(changed.peer()));
            case AgentMarkedUnreachable marked ->
                agent(decided, marked.agentId(), agent -> agent.with(Standing.UNREACHABLE, marked.at()));
            case ResourcesConverted converted ->
                agent(decided, converted.agentId(), agent -> agent.with(converted.converted()));
            case AgentDeactivated deactivated ->
                agent(decided, deactivated.agentId(), agent -> agent.deactivated(deactivated.at()));
            case AgentDrainStarted started ->
                agent(
                        decided,
                        started.agentId(),
                        agent -> agent.draining(new DrainInfo(
                                DrainInfo.State.DRAINING, started.config(), started.at(), started.moveUntil())));
            case AgentDrained drained -> agent(decided, drained.agentId(), AdmittedAgent::drained);
            case AgentMarkedGone marked ->
                agent(decided, marked.agentId(), agent -> agent.gone(marked.at(), marked.cause()))
                        .with(decided.clusterResources()
                                .withBrought(marked.agentId().value(), List.of()))
                        .withFewerGone();
            case AgentReactivated reactivated -> agent(decided, reactivated.agentId(), AdmittedAgent::reactivated);
            case FrameworkSubscribed subscribed -> frameworkSubscribed(decided, subscribed);
            case OperationFinished finished ->
                alive(
                        decided,
                        finished.frameworkId(),
                        framework -> framework.finished(new FinishedOperation(finished.status(), finished.at())));
            case OperationAcknowledged acknowledged ->
                alive(
                        decided,
                        acknowledged.frameworkId(),
                        framework -> framework.acknowledged(acknowledged.operationId()));
            case FrameworkDisconnected disconnected -> frameworkDisconnected(decided, disconnected);
            case FrameworkTornDown tornDown -> frameworkTornDown(decided, tornDown);
            case KillIntended intended -> killIntended(decided, intended);
            case KillSettled settled ->
                decided.withKillIntents(decided.killIntents().minus(settled.task()));
            case PluginEntriesChanged changed -> pluginEntriesChanged(decided, changed);
            case PluginEntryPut put ->
                pluginEntriesChanged(
                        decided,
                        new PluginEntriesChanged(put.pluginId(), List.of(put.key()), List.of(put.value()), List.of()));
            case PluginEntryDeleted deleted ->
                pluginEntriesChanged(
                        decided,
                        new PluginEntriesChanged(deleted.pluginId(), List.of(), List.of(), List.of(deleted.key())));
            case PluginWanted wanted -> pluginWanted(decided, wanted);
            case PluginUnwanted unwanted -> pluginUnwanted(decided, unwanted);
            case PluginForgotten forgotten -> pluginForgotten(decided, forgotten);
            case PluginPlaced placed ->
                decided.with(
                        placed.pluginId(), decided.plugin(placed.pluginId()).placed(placed.outOfProcess()));
            case DurableChange.PluginExempted exempted ->
                decided.with(
                        exempted.pluginId(), decided.plugin(exempted.pluginId()).exempted(exempted.exemption()));
            case PluginConfigured configured ->
                decided.with(
                        configured.pluginId(),
                        decided.plugin(configured.pluginId()).configured(configured.settings()));
            case RoleQuotaSet set -> decided.with(decided.role(set.role()).with(set.quota()));
            case RoleWeightSet set -> decided.with(decided.role(set.role()).with(set.weight()));
            case MaintenanceScheduled scheduled ->
                decided.with(decided.maintenance().with(scheduled.schedule()));
            case MachinesTakenDown taken -> decided.with(decided.maintenance().takenDown(taken.machines()));
            case MachinesBroughtUp brought -> decided.with(decided.maintenance().broughtUp(brought.machines()));
            case AgentTakenDown taken ->
                agent(decided, taken.agentId(), agent -> agent.takenDown(taken.at(), taken.told()));
            case RolePrioritySet set -> decided.with(decided.role(set.role()).with(set.priority()));
            case DurableChange.RestoreStarted started ->
                decided.withHold(Optional.of(new RestoreHold(started, List.of(), Optional.empty())));
            case DurableChange.RestoreDifferenceFound found ->
                decided.withHold(decided.hold().map(hold -> hold.with(found)));
            case DurableChange.RestoreEditsAllowed allowed ->
                decided.withHold(decided.hold().map(hold -> hold.allowingEdits(allowed.at())));
            case DurableChange.RestoreConfirmed confirmed -> decided.withHold(Optional.empty());
            case TokenIssued issued -> decided.with(issued.token());
            case TokenRevoked revoked -> decided.withTokens(decided.tokens().minus(revoked.id()));
            case DurableChange.VolumeSet set -> decided.with(decided.volumes().with(set.volume()));
            case DurableChange.VolumeForgotten forgotten ->
                decided.with(decided.volumes().without(forgotten.volumeId()));
            case DurableChange.ClusterResourceSet set ->
                decided.with(decided.clusterResources().with(set));
            case DurableChange.ClusterResourcesHeld held ->
                decided.with(decided.clusterResources().withHeld(held.agentId(), held.amounts()));
            case DurableChange.ResourceNamesReported reported ->
                decided.with(decided.clusterResources().withBrought(reported.source(), reported.names()));
            case DurableChange.SecretSet set -> decided.with(set.secret());
            case DurableChange.RulesChanged changed -> decided.with(changed.rules());
            case DurableChange.SecretKeyRotated rotated -> decided.with(rotated.key());
            case DurableChange.SecretRemoved removed ->
                removed.lastVersion()
                        .map(last -> decided.with(decided.removedSecrets().with(removed.id(), last)))
                        .orElse(decided)
                        .withSecrets(decided.secrets().minus(removed.id()));
        };
    }

    private static Decided agentAdmitted(Decided decided, AgentAdmitted change) {
        return decided.with(AdmittedAgent.admitted(
                        change.agentId(),
                        change.slot(),
                        change.hostname(),
                        change.at(),
                        change.resources(),
                        change.nonce(),
                        change.machine()))
                .withNumbers(change.slot() + 1, 0);
    }

    /** One that is gone does not change any more. */
    private static Decided agent(Decided decided, AgentId id, UnaryOperator<AdmittedAgent> change) {
        return decided.agent(id)
                .filter(agent -> !agent.gone())
                .map(agent -> decided.with(change.apply(agent)))
                .orElse(decided);
    }

    private static Decided frameworkSubscribed(Decided decided, FrameworkSubscribed change) {
        var id = change.frameworkId();
        boolean isNew = !decided.frameworks().containsKey(id);
        var subscribed = decided.withNumbers(0, decided.nextFrameworkNumber() + (isNew ? 1 : 0))
                .with(new DecidedFramework(
                        id,
                        change.info(),
                        change.plugin(),
                        Optional.empty(),
                        Optional.empty(),
                        decided.framework(id).map(DecidedFramework::operations).orElse(List.of())));
        return change.plugin()
                .map(plugin -> subscribed.with(plugin, subscribed.plugin(plugin).with(Optional.of(id))))
                .orElse(subscribed);
    }

    private static Decided frameworkDisconnected(Decided decided, FrameworkDisconnected change) {
        return alive(decided, change.frameworkId(), framework -> framework.disconnected(change.failoverDeadline()));
    }

    /** One that is over does not change any more. */
    private static Decided alive(Decided decided, FrameworkId id, UnaryOperator<DecidedFramework> change) {
        return decided.framework(id)
                .filter(framework -> framework.tornDownAt().isEmpty())
                .map(framework -> decided.with(change.apply(framework)))
                .orElse(decided);
    }

    private static Decided frameworkTornDown(Decided decided, FrameworkTornDown change) {
        return decided.framework(change.frameworkId())
                .map(framework -> withoutPlugin(
                                withoutKills(decided.with(framework.tornDown(change.at())), framework.id()), framework)
                        .withFewerTornDown())
                .orElse(decided);
    }

    private static Decided withoutKills(Decided decided, FrameworkId id) {
        var kills = decided.killIntents();
        for (var key : decided.killIntents().keySet()) {
            if (key.frameworkId().equals(id)) {
                kills = kills.minus(key);
            }
        }
        return decided.withKillIntents(kills);
    }

    /** A plugin whose framework is over gets a new one when it starts again, unless it has it already. */
    private static Decided withoutPlugin(Decided decided, DecidedFramework over) {
        return over.plugin()
                .filter(id -> decided.plugin(id).frameworkId().equals(Optional.of(over.id())))
                .map(id -> decided.with(id, decided.plugin(id).with(Optional.empty())))
                .orElse(decided);
    }

    private static Decided killIntended(Decided decided, KillIntended change) {
        var intent = new KillIntent(change.task(), change.agentId(), change.gracePeriod(), change.preemption());
        return decided.withKillIntents(decided.killIntents().plus(change.task(), intent));
    }

    private static Decided pluginEntriesChanged(Decided decided, PluginEntriesChanged change) {
        var plugin = decided.plugin(change.pluginId());
        return decided.with(change.pluginId(), plugin.with(plugin.entries().with(change)));
    }

    private static Decided pluginWanted(Decided decided, PluginWanted change) {
        var wanted = new WantedPlugin(change.version(), change.sha256(), WantedPlugin.Standing.WANTED);
        return decided.with(change.pluginId(), decided.plugin(change.pluginId()).wanted(Optional.of(wanted)));
    }

    private static Decided pluginUnwanted(Decided decided, PluginUnwanted change) {
        var plugin = decided.plugin(change.pluginId());
        if (plugin.wanted().isEmpty()) {
            return decided;
        }
        var standing = change.replaced() ? WantedPlugin.Standing.REPLACED : WantedPlugin.Standing.REMOVED;
        var unwanted = plugin.configured(Map.of())
                .wanted(plugin.wanted().map(wanted -> new WantedPlugin(wanted.version(), wanted.sha256(), standing)));
        return decided.with(change.pluginId(), change.replaced() ? unwanted : unwanted.with(PluginEntries.EMPTY));
    }

    private static Decided pluginForgotten(Decided decided, PluginForgotten change) {
        var plugin = decided.plugin(change.pluginId());
        return plugin.wanted()
                        .filter(wanted -> wanted.standing() != WantedPlugin.Standing.WANTED)
                        .isPresent()
                ? decided.with(
                        change.pluginId(), plugin.wanted(Optional.empty()).placed(false))
                : decided;
    }
}
