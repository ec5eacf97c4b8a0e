package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every endpoint of a running master takes or refuses whatever comes. In the suite for a short while; for hours with the Java property {@code
 * moorage.fuzz.seconds}, and from another beginning with {@code moorage.fuzz.seed}. A request that broke it is written to {@code target/fuzz}; moved to
 * {@link #CORPUS} it is sent first from then on.
 */
@Tag("simulation")
@Tag("slow")
class EndpointFuzzTest {
    private static final Duration BUDGET =
            Duration.ofSeconds(Long.getLong("moorage.fuzz.seconds", Boolean.getBoolean("moorage.test.full") ? 15 : 3));
    private static final long FIRST_SEED = Long.getLong("moorage.fuzz.seed", 0);
    private static final Path CORPUS = Path.of("src/test/resources/fuzz");
    private static final String SUBSCRIBE = """
            {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "fuzz", "roles": ["trace"],
                "capabilities": [{"type": "MULTI_ROLE"}, {"type": "PARTITION_AWARE"}]}}}""";

    private static final int REQUESTS_MIN = 300;
    private static final int CLIENTS = 4;
    private static final int ANSWER_MILLIS = 20_000;
    private static final int WAIT_MILLIS = 500;
    /** More than what a master keeps of what it is told: at most 1,000 frameworks, 64 KB each. */
    private static final long GROWTH_BYTES = 96 << 20;

    private final ConcurrentLinkedQueue<String> broken = new ConcurrentLinkedQueue<>();
    private final Map<Integer, AtomicLong> answers = new ConcurrentHashMap<>();
    private final FuzzedRequests requests = new FuzzedRequests();
    private Speaker speaker;

    /** A framework that is subscribed: most calls are refused to all others at once. */
    private record Speaker(MesosFramework framework, String id) {}

    @Test
    void shouldTakeOrRefuseWhateverComes(@TempDir Path data) throws IOException, InterruptedException {
        try (var master = RunningMaster.start(RunningMaster.config(data, Map.of()));
                var agent = FakeAgent.registered(master.port(), "fuzzed", Resources.of(4, 1_024, 1_024))) {
            // given
            try (var files = Files.list(CORPUS)) {
                for (var file : files.filter(path -> path.toString().endsWith(".request"))
                        .sorted()
                        .toList()) {
                    send(master.port(), file.getFileName().toString(), Files.readAllBytes(file));
                }
            }
            var seeds = new AtomicLong(FIRST_SEED);
            run(master.port(), agent, seeds, BUDGET.dividedBy(3));
            long before = heapBytes();

            // when
            run(master.port(), agent, seeds, BUDGET.multipliedBy(2).dividedBy(3));

            // then
            speaker(master.port()).framework().close();
            assertThat(broken).isEmpty();
            assertThat(answers).as("%d requests", seeds.get() - FIRST_SEED).containsKeys(200, 202, 400, 404);
            Await.eventually("no stream is left", () -> streams(master) == 0);
            assertThat(heapBytes() - before).isLessThan(GROWTH_BYTES);
        }
    }

    private void run(int port, FakeAgent agent, AtomicLong seeds, Duration budget) throws InterruptedException {
        long end = System.nanoTime() + budget.toNanos();
        var done = new CountDownLatch(CLIENTS);
        IntStream.range(0, CLIENTS)
                .forEach(i -> new Thread(
                                () -> {
                                    try {
                                        while (System.nanoTime() < end || seeds.get() - FIRST_SEED < REQUESTS_MIN) {
                                            long seed = seeds.getAndIncrement();
                                            var who = speaker(port);
                                            var request = requests.request(
                                                    seed,
                                                    who.framework(),
                                                    who.id(),
                                                    agent.agentId.orElseThrow().value());
                                            send(port, "seed " + seed, request);
                                        }
                                    } finally {
                                        done.countDown();
                                    }
                                },
                                "fuzz-" + i)
                        .start());
        done.await();
    }

    /** What it is asked to say may end it. */
    private synchronized Speaker speaker(int port) {
        if (speaker == null || speaker.framework().ended.isDone()) {
            var framework = MesosFramework.subscribe(port, Encoding.JSON, SUBSCRIBE);
            speaker = new Speaker(framework, framework.awaitId());
        }
        return speaker;
    }

    private void send(int port, String name, byte[] request) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(waits(request) ? WAIT_MILLIS : ANSWER_MILLIS);
            socket.setSoLinger(
                    true, 0); // closed without a minute in TIME_WAIT: a fast machine runs out of ports in less
            try {
                socket.getOutputStream().write(request);
            } catch (IOException refusedBeforeItsEnd) {
                // what was answered can be read all the same
            }
            var answer = new byte[2_000];
            int read = socket.getInputStream().read(answer); // the rest of a stream never comes
            judge(name, request, new String(answer, 0, Math.max(0, read), StandardCharsets.UTF_8));
        } catch (SocketTimeoutException e) {
            if (!waits(request)) {
                breaks(name, request, "no answer");
            }
        } catch (IOException e) {
            // A connection may be closed on who breaks the protocol; a master that is dead is found below.
        }
    }

    /** Streams never end, and whoever announces more than it sends is waited for. */
    private static boolean waits(byte[] request) {
        var text = new String(request, StandardCharsets.ISO_8859_1);
        return text.contains("SUBSCRIBE")
                || text.contains("/events")
                || text.contains("hunked")
                || text.contains("Content-Length: 5");
    }

    private void judge(String name, byte[] request, String answer) {
        if (answer.isEmpty()) {
            return;
        }
        int status = Integer.parseInt(answer.substring(9, 12));
        answers.computeIfAbsent(status, any -> new AtomicLong()).incrementAndGet();
        boolean later =
                status == 503 && answer.toLowerCase(java.util.Locale.ROOT).contains("retry-after:");
        // 501: as Mesos answers a call that it knows and does not serve.
        if (status >= 500 && status != 501 && !later) {
            breaks(name, request, answer);
        }
    }

    private void breaks(String name, byte[] request, String what) {
        var file = Path.of("target/fuzz").resolve(name.replace(' ', '-') + ".request");
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, request);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        broken.add("%s (%s): %s".formatted(name, file, what.lines().limit(12).toList()));
    }

    private static int streams(RunningMaster master) {
        var answer = master.send(HttpRequest.newBuilder(master.uri("/metrics/snapshot")));
        var metrics = new JsonObject(answer.body());
        return metrics.getInteger("master/operator_event_stream_subscribers")
                + metrics.getInteger("master/frameworks_connected");
    }

    private static long heapBytes() {
        long used = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            used = Math.min(
                    used,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return used;
    }
}
