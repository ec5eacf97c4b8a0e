package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SpiVersions;
import io.moorage.hosting.UnpackedZips;
import io.moorage.hosting.process.SupervisedProcess;
import io.moorage.master.plugins.status.AwaitedException;
import io.moorage.master.plugins.status.PluginSource;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A zip in a process of its own, which this master starts, and ends when nobody opens the source any more. */
final class ChildSource implements PluginSource {
    private static final Logger LOG = LoggerFactory.getLogger(ChildSource.class);
    private static final int SECRET_BYTES = 16;

    private final PluginZip zip;
    private final UnpackedZips unpacked;
    private final boolean bundled;
    private final boolean trusted;
    private final HostLinks links;
    private final Map<String, String> settings;
    private final HostPlace place;
    private @Nullable ChildProcess process;
    private @Nullable Path folder;
    private boolean closed;

    ChildSource(
            PluginZip zip,
            UnpackedZips unpacked,
            boolean bundled,
            boolean trusted,
            HostLinks links,
            Map<String, String> settings) {
        this.zip = zip;
        this.unpacked = unpacked;
        this.bundled = bundled;
        this.trusted = trusted;
        this.links = links;
        this.settings = settings;
        var secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        this.place = links.expect(zip.id(), HexFormat.of().formatHex(secret), zip.sha256());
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
        return Optional.ofNullable(child()).flatMap(ChildProcess::pid);
    }

    private synchronized @Nullable ChildProcess child() {
        return process;
    }

    @Override
    public Opened open(Consumer<String> lost) throws Exception {
        SpiVersions.check(zip.requires());
        var child = started();
        if (child.refused()) {
            throw new PluginRefusedException(child.ended().orElse("The plugin process failed to start."));
        }
        return RemoteSource.opened(
                place,
                lost,
                child.ended().map("%s Restarting the process."::formatted).orElse("The plugin process is starting."),
                () -> {});
    }

    private synchronized ChildProcess started() throws IOException, PluginRefusedException, AwaitedException {
        if (closed) {
            throw new PluginRefusedException(
                    "Plugin '%s' is no longer configured to run in this process.".formatted(id().value()));
        }
        var child = process;
        if (child == null) {
            if (links.address().isEmpty()) {
                throw new AwaitedException("The master is not listening yet.");
            }
            folder = unpacked.take(zip);
            child = new ChildProcess(
                    id().value(),
                    List.of(
                            zip.file().toString(),
                            unpacked.folder().toString(),
                            links.address(),
                            bundled || trusted ? "trusted" : "untrusted",
                            links.authority()),
                    SupervisedProcess.input(place.secret(), settings),
                    links.logDir().resolve(id().value() + ".log"));
            process = child;
            child.start();
        }
        return child;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        links.expectNoMore(place);
        if (process != null) {
            process.close();
        }
        if (folder != null) {
            try {
                unpacked.giveBack(folder, bundled);
            } catch (IOException e) {
                LOG.warn("Cannot delete the unpacked files of plugin '{}'.", id().value(), e);
            }
        }
    }
}
