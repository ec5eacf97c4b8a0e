package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Optional;
import javax.crypto.SecretKey;

/** Brings a sink that starts empty up to date with a directory, once for each pass. A pass is exact if nothing writes during it. */
final class TreeDiffer implements AutoCloseable {
    private static final int PASSES_AHEAD_MAX = 4;
    private static final long FEW_BYTES = 64 << 20;

    private final SecretKey key = BlockDigest.newKey();
    private final Path source;
    private final Path scratch;
    private final TreeSink sink;
    private TreeIndex index;
    private boolean failed;

    /** Runs a pass, and returns the size of its changes. */
    interface Pass {
        long run() throws IOException;
    }

    /** Gives the sink's current file the content of {@code source} by other means. If it returns false, that file is all zeros. */
    interface Cloner {
        boolean cloneFrom(FileHandle source) throws IOException;
    }

    TreeDiffer(Path source, Path scratch, TreeSink sink) throws IOException {
        this.source = source;
        this.scratch = scratch;
        this.sink = sink;
        index = new TreeIndex(scratch);
        try {
            index.endDirectory();
            index.rewind();
        } catch (IOException e) {
            index.close();
            throw e;
        }
    }

    /** Repeats a pass while that is likely to shorten the next one. */
    static void converge(Pass pass) throws IOException {
        long before = Long.MAX_VALUE;
        for (int count = 0; count < PASSES_AHEAD_MAX; count++) {
            long changed = pass.run();
            if (changed < FEW_BYTES || changed > before / 2) {
                return;
            }
            before = changed;
        }
    }

    long pass() throws IOException {
        return pass(Optional.empty());
    }

    /** Returns the size of the changes. After a pass with a cloner, every later pass needs one. */
    long pass(Optional<Cloner> cloner) throws IOException {
        if (failed) {
            throw new IOException("an earlier pass of the copy has failed");
        }
        failed = true;
        var changes = new LazySink(sink);
        try (var previous = index;
                var root = FileHandle.directory(source);
                var reader = new ChunkReader(key)) {
            index = new TreeIndex(scratch);
            new TreePass(previous, index, changes, new FileDiffer(previous, index, changes, reader, cloner)).run(root);
            index.rewind();
        } catch (ClosedByInterruptException e) {
            throw FileCalls.interrupted();
        }
        failed = false;
        return changes.changedBytes();
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
