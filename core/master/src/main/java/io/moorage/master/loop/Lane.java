package io.moorage.master.loop;

import io.moorage.engine.command.Command;

/** The lanes of the mailbox, in the order in which they are served. Each has a bound of its own. */
public enum Lane {
    /** Leadership, appends, links that open and close: must go on whatever else waits. */
    LIVENESS(65_536),
    /** What schedulers say, of plugins and over the wire, which is in turn with {@link #CALLS}: who waits behind all updates of a burst hears of them too late. */
    PLUGINS(1_024),
    /** Updates of agents, calls of operators. */
    CALLS(8_192),
    /** Questions that cost the loop some milliseconds each. Offers are made before they are answered. */
    READS(64);

    private final int bound;

    Lane(int bound) {
        this.bound = bound;
    }

    public int bound() {
        return bound;
    }

    /** A scheduler's subscription, batches and stop share one lane, or a stop would overtake what it ends. */
    static Lane of(Command command) {
        return switch (command) {
            case Command.BeginEpoch c -> LIVENESS;
            case Command.RegisterAgent c -> LIVENESS;
            case Command.AgentLinkClosed c -> LIVENESS;
            case Command.PassTime c -> LIVENESS;
            case Command.MakeOffers c -> LIVENESS;
            case Command.Preempt c -> LIVENESS;
            case Command.ArchiveProgress c -> LIVENESS;
            case Command.Share c -> LIVENESS;
            case Command.PlanMade c -> LIVENESS;
            case Command.AgentUpdates c -> CALLS;
            case Command.ExecutorExited c -> CALLS;
            case Command.ExecutorMessage c -> CALLS;
            case Command.AgentAcceptedLaunch c -> CALLS;
            case Command.AgentReportedVolumes c -> CALLS;
            case Command.ChangeVolume c -> CALLS;
            case Command.AgentCountedConnections c -> CALLS;
            case Command.AgentFollowedServices c -> CALLS;
            case Command.AgentCheckedIn c -> CALLS;
            case Command.AgentMeasuredDisk c -> CALLS;
            case Command.AgentReportedMesh c -> CALLS;
            case Command.AgentEstimated c -> CALLS;
            case Command.AgentIsAhead c -> CALLS;
            case Command.UnregisterAgent c -> CALLS;
            case Command.AgentShutDownFramework c -> CALLS;
            case Command.SubscribePlugin c -> PLUGINS;
            case Command.PluginStopped c -> PLUGINS;
            case Command.PluginBatch c -> PLUGINS;
            case Command.SubscribeFramework c -> PLUGINS;
            case Command.FrameworkStopped c -> PLUGINS;
            case Command.FrameworkBatch c -> PLUGINS;
            case Command.EndFramework c -> PLUGINS;
            case Command.InstallPlugin c -> PLUGINS;
            case Command.RemovePlugin c -> PLUGINS;
            case Command.ForgetPlugin c -> PLUGINS;
            case Command.PlacePlugin c -> PLUGINS;
            case Command.TearDownFramework c -> CALLS;
            case Command.SetQuotas c -> CALLS;
            case Command.SetWeights c -> CALLS;
            case Command.SetPriorities c -> CALLS;
            case Command.SetClusterResource c -> CALLS;
            case Command.ConfirmRestore c -> CALLS;
            case Command.AllowRestoreEdits c -> CALLS;
            case Command.IssueToken c -> CALLS;
            case Command.RevokePrincipal c -> CALLS;
            case Command.RevokeToken c -> CALLS;
            case Command.SetSecret c -> CALLS;
            case Command.ChangeRules c -> CALLS;
            case Command.StoreAlerts c -> CALLS;
            case Command.RecordStore c -> CALLS;
            case Command.RotateSecretKey c -> CALLS;
            case Command.RemoveSecret c -> CALLS;
            case Command.Explain c -> READS;
            case Command.SignalTask c -> CALLS;
            case Command.DeactivateAgent c -> CALLS;
            case Command.DrainAgent c -> CALLS;
            case Command.MarkAgentGone c -> CALLS;
            case Command.ReactivateAgent c -> CALLS;
            case Command.ConvertResources c -> CALLS;
            case Command.UpdateMaintenanceSchedule c -> CALLS;
            case Command.StartMaintenance c -> CALLS;
            case Command.StopMaintenance c -> CALLS;
        };
    }
}
