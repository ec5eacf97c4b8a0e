package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;

/** The forwarder's process. Its working directory is a {@link ForwarderDirectory}, and its output the log. */
public final class ForwarderMain {
    static final String OK = "ok";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(1);
    private static final long LOG_BYTES_MAX = 1 << 20;

    private final ForwarderDirectory directory =
            new ForwarderDirectory(Path.of("").toAbsolutePath());
    private long loggedAtNanos = System.nanoTime() - LOG_INTERVAL.toNanos();

    private ForwarderMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        try {
            new ForwarderMain().run();
        } catch (IOException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    private void run() throws IOException, InterruptedException {
        // A second forwarder fails here, because the first has the listening address.
        var forwarder = new Forwarder(readTable(), this::log);
        ForwarderDirectory.replace(directory.pidFile(), ProcessHandle.current().pid() + "\n");
        serve(directory.busySocket(), forwarder::busy);
        var counts = listen(directory.countsSocket());
        Thread.ofPlatform().daemon().start(() -> report(counts, forwarder.ledger()));
        var used = listen(directory.usedSocket());
        Thread.ofPlatform().daemon().start(() -> report(used, forwarder.used()));
        serve(directory.socket(), () -> reload(forwarder));
        while (needed(forwarder.table())) {
            Thread.sleep(CHECK_INTERVAL);
        }
    }

    private ForwardingTable readTable() throws IOException {
        return ForwardingTable.parse(Files.readString(directory.table()));
    }

    private void serve(Path socket, Supplier<String> response) throws IOException {
        var control = listen(socket);
        Thread.ofPlatform().daemon().start(() -> respond(control, response));
    }

    private static ServerSocketChannel listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    /** An agent that has exited while it waited leaves its counts to the next one. */
    private void report(ServerSocketChannel control, ConnectionLedger ledger) {
        while (control.isOpen()) {
            var counts = List.<ConnectionCount>of();
            try (var agent = control.accept()) {
                counts = ledger.awaitCounts();
                agent.write(StandardCharsets.UTF_8.encode(ConnectionCount.format(counts)));
            } catch (IOException agentExited) {
                ledger.restore(counts);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** The final newline makes the write fail if the agent has exited, even without an address. */
    private void report(ServerSocketChannel control, UsedAddresses used) {
        while (control.isOpen()) {
            try (var agent = control.accept()) {
                agent.write(StandardCharsets.UTF_8.encode(String.join("\n", used.awaitReport()) + "\n"));
            } catch (IOException agentExited) {
                used.hurry();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void respond(ServerSocketChannel control, Supplier<String> response) {
        while (control.isOpen()) {
            try (var agent = control.accept()) {
                agent.write(StandardCharsets.UTF_8.encode(response.get()));
            } catch (IOException e) {
                log("Cannot respond to the agent: " + e.getMessage() + ".");
            }
        }
    }

    private String reload(Forwarder forwarder) {
        try {
            forwarder.apply(readTable());
            return OK;
        } catch (IOException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean needed(ForwardingTable table) {
        if (!Files.exists(directory.table())) {
            return false;
        }
        if (ProcessHandle.of(table.agentPid()).isPresent()) {
            return true;
        }
        try (var tasks = Files.list(directory.tasks())) {
            return tasks.anyMatch(ForwarderMain::running);
        } catch (IOException outOfDescriptors) {
            return Files.exists(directory.tasks());
        }
    }

    private static boolean running(Path task) {
        try (var in = Files.newBufferedReader(task)) {
            var properties = new Properties();
            properties.load(in);
            long pid = Long.parseLong(properties.getProperty("pid", "0"));
            return pid > 0 && ProcessHandle.of(pid).isPresent();
        } catch (IOException outOfDescriptors) {
            return Files.exists(task);
        } catch (IllegalArgumentException damaged) {
            return false;
        }
    }

    /** Tasks can cause messages, so both their rate and the file's size are limited. */
    private synchronized void log(String message) {
        if (System.nanoTime() - loggedAtNanos < LOG_INTERVAL.toNanos()) {
            return;
        }
        loggedAtNanos = System.nanoTime();
        try {
            if (Files.size(directory.log()) > LOG_BYTES_MAX) {
                Files.writeString(directory.log(), "");
            }
        } catch (IOException deleted) {
            return;
        }
        System.out.println(Instant.now() + " " + message);
    }
}
