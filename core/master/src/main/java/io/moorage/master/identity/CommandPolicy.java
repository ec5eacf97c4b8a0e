package io.moorage.master.identity;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.explain.Question.Subject;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.wire.scheduler.OperationAccess;
import java.util.Optional;

/** Maps each client command to the permissions that it requires. */
record CommandPolicy(Authority authority, ClusterState state) {

    /** Returns why the caller may not submit the command; empty if it may. */
    Optional<String> denial(Caller caller, Command command) {
        if (caller.signedIn()
                && command instanceof Command.IssueToken issue
                && issue.loginId().isEmpty()) {
            return Optional.of(
                    "A token from single sign-on cannot create tokens, which could outlive it. Run 'moor token create' on a master's host.");
        }
        if (command instanceof Command.IssueToken issue
                && issue.token().renews().isPresent()
                && !authority.managesBackups(caller)) {
            return Optional.of(
                    "Only an administrator can create a renewing credential, because ACLs do not apply to it. Run 'moor token create' on a master's host.");
        }
        boolean signsOut = caller.signedIn()
                && command instanceof Command.RevokeToken revoke
                && caller.token().equals(Optional.of(revoke.id()));
        boolean reads = command instanceof Command.Explain;
        boolean allowed = signsOut || ((reads || !caller.readOnly()) && allows(caller, command));
        return allowed
                ? Optional.empty()
                : Optional.of("'%s' is not authorized to perform this action. %s"
                        .formatted(
                                caller.principal().orElse("anonymous"),
                                reads ? caller.denialAdvice() : caller.writeDenialAdvice()));
    }

    private boolean allows(Caller caller, Command command) {
        return switch (command) {
            case Command.TearDownFramework c ->
                authority
                        .framework(c.frameworkId())
                        .map(info -> authority.tearsDown(caller, info))
                        .orElse(true); // The engine rejects an unknown framework.
            case Command.SetQuotas c ->
                c.quotas().entrySet().stream()
                        .allMatch(quota -> authority.changesShare(
                                caller,
                                Action.UPDATE_QUOTA,
                                quota.getKey(),
                                keepsGuarantees(c, quota.getKey(), quota.getValue())));
            case Command.SetWeights c ->
                c.weights().keySet().stream()
                        .allMatch(role -> authority.changesShare(caller, Action.UPDATE_WEIGHT, role, true));
            case Command.SetPriorities c ->
                c.priorities().keySet().stream()
                        .allMatch(role -> authority.changesShare(caller, Action.UPDATE_WEIGHT, role, false));
            case Command.SetClusterResource c ->
                !caller.confined() && authority.allows(caller, Action.UPDATE_QUOTA, Optional.empty());
            case Command.Explain c -> sees(caller, c.question().subject());
            // Mesos' ACLs for agents apply to all of them or none.
            case Command.DeactivateAgent c -> authority.allows(caller, Action.DEACTIVATE_AGENT, Optional.empty());
            case Command.DrainAgent c ->
                authority.allows(caller, Action.DRAIN_AGENT, Optional.empty())
                        && (!c.config().markGone()
                                || authority.allows(caller, Action.MARK_AGENT_GONE, Optional.empty()));
            case Command.MarkAgentGone c -> authority.allows(caller, Action.MARK_AGENT_GONE, Optional.empty());
            case Command.ReactivateAgent c -> authority.allows(caller, Action.REACTIVATE_AGENT, Optional.empty());
            case Command.ConvertResources c -> OperationAccess.allowed(c.change(), authority.permissions(caller));
            case Command.UpdateMaintenanceSchedule c ->
                // As in Mesos, every affected machine needs the permission, including one that loses its window.
                (c.schedule().windows().isEmpty()
                                && state.decided()
                                        .maintenance()
                                        .schedule()
                                        .windows()
                                        .isEmpty())
                        || authority.allows(caller, Action.UPDATE_MAINTENANCE_SCHEDULE, Optional.empty());
            case Command.StartMaintenance c -> authority.allows(caller, Action.START_MAINTENANCE, Optional.empty());
            case Command.StopMaintenance c -> authority.allows(caller, Action.STOP_MAINTENANCE, Optional.empty());
            case Command.SignalTask c -> authority.mayKill(caller, state, c.task());
            case Command.ChangeRules c -> authority.managesBackups(caller);
            case Command.ConfirmRestore c -> authority.managesBackups(caller);
            case Command.AllowRestoreEdits c -> authority.managesBackups(caller);
            case Command.SetSecret c ->
                authority.managesSecrets(caller, c.secret().id().role());
            case Command.ChangeVolume c ->
                c.change() instanceof VolumeChange.ByClient change
                        && new VolumePolicy(authority, state.decided(), caller).allows(change);
            case Command.StoreAlerts c -> false;
            case Command.RecordStore c -> false;
            case Command.RotateSecretKey c -> authority.managesBackups(caller);
            case Command.RemoveSecret c -> authority.managesSecrets(caller, c.id().role());
            case Command.IssueToken c ->
                c.loginId().isPresent()
                        || authority.allows(
                                caller,
                                Action.MANAGE_TOKEN,
                                Optional.of(c.token().principal()));
            case Command.RevokePrincipal c -> authority.allows(caller, Action.MANAGE_TOKEN, Optional.of(c.principal()));
            case Command.RevokeToken c ->
                Optional.ofNullable(state.decided().tokens().get(c.id()))
                        .map(token -> authority.allows(caller, Action.MANAGE_TOKEN, Optional.of(token.principal())))
                        .orElse(true);
            // The scheduler API authorizes each call itself.
            case Command.FrameworkBatch c -> true;
            case Command.EndFramework c -> true;
            case Command.SubscribeFramework c -> true;
            // Internal commands.
            case Command.FrameworkStopped c -> never(command);
            case Command.BeginEpoch c -> never(command);
            case Command.RegisterAgent c -> never(command);
            case Command.AgentLinkClosed c -> never(command);
            case Command.AgentUpdates c -> never(command);
            case Command.ExecutorExited c -> never(command);
            case Command.ExecutorMessage c -> never(command);
            case Command.AgentAcceptedLaunch c -> never(command);
            case Command.ArchiveProgress c -> never(command);
            case Command.AgentReportedVolumes c -> never(command);
            case Command.AgentCountedConnections c -> never(command);
            case Command.AgentFollowedServices c -> never(command);
            case Command.AgentCheckedIn c -> never(command);
            case Command.AgentMeasuredDisk c -> never(command);
            case Command.AgentReportedMesh c -> never(command);
            case Command.AgentEstimated c -> never(command);
            case Command.AgentIsAhead c -> never(command);
            case Command.UnregisterAgent c -> never(command);
            case Command.AgentShutDownFramework c -> never(command);
            case Command.SubscribePlugin c -> never(command);
            case Command.PluginStopped c -> never(command);
            case Command.PluginBatch c -> never(command);
            case Command.InstallPlugin c -> never(command);
            case Command.RemovePlugin c -> never(command);
            case Command.ForgetPlugin c -> never(command);
            case Command.PlacePlugin c -> never(command);
            case Command.PassTime c -> never(command);
            case Command.Preempt c -> never(command);
            case Command.Share c -> never(command);
            case Command.MakeOffers c -> never(command);
            case Command.PlanMade c -> never(command);
        };
    }

    private boolean sees(Caller caller, Subject subject) {
        var sight = authority.sight(caller);
        return switch (subject) {
            case Subject.OfFramework of ->
                authority.framework(of.frameworkId()).map(sight::framework).orElse(true)
                        || (authority.shares(sight, of.frameworkId())
                                && of.role().map(sight::owns).orElse(of.within().equals(caller.roles())));
            // It describes every framework in the role, so the role must be the caller's own.
            case Subject.OfRole of ->
                sight.equals(Sight.ALL)
                        || (caller.confined()
                                && sight.owns(of.role())
                                && sight.role(of.role())
                                && sight.quota(of.role()));
        };
    }

    private static boolean never(Command command) {
        throw new IllegalArgumentException(
                "%s is not a client command.".formatted(command.getClass().getSimpleName()));
    }

    /** Removing a guarantee needs the same right as setting it. */
    private boolean keepsGuarantees(Command.SetQuotas command, Role role, Quota given) {
        return command.kept() == Command.SetQuotas.Kept.GUARANTEES
                || given.guarantees().equals(state.decided().role(role).quota().guarantees());
    }
}
