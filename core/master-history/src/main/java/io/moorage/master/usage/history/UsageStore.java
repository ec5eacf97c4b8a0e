package io.moorage.master.usage.history;

import io.moorage.master.usage.UsageSums;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory of blocks. Only their names are kept in memory. Thread-safe; most methods block. */
public final class UsageStore {
    /** The workloads, and likewise the owners and agents, that one block lists by name. */
    static final int NAMES_MAX = 10_000;
    /** The same for a sum of blocks. */
    private static final int SUM_NAMES_MAX = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(UsageStore.class);
    /** Lets a standby receive the last part of an interval before it sums the interval. */
    private static final long ROLL_UP_DELAY_MILLIS = 15_000;

    private final Path directory;
    private final Set<Block> blocks = ConcurrentHashMap.newKeySet();
    /** Queries share it, and deletion waits for a moment without any. */
    private final ReadWriteLock deletion = new ReentrantReadWriteLock();

    /** The sum of blocks, which are in chronological order. */
    public record Sum(List<Block> blocks, UsageSums sums) {}

    public UsageStore(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory or lists its blocks. */
    public void open() throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(directory), PosixFilePermissions.fromString("rwx------"));
        try (var files = Files.list(directory)) {
            files.forEach(file -> Block.parse(file.getFileName().toString()).ifPresent(blocks::add));
        }
    }

    /** Returns the finest resolution that has everything recorded since the given time. */
    public Resolution resolution(long from, long now) {
        return Resolution.at(
                Math.max(from, blocks.stream().mapToLong(Block::from).min().orElse(now)), now);
    }

    /**
     * Passes the blocks of a period to a reader, during which they are not deleted. Both ends are rounded down to the
     * resolution that is left of them, so that adjacent periods add up.
     */
    public <T> T query(long from, long to, long now, Resolution coarsest, Function<List<Block>, T> reader) {
        long start = Resolution.at(from, now).start(from);
        long end = to >= now ? to : Resolution.at(to, now).start(to);
        deletion.readLock().lock();
        try {
            while (true) {
                var selected = Block.disjoint(blocks.stream()
                        .filter(block -> block.from() >= start
                                && block.to() <= end
                                && block.resolution().compareTo(coarsest) <= 0));
                var result = reader.apply(selected);
                // If a damaged block was discarded, finer ones may take its place.
                if (blocks.containsAll(selected)) {
                    return result;
                }
            }
        } finally {
            deletion.readLock().unlock();
        }
    }

    /** Sums the named sections of those blocks that are intact. */
    public Sum sum(List<Block> parts, Predicate<String> sectionNames) {
        var sums = new UsageSums();
        var intact = new ArrayList<Block>();
        for (var part : parts) {
            read(part, sectionNames).ifPresent(sections -> {
                sections.forEach(section -> section.addTo(sums));
                sums.limit(SUM_NAMES_MAX);
                intact.add(part);
            });
        }
        return new Sum(intact, sums);
    }

    public void write(Block block, UsageSums sums) throws IOException {
        sums.limit(NAMES_MAX);
        write(block, BlockFile.encode(sums));
    }

    synchronized void write(Block block, byte[] content) throws IOException {
        var temporary = directory.resolve("block.tmp");
        try (var out = new FileOutputStream(temporary.toFile())) {
            out.write(content);
            // The finest blocks do not compete with the registry for the disk; their sum is synced a minute later.
            if (block.resolution() != Resolution.TEN_SECONDS) {
                out.getFD().sync();
            }
        }
        Files.move(temporary, file(block), StandardCopyOption.ATOMIC_MOVE);
        blocks.add(block);
    }

    /** Sums finished intervals into coarser blocks, again if parts arrived late, and then deletes outdated blocks. */
    void compact(long now) throws IOException {
        var resolutions = Resolution.values();
        for (int i = 1; i < resolutions.length; i++) {
            rollUp(resolutions[i - 1], resolutions[i], now);
        }
        if (deletion.writeLock().tryLock()) {
            try {
                var all = blocks();
                for (var block : all) {
                    if (!block.resolution().keeps(block.from(), now) || superseded(block, all)) {
                        delete(block);
                    }
                }
            } finally {
                deletion.writeLock().unlock();
            }
        }
    }

    List<Block> blocks() {
        return List.copyOf(blocks);
    }

    /** Returns whether the block would add to this store. */
    boolean lacks(Block block) {
        return !blocks.contains(block) && !superseded(block, blocks);
    }

    Path file(Block block) {
        return directory.resolve(block.fileName());
    }

    private static boolean superseded(Block block, Collection<Block> all) {
        return block.recordedMillis() < block.resolution().millis()
                && all.stream().anyMatch(other -> other.supersedes(block));
    }

    private void rollUp(Resolution fine, Resolution coarse, long now) throws IOException {
        var intervals = Block.disjoint(blocks.stream().filter(block -> block.resolution() == fine)).stream()
                .filter(block -> coarse.end(block.from()) + ROLL_UP_DELAY_MILLIS <= now)
                .collect(Collectors.groupingBy(block -> coarse.start(block.from())));
        for (var parts : intervals.values()) {
            if (lacks(Block.covering(coarse, parts))) {
                var sum = sum(parts, name -> !name.equals(BlockSection.SUMMARY));
                if (!sum.blocks().isEmpty()) {
                    write(Block.covering(coarse, sum.blocks()), sum.sums());
                }
            }
        }
    }

    /** Drops a damaged block, which is then copied from another master or summed again. */
    private Optional<List<BlockSection>> read(Block block, Predicate<String> sections) {
        try {
            try {
                return Optional.of(BlockFile.read(file(block), sections));
            } catch (ZipException | EOFException | NoSuchFileException e) {
                LOG.warn("Discarding the damaged usage history file '{}': {}", file(block), e.toString());
                delete(block);
                return Optional.empty();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read '%s': %s".formatted(file(block), e.getMessage()), e);
        }
    }

    private void delete(Block block) throws IOException {
        Files.deleteIfExists(file(block));
        blocks.remove(block);
    }
}
