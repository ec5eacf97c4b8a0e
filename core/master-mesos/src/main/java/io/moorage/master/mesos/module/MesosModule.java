package io.moorage.master.mesos.module;

import io.moorage.api.Epoch;
import io.moorage.engine.effect.Effect;
import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.module.HistoryModule;
import io.moorage.master.mesos.FrameworkStreams;
import io.moorage.master.mesos.operator.MesosFeature;
import io.moorage.master.mesos.operator.MesosFlags;
import io.moorage.master.mesos.operator.OperatorStreams;
import io.moorage.master.mesos.operator.ThisMaster;
import io.moorage.master.server.Feature;
import io.moorage.master.zookeeper.LeaderPublication;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Mesos' scheduler API, operator API and older endpoints, and the leader's node in ZooKeeper. */
public final class MesosModule implements MasterModule {
    private final Kernel kernel;
    private final ClusterHistory history;
    private final FrameworkStreams frameworks;
    private final OperatorStreams operators;
    private final Optional<LeaderPublication> publication;
    private volatile Instant elected = Instant.EPOCH;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<MesosModule> type() {
            return MesosModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new MesosModule(kernel);
        }
    }

    private MesosModule(Kernel kernel) {
        this.kernel = kernel;
        frameworks = new FrameworkStreams(kernel.context().loop());
        operators = new OperatorStreams(kernel.context().loop());
        var past = kernel.module(HistoryModule.class);
        past.addListener(operators::tell);
        history = past.recent();
        var config = kernel.config();
        publication = config.zooKeeper()
                .map(zooKeeper -> new LeaderPublication(
                        zooKeeper,
                        config.http(),
                        kernel.resources().trust().isPresent(),
                        config.limits().engine().allocation().domain()));
    }

    /** Returns why the leader is not published. */
    public Optional<String> zooKeeperProblem() {
        return publication.flatMap(LeaderPublication::problem);
    }

    @Override
    public List<Feature> start() throws IOException {
        return List.of(new MesosFeature(
                kernel.context(), describe(), history, frameworks, operators, kernel.secrets(), kernel.log()));
    }

    @Override
    public void listening() throws IOException {
        var http = kernel.config().http();
        frameworks.listening(http.hostname(), InetAddress.getByName(http.localHost()), kernel.port());
        publication.ifPresent(node -> node.listening(kernel.port()));
    }

    @Override
    public void began(Epoch epoch) {
        elected = Instant.now();
        publication.ifPresent(node -> node.began(epoch));
    }

    @Override
    public void perform(Effect effect) {
        if (effect instanceof Effect.SendToFramework e) {
            frameworks.tell(e.frameworkId(), e.incarnation(), e::event);
        } else if (effect instanceof Effect.SendOffers e) {
            frameworks.tell(e.frameworkId(), e.incarnation(), e.offers()::render);
        }
    }

    @Override
    public void ended(Epoch epoch, String reason) {
        publication.ifPresent(LeaderPublication::ended);
        frameworks.ended();
        operators.ended();
    }

    @Override
    public void close() {
        publication.ifPresent(LeaderPublication::close);
    }

    /** As Mesos' operators know a master. */
    private ThisMaster describe() throws IOException {
        var http = kernel.config().http();
        var loop = kernel.context().loop();
        return new ThisMaster(
                http.hostname(),
                http.shown().cluster(),
                InetAddress.getByName(http.localHost()),
                kernel::port,
                Instant.now(),
                () -> elected,
                () -> {
                    var flags = new MesosFlags(kernel.config()).under(kernel.settings());
                    kernel.log()
                            .file()
                            .ifPresent(file ->
                                    flags.put("log_dir", file.resolveSibling("").toString()));
                    return flags;
                },
                loop.statistics(),
                loop::depth,
                operators::size);
    }
}
