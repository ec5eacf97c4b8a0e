package io.moorage.master.events;

import io.moorage.api.FrameworkId;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Which changes somebody may see who may not see all. One that tells of several tenants at once is seen whole or not at all. */
record SeenChanges(Supplier<ClusterState> state, Sight sight) implements Predicate<Change> {
    @Override
    public boolean test(Change change) {
        return sight == Sight.ALL
                || switch (change) {
                    case DurableChange durable -> durable(durable);
                    case LiveChange live -> live(live);
                };
    }

    private boolean durable(DurableChange change) {
        return switch (change) {
            case DurableChange.NumbersGiven c -> true;
            case DurableChange.AgentAdmitted c -> true;
            case DurableChange.AgentReadmitted c -> true;
            case DurableChange.AgentIdentified c -> false;
            case DurableChange.AgentMeshChanged c -> false;
            case DurableChange.AgentMarkedUnreachable c -> true;
            case DurableChange.AgentDeactivated c -> true;
            case DurableChange.AgentDrainStarted c -> true;
            case DurableChange.AgentDrained c -> true;
            case DurableChange.AgentMarkedGone c -> true;
            case DurableChange.AgentReactivated c -> true;
            case DurableChange.AgentTakenDown c -> true;
            case DurableChange.ResourcesConverted c -> false;
            case DurableChange.OperationFinished c -> framework(c.frameworkId());
            case DurableChange.OperationAcknowledged c -> framework(c.frameworkId());
            case DurableChange.FrameworkSubscribed c -> sight.framework(c.info());
            case DurableChange.FrameworkDisconnected c -> framework(c.frameworkId());
            case DurableChange.FrameworkTornDown c -> framework(c.frameworkId());
            case DurableChange.KillIntended c ->
                sight.task(state.get(), c.task()) && c.preemption().isEmpty();
            case DurableChange.KillSettled c -> sight.task(state.get(), c.task());
            case DurableChange.PluginEntriesChanged c -> false;
            case DurableChange.PluginEntryPut c -> false;
            case DurableChange.PluginEntryDeleted c -> false;
            case DurableChange.PluginWanted c -> false;
            case DurableChange.PluginUnwanted c -> false;
            case DurableChange.PluginForgotten c -> false;
            case DurableChange.PluginPlaced c -> false;
            case DurableChange.PluginExempted c -> false;
            case DurableChange.PluginConfigured c -> false;
            case DurableChange.RoleQuotaSet c -> sight.quota(c.role());
            case DurableChange.RoleWeightSet c -> sight.role(c.role());
            case DurableChange.RolePrioritySet c -> sight.role(c.role());
            case DurableChange.MaintenanceScheduled c -> sight.maintenance();
            case DurableChange.MachinesTakenDown c -> sight.maintenance();
            case DurableChange.MachinesBroughtUp c -> sight.maintenance();
            case DurableChange.RestoreStarted c -> false;
            case DurableChange.RestoreDifferenceFound c -> false;
            case DurableChange.RestoreEditsAllowed c -> true;
            case DurableChange.RestoreConfirmed c -> true;
            case DurableChange.TokenIssued c -> false;
            case DurableChange.TokenRevoked c -> false;
            case DurableChange.VolumeSet c -> false;
            case DurableChange.VolumeForgotten c -> false;
            case DurableChange.SecretSet c -> false;
            case DurableChange.RulesChanged c -> false;
            case DurableChange.SecretKeyRotated c -> false;
            case DurableChange.ClusterResourceSet c -> false;
            case DurableChange.ClusterResourcesHeld c -> false;
            case DurableChange.ResourceNamesReported c -> false;
            case DurableChange.SecretRemoved c -> false;
        };
    }

    private boolean live(LiveChange change) {
        return switch (change) {
            case LiveChange.EpochStarted c -> true;
            case LiveChange.RecoverySettled c -> true;
            case LiveChange.AgentDisconnected c -> true;
            case LiveChange.AgentRemoved c -> true;
            case LiveChange.NominationEnded c -> true;
            // With what it has it tells to whom some is reserved, and with its tasks whose they are.
            case LiveChange.AgentConnected c -> false;
            case LiveChange.AgentResourcesChanged c -> false;
            case LiveChange.VolumesReported c -> false;
            case LiveChange.VolumeDiskReserved c -> false;
            case LiveChange.DiskMeasured c -> false;
            case LiveChange.ReclaimEstimated c -> false;
            case LiveChange.ResourcesWithheld c -> false;
            case LiveChange.RolesPaused c -> false;
            case LiveChange.RevocableKept c -> false;
            case LiveChange.AgentNominated c -> sight.role(c.role());
            case LiveChange.FrameworkConnected c -> sight.framework(c.info());
            case LiveChange.FrameworkUpdated c -> sight.framework(c.info());
            case LiveChange.FrameworkDropped c -> framework(c.frameworkId());
            case LiveChange.FrameworkRemoved c -> framework(c.frameworkId());
            case LiveChange.OffersMade c ->
                c.columns().stream()
                        .allMatch(column -> framework(column.claimant().frameworkId())
                                && column.sharers().stream().allMatch(sharer -> framework(sharer.frameworkId())));
            case LiveChange.OffersShared c -> false; // whose they are it does not tell
            case LiveChange.OffersLeft c -> false;
            case LiveChange.OfferEnded c -> false;
            case LiveChange.FilterSet c -> framework(c.frameworkId());
            case LiveChange.FiltersExpired c -> framework(c.frameworkId());
            case LiveChange.OffersUnanswered c -> framework(c.frameworkId());
            case LiveChange.AskedAgain c -> framework(c.frameworkId());
            case LiveChange.RolesSuppressed c -> framework(c.frameworkId());
            case LiveChange.RolesRevived c -> framework(c.frameworkId());
            case LiveChange.TasksLaunched c -> sight.tasksInRole(state.get(), c.frameworkId(), c.role());
            case LiveChange.ExecutorAdded c -> tasks(c.executor().frameworkId());
            case LiveChange.ExecutorRemoved c -> tasks(c.executor().frameworkId());
            case LiveChange.TaskAccepted c -> sight.task(state.get(), c.task());
            case LiveChange.TaskUpdated c -> sight.task(state.get(), c.task());
            case LiveChange.TaskForgotten c -> sight.task(state.get(), c.task());
            case LiveChange.InverseOfferMade c -> framework(c.frameworkId());
            case LiveChange.InverseOfferEnded c -> framework(c.frameworkId());
            case LiveChange.InverseOfferAnswered c -> framework(c.frameworkId());
            case LiveChange.InverseStandingForgotten c -> framework(c.frameworkId());
        };
    }

    private boolean framework(FrameworkId id) {
        return sight.framework(state.get(), id);
    }

    private boolean tasks(FrameworkId of) {
        return sight.tasks(state.get(), of);
    }
}
