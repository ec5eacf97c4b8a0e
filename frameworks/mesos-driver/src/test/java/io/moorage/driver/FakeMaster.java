package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.mesos.v1.scheduler.Protos.Call;
import org.apache.mesos.v1.scheduler.Protos.Event;

/** A scripted scheduler API that uses Mesos' generated v1 classes. Messages are given in protobuf's text format. */
final class FakeMaster implements AutoCloseable {
    /** Statuses for the next requests, instead of success. */
    final BlockingQueue<Integer> statuses = new LinkedBlockingQueue<>();

    volatile String location = "";
    volatile Headers lastHeaders;

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final HttpServer server;
    private volatile HttpExchange stream;

    FakeMaster() throws IOException {
        this(HttpServer.create());
    }

    FakeMaster(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/scheduler", this::handle);
        server.start();
    }

    static <B extends Message.Builder> B parse(B builder, String text) throws IOException {
        TextFormat.merge(text, builder);
        return builder;
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    Call nextCall() throws InterruptedException {
        return calls.take();
    }

    void expect(String call) throws Exception {
        assertThat(nextCall())
                .isEqualTo(parse(Call.newBuilder(), "framework_id {value: 'f'} " + call)
                        .build());
    }

    Call.Subscribe acceptSubscription() throws Exception {
        var call = nextCall();
        assertThat(call.getType()).isEqualTo(Call.Type.SUBSCRIBE);
        subscribed(15);
        return call.getSubscribe();
    }

    void subscribed(double heartbeatSeconds) throws IOException {
        send("type: SUBSCRIBED subscribed {framework_id {value: 'f'} master_info {id: 'm' ip: 1 port: 2}"
                + " heartbeat_interval_seconds: " + heartbeatSeconds + "}");
    }

    void offer() throws IOException {
        send(
                "type: OFFERS offers {offers {id {value: 'o'} framework_id {value: 'f'} agent_id {value: 'a'} hostname: 'h'}}");
    }

    void update(String fields) throws IOException {
        send("type: UPDATE update {status {task_id {value: 't'} state: TASK_RUNNING " + fields + "}}");
    }

    void send(String event) throws IOException {
        byte[] record = parse(Event.newBuilder(), event).buildPartial().toByteArray();
        var out = stream.getResponseBody();
        out.write((record.length + "\n").getBytes(UTF_8));
        out.write(record);
        out.flush();
    }

    void disconnect() {
        stream.close();
    }

    private void handle(HttpExchange exchange) throws IOException {
        var call = Call.parseFrom(exchange.getRequestBody().readAllBytes());
        lastHeaders = exchange.getRequestHeaders();
        Integer status = statuses.poll();
        if (status == null && call.hasSubscribe()) {
            exchange.getResponseHeaders().add("Mesos-Stream-Id", "stream");
            exchange.sendResponseHeaders(200, 0);
            stream = exchange;
        } else {
            exchange.getResponseHeaders().add("Location", location);
            exchange.sendResponseHeaders(status == null ? 202 : status, -1);
            exchange.close();
        }
        calls.add(call);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
