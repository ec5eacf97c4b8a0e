package io.moorage.testing;

import java.util.concurrent.TimeUnit;

/**
 * Shortens the shutdown of the Raft servers in a test JVM. Ratis' log worker notices that it is closed only when it has waited a
 * second for work, which adds up to minutes over all tests. There is no setting for that interval.
 */
public final class RatisShutdown {
    private RatisShutdown() {}

    public static void shorten() {
        try {
            var constant = Class.forName("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker")
                    .getDeclaredField("ONE_SECOND");
            constant.setAccessible(true);
            var interval = constant.get(null);
            set(interval, "unit", TimeUnit.MILLISECONDS);
            set(interval, "duration", 20L);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis' log worker has changed. Adapt or delete this class.", e);
        }
    }

    private static void set(Object interval, String name, Object value) throws ReflectiveOperationException {
        var field = interval.getClass().getDeclaredField(name);
        field.setAccessible(true);
        field.set(interval, value);
    }
}
