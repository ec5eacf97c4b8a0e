package io.moorage.master.mesos.operator;

import io.moorage.master.loop.Lane;
import io.moorage.master.loop.LoopStatistics;
import io.moorage.wire.Message;
import io.moorage.wire.scheduler.MasterFacts;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * What operators are told of the master that they ask.
 *
 * @param hostname by which it is reached
 * @param cluster what people call it, if it has a name
 * @param listening the port, which is known once it listens
 * @param elected when it last began to lead
 * @param settings by Mesos' names for them
 * @param statistics of its loop
 * @param waiting what waits for its loop, in each lane
 * @param followers operators that follow its events
 */
public record ThisMaster(
        String hostname,
        Optional<String> cluster,
        InetAddress address,
        IntSupplier listening,
        Instant started,
        Supplier<Instant> elected,
        Supplier<SortedMap<String, String>> settings,
        LoopStatistics statistics,
        ToIntFunction<Lane> waiting,
        IntSupplier followers) {
    int port() {
        return listening.getAsInt();
    }

    /** What Mesos' flags would be. */
    SortedMap<String, String> flags() {
        var flags = new TreeMap<>(settings.get());
        flags.put("hostname", hostname);
        cluster.ifPresent(name -> flags.put("cluster", name));
        flags.put("ip", ip());
        flags.put("port", String.valueOf(port()));
        return flags;
    }

    String ip() {
        return address.getHostAddress();
    }

    String pid() {
        return facts("").pid();
    }

    /** Mesos' {@code MasterInfo}. */
    Message info(String id) {
        return facts(id).message();
    }

    private MasterFacts facts(String id) {
        return new MasterFacts(id, hostname, address, port());
    }
}
