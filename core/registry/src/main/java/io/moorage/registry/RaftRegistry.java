package io.moorage.registry;

import io.moorage.api.Epoch;
import io.moorage.engine.registry.AppendCallback;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.registry.RegistryListener;
import io.moorage.engine.registry.RegistryStatus;
import io.moorage.registry.RegistryConfig.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry on a Raft log. This class starts, monitors and stops the Raft server; {@link LogWriter} submits to it. All
 * threads are daemons, so none keeps the process alive.
 */
public final class RaftRegistry implements Registry {
    private static final Logger LOG = LoggerFactory.getLogger(RaftRegistry.class);
    /** What the gRPC inside Ratis says at info, past SLF4J, is about itself. Kept, for the JDK forgets the level with the logger. */
    private static final java.util.logging.Logger GRPC =
            java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    static {
        GRPC.setLevel(java.util.logging.Level.WARNING);
    }

    private static final long LAST_WORDS_SECONDS = 10;

    private final RegistryConfig config;
    private final LogWriter writer;
    private final DaemonThread speaker;
    private final Lease lease = new Lease(RaftSettings.LEASE_MILLIS);
    private final ElectionTimeouts timeouts = new ElectionTimeouts(System::nanoTime);
    private final DiskUsage diskUsage;

    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean closing = new AtomicBoolean();

    /** The first commit index seen from a leader, or -1. It stays fixed so that a busy leader cannot outrun it. */
    private final AtomicLong catchUpIndex = new AtomicLong(-1);

    private final MissedEntries missed = new MissedEntries(System::nanoTime);

    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private volatile Optional<GroupAdmin> admin = Optional.empty();
    private volatile boolean restarting;
    private volatile boolean failed;
    private volatile @Nullable RunningServer running;
    private volatile @Nullable DirectoryLock lock;

    public RaftRegistry(RegistryConfig config) {
        this.config = config;
        this.writer = new LogWriter(() -> failed || closing.get());
        this.speaker = new DaemonThread("registry-voice");
        this.diskUsage = new DiskUsage(config.dir());
    }

    /**
     * {@inheritDoc}
     *
     * <p>What can be seen in the files is refused here. A command that this release cannot read is met during the replay that
     * follows, and told as {@link RegistryListener#failed}.
     */
    @Override
    public void start(CommittedImage image, RegistryListener listener) throws IOException {
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException("This registry was already started; create a new instance.");
        }
        Thread.ofPlatform().name("registry-monitor").daemon().start(this::monitor);
        try {
            Files.createDirectories(config.dir());
            lock = DirectoryLock.take(config.dir());
            var clusterId = new ClusterIdFile(config.dir())
                    .readOrMake(StoredMembers.established(config.dir()) ? Optional.empty() : config.clusterId());
            var metadata = new MetadataCopies(config.dir(), clusterId);
            metadata.restore();
            open(new RaftGroupOnDisk(config, clusterId), image, listener);
            metadata.updateWhile(() -> !closing.get());
            diskUsage.refresh();
        } catch (IOException | RuntimeException e) {
            close();
            throw StartFailure.explain(config, e);
        }
    }

    /** Whether an existing registry directory already knows its members. */
    public static boolean hasMembers(Path dir) throws IOException {
        return StoredMembers.exist(dir);
    }

    /** The group's members and leader; empty until the registry has started. */
    public Optional<GroupAdmin> group() {
        return admin;
    }

    /** Registers an observer that runs when the members or the leader may have changed. It must not block. */
    public void onGroupChange(Runnable observer) {
        observers.add(observer);
    }

    private void notifyObservers() {
        observers.forEach(running().voice()::say);
    }

    /**
     * Restarts a single master's Raft server under a name and address that other masters can use. This ends the current
     * term and replays the log. If the address is unusable, the server returns to its configured one.
     */
    public synchronized void moveTo(Member self) throws IOException {
        var now = running();
        if (closing.get()) {
            throw new IOException("The registry is closed.");
        }
        var moved = config.joiningAs(self);
        try {
            restart(now, moved);
        } catch (IOException | RuntimeException e) {
            try {
                restart(running(), config);
            } catch (IOException | RuntimeException fatal) {
                new Events()
                        .broken(
                                String.valueOf(
                                        StartFailure.explain(config, fatal).getMessage()),
                                fatal);
            }
            throw StartFailure.explain(moved, e);
        }
    }

    private void restart(RunningServer now, RegistryConfig next) throws IOException {
        restarting = true;
        now.voice().notLeading();
        if (!stop(now)) {
            throw new IOException("The Raft server did not shut down.");
        }
        new StoredMembers(config.dir(), now.clusterId()).renameSoleMember(next.self());
        open(new RaftGroupOnDisk(next, now.clusterId()), now.image(), now.listener());
        restarting = false;
    }

    private void open(RaftGroupOnDisk group, CommittedImage image, RegistryListener listener) throws IOException {
        // Ratis' threads inherit being a daemon from the thread that makes them.
        DaemonThread.call("registry-start", () -> run(group, image, listener));
        var division = running().division();
        admin = Optional.of(new GroupAdmin(group.clusterId(), group.config().self(), division, lease));
        if (!group.config().alone()) {
            Thread.ofPlatform()
                    .name("registry-leader-monitor")
                    .daemon()
                    .start(new LeaderMonitor(division, lease, timeouts));
        }
        notifyObservers();
    }

    private void monitor() {
        while (!closing.get()) {
            timeouts.tick();
            reportIfClosed();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ElectionTimeouts.TICK_MILLIS));
        }
    }

    /** Ratis sends no event when an error in applying the log or in a snapshot closes its server. */
    private void reportIfClosed() {
        var now = running;
        if (now != null
                && admin.isPresent()
                && !failed
                && now.division().getInfo().getLifeCycleState().isClosingOrClosed()
                && !restarting
                // A restart may have replaced the server and ended since the first read.
                && now.equals(running)) {
            new Events().serverClosed();
        }
    }

    private Void run(RaftGroupOnDisk group, CommittedImage image, RegistryListener listener) throws IOException {
        var events = new Events();
        var stateMachine = new ImageStateMachine(group.clusterId(), image, config.snapshotBytes(), events);
        var server = group.newServer(stateMachine, RaftSettings.of(group.config()), lease, missed);
        try {
            var division = server.getDivision(group.id());
            RatisTimeouts.install(division, timeouts);
            var voice = new Voice(group.clusterId(), listener, speaker, term -> RunningServer.leadsIn(division, term));
            running = new RunningServer(group.clusterId(), server, division, voice, image, listener);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
        server.start();
        return null;
    }

    @Override
    public void append(Epoch epoch, byte[] command, AppendCallback callback) {
        if (command.length > COMMAND_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "A command must be at most %d bytes; got %d.".formatted(COMMAND_BYTES_MAX, command.length));
        }
        var now = running();
        if (!epoch.clusterId().equals(now.clusterId())) {
            throw new IllegalArgumentException("A command for cluster '%s' was sent to the registry of cluster '%s'."
                    .formatted(epoch.clusterId().value(), now.clusterId().value()));
        }
        writer.append(now, epoch.term(), command, callback);
    }

    @Override
    public boolean holdsLease() {
        var now = running;
        return now != null
                && !failed
                && now.voice().announced()
                && now.leadsIn(now.voice().leadingTerm())
                && lease.holds(now.division());
    }

    @Override
    public boolean rejoining() {
        var now = running;
        return now != null && now.division().getInfo().getLastAppliedIndex() < missed.lastIndex();
    }

    @Override
    public boolean caughtUp() {
        var now = running;
        if (now == null || failed || closing.get()) {
            return false;
        }
        var info = now.division().getInfo();
        var leader = info.getLeaderId();
        if (leader != null && catchUpIndex.get() < 0) {
            now.division().getCommitInfos().stream()
                    .filter(commit -> commit.getServer().getId().equals(leader.toByteString()))
                    .forEach(commit -> catchUpIndex.compareAndSet(-1, commit.getCommitIndex()));
        }
        long target = catchUpIndex.get();
        return target >= 0 && info.getLastAppliedIndex() >= target;
    }

    @Override
    public RegistryStatus status() {
        var info = running().division().getInfo();
        return new RegistryStatus(
                info.getCurrentTerm(),
                !failed && info.isLeader() && info.isAlive(),
                info.getLastAppliedIndex(),
                diskUsage.bytes(),
                info.isLeader() ? silences(info.getRoleInfoProto()) : Map.of());
    }

    private Map<String, Duration> silences(RoleInfoProto role) {
        // Ratis backdates a follower's first response by the election timeout, including its extension.
        long longest = role.getRoleElapsedTimeMs() + RaftSettings.ELECTION_MILLIS_MAX;
        return role.getLeaderInfo().getFollowerInfoList().stream()
                .collect(Collectors.toMap(
                        follower -> follower.getId().getId().toStringUtf8(),
                        follower -> Duration.ofMillis(
                                timeouts.withoutOwnPause(Math.min(longest, follower.getLastRpcElapsedTimeMs())))));
    }

    private RunningServer running() {
        var now = running;
        if (now == null) {
            throw new IllegalStateException("This registry was not started.");
        }
        return now;
    }

    @Override
    public synchronized void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        var now = running;
        if (now == null || stop(now)) {
            unlock();
        }
    }

    /** Returns false if the Raft server may still write to the directory. */
    private boolean stop(RunningServer now) {
        boolean stopped = RaftServerShutdown.close(now.division());
        writer.abandon(now, "The registry was closed.");
        now.voice().notLeading();
        awaitLastWords(now);
        return stopped;
    }

    private void unlock() {
        var held = lock;
        try {
            if (held != null) {
                held.close();
            }
        } catch (IOException e) {
            LOG.warn("Cannot release the lock on '{}'; it will be held until this process exits.", config.dir(), e);
        }
    }

    private void awaitLastWords(RunningServer now) {
        if (speaker.isCurrent()) {
            return;
        }
        var said = new CountDownLatch(1);
        now.voice().say(said::countDown);
        try {
            if (!said.await(LAST_WORDS_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("A registry listener is blocking; this is a bug.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** From Ratis' threads. None comes before the state machine is initialized, so {@code running} is there. */
    private final class Events implements ImageStateMachine.Events {
        @Override
        public void logged(CommandId id) {
            writer.logged(id);
        }

        @Override
        public void leaderReady(long term) {
            running().voice().leading(term);
        }

        @Override
        public void leaderMayHaveChanged() {
            running().voice().doubtLeading();
            notifyObservers();
        }

        @Override
        public void membersChanged() {
            notifyObservers();
        }

        @Override
        public void leadershipEnded() {
            running().voice().notLeading();
            notifyObservers();
        }

        @Override
        public void snapshotDue() {
            writer.requestSnapshot(RaftRegistry.this::running);
        }

        @Override
        public void broken(String sentence, Throwable cause) {
            var now = running();
            failed = true;
            now.voice().failed(sentence, cause);
            writer.abandon(now, sentence);
        }

        @Override
        public void serverClosed() {
            if (!closing.get() && !restarting) {
                broken(
                        "The registry's Raft server in '%s' shut down unexpectedly: this master was removed from the cluster or hit an error (see the log). Restart the master unless it was removed."
                                .formatted(config.dir()),
                        new IllegalStateException("The Raft server shut down unexpectedly."));
            }
        }
    }
}
