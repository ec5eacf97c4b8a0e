package io.moorage.agent.runtime.forwarder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jna.NativeLibrary;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Grant;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Queue;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import io.moorage.testing.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a real forwarder. All sockets and processes are created by a thread with its own network namespace. */
@Tag("root")
class ForwarderTest {
    private static final Endpoint DB = new Endpoint("127.200.0.1", 5432);
    private static final Endpoint CLOSED = new Endpoint("127.0.0.1", 9);
    private static final int OTHER_UID = 64123;
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int TIMEOUT_MILLIS = (int) Await.TIMEOUT.toMillis();

    private static final ExecutorService NAMESPACE = Executors.newSingleThreadExecutor();
    private static final List<AutoCloseable> SOCKETS = new ArrayList<>();
    private static ForwarderProcess forwarder;

    @BeforeAll
    static void createNamespace(@TempDir Path directory) throws Exception {
        forwarder = new ForwarderProcess(new ForwarderDirectory(directory));
        var missing = ForwarderProcess.missingRequirement();
        assumeTrue(missing.isEmpty(), () -> "The forwarder needs " + missing.orElseThrow());
        var unshare = NativeLibrary.getProcess().getFunction("unshare");
        assertThat(inside(() -> unshare.invokeInt(new Object[] {CLONE_NEWNET}))).isZero();
        run("ip", "link", "set", "lo", "up");
    }

    @AfterAll
    static void stop() throws Exception {
        forwarder.stop();
        for (var socket : SOCKETS) {
            socket.close();
        }
        NAMESPACE.shutdown();
        assertThat(forwarder.running()).isEmpty();
    }

    @Test
    void shouldBalanceAndSkipAnInstanceThatRefuses() throws Exception {
        serve("red", greeting("a"), CLOSED, greeting("b"));

        var greetings = new ArrayList<String>();
        for (int i = 0; i < 8; i++) {
            greetings.add(readAll(connect(DB)));
        }

        assertThat(greetings).containsOnly("a", "b");
    }

    /** A client with several addresses, such as libpq, tries the next one after a timeout or a refusal, but not after a reset. */
    @Test
    void shouldRefuseClientsWhileNoInstanceAcceptsAndLetTheFirstOneTimeOut() throws Exception {
        var down = new Endpoint("127.0.0.1", 7011);
        serve("red", down);

        var first = connect(DB);
        first.setSoTimeout(1000);
        assertThatThrownBy(() -> readAll(first)).isInstanceOf(SocketTimeoutException.class);
        Await.until("a refusal", () -> !isAccepted());
        first.setSoTimeout(TIMEOUT_MILLIS);
        assertThatThrownBy(() -> readAll(first)).hasMessageContaining("reset");

        greet(listen(down.host(), down.port()), "back");
        Await.until("the end of the outage", ForwarderTest::isAccepted);
        assertThat(readAll(connect(DB))).isEqualTo("back");
    }

    @Test
    void shouldEndAnOutageAtOnceWhenTheInstancesChange() throws Exception {
        serve("red", CLOSED);
        Await.until("a refusal", () -> !isAccepted());

        serve("red", greeting("new"));

        assertThat(readAll(connect(DB))).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.200.0.255", "127.200.1.0"})
    void shouldServeAnAddressThatLooksLikeABroadcastOrNetworkAddress(String address) throws Exception {
        var service = new Endpoint(address, DB.port());
        serve(service, Set.of(new Grant(new User(0), "red")), greeting("a"));

        assertThat(readAll(connect(service))).isEqualTo("a");
    }

    @Test
    void shouldKeepAConnectionAndItsHalfCloseWhenTheTableChanges() throws Exception {
        var server = listen("127.0.0.1", 0);
        serve("red", endpoint(server));
        var client = connect(DB);
        var data = new byte[16 << 20];
        new Random(1).nextBytes(data);
        try (var accepted = server.accept()) {
            serve("red");

            var sent = CompletableFuture.runAsync(() -> send(client, data));
            assertThat(Arrays.equals(accepted.getInputStream().readAllBytes(), data))
                    .isTrue();
            sent.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            send(accepted, "done".getBytes(UTF_8));

            assertThat(readAll(client)).isEqualTo("done");
        }
    }

    @Test
    void shouldPassOnAReset() throws Exception {
        var server = listen("127.0.0.1", 0);
        serve("red", endpoint(server));
        var client = connect(DB);

        try (var accepted = server.accept()) {
            accepted.getOutputStream().write(1);
            assertThat(client.getInputStream().read()).isOne();
            accepted.setSoLinger(true, 0);
        }

        assertThatThrownBy(() -> readAll(client)).hasMessageContaining("reset");
    }

    @Test
    void shouldResetTheClientsOfASilentHostButNotThoseOfASlowInstance() throws Exception {
        run("sh", "-ec", "ip address add 10.9.9.1/32 dev lo; ip route add local 10.9.9.9 dev lo src 10.9.9.1");
        var slow = listen("127.0.0.1", 0);
        serve("red", endpoint(slow));
        var uploader = connect(DB);
        var upload = CompletableFuture.runAsync(() -> send(uploader, new byte[64 << 20]));
        SOCKETS.add(slow.accept());
        var unread = (Socket) SOCKETS.getLast();
        var lost = listen("0.0.0.0", 0);
        serve("red", new Endpoint("10.9.9.9", lost.getLocalPort()));
        var idle = connect(DB);
        var asking = connect(DB);
        SOCKETS.addAll(List.of(lost.accept(), lost.accept()));

        run("sh", "-ec", """
                ip link add near type veth peer name far; ip link set near up; ip link set far up
                ip neighbor add 10.9.9.9 lladdr 02:00:00:00:00:09 dev near
                ip route add 10.9.9.9 dev near; ip route delete local 10.9.9.9""");
        asking.getOutputStream().write(1);

        for (var client : List.of(idle, asking)) {
            client.setSoTimeout(2 * TIMEOUT_MILLIS);
            assertThatThrownBy(() -> readAll(client)).hasMessageContaining("reset");
        }
        assertThat(unread.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isEqualTo(64 << 20);
        upload.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Test
    void shouldLeaveThePortToTasksAndNeverConnectToThemInstead() throws Exception {
        serve("red", greeting("instance"));
        greet(listen("0.0.0.0", DB.port()), "other task");

        assertThat(readAll(connect(DB))).isEqualTo("instance");
        assertThat(readAll(connect(new Endpoint("127.0.0.1", DB.port())))).isEqualTo("other task");
        serve("red");
        assertThatThrownBy(() -> connect(DB)).isInstanceOf(ConnectException.class);
    }

    @Test
    void shouldResetACallerWhoseRoleMayNotSeeTheService() throws Exception {
        serve("blue", greeting("secret"));

        assertThatThrownBy(() -> readAll(connect(DB))).isInstanceOf(SocketException.class);
    }

    @Test
    void shouldNotForwardToAVirtualAddress() throws Exception {
        serve("red", DB);

        assertThatThrownBy(() -> readAll(connect(DB))).isInstanceOf(SocketException.class);
    }

    @Test
    void shouldDeliverWhatAClientSentBeforeItClosed() throws Exception {
        var server = listen("127.0.0.1", 0);
        serve("red", endpoint(server));

        try (var client = connect(DB)) {
            client.getOutputStream().write("metric".getBytes(UTF_8));
        }

        try (var accepted = server.accept()) {
            assertThat(readAll(accepted)).isEqualTo("metric");
        }
    }

    /** Root connects with an IPv6 socket, and the other user with an IPv4 socket. */
    @ParameterizedTest
    @ValueSource(ints = {0, OTHER_UID})
    void shouldIdentifyAClientThatClosedBeforeItWasAccepted(int allowed) throws Exception {
        assumeTrue(Files.readString(Path.of("/proc/mounts")).contains(" cgroup2 "), "Needs cgroup v2.");
        int denied = OTHER_UID - allowed;
        var server = listen("127.0.0.1", 0);
        serve(Set.of(new Grant(new User(allowed), "red"), new Grant(new User(denied), "blue")), endpoint(server));
        long pid = forwarder.running().orElseThrow().pid();

        run("sh", "-c", "kill -STOP " + pid);
        try {
            Await.until("every thread of the forwarder has stopped", () -> isStopped(pid));
            sendAndClose(denied);
            sendAndClose(allowed);
        } finally {
            run("sh", "-c", "kill -CONT " + pid);
        }

        try (var accepted = server.accept()) {
            assertThat(readAll(accepted)).isEqualTo("from " + allowed);
        }
    }

    @Test
    void shouldServeItsLastTableAfterBeingKilled() throws Exception {
        serve("red", greeting("again"));
        forwarder.running().orElseThrow().destroyForcibly();
        Await.until("the forwarder exits", () -> forwarder.running().isEmpty());

        inside(() -> {
            forwarder.revive();
            return true;
        });

        assertThat(readAll(connect(DB))).isEqualTo("again");
    }

    @Test
    void shouldHoldAConnectionUntilItsServiceWakesAndCountItUntilItCloses() throws Exception {
        var queue = new Queue("/wakes", 600, 10);
        serve(queue, "red");
        var client = connect(DB);
        client.getOutputStream().write("early".getBytes(UTF_8));
        awaitCount(queue, count -> count.waiting() == 1);
        var server = listen("127.0.0.1", 0);

        serve(queue, "red", endpoint(server));

        try (var accepted = server.accept()) {
            assertThat(accepted.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("early");
            accepted.getOutputStream().write(1);
            assertThat(client.getInputStream().read()).isOne();
            serve(queue, "red");
            // By the third count, the connection is too quiet to look like a request.
            for (int i = 0; i < 3; i++) {
                awaitCount(queue, count -> count.open() == 1 && count.inUse().equals(List.of(endpoint(server))));
            }
            assertThat(forwarder.busy()).contains(endpoint(server));
        }
        client.close();
        awaitCount(queue, count -> count.peak() == 0);
        assertThat(forwarder.busy()).doesNotContain(endpoint(server));
    }

    @Test
    void shouldWaitForAListedInstanceToListenAndDeliverWhatClosedClientsSent() throws Exception {
        var queue = new Queue("/late", 600, 10);
        var late = new Endpoint("127.0.0.1", 7001);
        serve(queue, "red");
        for (int i = 0; i < 3; i++) {
            sendAndClose(0);
        }
        var opened = new AtomicLong();
        awaitCount(queue, count -> opened.addAndGet(count.opened()) == 3 && count.waiting() == 1);

        serve(queue, "red", late);
        awaitCount(queue, count -> count.peak() > 0);
        var server = listen(late.host(), late.port());

        for (int i = 0; i < 3; i++) {
            try (var accepted = server.accept()) {
                assertThat(readAll(accepted)).isEqualTo("from 0");
            }
        }
    }

    @Test
    void shouldResetAConnectionThatWaitsTooLongOrFindsTheQueueFull() throws Exception {
        serve(new Queue("/slow", 1, 10), "red");
        assertThatThrownBy(() -> readAll(connect(DB))).hasMessageContaining("reset");

        var queue = new Queue("/full", 600, 1);
        serve(queue, "red");
        var first = connect(DB);
        awaitCount(queue, count -> count.waiting() == 1);

        assertThatThrownBy(() -> readAll(connect(DB))).hasMessageContaining("reset");
        serve(queue, "red", greeting("awake"));
        assertThat(readAll(first)).isEqualTo("awake");
    }

    @Test
    void shouldNeitherCountNorKeepACallerThatMayNotSeeTheService() throws Exception {
        var queue = new Queue("/hidden", 600, 10);
        serve(queue, "blue");
        assertThatThrownBy(() -> readAll(connect(DB))).hasMessageContaining("reset");
        serve(queue, "red");
        var client = connect(DB);
        assertThat(awaitCount(queue, any -> true).opened()).isOne();

        serve(queue, "blue", greeting("secret"));

        assertThatThrownBy(() -> readAll(client)).hasMessageContaining("reset");
    }

    @Test
    void shouldResetAWaitingConnectionWhenItsServiceStopsWaking() throws Exception {
        var queue = new Queue("/stopped", 600, 10);
        serve(queue, "red");
        var client = connect(DB);
        awaitCount(queue, count -> count.waiting() == 1);

        serve("red");

        assertThatThrownBy(() -> readAll(client)).hasMessageContaining("reset");
    }

    @Test
    void shouldReportAPartialRouteAndServeItsSampleIfNoMoreInstancesArrive() throws Exception {
        var service = new Endpoint("127.200.0.7", 80);
        servePartial(service, "red", greeting("sample"));

        assertThat(readAll(connect(service))).isEqualTo("sample");

        assertThat(forwarder.reportsUse()).isTrue();
        assertThat(forwarder.awaitUsed()).contains(service.host());
    }

    @Test
    void shouldNeitherServeNorReportAPartialRouteForAnotherRole() throws Exception {
        var hidden = new Endpoint("127.200.0.8", 80);
        var visible = new Endpoint("127.200.0.9", 80);
        servePartial(hidden, "blue", greeting("secret"));

        assertThatThrownBy(() -> readAll(connect(hidden))).hasMessageContaining("reset");

        serve(visible, Set.of(new Grant(new User(0), "red")), greeting("a"));
        assertThat(readAll(connect(visible))).isEqualTo("a");
        assertThat(forwarder.awaitUsed()).contains(visible.host()).doesNotContain(hidden.host());
    }

    private static boolean isAccepted() {
        return catchThrowableOfType(ConnectException.class, () -> connect(DB).close()) == null;
    }

    private static void servePartial(Endpoint service, String role, Endpoint sample) throws Exception {
        var table = new ForwardingTable(
                "127.200.0.0",
                ProcessHandle.current().pid(),
                Map.of(service, List.of(sample)),
                Map.of("red", Set.of(service.host())),
                Set.of(new Grant(new User(0), role)),
                false,
                Map.of(),
                Map.of(),
                Set.of(service.host()));
        assertThat(ForwardingTable.parse(table.format())).isEqualTo(table);
        inside(() -> {
            forwarder.serve(table);
            return true;
        });
    }

    private static ConnectionCount awaitCount(Queue queue, Predicate<ConnectionCount> wanted) throws IOException {
        while (true) {
            for (var count : forwarder.awaitCounts()) {
                if (count.service().equals(queue.service()) && wanted.test(count)) {
                    return count;
                }
            }
        }
    }

    private static void serve(Queue queue, String role, Endpoint... instances) throws Exception {
        serve(DB, Set.of(new Grant(new User(0), role)), Map.of(DB, queue), instances);
    }

    /** Serves a database of role red, with the tasks of this user in the given role. */
    private static void serve(String role, Endpoint... instances) throws Exception {
        serve(Set.of(new Grant(new User(0), role)), instances);
    }

    private static void serve(Set<Grant> grants, Endpoint... instances) throws Exception {
        serve(DB, grants, instances);
    }

    private static void serve(Endpoint service, Set<Grant> grants, Endpoint... instances) throws Exception {
        serve(service, grants, Map.of(), instances);
    }

    private static void serve(Endpoint service, Set<Grant> grants, Map<Endpoint, Queue> queues, Endpoint... instances)
            throws Exception {
        var table = new ForwardingTable(
                "127.200.0.0",
                ProcessHandle.current().pid(),
                Map.of(service, List.of(instances)),
                Map.of("red", Set.of(service.host())),
                grants,
                false,
                queues);
        inside(() -> {
            forwarder.serve(table);
            return true;
        });
    }

    /** {@code kill} returns before the threads have received the signal. */
    private static boolean isStopped(long pid) {
        try (var threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (var thread : threads.toList()) {
                if (!Files.readString(thread.resolve("status")).contains("T (stopped)")) {
                    return false;
                }
            }
            return true;
        } catch (IOException threadExited) {
            return false;
        }
    }

    private static void sendAndClose(int uid) throws Exception {
        if (uid == 0) {
            try (var client = connect(DB)) {
                client.getOutputStream().write("from 0".getBytes(UTF_8));
            }
        } else {
            var script = "printf 'from %d' >/dev/tcp/%s/%d".formatted(uid, DB.host(), DB.port());
            run("setpriv", "--reuid=" + uid, "bash", "-c", script);
        }
    }

    private static void run(String... command) throws Exception {
        assertThat(inside(() -> new ProcessBuilder(command).start().waitFor())).isZero();
    }

    private static Endpoint greeting(String text) throws Exception {
        var server = listen("127.0.0.1", 0);
        greet(server, text);
        return endpoint(server);
    }

    private static void greet(ServerSocket server, String text) {
        Thread.startVirtualThread(() -> {
            while (true) {
                try (var client = server.accept()) {
                    send(client, text.getBytes(UTF_8));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    private static void send(Socket socket, byte[] data) {
        try {
            socket.getOutputStream().write(data);
            socket.shutdownOutput();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private static Endpoint endpoint(ServerSocket server) {
        return new Endpoint("127.0.0.1", server.getLocalPort());
    }

    private static ServerSocket listen(String host, int port) throws Exception {
        return inside(() -> {
            var server = new ServerSocket();
            SOCKETS.add(server);
            server.bind(new InetSocketAddress(host, port));
            server.setSoTimeout(TIMEOUT_MILLIS);
            return server;
        });
    }

    private static Socket connect(Endpoint endpoint) throws Exception {
        return inside(() -> {
            var socket = new Socket(endpoint.host(), endpoint.port());
            SOCKETS.add(socket);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        });
    }

    private static <T> T inside(Callable<T> work) throws Exception {
        try {
            return NAMESPACE.submit(work).get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : e;
        }
    }
}
