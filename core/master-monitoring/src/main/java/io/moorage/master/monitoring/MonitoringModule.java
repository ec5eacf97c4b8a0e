package io.moorage.master.monitoring;

import io.moorage.engine.effect.Effect;
import io.moorage.engine.explain.Explanation;
import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.alerts.AlertConfig;
import io.moorage.master.alerts.AlertRoutes;
import io.moorage.master.alerts.Alerts;
import io.moorage.master.certificates.CertificatesModule;
import io.moorage.master.console.ConsoleRoutes;
import io.moorage.master.explain.ExplainRoutes;
import io.moorage.master.explain.SharesRoute;
import io.moorage.master.history.module.HistoryModule;
import io.moorage.master.lists.AgentDetailsRoute;
import io.moorage.master.lists.ClockProblem;
import io.moorage.master.lists.ListRoutes;
import io.moorage.master.lists.Lists;
import io.moorage.master.lists.MasterDisks;
import io.moorage.master.lists.MasterProblems;
import io.moorage.master.mesos.module.MesosModule;
import io.moorage.master.metrics.MetricsRoutes;
import io.moorage.master.plugins.allocator.AllocatorHost;
import io.moorage.master.server.Feature;
import io.moorage.master.storage.StorageModule;
import java.util.List;
import java.util.function.Consumer;

/** Reports on the kernel and the other modules: lists, problems, alerts, explanations, metrics and the console. */
public final class MonitoringModule implements MasterModule {
    private final Kernel kernel;
    private final HistoryModule history;
    private final StorageModule storage;
    private final CertificatesModule certificates;
    private final MesosModule mesos;
    private final ExplainRoutes explanations;
    private final Alerts alerts;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<MonitoringModule> type() {
            return MonitoringModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new MonitoringModule(kernel);
        }
    }

    private MonitoringModule(Kernel kernel) {
        this.kernel = kernel;
        history = kernel.module(HistoryModule.class);
        storage = kernel.module(StorageModule.class);
        certificates = kernel.module(CertificatesModule.class);
        mesos = kernel.module(MesosModule.class);
        explanations = new ExplainRoutes(kernel.context());
        alerts = new Alerts(
                kernel.context(),
                kernel.membership(),
                kernel.config().dataDir(),
                kernel.config().http().shown().cluster(),
                () -> AlertConfig.of(kernel.settings()));
    }

    @Override
    public List<Feature> start() {
        var disks = new MasterDisks(kernel.context(), kernel.config().dataDir());
        var lists = new Lists(kernel.context().vertx(), sources(disks));
        alerts.checkWith(lists::alerts);
        var links = kernel.agents().links();
        return List.of(
                new ConsoleRoutes(kernel.context().version()),
                new ListRoutes(lists),
                new AgentDetailsRoute(),
                explanations,
                new SharesRoute(),
                new AlertRoutes(alerts),
                disks,
                new MetricsRoutes(
                        kernel.context(),
                        kernel.plugins(),
                        history.workloads(),
                        links.files(),
                        history.replication().grid(),
                        history.replication().events(),
                        history.recent(),
                        links.usage(),
                        storage::waitingUploads,
                        storage::backupStatus,
                        storage.namedVolumes(),
                        kernel.config().dataDir()));
    }

    @Override
    public void joined() {
        alerts.start();
    }

    @Override
    public void perform(Effect effect) {
        if (effect instanceof Effect.Explain answer) {
            explain(answer);
        }
    }

    @Override
    public void stopped() {
        alerts.close();
    }

    private Lists.Sources sources(MasterDisks disks) {
        var context = kernel.context();
        return new Lists.Sources(
                context.loop(),
                history.recent(),
                kernel.changes(),
                context.gate().proxyPolls(),
                history.workloads(),
                kernel.plugins().host(),
                new MasterProblems(disks::latest, alerts::error),
                new ClockProblem(disks::clockOffsets, kernel.agents().links()::clockOffsets),
                kernel.membership()::masters,
                certificates.automatic()::troubles,
                mesos::zooKeeperProblem,
                () -> history.tasks().problem().or(storage::storeProblem),
                storage::backupProblem,
                storage.namedVolumes(),
                context.authority(),
                kernel.config().limits().engine().allocation().fairShareExcluded());
    }

    /** The first response counts: the allocator's, or one without its reasons if it takes too long. */
    private void explain(Effect.Explain answer) {
        Consumer<Explanation> respond = explanation -> explanations.respond(answer.ticket(), explanation);
        var allocator = kernel.allocator();
        if (allocator.isEmpty() || answer.left().isEmpty()) {
            respond.accept(answer.explanation());
            return;
        }
        kernel.context()
                .vertx()
                .setTimer(AllocatorHost.REASONS_TIMEOUT.toMillis(), timer -> respond.accept(answer.explanation()));
        allocator.get().explain(answer.explanation(), answer.left().get(), respond);
    }
}
