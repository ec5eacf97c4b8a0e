package io.moorage.master.history.module;

import io.moorage.api.Epoch;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Released;
import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.events.EventRoutes;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.replication.StateReplication;
import io.moorage.master.server.Feature;
import io.moorage.master.taskhistory.HistoryConfig;
import io.moorage.master.taskhistory.HistoryRoutes;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.usage.history.UsageHistory;
import io.moorage.master.usage.report.UsageReportRoutes;
import io.moorage.master.usage.report.UsageReports;
import io.moorage.master.workloads.WorkloadIndex;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What has happened in the cluster: event streams, recent and stored tasks, and usage. Standbys get copies of all. */
public final class HistoryModule implements MasterModule {
    private final Kernel kernel;
    private final List<ClusterHistory.Listener> listeners = new CopyOnWriteArrayList<>();
    private final WorkloadIndex workloads;
    private final TaskHistory tasks;
    private final ClusterHistory recent;
    private final StateReplication replication;
    private final UsageHistory usage;
    private final UsageReports usageReports;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<HistoryModule> type() {
            return HistoryModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new HistoryModule(kernel);
        }
    }

    private HistoryModule(Kernel kernel) {
        this.kernel = kernel;
        var data = kernel.resources().data();
        var clock = Clock.systemUTC();
        var plugins = kernel.plugins();
        workloads = new WorkloadIndex(
                kernel.context().vertx(), plugins.host(), kernel.context().authority(), plugins.responses()::ask);
        tasks = new TaskHistory(
                data.history(),
                () -> HistoryConfig.of(kernel.settings(), kernel.archivesLogs()),
                kernel::archivesLogs,
                clock);
        // Until the registry is replayed, the stored limits are unknown.
        tasks.keepAllWhile(() -> kernel.committed().map(Decided::held).orElse(true));
        recent = new ClusterHistory((source, event) -> {
            listeners.forEach(listener -> listener.heard(source, event));
            tasks.recorder().heard(event);
        });
        kernel.hooks().findPastRolesWith(recent::role);
        replication = new StateReplication(kernel, recent);
        usage = new UsageHistory(data.usage(), clock);
        usageReports = new UsageReports(usage.store());
        kernel.agents().links().usage().observe((agentId, report) -> {
            usage.recorder().reported(agentId, report);
            tasks.recorder().reported(agentId, report);
        });
    }

    public WorkloadIndex workloads() {
        return workloads;
    }

    public TaskHistory tasks() {
        return tasks;
    }

    public ClusterHistory recent() {
        return recent;
    }

    public StateReplication replication() {
        return replication;
    }

    public UsageReports usageReports() {
        return usageReports;
    }

    public void addListener(ClusterHistory.Listener listener) {
        listeners.add(listener);
    }

    @Override
    public List<Feature> start() throws IOException {
        var context = kernel.context();
        var firstReads = context.loop().firstReads();
        return List.of(
                replication,
                new EventRoutes(context, replication.events(), replication.grid()),
                usage.start(context.vertx(), context.peers(), firstReads::goFirst),
                new UsageReportRoutes(
                        context,
                        kernel.agents().links().usage(),
                        recent.evictions(),
                        usage.store(),
                        usageReports,
                        workloads),
                tasks.start(context.vertx(), context.peers(), firstReads::goFirst, kernel.membership()::handOver),
                new HistoryRoutes(tasks, workloads));
    }

    @Override
    public void listening() {
        replication.start(kernel.ready());
    }

    @Override
    public void began(Epoch epoch) {
        replication.began(epoch, kernel.resources().registry().status().appliedIndex());
    }

    @Override
    public void released(Epoch epoch, Released released) {
        replication.released(epoch, released);
        usage.recorder().released(released.turn());
        tasks.recorder().released(released.turn());
    }

    @Override
    public void ended(Epoch epoch, String reason) {
        usage.recorder().ended();
        tasks.recorder().ended();
    }

    @Override
    public void stopped() {
        usage.recorder().ended();
    }

    @Override
    public void close() {
        usage.close();
        tasks.close();
        replication.grid().close();
    }
}
