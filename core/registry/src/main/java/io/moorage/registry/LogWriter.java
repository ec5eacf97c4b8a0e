package io.moorage.registry;

import io.moorage.engine.registry.AppendCallback;
import io.moorage.engine.registry.AppendResult;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits one command at a time, and snapshot requests, to the Raft server. It has its own thread because Ratis may block. */
@SuppressWarnings("FutureReturnValueIgnored") // The completion handlers report the result.
final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 60_000;

    private final BooleanSupplier closed;
    private final DaemonThread thread = new DaemonThread("registry-writer");
    private final AtomicReference<@Nullable PendingAppend> inFlight = new AtomicReference<>();
    private final AtomicLong calls = new AtomicLong();
    private final ClientId clientId = ClientId.randomId();

    private static final class PendingAppend {
        final CommandId id;
        final AppendCallback callback;
        final AtomicBoolean settled = new AtomicBoolean();
        volatile boolean logged;

        PendingAppend(CommandId id, AppendCallback callback) {
            this.id = id;
            this.callback = callback;
        }
    }

    /** @param closed whether the registry has failed or is closing */
    LogWriter(BooleanSupplier closed) {
        this.closed = closed;
    }

    void append(RunningServer now, long term, byte[] command, AppendCallback callback) {
        var append = new PendingAppend(new CommandId(term, calls.incrementAndGet()), callback);
        if (!inFlight.compareAndSet(null, append)) {
            throw new IllegalStateException("A command is in flight; the next one has to wait for its callback.");
        }
        var bytes = new CommandEnvelope(append.id, command).encode();
        thread.execute(() -> submit(now, append, bytes));
    }

    /** Records that a command has reached the log, so it may still commit after a failure. */
    void logged(CommandId id) {
        var append = inFlight.get();
        if (append != null && append.id.equals(id)) {
            append.logged = true;
        }
    }

    /** Ends the command in flight, if any, with an unknown result. */
    void abandon(RunningServer now, String reason) {
        var append = inFlight.get();
        if (append != null) {
            settle(now, append, new AppendResult.Unknown(reason));
        }
    }

    /** @param current read when the request is submitted, because the server may restart before then */
    void requestSnapshot(Supplier<RunningServer> current) {
        thread.execute(() -> snapshot(current.get()));
    }

    private void submit(RunningServer now, PendingAppend append, byte[] bytes) {
        if (closed.getAsBoolean()) {
            settle(now, append, new AppendResult.NotLeader("This registry is closed."));
            return;
        }
        try {
            var request = RaftClientRequest.newBuilder()
                    .setServerId(now.division().getId())
                    .setGroupId(now.division().getMemberId().getGroupId())
                    .setClientId(clientId)
                    .setCallId(append.id.sequence())
                    .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes)))
                    .setType(RaftClientRequest.writeRequestType())
                    .build();
            now.server()
                    .submitClientRequestAsync(request)
                    .whenComplete((reply, error) -> settle(now, append, resultOf(append, reply, error)));
        } catch (IOException | RuntimeException e) {
            settle(now, append, resultOf(append, null, e));
        }
    }

    private static AppendResult resultOf(
            PendingAppend append, @Nullable RaftClientReply reply, @Nullable Throwable error) {
        if (reply != null && reply.isSuccess()) {
            return ImageStateMachine.STALE
                            .getContent()
                            .equals(reply.getMessage().getContent())
                    ? new AppendResult.NotLeader(
                            "Term %d was superseded; the command had no effect.".formatted(append.id.term()))
                    : new AppendResult.Committed(reply.getLogIndex());
        }
        var reason = String.valueOf(reply == null ? error : reply.getException());
        // A leader that steps down answers every command with "not leader", also those that the next one will commit.
        return append.logged ? new AppendResult.Unknown(reason) : new AppendResult.NotLeader(reason);
    }

    private void settle(RunningServer now, PendingAppend append, AppendResult result) {
        if (append.settled.compareAndSet(false, true)) {
            now.voice().say(() -> {
                inFlight.compareAndSet(append, null);
                append.callback.done(result);
            });
        }
    }

    private void snapshot(RunningServer now) {
        try {
            now.server()
                    .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                            clientId,
                            now.division().getId(),
                            now.division().getMemberId().getGroupId(),
                            calls.incrementAndGet(),
                            SNAPSHOT_TIMEOUT_MILLIS))
                    .whenComplete((reply, error) -> {
                        if (error != null) {
                            LOG.warn("Cannot take a registry snapshot.", error);
                        }
                    });
        } catch (RuntimeException e) {
            LOG.warn("Cannot take a registry snapshot.", e);
        }
    }
}
