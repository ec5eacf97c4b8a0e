package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.master.plugins.status.AwaitedException;
import io.moorage.master.plugins.status.PluginSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** A plugin in a process that somebody starts by hand, wherever it can reach this master from. */
final class RemoteSource implements PluginSource {
    /** Less than any callback may take. */
    static final Duration WAIT_MAX = Duration.ofMillis(300);

    private final HostPlace place;
    private final InstantSource clock;
    private final Runnable onClose;
    private Instant awaitedSince;

    /** @param onClose nobody comes to the place any more */
    RemoteSource(HostPlace place, InstantSource clock, Runnable onClose) {
        this.place = place;
        this.onClose = onClose;
        this.clock = clock;
        this.awaitedSince = clock.instant();
    }

    @Override
    public PluginId id() {
        return place.id();
    }

    @Override
    public String name() {
        return place.session().map(session -> "process at " + session.peer()).orElse("process of its own");
    }

    @Override
    public String version() {
        var hello = place.hello();
        return hello == null ? "" : hello.version();
    }

    @Override
    public boolean bundled() {
        return false;
    }

    @Override
    public String sha256() {
        var hello = place.hello();
        return hello == null ? "" : hello.sha256();
    }

    @Override
    public String place() {
        return name();
    }

    @Override
    public Opened open(Consumer<String> lost) throws AwaitedException, InterruptedException {
        var session = place.await(WAIT_MAX)
                .orElseThrow(() -> new AwaitedException(
                        "No process has hosted the plugin since %s. Start one with 'moor plugin host FILE'."
                                .formatted(awaitedSince())));
        session.whenEnded(why -> ended());
        return RemoteFactory.opened(place, session, lost, () -> {});
    }

    private synchronized Instant awaitedSince() {
        return awaitedSince;
    }

    private synchronized void ended() {
        awaitedSince = clock.instant();
    }

    @Override
    public void close() {
        onClose.run();
    }
}
