package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SpiVersions;
import io.moorage.hosting.UnpackedZips;
import io.moorage.hosting.process.SupervisedProcess;
import io.moorage.master.plugins.runtime.StateLimit;
import io.moorage.master.plugins.status.PluginSource;
import io.moorage.workload.format.Units;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A zip in a process that this master starts. Each {@link #open} starts a process, which exits when it is released. */
final class ChildSource implements PluginSource {
    /** The heap of a plugin without stored state, unless its setting says otherwise. */
    private static final long HEAP_MIB = 256;

    private static final long HEAP_MIB_MIN = 32;
    private static final long HEAP_MIB_MAX = 1024 * 1024;

    private static final Duration CHECK_EXIT_EVERY = Duration.ofMillis(20);

    /** How long after its disconnect a process may take to exit, which tells the real cause. */
    private static final Duration EXIT_MAX = Duration.ofSeconds(2);

    private final PluginZip zip;
    private final UnpackedZips unpacked;
    private final boolean bundled;
    private final PluginHost host;
    private final Map<String, String> settings;
    private volatile @Nullable ChildProcess latest;

    ChildSource(PluginZip zip, UnpackedZips unpacked, boolean bundled, PluginHost host, Map<String, String> settings) {
        this.zip = zip;
        this.unpacked = unpacked;
        this.bundled = bundled;
        this.host = host;
        this.settings = settings;
    }

    PluginZip zip() {
        return zip;
    }

    @Override
    public PluginId id() {
        return zip.id();
    }

    @Override
    public String name() {
        return zip.file().toString();
    }

    @Override
    public String version() {
        return zip.version();
    }

    @Override
    public boolean bundled() {
        return bundled;
    }

    @Override
    public String sha256() {
        return zip.sha256();
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public String place() {
        return childPid().map("process %d"::formatted).orElse("process");
    }

    @Override
    public Optional<Long> childPid() {
        return Optional.ofNullable(latest)
                .filter(child -> !child.exit().isDone())
                .map(ChildProcess::pid);
    }

    @Override
    public Opened open(Consumer<String> lost) throws Exception {
        SpiVersions.check(zip.requires());
        long heapMib = heapMib();
        var folder = unpacked.take(zip);
        var place = host.hosts().expectChild(id(), zip.sha256());
        AutoCloseable forget = () -> {
            host.hosts().expectNoMore(place);
            unpacked.giveBack(folder, bundled);
        };
        ChildProcess child;
        try {
            child = start(place, heapMib);
        } catch (IOException e) {
            forget.close();
            lost.accept("Cannot start the plugin process: %s.".formatted(e));
            throw e;
        }
        latest = child;
        AutoCloseable release = () -> {
            child.close();
            forget.close();
        };
        try {
            var session = awaitSession(place, child, lost);
            session.explainDisconnect(fallback -> child.exit()
                    .thenApply(ChildProcess.Exit::cause)
                    .completeOnTimeout(fallback, EXIT_MAX.toMillis(), TimeUnit.MILLISECONDS));
            return RemoteFactory.opened(place, session, lost, release);
        } catch (InterruptedException | PluginRefusedException e) {
            release.close();
            throw e;
        }
    }

    /** By default, the heap grows with the stored state, so that a plugin can load whatever the master has accepted. */
    private long heapMib() throws PluginRefusedException {
        var given = settings.get(ExtensionKind.MAX_HEAP);
        if (given == null) {
            long storedBytes = host.led().entries(id()).bytes();
            return HEAP_MIB + ((StateLimit.HEAP_PER_STORED_BYTE * storedBytes) >> 20);
        }
        return Units.mib(given)
                .filter(mib -> mib >= HEAP_MIB_MIN && mib <= HEAP_MIB_MAX)
                .map(Math::round)
                .orElseThrow(() -> new PluginRefusedException(
                        "Setting '%s' is invalid: expected a size from %s to %s, such as 512MiB."
                                .formatted(
                                        ExtensionKind.MAX_HEAP, Units.size((double) HEAP_MIB_MIN), Units.size((double)
                                                HEAP_MIB_MAX))));
    }

    private ChildProcess start(HostPlace place, long heapMib) throws IOException {
        var links = host.hosts();
        return ChildProcess.start(
                id().value(),
                heapMib,
                List.of(
                        zip.file().toString(),
                        unpacked.folder().toString(),
                        links.address(),
                        host.isTrusted(this) ? "trusted" : "untrusted",
                        links.authority()),
                SupervisedProcess.input(place.secret(), settings),
                links.logDir().resolve(id().value() + ".log"));
    }

    /** The watchdog interrupts this if the process takes too long. */
    private static HostSession awaitSession(HostPlace place, ChildProcess child, Consumer<String> lost)
            throws InterruptedException, PluginRefusedException {
        while (!child.exit().isDone()) {
            var session = place.await(CHECK_EXIT_EVERY);
            if (session.isPresent()) {
                return session.get();
            }
        }
        var exit = child.exit().join();
        if (!exit.refused()) {
            lost.accept(exit.cause()); // another process may fare better
        }
        throw new PluginRefusedException(exit.cause());
    }

    @Override
    public void close() {
        var child = latest;
        if (child != null) {
            child.close();
        }
    }
}
