package io.moorage.agent.keeper;

import com.sun.jna.Native;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The keeper's process: {@code --dir DIR}. Ends with 2 if used wrongly, with 3 if it cannot be the keeper of that directory. */
public final class KeeperMain {
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_REFUSED = 3;

    private final KeeperDirectory directory;
    private final AtomicReference<KeeperServer> server = new AtomicReference<>();

    private final UnaryOperator<RecordLog> logged;
    private final Spawner spawner;

    private KeeperMain(KeeperDirectory directory, UnaryOperator<RecordLog> logged, Spawner spawner) {
        this.directory = directory;
        this.logged = logged;
        this.spawner = spawner;
    }

    public static void main(String[] arguments) throws InterruptedException {
        main(arguments, UnaryOperator.identity(), new PosixSpawn());
    }

    /** With a log and a spawner that a test has put its own around. */
    static void main(String[] arguments, UnaryOperator<RecordLog> logged, Spawner spawner) throws InterruptedException {
        if (arguments.length != 2 || !arguments[0].equals("--dir")) {
            report("Cannot start the keeper: expected the arguments '--dir DIR'.");
            System.exit(EXIT_USAGE);
        }
        var directory = new KeeperDirectory(Path.of(arguments[1]).toAbsolutePath());
        try {
            directory.create();
            try (var lock = directory.lock()) {
                new KeeperMain(directory, logged, spawner).run();
            }
        } catch (IOException e) {
            report(String.valueOf(e.getMessage()));
            System.exit(EXIT_REFUSED);
        }
        System.exit(0);
    }

    private void run() throws IOException, InterruptedException {
        if (Libc.prctl(Libc.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) {
            report("Cannot become a child subreaper: " + Libc.describe(Native.getLastError()));
        }
        String bootId = ProcFiles.bootId();
        var table = new TaskTable();
        KeeperLog.Replay replay = KeeperLog.read(directory.log(), bootId, table::apply);
        try (var log = new KeeperLog(directory.log(), bootId, table.records(), KeeperLog.COMPACT_AT_BYTES)) {
            var watch = new ChildWatch();
            var keeper =
                    new Keeper(table, logged.apply(log), spawner, watch::resume, this::publish, KeeperMain::report);
            keeper.recover(replay.sameBoot());
            report("Keeper " + ProcessHandle.current().pid() + " starting in '" + directory.path()
                    + "' (tasks recovered: " + table.size() + ", running: " + table.running()
                    + ", corrupt log lines skipped: " + replay.damagedLines() + ").");
            var lock = new KeeperLock(keeper::hasAdopted, KeeperMain::report);
            watch.start(() -> lock.run(keeper::reap));
            serve(keeper, lock);
        }
    }

    private void serve(Keeper keeper, KeeperLock lock) throws IOException, InterruptedException {
        try (var listening =
                new KeeperServer(directory.socket(), (request, answer) -> ask(keeper, lock, request, answer))) {
            server.set(listening);
            listening.start();
            lock.pollUntilStopped(keeper::watchAdopted);
            report("Keeper shutting down on request.");
        }
    }

    private void publish(Message.Event event) {
        KeeperServer listening = server.get();
        if (listening != null) {
            listening.publish(event);
        }
    }

    private static void ask(Keeper keeper, KeeperLock lock, Message.Request request, Consumer<Message.Reply> answer) {
        lock.run(() -> {
            Message.Reply reply;
            try {
                reply = keeper.handle(request);
            } catch (RuntimeException | OutOfMemoryError e) {
                answer.accept(
                        Keeper.refuse(RefusalCode.INTERNAL, "Cannot handle the request (this is a bug): " + e + "."));
                throw e;
            }
            answer.accept(reply);
            if (request instanceof Message.Shutdown && reply instanceof Message.Count) {
                lock.stop();
            }
        });
    }

    private static void report(String sentence) {
        System.out.println(Instant.now() + " " + sentence);
    }
}
