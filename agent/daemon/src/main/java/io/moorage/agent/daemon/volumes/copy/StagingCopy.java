package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A copy of a volume at one point in time: a btrfs snapshot, else a tree of reflinks, else a full copy whose changed blocks are
 * written again during the freeze. Call {@link #prepare}, freeze the tasks, call {@link #capture}, and thaw. Blocks; not thread-safe.
 */
public final class StagingCopy implements AutoCloseable {
    private final Path data;
    private final Path staging;
    private final ExecutorService capturing = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("volume-capture").factory());
    private Optional<Tree> tree = Optional.empty();

    private record Tree(TreeWriter writer, TreeDiffer differ, boolean clones) {}

    /** The copy was not complete within the limit of the freeze. */
    public static final class DeadlineException extends IOException {
        private static final long serialVersionUID = 1L;

        DeadlineException(Duration limit) {
            super("the copy was not complete within the freeze limit of %d ms".formatted(limit.toMillis()));
        }
    }

    /** The copy replaces {@code staging}, whose parent must exist and be accessible only to the agent. */
    public StagingCopy(Path data, Path staging) {
        this.data = data;
        this.staging = staging;
    }

    /** Does the work that is possible while the tasks run. */
    public void prepare() throws IOException {
        if (Subvolumes.canSnapshot(data)) {
            VolumeDirectories.delete(staging);
        } else if (tree().clones()) {
            tree().differ().pass(Optional.of(file -> true)); // Creates the files without their content.
        } else {
            TreeDiffer.converge(tree().differ()::pass);
            return;
        }
        // A clone waits for unwritten data. The second flush takes what arrived during the first.
        VolumeDirectories.sync(data);
        VolumeDirectories.sync(data);
    }

    /**
     * Completes the copy.
     *
     * @throws DeadlineException at the limit, even if the disk hangs
     */
    public void capture(Duration limit) throws IOException {
        var result = capturing.submit(() -> {
            if (tree.isPresent() || !Subvolumes.snapshot(data, staging)) {
                var copy = tree();
                copy.differ().pass(copy.clones() ? Optional.of(copy.writer()::cloneFrom) : Optional.empty());
            }
            return staging;
        });
        try {
            result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new DeadlineException(limit);
        } catch (InterruptedException e) {
            throw FileCalls.interrupted();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } finally {
            result.cancel(true);
        }
    }

    private Tree tree() throws IOException {
        if (tree.isEmpty()) {
            VolumeDirectories.delete(staging);
            Files.createDirectory(staging);
            var scratch = staging.resolveSibling(".");
            var writer = new TreeWriter(staging);
            try {
                tree = Optional.of(
                        new Tree(writer, new TreeDiffer(data, scratch, writer), VolumeDirectories.clones(scratch)));
            } catch (IOException e) {
                writer.close();
                throw e;
            }
        }
        return tree.orElseThrow();
    }

    /** Deletes the copy, also on an interrupted thread. Thaw the tasks first. */
    @Override
    public void close() throws IOException {
        capturing.close();
        boolean interrupted = Thread.interrupted();
        var open = tree;
        tree = Optional.empty();
        try {
            if (open.isPresent()) {
                open.get().writer().close();
                open.get().differ().close();
            }
            VolumeDirectories.delete(staging);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
