package io.moorage.hosting.process;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import io.moorage.link.LinkProtocol;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.trust.KnownAuthorities;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a plugin's zip in this process, for a master that it dials. It serves one call after the other, and dials again, with a pause
 * that doubles from 100 ms to 5 s, when the connection is lost. A callback that does not return ends the process: its thread cannot be
 * stopped, and the master goes on without it.
 */
public final class PluginProcess implements AutoCloseable {
    private static final int SILENT_CHECKS_MAX = 5;

    /** How long a callback may go on after the link is lost. */
    static final Duration STUCK_MAX = Duration.ofSeconds(10);

    private final Plugin plugin;
    private final Settings settings;
    private final Consumer<String> say;
    private final Runnable onStuck;
    private final String process = UUID.randomUUID().toString();
    private final HttpClient client;
    private final Random jitter = new Random();
    private final CountDownLatch ending = new CountDownLatch(1);
    private volatile @Nullable MasterConnection current;
    private String lastSaid = "";
    private int failures;

    /**
     * What a process hosts, and for whom.
     *
     * @param unpackDir ours to write: unpacked zips, by content
     * @param master where it listens, as {@code HOST:PORT}
     * @param trusted whether the plugin may call what ends or leaves the process
     * @param secret what the master gave the process that it started itself; else empty
     * @param authorities fingerprints of those whose masters it takes; empty if they speak in clear text
     * @param values the plugin's own settings
     */
    public record Settings(
            Path zip,
            Path unpackDir,
            String master,
            boolean trusted,
            String secret,
            Set<String> authorities,
            Map<String, String> values) {
        public Settings {
            authorities = Set.copyOf(authorities);
            values = Map.copyOf(values);
        }

        URI uri() {
            return URI.create((authorities.isEmpty() ? "ws://" : "wss://") + master + HostProtocol.PATH);
        }

        private HttpClient client() {
            var builder =
                    HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).connectTimeout(Duration.ofSeconds(5));
            if (!authorities.isEmpty()) {
                builder.sslContext(new KnownAuthorities(authorities, InstantSource.system()).context());
            }
            return builder.build();
        }

        @Override
        public String toString() {
            return "Settings[%s for %s]".formatted(zip, master);
        }
    }

    /** A loaded scheduler, with the SHA-256 of its file. */
    public record Plugin(PluginId id, String version, String sha256, SchedulerFactory factory) {}

    /** Hosts a scheduler that is already loaded. The other arguments are those of {@link #open}. */
    public PluginProcess(Plugin plugin, Settings settings, Consumer<String> say, Runnable onStuck) {
        this.plugin = plugin;
        this.settings = settings;
        this.client = settings.client();
        this.say = say;
        this.onStuck = onStuck;
    }

    /**
     * Opens the zip, in this thread; {@link #run} belongs to it as well.
     *
     * @param say gets a sentence for people, from any thread
     * @param onStuck ends the process; called when a callback goes on although the link is lost
     */
    public static PluginProcess open(Settings settings, Consumer<String> say, Runnable onStuck)
            throws IOException, PluginRefusedException {
        var zip = PluginZip.read(settings.zip());
        var unpacked = new UnpackedZips(settings.unpackDir());
        unpacked.close(); // deletes nothing from now on: another process may be running the same zip
        var loaded = LoadedPlugin.load(
                zip,
                ExtensionKind.SCHEDULER,
                settings.values(),
                LoadedPlugin.Origin.of(false, settings.trusted()),
                unpacked);
        var factory = loaded.extensions(SchedulerFactory.class).getFirst();
        return new PluginProcess(new Plugin(zip.id(), zip.version(), zip.sha256(), factory), settings, say, onStuck);
    }

    /** Serves until it is closed, which gives nothing, or refused for good, which gives the sentence. */
    public Optional<String> run() throws InterruptedException {
        Thread.currentThread().setContextClassLoader(plugin.factory().getClass().getClassLoader());
        Thread.ofPlatform().daemon().name("host-watch").start(this::watch);
        var hello = new FromHost.Hello(
                HostProtocol.VERSION,
                PreviousRelease.SPI_VERSION,
                plugin.id(),
                plugin.version(),
                plugin.sha256(),
                plugin.factory().describe(),
                process,
                settings.secret());
        say.accept("Plugin '%s' %s (sha256 %s) is connecting to %s."
                .formatted(plugin.id().value(), plugin.version(), plugin.sha256(), settings.master()));
        while (ending.getCount() > 0) {
            try {
                var refused = serveOneLink(hello);
                if (refused.isPresent() && refused.get().permanent()) {
                    return Optional.of(refused.get().sentence());
                }
                refused.ifPresent(temporary -> sayOnce(temporary.sentence() + " Reconnecting."));
            } catch (LinkLostException e) {
                if (ending.getCount() > 0) {
                    sayOnce("Not connected: %s Reconnecting.".formatted(e.getMessage()));
                }
            }
            awaitNextDial();
        }
        return Optional.empty();
    }

    private Optional<ToHost.Refused> serveOneLink(FromHost.Hello hello) throws LinkLostException, InterruptedException {
        var connection = MasterConnection.dial(client, settings.uri());
        current = connection;
        try {
            connection.send(hello);
            return serve(connection);
        } finally {
            connection.drop("The connection is no longer needed.");
            current = null;
        }
    }

    private Optional<ToHost.Refused> serve(MasterConnection connection) throws LinkLostException, InterruptedException {
        var scheduler = new HostedScheduler(plugin.factory(), settings.values());
        while (true) {
            switch (connection.next()) {
                case ToHost.Welcome welcome -> {
                    failures = 0;
                    lastSaid = "";
                    say.accept("Connected to the master (%s); hosting plugin '%s' in this process."
                            .formatted(welcome.masterVersion(), plugin.id().value()));
                }
                case ToHost.Refused refused -> {
                    return Optional.of(refused);
                }
                case ToHost.State page -> scheduler.keep(page);
                case ToHost.Create create -> connection.send(scheduler.create(create));
                case ToHost.DeliverIo deliver -> connection.send(scheduler.deliverIo(deliver));
                case ToHost.TrimHistory trim -> connection.send(scheduler.trimHistory(trim));
                case ToHost.AcceptsWhenFull ask -> connection.send(scheduler.acceptsWhenFull(ask));
                case ToHost.Deliver deliver -> connection.send(scheduler.deliver(deliver));
            }
        }
    }

    private void awaitNextDial() throws InterruptedException {
        var pause = LinkProtocol.RECONNECT.delay(++failures, jitter.nextDouble());
        boolean ends = ending.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        assert !ends || ending.getCount() == 0; // It may also be closed just after the wait.
    }

    /** A master that is away for a day is said to be away once. */
    private void sayOnce(String sentence) {
        if (!sentence.equals(lastSaid)) {
            lastSaid = sentence;
            say.accept(sentence);
        }
    }

    private void watch() {
        long lostNanos = 0;
        int silentChecks = 0;
        try {
            while (!ending.await(1, TimeUnit.SECONDS)) {
                var connection = current;
                if (connection == null || connection.lost().isEmpty()) {
                    lostNanos = 0;
                    // After a pause of this process, the master's messages may still be waiting to be read.
                    silentChecks =
                            connection != null && connection.silentFor(HostProtocol.SILENCE_MAX) ? silentChecks + 1 : 0;
                    if (connection != null && silentChecks > SILENT_CHECKS_MAX) {
                        connection.drop("No message from the master for %s.".formatted(HostProtocol.SILENCE_MAX));
                    }
                } else if (lostNanos == 0) {
                    lostNanos = System.nanoTime();
                } else if (System.nanoTime() - lostNanos > STUCK_MAX.toNanos()) {
                    say.accept("The connection was lost (%s) and plugin '%s' is stuck in a callback; exiting."
                            .formatted(connection.lost().get(), plugin.id().value()));
                    onStuck.run();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** From any thread. */
    @Override
    public void close() {
        ending.countDown();
        var connection = current;
        if (connection != null) {
            connection.close();
        }
    }
}
