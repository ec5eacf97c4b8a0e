package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.hosting.SpiVersions;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import io.moorage.master.plugins.status.PluginState;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** The links of schedulers in processes of their own. Opened by the HTTP server, each given to the place of its plugin. */
public final class HostLinks {
    /** Links at a time, before and after their first message. */
    static final int SESSIONS_MAX = 128;

    /** Starts the secret of a process that a master started, which must never be taken for one that was started by hand. */
    private static final String CHILD_PREFIX = "supervised:";

    private final Vertx vertx;
    private final PluginHost plugins;
    private final Times times;
    private final String masterVersion;
    private final Path logDir;
    private volatile String address = "";
    private volatile String authority = "";
    /** Whether who says this may host a plugin that nobody asked for. */
    private volatile BiFunction<String, Boolean, Optional<BooleanSupplier>> bringers =
            (token, fromOwner) -> Optional.of(() -> true);

    private final Set<HostSession> sessions = ConcurrentHashMap.newKeySet();
    /** A plugin has two while it is replaced. */
    private final Set<HostPlace> children = ConcurrentHashMap.newKeySet();

    /** For the processes that are started by hand. */
    private final Map<PluginId, HostPlace> places = new ConcurrentHashMap<>();

    /**
     * How a link is kept.
     *
     * @param silenceMax after which a host that answers no ping is gone; also how long its first message may take
     * @param callMax after which a call that has not returned costs the host its link
     */
    public record Times(Duration pingInterval, Duration silenceMax, Duration callMax) {
        /** A callback is late after its own timeout; three more later nobody waits for it any longer. */
        public static Times of(Duration callbackTimeout) {
            return new Times(HostProtocol.PING_INTERVAL, HostProtocol.SILENCE_MAX, callbackTimeout.multipliedBy(4));
        }
    }

    public HostLinks(Vertx vertx, PluginHost plugins, Times times, String masterVersion, Path logDir) {
        this.vertx = vertx;
        this.plugins = plugins;
        this.times = times;
        this.masterVersion = masterVersion;
        this.logDir = logDir;
    }

    /** Whether the plugin's current call still has time left on its {@link PluginClock}. */
    boolean withinDeadline(PluginId id) {
        return plugins.plugin(id)
                .filter(plugin -> plugin.state() != PluginState.UNRESPONSIVE)
                .isPresent();
    }

    /** Whether a host that dials now is served; otherwise it gets 503 and comes again. */
    public boolean open() {
        return plugins.led().leads() && sessions.size() < SESSIONS_MAX;
    }

    /** Takes over a connection. On the event loop of the connection. */
    public void accept(ServerWebSocket socket, boolean fromOwner) {
        var session = new HostSession(socket, this, fromOwner);
        sessions.add(session);
        session.start();
    }

    /**
     * Where processes that this master starts find it.
     *
     * @param where as {@code HOST:PORT}
     * @param trusted the fingerprint of its authority; empty if it speaks in clear text
     */
    public void listening(String where, String trusted) {
        authority = trusted;
        address = where;
    }

    String authority() {
        return authority;
    }

    /** Sets the check of a host that was started by hand, which gets its token and whether it is the local owner's. */
    public void admit(BiFunction<String, Boolean, Optional<BooleanSupplier>> tokens) {
        bringers = tokens;
    }

    String address() {
        return address;
    }

    /** Of what the processes print that this master starts. */
    Path logDir() {
        return logDir;
    }

    /** Expects a process of this master that runs this zip. The place has the secret that identifies the process. */
    HostPlace expectChild(PluginId id, String sha256) {
        var place = new HostPlace(id, CHILD_PREFIX + UUID.randomUUID(), sha256);
        children.add(place);
        return place;
    }

    void expectNoMore(HostPlace place) {
        children.remove(place);
        places.remove(place.id(), place);
        place.close("Plugin '%s' is no longer hosted by this process."
                .formatted(place.id().value()));
    }

    /** On the session's event loop: its first message. */
    Optional<ToHost.Refused> hello(HostSession session, FromHost.Hello hello) {
        if (hello.protocolVersion() != HostProtocol.VERSION) {
            return Optional.of(new ToHost.Refused(
                    "This master uses scheduler host protocol version %d, but the host uses version %d. Upgrade whichever is older."
                            .formatted(HostProtocol.VERSION, hello.protocolVersion()),
                    true));
        }
        if (SpiVersions.isUnknown(hello.spiVersion())) {
            return Optional.of(new ToHost.Refused(
                    "This master supports scheduler SPI version %s, but the host uses version %s. Upgrade the master first."
                            .formatted(SpiVersions.CURRENT, hello.spiVersion()),
                    true));
        }
        if (hello.secret().startsWith(CHILD_PREFIX)) {
            return children.stream()
                    .filter(place -> place.isFor(hello))
                    .findAny()
                    .map(place -> place.take(session, hello, Optional.empty()))
                    .orElse(Optional.of(new ToHost.Refused("This master does not expect the process.", true)));
        }
        var admitted = bringers.apply(hello.secret(), session.fromOwner());
        if (admitted.isEmpty()) {
            return Optional.of(new ToHost.Refused(
                    "Authentication required: set MOOR_TOKEN to a token that is authorized to manage plugins.", true));
        }
        session.keepWhile(admitted.get());
        return hostByHand(session, hello.withoutSecret());
    }

    private Optional<ToHost.Refused> hostByHand(HostSession session, FromHost.Hello hello) {
        synchronized (places) {
            if (!places.containsKey(hello.id()) && plugins.has(hello.id())) {
                return Optional.of(new ToHost.Refused(
                        "The master already runs plugin '%s'. Use another ID, or install the zip to replace it."
                                .formatted(hello.id().value()),
                        true));
            }
            var place = places.computeIfAbsent(hello.id(), id -> new HostPlace(id, "", ""));
            var refused = place.take(session, hello, plugins.failure(hello.id()));
            if (refused.isEmpty()) {
                plugins.hostedByHand(place, () -> expectNoMore(place));
            }
            return refused;
        }
    }

    void closed(HostSession session) {
        sessions.remove(session);
    }

    Vertx vertx() {
        return vertx;
    }

    Times times() {
        return times;
    }

    String masterVersion() {
        return masterVersion;
    }
}
