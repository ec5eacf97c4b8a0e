package io.moorage.benchmarks.servers;

import com.sun.management.OperatingSystemMXBean;
import io.moorage.benchmarks.report.Report;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.server.HttpEndpoint;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What TLS adds to a request, to a message of an agent and to a new connection, in CPU of both ends together: a master's port in clear text and
 * one with a cluster secret, in this process, asked alternately.
 */
public final class TlsBenchmark implements AutoCloseable {
    private static final int BLOCKS = 20;
    private static final int ANSWER_BYTES = 1_000;
    /** A status update is about as long. */
    private static final int MESSAGE_BYTES = 300;

    private static final String LINK = "/link";

    private final Report report;
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final Side plain;
    private final Side secured;

    /** One port, and an agent's clients of it. */
    private record Side(int port, HttpClient client, NetClient dialler, Echo link) {}

    public TlsBenchmark(Report report, Path folder) throws IOException {
        this.report = report;
        var secret = ClusterSecret.create(folder.resolve("cluster.secret"));
        var trust = new MasterTrust(secret, List.of("localhost"), InstantSource.system());
        var key = Identity.newKey();
        var certificate = Authority.of(secret)
                .issue(key.getPublic(), new Peer(PeerRole.AGENT, "bench"), List.of(), Instant.now());
        var agent =
                new Identity(key.getPrivate(), certificate, trust.authority().certificate());
        plain = side(Optional.empty(), options -> {});
        secured = side(
                Optional.of(trust),
                options -> options.setSsl(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(new IdentityKeys(() -> agent)))
                        .setTrustOptions(TrustOptions.wrap(trust.trusting(PeerRole.MASTER))));
    }

    private interface Securing {
        void secure(ClientOptionsBase options);
    }

    private Side side(Optional<MasterTrust> trust, Securing securing) throws IOException {
        var router = Router.router(vertx);
        var answer = Buffer.buffer(new byte[ANSWER_BYTES]);
        router.get("/").handler(context -> context.response().end(answer.copy()));
        router.get(LINK)
                .handler(context -> context.request()
                        .toWebSocket()
                        .onSuccess(socket -> socket.binaryMessageHandler(socket::writeBinaryMessage)));
        int port = HttpEndpoint.open(vertx, HttpConfig.on("127.0.0.1", 0), router, trust)
                .port();
        var linkOptions = new WebSocketClientOptions().setVerifyHost(false);
        securing.secure(linkOptions);
        var socket = done(vertx.createWebSocketClient(linkOptions).connect(port, "127.0.0.1", LINK));
        var clientOptions = new HttpClientOptions().setVerifyHost(false);
        securing.secure(clientOptions);
        var diallerOptions = new NetClientOptions().setHostnameVerificationAlgorithm("");
        securing.secure(diallerOptions);
        return new Side(
                port, vertx.createHttpClient(clientOptions), vertx.createNetClient(diallerOptions), new Echo(socket));
    }

    /** The other end sends back what it gets. */
    private static final class Echo {
        private final WebSocket socket;
        private volatile CompletableFuture<Buffer> answer = new CompletableFuture<>();

        Echo(WebSocket socket) {
            this.socket = socket;
            socket.binaryMessageHandler(message -> answer.complete(message));
        }

        void exchange(Buffer message) {
            answer = new CompletableFuture<>();
            socket.writeBinaryMessage(message);
            answer.orTimeout(20, TimeUnit.SECONDS).join();
        }
    }

    public void measure(int count) {
        var message = Buffer.buffer(new byte[MESSAGE_BYTES]);
        compare("request", "request and response", count, side -> ask(side.port(), side.client()));
        // There and back are two.
        compare("message", "two agent link messages", count, side -> side.link().exchange(message.copy()));
        compare(
                "connection",
                "new connection",
                count / 10,
                side -> done(side.dialler().connect(side.port(), "127.0.0.1").compose(NetSocket::close)));
    }

    private interface Action {
        void perform(Side side);
    }

    private void compare(String field, String title, int count, Action action) {
        int each = Math.max(1, count / BLOCKS);
        cpuMicros(plain, each * 2, action); // compiles what is measured
        cpuMicros(secured, each * 2, action);
        double clear = 0;
        double encrypted = 0;
        for (int block = 1; block <= BLOCKS; block++) {
            clear += cpuMicros(plain, each, action);
            encrypted += cpuMicros(secured, each, action);
            report.progress(title, block, BLOCKS);
        }
        double all = (double) each * BLOCKS;
        report.single(field + "PlainCpuMicros", title + ", plaintext", clear / all, "us CPU");
        report.single(field + "TlsCpuMicros", title + ", with TLS", encrypted / all, "us CPU");
        report.single(field + "AddedCpuMicros", "TLS overhead", (encrypted - clear) / all, "us CPU");
    }

    private double cpuMicros(Side side, int times, Action action) {
        long before = system.getProcessCpuTime();
        for (int i = 0; i < times; i++) {
            action.perform(side);
        }
        return (system.getProcessCpuTime() - before) / 1e3;
    }

    /** On an event loop, where nothing of an answer can come before somebody listens. */
    private void ask(int port, HttpClient client) {
        var answer = Promise.<Buffer>promise();
        context.runOnContext(nothing -> client.request(HttpMethod.GET, port, "127.0.0.1", "/")
                .compose(request -> request.send())
                .compose(HttpClientResponse::body)
                .onComplete(answer));
        done(answer.future());
    }

    private static <T> T done(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        done(vertx.close());
    }
}
