package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.tryToReadFieldValue;

import io.moorage.api.ClusterId;
import io.moorage.engine.registry.RecordingImage;
import io.moorage.testing.Await;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisCacheEvictionTest {
    private static final ImageStateMachine.Events IGNORED = (ImageStateMachine.Events) Proxy.newProxyInstance(
            ImageStateMachine.Events.class.getClassLoader(),
            new Class<?>[] {ImageStateMachine.Events.class},
            (proxy, method, arguments) -> null);

    @Test
    void shouldCloseWhileAnEvictionIsDue(@TempDir Path dir) throws Exception {
        // given a log whose cache is always too large
        var config = RegistryFolder.alone(dir);
        var group = new RaftGroupOnDisk(config, new ClusterId(UUID.randomUUID().toString()));
        var settings = RaftSettings.of(config);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf(1));
        var stateMachine =
                new ImageStateMachine(group.clusterId(), new RecordingImage(), config.snapshotBytes(), IGNORED);
        var server = group.newServer(stateMachine, settings, new Lease(1), new MissedEntries(() -> 0));
        server.start();
        var division = server.getDivision(group.id());
        Await.until("the member leads", division.getInfo()::isLeaderReady);
        var log = (RaftLogBase) division.getRaftLog();
        var lock = (ReentrantReadWriteLock) tryToReadFieldValue(RaftLogBase.class.getDeclaredField("lock"), log)
                .get();
        var eviction = RatisCacheEviction.of(log);
        var daemon = (AtomicReference<?>) tryToReadFieldValue(AwaitToRun.class.getDeclaredField("daemon"), eviction)
                .get();
        var evictor = (Thread) daemon.get();
        var closed = new FutureTask<>(() -> {
            server.close();
            return true;
        });

        // when the eviction asks for the write lock after the close did
        lock.readLock().lock();
        try {
            Thread.ofPlatform().daemon().start(closed);
            Await.until("the close waits for the lock", lock::hasQueuedThreads);
            eviction.signal();
            Await.until("the eviction waits or has ended", () -> lock.hasQueuedThread(evictor) || !evictor.isAlive());
        } finally {
            lock.readLock().unlock();
        }

        // then
        assertThat(closed).succeedsWithin(Duration.ofSeconds(30));
    }
}
