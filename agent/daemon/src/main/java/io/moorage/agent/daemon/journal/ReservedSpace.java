package io.moorage.agent.daemon.journal;

import io.moorage.agent.daemon.disk.SparseFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates journal files that stay writable on a full disk. Space is allocated ahead of every write, and two empty spare files hold space for the
 * next snapshot and segment. A spare is renamed rather than deleted, because a task could take freed space first.
 */
final class ReservedSpace implements JournalFile.Disk {
    private static final Logger LOG = LoggerFactory.getLogger(ReservedSpace.class);
    private static final long BYTES_MAX = 4 << 20;
    private static final int DISK_FRACTION = 200;

    private final List<Path> spares;
    private final long bytes;
    private boolean sparesReady;

    ReservedSpace(Path directory) {
        spares = List.of(directory.resolve("journal-spare-1"), directory.resolve("journal-spare-2"));
        bytes = Math.min(BYTES_MAX, directory.toFile().getTotalSpace() / DISK_FRACTION);
    }

    @Override
    public JournalFile create(Path path) throws IOException {
        var spare = spares.stream().filter(Files::exists).findFirst();
        if (spare.isPresent()) {
            Files.move(spare.get(), path);
        }
        sparesReady = false;
        var file = JournalFile.open(path, spare.isPresent() ? StandardOpenOption.WRITE : StandardOpenOption.CREATE_NEW);
        return new JournalFile() {
            private long ahead;

            @Override
            public void write(ByteBuffer data) throws IOException {
                if (ahead < bytes / 2 && reserve(path)) {
                    ahead = bytes;
                }
                ahead -= data.remaining();
                file.write(data);
            }

            @Override
            public void sync() throws IOException {
                file.sync();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public void replenish() {
        sparesReady = sparesReady || spares.stream().allMatch(this::reserve);
    }

    private boolean reserve(Path file) {
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            SparseFile.reserve(file, bytes);
            return true;
        } catch (IOException e) {
            LOG.debug("Cannot reserve space in '{}': {}", file, e.toString());
            return false;
        }
    }
}
