package io.moorage.registry;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.registry.CommandEnvelope.UnreadableCommandException;
import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Feeds committed commands to the image, the same way on every master and at every start. Ratis calls {@code initialize}
 * before its updater thread runs, and everything that touches the image from that thread, so the image sees one thread at a
 * time.
 */
final class ImageStateMachine extends BaseStateMachine {
    /** What a command did, told back to the leader that sent it. */
    static final Message APPLIED = Message.valueOf("applied");

    static final Message STALE = Message.valueOf("stale");

    /** What the state machine tells the registry, from Ratis' threads: none of it may block. */
    interface Events {
        void logged(CommandId id);

        void leaderReady(long term);

        void leaderMayHaveChanged();

        void leadershipEnded();

        void membersChanged();

        void snapshotDue();

        void broken(String sentence, Throwable cause);

        void serverClosed();
    }

    private final ClusterId clusterId;
    private final CommittedImage image;
    private final Events events;
    private final long snapshotBytes;
    private final SnapshotFiles snapshots = new SnapshotFiles();

    // Of the updater thread.
    private CommandId lastCommand = CommandId.NONE;
    private long bytesSinceSnapshot;
    private boolean snapshotAsked;
    private long configurationTerm;
    private volatile boolean broken;

    /** Ratis pauses this machine on another thread, so the lock guards this. */
    private @Nullable SnapshotWrite writing;

    ImageStateMachine(ClusterId clusterId, CommittedImage image, long snapshotBytes, Events events) {
        this.clusterId = clusterId;
        this.image = image;
        this.snapshotBytes = snapshotBytes;
        this.events = events;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        snapshots.open(storage);
        load();
        getLifeCycle().startAndTransition(() -> {});
    }

    /** Ratis calls this before it closes the log, also when it shuts itself down. */
    @Override
    public void close() throws IOException {
        var log = getServer().join().getDivision(getGroupId()).getRaftLog();
        RatisCacheEviction.of(log).close();
        finishSnapshot();
    }

    /** The leader is about to install a snapshot here. */
    @Override
    public synchronized void pause() {
        finishSnapshot();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** The leader's snapshot lies in the directory now. */
    @Override
    public void reinitialize() throws IOException {
        load();
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    private void load() throws IOException {
        var snapshot = snapshots.latest();
        if (snapshot.isEmpty()) {
            image.clear();
            lastCommand = CommandId.NONE;
            setLastAppliedTermIndex(TermIndex.INITIAL_VALUE);
        } else {
            lastCommand = snapshots.read(snapshot.get(), image);
            setLastAppliedTermIndex(snapshot.get().getTermIndex());
        }
        startCountingForNextSnapshot();
    }

    private void startCountingForNextSnapshot() {
        bytesSinceSnapshot = 0;
        snapshotAsked = false;
    }

    /** From here on the command may be in the log, whatever the reply says. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        var data = transaction.getStateMachineLogEntry().getLogData();
        try {
            events.logged(
                    CommandEnvelope.decode(-1, data.asReadOnlyByteBuffer()).id());
        } catch (UnreadableCommandException e) {
            throw new IllegalStateException("The registry writer sent an unreadable command.", e);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        if (broken) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("The registry's in-memory state is invalid."));
        }
        try {
            var result = apply(
                    entry.getTerm(),
                    entry.getIndex(),
                    entry.getStateMachineLogEntry().getLogData());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            askForSnapshotWhenDue();
            return CompletableFuture.completedFuture(result);
        } catch (UnreadableCommandException e) {
            return breakOff(e.sentence(), e);
        } catch (RuntimeException | Error e) {
            return breakOff(
                    "Cannot apply the registry command at index %d: %s. This is a bug; the log itself is intact."
                            .formatted(entry.getIndex(), e),
                    e);
        }
    }

    private Message apply(long term, long index, ByteString data) throws UnreadableCommandException {
        var envelope = CommandEnvelope.decode(index, data.asReadOnlyByteBuffer());
        bytesSinceSnapshot += data.size();
        if (envelope.id().term() != term) {
            return STALE;
        }
        if (!envelope.id().isAfter(lastCommand)) {
            return APPLIED;
        }
        image.apply(index, new Epoch(clusterId, term), envelope.command());
        lastCommand = envelope.id();
        return APPLIED;
    }

    private void askForSnapshotWhenDue() {
        if (bytesSinceSnapshot >= snapshotBytes && !snapshotAsked) {
            snapshotAsked = true;
            events.snapshotDue();
        }
    }

    private CompletableFuture<Message> breakOff(String sentence, Throwable cause) {
        broken = true;
        events.broken(sentence, cause);
        return CompletableFuture.failedFuture(cause);
    }

    /**
     * No command is applied meanwhile, so a snapshot that takes long is completed in the background. Ratis learns of it, and purges
     * the log, in a later call.
     */
    @Override
    public synchronized long takeSnapshot() {
        var applied = getLastAppliedTermIndex();
        if (broken || applied.getIndex() < 0 || getLifeCycleState() != LifeCycle.State.RUNNING) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        if (writing == null) {
            writing = new SnapshotWrite(snapshots, applied, lastCommand, image.snapshot());
            startCountingForNextSnapshot();
            if (!writing.awaitBriefly()) {
                writing.whenDone(events::snapshotDue);
            }
        }
        // The commands during a long write may have made another snapshot due.
        snapshotAsked &= !writing.isDone();
        return writing.isDone() ? finishSnapshot() : RaftLog.INVALID_LOG_INDEX;
    }

    /** Waits for the snapshot that is being written, if any, and returns its index. */
    private synchronized long finishSnapshot() {
        var write = writing;
        writing = null;
        if (write == null) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        try {
            write.finish();
            return write.index();
        } catch (IOException e) {
            broken = true;
            events.broken(
                    "Cannot write the registry snapshot at index %d: %s. Check disk space and health, then restart the master. No data was lost."
                            .formatted(write.index(), e.getMessage()),
                    e);
            return RaftLog.INVALID_LOG_INDEX;
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage();
    }

    /** Comes right before {@code notifyLeaderReady}, on the same thread, and alone knows the term for certain. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        configurationTerm = term;
        events.membersChanged();
    }

    @Override
    public void notifyLeaderReady() {
        if (!broken) {
            events.leaderReady(configurationTerm);
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.leadershipEnded();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        events.leaderMayHaveChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        events.broken(
                "Cannot write the registry log: %s. Check disk space and health, then restart the master. No acknowledged writes were lost."
                        .formatted(cause.getMessage()),
                cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
        events.serverClosed();
    }
}
