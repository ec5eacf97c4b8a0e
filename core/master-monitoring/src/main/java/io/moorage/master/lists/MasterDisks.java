package io.moorage.master.lists;

import io.moorage.endpoints.Inodes;
import io.moorage.master.peers.ClockOffset;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.moorage.protocol.json.RecordReader;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The free space of every master's data directory, and its clock, which the leader polls. Thread-safe. */
public final class MasterDisks implements Feature {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final MasterContext master;
    private final Path dataDir;
    private final Map<MasterAddress, PeerApi.PeerDisk> latest = new ConcurrentHashMap<>();
    private final Map<MasterAddress, Duration> clockOffsets = new ConcurrentHashMap<>();

    public MasterDisks(MasterContext master, Path dataDir) {
        this.master = master;
        this.dataDir = dataDir;
    }

    /** Returns the last report of each master. */
    public Map<MasterAddress, PeerApi.PeerDisk> latest() {
        return Map.copyOf(latest);
    }

    /** Returns the standbys whose clocks differed from the leader's at their last report, and how far each was ahead. */
    public Map<MasterAddress, Duration> clockOffsets() {
        return Map.copyOf(clockOffsets);
    }

    @Override
    public void mount(Routes routes) {
        routes.read(PeerApi.GET_PEER_DISK, call -> measure());
        var client = new PeerClient(master.vertx(), master.peers().clientOptions());
        master.vertx().setPeriodic(INTERVAL.toMillis(), timer -> poll(client));
    }

    private void poll(PeerClient client) {
        if (!master.loop().published().leads()) {
            latest.clear();
            clockOffsets.clear();
            return;
        }
        var peers = master.peers();
        latest.keySet().retainAll(peers.members());
        clockOffsets.keySet().retainAll(peers.members());
        master.vertx().executeBlocking(this::measure, false).onSuccess(disk -> latest.put(peers.self(), disk));
        for (var other : peers.others()) {
            long sentNanos = System.nanoTime();
            client.get(other, PeerApi.GET_PEER_DISK.path(), INTERVAL).onSuccess(body -> {
                if (JsonText.parseBytes(body.getBytes()) instanceof Parsed.Document(var json)) {
                    var report = RecordReader.RESPONSE.read(json, PeerApi.PeerDisk.class);
                    var roundTrip = Duration.ofNanos(System.nanoTime() - sentNanos);
                    latest.put(other, report);
                    report.clockMillis()
                            .flatMap(millis -> ClockOffset.of(millis, Instant.now(), roundTrip))
                            .ifPresentOrElse(
                                    offset -> clockOffsets.put(other, offset), () -> clockOffsets.remove(other));
                }
            });
        }
    }

    private PeerApi.PeerDisk measure() {
        var disk = dataDir.toFile();
        var inodes = Inodes.read(dataDir);
        return new PeerApi.PeerDisk(
                disk.getTotalSpace(),
                disk.getUsableSpace(),
                inodes.total(),
                inodes.free(),
                Optional.of(System.currentTimeMillis()));
    }
}
