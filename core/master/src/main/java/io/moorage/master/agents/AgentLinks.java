package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.engine.command.Command;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.previous.PreviousDefaults;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.secrets.SecretResolver;
import io.moorage.trust.NativeHandshakes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All links of agents. Opened by the HTTP server, told what to say by the loop, closed with the leadership. */
public final class AgentLinks {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLinks.class);
    private static final long USAGE_EXPIRY_MILLIS = 30_000;

    /** From this many connections, faster handshakes are worth the memory of a native library. */
    private static final int MANY_LINKS = 100;

    private final Vertx vertx;
    private final MasterLoop loop;
    private final Supplier<AgentLinkConfig> config;
    private final String masterVersion;
    private final AgentFiles files;
    private final AgentWithdrawals withdrawals;
    private final UsageTable usage = new UsageTable(InstantSource.system());
    private volatile Optional<SecretResolver> secrets = Optional.empty();
    private final Map<Long, AgentSession> sessions = new ConcurrentHashMap<>();
    private final Map<AgentId, AgentSession> byAgent = new ConcurrentHashMap<>();
    private final SharedEncoding shared = new SharedEncoding();
    private final RegistrationQueue registrations = new RegistrationQueue(AgentLinkConfig.REGISTRATIONS_MAX);
    private final AtomicLong numbers = new AtomicLong();
    private volatile List<String> masters = List.of();
    private volatile String previousDefaults = PreviousDefaults.CURRENT;
    private volatile Optional<Epoch> epoch = Optional.empty();

    private volatile Optional<LogArchive> archive = Optional.empty();
    private volatile Optional<BundleReader> bundles = Optional.empty();
    private volatile Optional<ImageWriter> images = Optional.empty();
    private volatile Optional<RepositoryOpener> repositories = Optional.empty();

    /** Archives the logs that agents want to trim. It must not block. */
    public interface LogArchive {
        void rotate(AgentId agentId, ToMaster.ArchiveLog request, Consumer<ToAgent> respond);
    }

    public AgentLinks(Vertx vertx, MasterLoop loop, Supplier<AgentLinkConfig> config, String masterVersion) {
        this.vertx = vertx;
        this.loop = loop;
        this.config = config;
        this.masterVersion = masterVersion;
        this.files = new AgentFiles(vertx, config.get().fileTimeout(), this::sessionOf);
        this.withdrawals = new AgentWithdrawals(vertx, sessions);
        vertx.setPeriodic(USAGE_EXPIRY_MILLIS, timer -> usage.expire());
    }

    /** Sets the resolver, before the first agent connects. */
    public void resolveSecretsWith(SecretResolver resolver) {
        secrets = Optional.of(resolver);
    }

    /** Sets the archive of a leadership, before its first agent connects. */
    public void archiveLogsWith(Optional<LogArchive> target) {
        archive = target;
    }

    /** Responds to an agent's request for a range of a bundle. */
    public interface BundleReader {
        Future<ToAgent> read(AgentId requester, ToMaster.ReadBundle request);
    }

    public void readBundlesWith(BundleReader reader) {
        bundles = Optional.of(reader);
    }

    /** Responds to an agent that has built an image. */
    public interface ImageWriter {
        Future<ToAgent> store(AgentId requester, ToMaster.StoreImage request);
    }

    public void storeImagesWith(ImageWriter writer) {
        images = Optional.of(writer);
    }

    Optional<ImageWriter> images() {
        return images;
    }

    Optional<BundleReader> bundles() {
        return bundles;
    }

    /** Responds to an agent's request for access to a volume's snapshots. */
    public interface RepositoryOpener {
        Future<ToAgent> open(AgentId requester, ToMaster.OpenRepository request);
    }

    public void openRepositoriesWith(RepositoryOpener opener) {
        repositories = Optional.of(opener);
    }

    Optional<RepositoryOpener> repositories() {
        return repositories;
    }

    Optional<LogArchive> archive() {
        return archive;
    }

    SecretResolver secrets() {
        return secrets.orElseThrow();
    }

    public UsageTable usage() {
        return usage;
    }

    /** Returns the connected agents whose clocks differ from this master's, and how far each is ahead. */
    public Map<AgentId, Duration> clockOffsets() {
        var offsets = new HashMap<AgentId, Duration>();
        byAgent.forEach((id, session) -> session.clockOffset().ifPresent(offset -> offsets.put(id, offset)));
        return offsets;
    }

    /** Returns the IP address from which each agent with a capability is connected. */
    public Map<AgentId, String> hostsWith(String capability) {
        var hosts = new HashMap<AgentId, String>();
        byAgent.forEach((id, session) -> {
            if (session.isRegisteredWith(capability)) {
                hosts.put(id, session.remoteHost());
            }
        });
        return hosts;
    }

    public AgentWithdrawals withdrawals() {
        return withdrawals;
    }

    public AgentFiles files() {
        return files;
    }

    /** Whether an agent that dials now is served; otherwise it gets 503 and comes again. */
    public boolean open() {
        return epoch.isPresent() && sessions.size() < AgentLinkConfig.SESSIONS_MAX;
    }

    public int count() {
        return byAgent.size();
    }

    /**
     * Takes over a connection. On the event loop of the connection.
     *
     * @param identity the name in the agent's certificate; absent if it was not asked for one
     */
    public void accept(ServerWebSocket socket, Optional<String> identity) {
        var now = epoch;
        if (now.isEmpty()) {
            socket.close((short) 1013, "This master is not the leader; reconnect.");
            return;
        }
        long number = numbers.incrementAndGet();
        if (number == MANY_LINKS && identity.isPresent()) {
            Thread.ofPlatform().daemon().name("native-crypto").start(NativeHandshakes::loadAndInstall);
        }
        var session = new AgentSession(number, now.get(), socket, identity, this);
        sessions.put(number, session);
        session.start();
        if (!epoch.equals(now)) {
            session.close("This master is no longer the leader.");
        }
    }

    /** On the loop. */
    public void began(Epoch begun, String recordedDefaults) {
        previousDefaults = recordedDefaults;
        epoch = Optional.of(begun);
    }

    /** On the loop: every link of the leadership is closed; the agents dial again. */
    public void ended() {
        epoch = Optional.empty();
        byAgent.clear();
        sessions.values().forEach(session -> session.close("This master is no longer the leader."));
    }

    /** On the loop. Void if the link is closed. */
    public void send(long number, ToAgent message) {
        var session = sessions.get(number);
        if (session != null) {
            if (message instanceof ToAgent.Converted) {
                // The agent must not have a volume without the position that proves its creation.
                session.send(new ToAgent.Ping(0, loop.committedPosition()));
            }
            session.send(message);
        }
    }

    /** On the loop: the agent of this link is registered. */
    public void bind(long number, AgentId agentId) {
        var session = sessions.get(number);
        if (session == null) {
            epoch.ifPresent(now -> loop.insist(now, new Command.AgentLinkClosed(agentId, number, Duration.ZERO)));
            return;
        }
        registrations.leave(number);
        byAgent.put(agentId, session);
        session.bind(agentId);
        var current = masters;
        if (!current.isEmpty()) {
            session.send(new ToAgent.Ping(0, current));
        }
    }

    /** Sends a changed list of masters to all agents. A master that has always been single announces nothing. */
    public synchronized void announceMasters(List<String> addresses) {
        if (!addresses.equals(masters) && (addresses.size() > 1 || !masters.isEmpty())) {
            masters = List.copyOf(addresses);
            byAgent.values().forEach(session -> session.send(new ToAgent.Ping(0, addresses)));
        }
    }

    /** On the loop: after what was sent before. */
    public void close(long number, String sentence) {
        var session = sessions.get(number);
        if (session != null) {
            session.close(sentence);
        }
    }

    /** Sends a message from any thread; returns false if the agent is not connected. */
    public boolean sendIfConnected(AgentId agentId, ToAgent message) {
        var session = sessionOf(agentId);
        session.ifPresent(link -> link.send(message));
        return session.isPresent();
    }

    Optional<AgentSession> sessionOf(AgentId agentId) {
        return Optional.ofNullable(byAgent.get(agentId));
    }

    /** By the session, once, when its connection is gone. */
    void closed(AgentSession session, String reason) {
        sessions.remove(session.number());
        registrations.leave(session.number());
        session.agentId().ifPresent(agentId -> {
            byAgent.remove(agentId, session);
            LOG.info("Agent '{}' disconnected: {}", agentId.value(), reason);
        });
        files.closed(session.number());
    }

    RegistrationQueue registrations() {
        return registrations;
    }

    SharedEncoding shared() {
        return shared;
    }

    Vertx vertx() {
        return vertx;
    }

    MasterLoop loop() {
        return loop;
    }

    AgentLinkConfig config() {
        return config.get();
    }

    String previousDefaults() {
        return previousDefaults;
    }

    String masterVersion() {
        return masterVersion;
    }
}
