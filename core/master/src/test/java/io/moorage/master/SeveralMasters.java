package io.moorage.master;

import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Three masters of one cluster in this process. */
final class SeveralMasters implements AutoCloseable {
    private final Path data;
    private final List<MasterAddress> places;
    private final Function<MasterAddress, Map<String, ? extends SchedulerFactory>> plugins;
    private final UnaryOperator<MasterConfig> more;
    private final Map<MasterAddress, RunningMaster> running = new LinkedHashMap<>();

    /** @param plugins of each, for they share nothing */
    SeveralMasters(
            Path data,
            Function<MasterAddress, Map<String, ? extends SchedulerFactory>> plugins,
            UnaryOperator<MasterConfig> more)
            throws IOException {
        this.data = data;
        this.plugins = plugins;
        this.more = more;
        // Collect earlier tests' garbage now: a full collection can outlast the election timeout and depose the leader.
        System.gc();
        places = freePlaces(3);
        for (var place : places) {
            start(place);
        }
    }

    /** Each with a free port two above it, for the registry. */
    static List<MasterAddress> freePlaces(int count) {
        return Stream.generate(() -> new MasterAddress("127.0.0.1", Ports.freeForMaster()))
                .limit(count)
                .toList();
    }

    RunningMaster start(MasterAddress place) throws IOException {
        var config = RunningMaster.config(data.resolve("m" + place.port()), plugins.apply(place))
                .listeningOn(HttpConfig.on(place.host(), place.port()))
                .among(places);
        var master = new RunningMaster(Master.start(more.apply(config)));
        running.put(place, master);
        return master;
    }

    /** The one that leads, once one does and its plugins run. */
    MasterAddress leader() {
        Await.eventually(
                "a master leads",
                () -> running.values().stream()
                        .anyMatch(master -> master.master.ready().isDone()));
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().master.ready().isDone())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    List<MasterAddress> standbys() {
        var leader = leader();
        return running.keySet().stream().filter(place -> !place.equals(leader)).toList();
    }

    Stream<RunningMaster> standbysOf(MasterAddress leader) {
        return running.keySet().stream().filter(place -> !place.equals(leader)).map(running::get);
    }

    RunningMaster at(MasterAddress place) {
        return running.get(place);
    }

    void end(MasterAddress place) {
        running.remove(place).close();
    }

    @Override
    public void close() {
        running.values().parallelStream().forEach(RunningMaster::close);
    }
}
