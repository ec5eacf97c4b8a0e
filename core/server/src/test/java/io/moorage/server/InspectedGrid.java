package io.moorage.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.map.IMap;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.CodecException;
import io.moorage.grid.RingEntry;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Adds a standby to a master of this process, so that both start Hazelcast, and reads everything in their grid. */
final class InspectedGrid implements AutoCloseable {
    private final Master standby;

    InspectedGrid(Path standbyData, MasterConfig.Plugins plugins, MasterClient leader) throws IOException {
        var address = new MasterAddress("127.0.0.1", Ports.freeForMaster());
        standby = Master.start(MasterConfig.in(standbyData)
                .listeningOn(HttpConfig.on(address.host(), address.port()))
                .withPlugins(plugins)
                .joining(List.of(new MasterAddress(
                        leader.address().host(), leader.address().port()))));
        Await.eventually(
                "the standby is a member",
                () -> leader.put("/moorage/v1/masters/" + address, JsonNodeFactory.instance.objectNode())
                        .ok());
        Await.eventually(
                "the grid has both masters",
                () -> leader.get("/moorage/v1/grid").json().path("members").asInt() == 2);
    }

    /** Returns all pages and ring entries, uncompressed, with one character per byte. */
    String content() throws InterruptedException, CodecException {
        var text = new StringBuilder();
        for (var member : Hazelcast.getAllHazelcastInstances()) {
            for (var object : member.getDistributedObjects()) {
                if (object instanceof IMap<?, ?> pages) {
                    pages.values().forEach(page -> text.append(new String((byte[]) page, ISO_8859_1)));
                } else if (object instanceof Ringbuffer<?> ring) {
                    for (long i = ring.headSequence(); i <= ring.tailSequence(); i++) {
                        RingEntry.decode((byte[]) ring.readOne(i))
                                .turns()
                                .forEach(turn -> text.append(new String(turn.bytes(), ISO_8859_1)));
                    }
                }
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        standby.close();
    }
}
