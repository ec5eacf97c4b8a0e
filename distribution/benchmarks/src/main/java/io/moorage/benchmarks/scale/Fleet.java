package io.moorage.benchmarks.scale;

import io.moorage.api.AgentInfo;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.Endpoint;
import io.moorage.benchmarks.report.Report;
import io.moorage.link.Capabilities;
import io.moorage.link.LinkProtocol;
import io.moorage.trust.NativeCrypto;
import io.moorage.trust.NativeHandshakes;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The simulated agents. They share one event loop, which alone writes the counters. */
final class Fleet implements AutoCloseable {
    final AtomicLong connected = new AtomicLong();
    final AtomicLong launched = new AtomicLong();

    /** The tasks that run on an agent that is not lost, and whose statuses are acknowledged. */
    final AtomicLong running = new AtomicLong();

    final AtomicLong killed = new AtomicLong();
    final AtomicLong addressBytes = new AtomicLong();

    final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    final List<Endpoint> masters;
    final WebSocketClient client;
    private final List<SimulatedAgent> agents = new ArrayList<>();

    private final Set<String> failures = new HashSet<>();
    private final Report report;

    Fleet(List<Endpoint> masters, Report report) {
        this.report = report;
        this.masters = masters;
        // Real agents have CPUs of their own, so these should take as little as they can from the masters.
        NativeCrypto.install();
        NativeHandshakes.loadAndInstall();
        var options = new WebSocketClientOptions()
                .setConnectTimeout(5_000)
                .setMaxConnections(Integer.MAX_VALUE)
                .setMaxFrameSize(LinkProtocol.FRAME_BYTES_MAX)
                .setMaxMessageSize(LinkProtocol.FRAME_BYTES_MAX);
        masters.getFirst()
                .tls()
                .ifPresent(context -> options.setSsl(true)
                        .setVerifyHost(false)
                        .setTrustAll(true) // Ignored: the context checks the master.
                        .setSslEngineOptions(new FullHandshakes(context)));
        client = vertx.createWebSocketClient(options);
    }

    /** Starts one more agent, and returns at once. */
    void add(Shape shape) {
        int number = agents.size();
        var agent = new SimulatedAgent(
                this,
                new AgentInfo(
                        "host-%d.example.com".formatted(number),
                        "127.%d.%d.%d".formatted(1 + (number >> 16), (number >> 8) & 255, number & 255),
                        5051,
                        shape.agentResources(),
                        new TreeMap<>(Map.of("rack", new Value.Text("r" + number % Shape.RACKS))),
                        "bench",
                        Optional.empty(),
                        Capabilities.AGENT));
        agents.add(agent);
        vertx.runOnContext(started -> agent.dial());
    }

    /** Shows the first failure of each kind. */
    void failed(Throwable cause) {
        if (failures.add(cause.getClass().getName())) {
            report.say("A simulated agent will reconnect after: " + cause);
        }
    }

    List<SimulatedAgent> agents() {
        return agents;
    }

    @Override
    public void close() {
        agents.forEach(SimulatedAgent::lose);
        vertx.close().await();
    }
}
