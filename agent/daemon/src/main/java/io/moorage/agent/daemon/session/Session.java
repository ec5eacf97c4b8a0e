package io.moorage.agent.daemon.session;

import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecProcess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command in a container, with a thread for its output and one for its input. No method blocks. */
public final class Session {
    public static final Output DISCARD = (stderr, bytes) -> {};

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int SIGKILL = 9;
    private static final byte CTRL_D = 4;

    private final boolean terminal;
    private final CompletableFuture<ExecProcess> started = new CompletableFuture<>();
    private final CompletableFuture<ExitStatus> exited = new CompletableFuture<>();
    private final List<Output> outputs = new CopyOnWriteArrayList<>();
    private final Executor input = serial("session-input");
    private final Executor control = serial("session-control");
    private final AtomicReference<TerminalSize> pendingSize = new AtomicReference<>();

    /** Receives output on the session's thread. Blocking slows the command down. */
    public interface Output {
        void write(boolean stderr, byte[] bytes);
    }

    Session(boolean terminal) {
        this.terminal = terminal;
    }

    private static Executor serial(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
    }

    void run(Callable<ExecProcess> launch) {
        try {
            var process = launch.call();
            started.complete(process);
            exited.complete(process.await(bytes -> publish(false, bytes), bytes -> publish(true, bytes)));
        } catch (Exception e) {
            LOG.info("A command in a container failed: {}", e.toString());
            fail(e);
        }
    }

    void fail(Exception cause) {
        started.completeExceptionally(cause);
        kill();
        exited.complete(new ExitStatus.Unknown());
    }

    private void publish(boolean stderr, byte[] bytes) {
        outputs.forEach(output -> output.write(stderr, bytes));
    }

    /** Completes on the caller's context once the command runs, or fails with the cause. */
    public Future<Void> started() {
        return onContext(started).mapEmpty();
    }

    /** Completes on the caller's context after the last output, also if the command never started. */
    public Future<ExitStatus> exited() {
        return onContext(exited);
    }

    /** Completes when the command exits with code 0, and fails otherwise. */
    public Future<Void> succeeded() {
        return started()
                .compose(nothing -> exited())
                .compose(exit -> exit.equals(new ExitStatus.Exited(0))
                        ? Future.succeededFuture()
                        : Future.failedFuture("a command in the container ended with " + exit));
    }

    /** Returns the pid while the command runs. */
    public Optional<Long> pid() {
        return started.isDone() && !started.isCompletedExceptionally() && active()
                ? Optional.of(started.join().pid())
                : Optional.empty();
    }

    public boolean active() {
        return !exited.isDone();
    }

    public void attach(Output output) {
        outputs.add(output);
    }

    public void detach(Output output) {
        outputs.remove(output);
    }

    /** Queues input; no bytes mean the end of input. The caller limits how many writes are pending. */
    public Future<Void> write(byte[] bytes) {
        return onContext(CompletableFuture.runAsync(
                () -> {
                    var process = started.join();
                    if (bytes.length > 0) {
                        process.write(bytes);
                    } else if (terminal) {
                        process.write(new byte[] {CTRL_D});
                    } else {
                        process.closeInput();
                    }
                },
                input));
    }

    /** Resizes the terminal before any later input. Of several pending sizes, only the last is applied. */
    public void resize(TerminalSize size) {
        if (terminal && pendingSize.getAndSet(size) == null) {
            var unused = started.thenAcceptAsync(
                    process -> process.resize(Objects.requireNonNull(pendingSize.getAndSet(null))), input);
        }
    }

    public void signal(int signal) {
        if (active()) {
            var unused = started.thenAcceptAsync(process -> process.signal(signal), control);
        }
    }

    public void kill() {
        signal(SIGKILL);
    }

    private static <T> Future<T> onContext(CompletableFuture<T> stage) {
        return Future.fromCompletionStage(stage, Vertx.currentContext());
    }
}
