package io.moorage.agent.daemon.disk;

import io.moorage.agent.engine.AgentOutput.ServeMailbox;
import io.moorage.api.Blob;
import io.moorage.api.TaskMailbox;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the files of {@link TaskMailbox}. One thread handles all requests, so inboxes are written in their order. */
public final class MailboxFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MailboxFiles.class);

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("task-mailboxes").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final Map<String, ServeMailbox> arrived = new ConcurrentHashMap<>();
    private final Map<String, Future<?>> nextReads = new HashMap<>();
    private final Path staging;
    private final BiConsumer<Long, ToMaster> replies;

    /** The staging directory must be on the file system of the sandboxes. */
    public MailboxFiles(Path staging, BiConsumer<Long, ToMaster> replies) {
        this.staging = staging;
        this.replies = replies;
        thread.setRemoveOnCancelPolicy(true);
    }

    /** Does not block. Only the latest request of each task is kept. */
    public void serve(ServeMailbox order) {
        if (arrived.put(order.sandbox(), order) == null) {
            thread.execute(() -> begin(Objects.requireNonNull(arrived.remove(order.sandbox()))));
        }
    }

    private void begin(ServeMailbox order) {
        Optional.ofNullable(nextReads.remove(order.sandbox())).ifPresent(read -> read.cancel(false));
        scheduleRead(order, order.running() && write(order), order.request().reads());
    }

    /** The file is renamed into the sandbox, which follows no link that the task may have put there. */
    private boolean write(ServeMailbox order) {
        var inbox = Path.of(order.sandbox(), TaskMailbox.INBOX);
        try {
            if (!Files.isRegularFile(inbox, LinkOption.NOFOLLOW_LINKS) || Files.size(inbox) > 0) {
                if (!Files.isDirectory(staging)) {
                    Files.createDirectory(
                            staging,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                }
                var next = Files.write(
                        staging.resolve("inbox"), order.request().inbox().toBytes());
                Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
                Files.move(next, inbox, StandardCopyOption.ATOMIC_MOVE);
            }
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot write '{}': {}.", inbox, e.toString());
            return false;
        }
    }

    private void scheduleRead(ServeMailbox order, boolean written, int reads) {
        nextReads.put(
                order.sandbox(),
                thread.schedule(
                        () -> read(order, written, reads), order.request().intervalMillis(), TimeUnit.MILLISECONDS));
    }

    private void read(ServeMailbox order, boolean written, int reads) {
        nextReads.remove(order.sandbox());
        long offset = order.request().offset();
        long size;
        var data = Blob.EMPTY;
        try (var file = SparseFile.openUnshared(Path.of(order.sandbox(), TaskMailbox.OUTBOX))) {
            size = file.size();
            int length = Math.clamp(size - offset, 0, TaskMailbox.READ_BYTES_MAX);
            data = Blob.of(Channels.newInputStream(file.position(offset)).readNBytes(length));
        } catch (IOException missing) {
            size = -1;
        }
        if (data.length() > 0 || reads == 1) {
            replies.accept(order.linkId(), order.reply(written, size, data));
        } else {
            scheduleRead(order, written, reads - 1);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
