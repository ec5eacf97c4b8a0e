package io.moorage.master;

import io.moorage.api.Role;
import io.moorage.endpoints.LocalOwner;
import io.moorage.endpoints.ProcessLog;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.state.DecidedRole;
import io.moorage.master.identity.Authentication;
import io.moorage.master.loop.FirstReads;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.Operation;
import io.moorage.registry.PortAdmission;
import io.moorage.registry.RaftRegistry;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryTls;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops one master. It consists of the {@link Kernel} and of each {@link MasterModule} on the class path. */
public final class Master implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);

    /** The ticket of a command that no request waits for. */
    private static final Ticket UNANSWERED = new Ticket(0);

    private static final long CLOSE_SECONDS_MAX = 60;

    private final MasterResources resources;
    final Kernel kernel;
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile List<Operation<?, ?>> operations = List.of();

    /** Makes the registry; tests make another. */
    interface RegistryMaker {
        Registry make(Path dir, int port) throws IOException;
    }

    /**
     * Starts a master and returns when it listens; it leads and is {@link #ready} soon after.
     *
     * @throws IOException if it cannot start; the message is a sentence that says what to do
     */
    public static Master start(MasterConfig config) throws IOException {
        return start(config, ProcessLog.unwritten());
    }

    /** Returns the simple class names of the modules on the class path. */
    public static List<String> installedModules() {
        return Modules.onClassPath().names();
    }

    /** As {@link #start(MasterConfig)}, with a log that operators may read. */
    public static Master start(MasterConfig config, ProcessLog log) throws IOException {
        var trust = trust(config);
        var tls = trust.map(held -> new RegistryTls(held.keys(), held.trusting(PeerRole.MASTER)));
        var owner = LocalOwner.of(trust.isPresent(), config.http().insecureListen());
        return start(
                config,
                log,
                trust,
                (dir, port) -> new RaftRegistry((config.group().isPresent()
                                ? config.group().get().registry(dir, trust)
                                : RegistryConfig.alone(dir, Peers.SINGLE, "127.0.0.1", port))
                        .secured(tls)
                        .admitting(owner == LocalOwner.UNIX_USER ? LocalOwner::refusal : PortAdmission.EVERYBODY)));
    }

    static Master start(MasterConfig config, ProcessLog log, RegistryMaker registryMaker) throws IOException {
        return start(config, log, trust(config), registryMaker);
    }

    /** What it takes to speak TLS, which without a cluster secret is not even loaded. */
    private static Optional<MasterTrust> trust(MasterConfig config) throws IOException {
        var secret = config.identity().secret();
        return secret.isEmpty()
                ? Optional.empty()
                : Optional.of(new MasterTrust(
                        ClusterSecret.read(secret.get()), config.http().reachedAs(), Clock.systemUTC()));
    }

    private static Master start(
            MasterConfig config, ProcessLog log, Optional<MasterTrust> trust, RegistryMaker registryMaker)
            throws IOException {
        // Two libraries that initialise SLF4J at the same moment have made one of them fail.
        LoggerFactory.getILoggerFactory();
        if (trust.isEmpty() && config.http().reachableByOthers()) {
            config.http().refuseUnlessInsecure();
            LOG.warn(
                    "Listening on '{}' without authentication: anyone who can reach port {} can run arbitrary commands{}.",
                    config.http().host(),
                    config.http().port(),
                    config.http().names().isEmpty() ? ", using any hostname unless --http-names restricts them" : "");
        }
        var modules = Modules.onClassPath();
        var master = new Master(MasterResources.open(config, modules, trust, registryMaker), modules, log);
        master.run(config);
        return master;
    }

    private Master(MasterResources resources, Modules modules, ProcessLog log) {
        this.resources = resources;
        try {
            kernel = new Kernel(resources, modules, log, this::fail);
            modules.createAll(kernel);
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private void run(MasterConfig config) throws IOException {
        var replay = CompletableFuture.runAsync(this::replay, task -> new Thread(task, "registry-replay").start());
        try {
            operations = kernel.listen();
            resources.data().writePorts(port(), resources.registryPort());
            replay.join();
            kernel.join();
            LOG.info(
                    "Listening on {}://{}:{}, data in '{}'.",
                    resources.scheme(),
                    config.http().host(),
                    port(),
                    config.dataDir());
        } catch (IOException | RuntimeException e) {
            // A registry that is still starting would outlive its close.
            replay.handle((done, error) -> done).join();
            close();
            if (e instanceof CompletionException && e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private void replay() {
        try {
            kernel.replay();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** Returns one of its modules, and throws if that is not on the class path. */
    public <T extends MasterModule> T module(Class<T> type) {
        return kernel.module(type);
    }

    /** Returns what needs credentials from the local owner, as far as this master knows. */
    public Authentication authentication() {
        return kernel.authentication();
    }

    /** The masters of this cluster. */
    public Peers peers() {
        return kernel.context().peers();
    }

    FirstReads firstReads() {
        return kernel.context().loop().firstReads();
    }

    /** Everything that the HTTP server serves, except the paths of plugins. */
    public List<Operation<?, ?>> operations() {
        return operations;
    }

    /** The port that HTTP listens on. */
    public int port() {
        return kernel.port();
    }

    /** Completes when this master first leads and lacks nothing; fails if it ends before that. */
    public CompletableFuture<Void> ready() {
        return kernel.ready();
    }

    /** Lets the loaded plugins warm up in the background. A standby does that by itself. */
    public void warmUpPlugins() {
        kernel.plugins().host().warmUp();
    }

    /** Gives roles these weights once this master is ready, unless somebody has set any: what operators decided since the first start stays. */
    public void weighFirst(Map<Role, Double> weights) {
        if (!weights.isEmpty()) {
            var unused = ready().thenRun(() -> {
                var loop = kernel.context().loop();
                var published = loop.published();
                boolean decided = published.state().decided().roles().values().stream()
                        .anyMatch(role -> role.weight() != DecidedRole.WEIGHT);
                if (!decided) {
                    published
                            .epoch()
                            .ifPresent(epoch -> loop.offer(epoch, new Command.SetWeights(UNANSWERED, weights)));
                }
            });
        }
    }

    /** Done with a sentence when this master could not go on and has closed itself; {@link #close} does not tell. */
    public CompletableFuture<String> ended() {
        return ended;
    }

    @Override
    public void close() {
        close("The master was shut down.");
    }

    /** Returns false if it was closed before. */
    private boolean close(String reason) {
        if (!closing.compareAndSet(false, true)) {
            return false;
        }
        // Timers and handlers still run while the parts that they use are closed.
        resources.vertx().exceptionHandler(error -> LOG.debug("A handler failed during shutdown.", error));
        try {
            kernel.close();
        } finally {
            try {
                resources.close();
            } finally {
                ready().completeExceptionally(new IOException(reason));
            }
        }
        return true;
    }

    /** The process must exit even if a part fails to close, or hangs on the broken disk. */
    private void fail(String reason) {
        if (!closing.get()) {
            var unused = ended.completeOnTimeout(reason, CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        }
        Runnable end = () -> {
            try {
                if (close(reason)) {
                    ended.complete(reason);
                }
            } catch (RuntimeException | Error e) {
                LOG.warn("The master did not shut down cleanly.", e);
                ended.complete(reason);
            }
        };
        new Thread(end, "master-close").start();
    }
}
