package io.moorage.registry;

import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Finds the thread that evicts segments from the cache of a Ratis log. It must end before the log closes: Ratis 3.3 waits
 * for it while holding the log's write lock, which an eviction needs too. This reads a private field: run {@code
 * RatisCacheEvictionTest} after changing Ratis' version.
 */
final class RatisCacheEviction {
    private RatisCacheEviction() {}

    static AwaitToRun of(RaftLog log) {
        try {
            var field = log.getClass().getDeclaredField("cacheEviction");
            field.setAccessible(true);
            return (AwaitToRun) field.get(log);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot read Ratis' field 'cacheEviction'.", e);
        }
    }
}
