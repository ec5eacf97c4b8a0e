package io.moorage.master.zookeeper;

import io.moorage.api.Epoch;
import io.moorage.api.FaultDomain;
import io.moorage.master.ZooKeeperConfig;
import io.moorage.master.server.HttpConfig;
import io.moorage.wire.Encoding;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.moorage.wire.scheduler.MasterFacts;
import io.moorage.zookeeper.LeaderPublisher;
import io.moorage.zookeeper.PublishedMaster;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Publishes this master's {@code MasterInfo} in ZooKeeper while it leads. Only {@link #close} waits. */
public final class LeaderPublication implements AutoCloseable {
    private final LeaderPublisher publisher;
    private final HttpConfig http;
    private final boolean tls;
    private final Optional<FaultDomain> domain;
    private volatile int port;

    public LeaderPublication(ZooKeeperConfig config, HttpConfig http, boolean tls, Optional<FaultDomain> domain) {
        publisher = new LeaderPublisher(config.address(), config.sessionTimeout());
        this.http = http;
        this.tls = tls;
        this.domain = domain;
    }

    /** Nothing is published before this call, even if the master already leads. */
    public void listening(int boundPort) {
        port = boundPort;
        publisher.start();
    }

    public void began(Epoch epoch) {
        publisher.publish(() -> masterInfo(epoch));
    }

    public void ended() {
        publisher.withdraw();
    }

    public Optional<String> problem() {
        return publisher.problem();
    }

    private String masterInfo(Epoch epoch) throws IOException {
        var id = PublishedMaster.id(epoch.clusterId().value(), epoch.term(), tls);
        var info = new WireCodec(WireLimits.DEFAULT)
                .encode(Encoding.JSON, facts(id).message());
        var json = new JsonObject(Buffer.buffer(info));
        domain.ifPresent(own -> json.put(
                "domain",
                JsonObject.of(
                        "fault_domain",
                        JsonObject.of(
                                "region", JsonObject.of("name", own.region()),
                                "zone", JsonObject.of("name", own.zone())))));
        return json.encode();
    }

    /** Clients on other hosts use the name or the IP address, so a wildcard must not become loopback. */
    private MasterFacts facts(String id) throws IOException {
        try {
            var listening = InetAddress.getByName(http.host());
            if (!listening.isAnyLocalAddress()) {
                return new MasterFacts(id, http.hostname(), listening, port);
            }
            var name = http.shown().hostname().isPresent()
                    ? http.hostname()
                    : InetAddress.getLocalHost().getHostName();
            return new MasterFacts(id, name, InetAddress.getByName(name), port);
        } catch (UnknownHostException e) {
            throw new IOException("the master's hostname has no IP address (%s)".formatted(e.getMessage()), e);
        }
    }

    @Override
    public void close() {
        publisher.close();
    }
}
