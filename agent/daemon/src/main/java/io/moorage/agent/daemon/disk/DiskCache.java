package io.moorage.agent.daemon.disk;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Files that the agent can fetch or build again. Both functions may block, and are called from different threads.
 *
 * @param removeOne removes the least recently used entry that is unused and on the disk of a path, and returns whether there was one
 */
public record DiskCache(LongSupplier usedBytes, Predicate<Path> removeOne) {}
