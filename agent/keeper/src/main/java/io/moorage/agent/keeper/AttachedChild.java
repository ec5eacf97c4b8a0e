package io.moorage.agent.keeper;

import com.sun.jna.Memory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * A child of the calling process, in its own session, on pipes or a pseudoterminal. {@link ProcessBuilder} has no
 * terminals, passes ignored signals on, and cannot distinguish a signal from an exit code.
 */
public final class AttachedChild implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int POLL_MILLIS = 100;
    private static final int EXIT_POLL_MILLIS = 10;

    /** Enough to empty the largest pipe. A process that escaped the cleanup could write forever. */
    private static final int FINAL_READS_MAX = 64;

    private final List<Descriptor> ours = new ArrayList<>();
    private final List<Descriptor> theirs = new ArrayList<>();
    private String terminalPath = "";
    private int pid;
    private OptionalInt status = OptionalInt.empty();

    /** Creates the pipes or the terminal. */
    public AttachedChild(boolean terminal) throws IOException {
        try {
            if (terminal) {
                openTerminal();
            } else {
                openPipes();
            }
        } catch (IOException e) {
            close();
            throw e;
        }
        ours.forEach(Descriptor::setNonBlocking);
    }

    private void openTerminal() throws IOException {
        int flags = Descriptor.O_RDWR | Descriptor.O_NOCTTY;
        ours.add(Descriptor.open("/dev/ptmx", flags));
        terminalPath = ours.getFirst().unlockTerminal();
        theirs.addAll(Collections.nCopies(3, Descriptor.open(terminalPath, flags)));
    }

    private void openPipes() throws IOException {
        for (int fd = 0; fd < 3; fd++) {
            var ends = fd == 0 ? Descriptor.pipe().reversed() : Descriptor.pipe();
            ours.add(ends.getFirst());
            theirs.add(ends.getLast());
        }
    }

    /** Gives the streams to the user that the child will become, so that it can open {@code /dev/stdout}. */
    public void chown(int uid) {
        theirs.forEach(end -> Libc.fchown(end.number(), uid, -1));
    }

    /** Starts a program by its path. With {@code controlling}, a terminal becomes its controlling terminal. */
    public void start(List<String> argv, List<String> environment, boolean controlling) throws IOException {
        var spawner = new PosixSpawn();
        var result = spawner.spawn(argv.getFirst(), argv, environment, actions -> {
            int error = 0;
            for (int fd = 0; fd < 3 && error == 0; fd++) {
                error = controlling && !terminalPath.isEmpty()
                        ? Libc.posix_spawn_file_actions_addopen(actions, fd, terminalPath, Descriptor.O_RDWR, 0)
                        : Libc.posix_spawn_file_actions_adddup2(
                                actions, theirs.get(fd).number(), fd);
            }
            return error == 0 ? spawner.closeOthers(actions) : error;
        });
        theirs.forEach(Descriptor::close);
        pid = switch (result) {
            case PosixSpawn.Result.Spawned spawned -> spawned.pid();
            case PosixSpawn.Result.Failed failed -> throw new IOException(Libc.describe(failed.error()));
        };
    }

    public long pid() {
        return pid;
    }

    /** Copies output until the child exits, runs the cleanup, copies the rest and returns the wait status or -1. */
    public int await(Consumer<byte[]> stdout, Consumer<byte[]> stderr, Runnable cleanup) {
        var open = new HashMap<>(
                terminalPath.isEmpty()
                        ? Map.of(ours.get(1), stdout, ours.get(2), stderr)
                        : Map.of(ours.getFirst(), stdout));
        var buffer = new byte[CHUNK_BYTES];
        while (reap().isEmpty()) {
            Descriptor.awaitReadable(open.keySet(), open.isEmpty() ? EXIT_POLL_MILLIS : POLL_MILLIS);
            copy(open, buffer);
        }
        cleanup.run();
        for (int i = 0; i < FINAL_READS_MAX; i++) {
            copy(open, buffer);
        }
        return reap().orElseThrow();
    }

    private static void copy(Map<Descriptor, Consumer<byte[]>> open, byte[] buffer) {
        open.entrySet().removeIf(stream -> {
            int count = stream.getKey().read(buffer);
            if (count > 0) {
                stream.getValue().accept(Arrays.copyOf(buffer, count));
            }
            return count < 0;
        });
    }

    private synchronized OptionalInt reap() {
        if (status.isEmpty()) {
            try (var word = new Memory(Integer.BYTES)) {
                int reaped = Libc.waitpid(pid, word, Libc.WNOHANG);
                if (reaped != 0) {
                    status = OptionalInt.of(reaped < 0 ? -1 : word.getInt(0));
                }
            }
        }
        return status;
    }

    public void write(byte[] bytes) {
        ours.getFirst().write(bytes);
    }

    public void closeInput() {
        ours.getFirst().close();
    }

    public void resize(int rows, int columns) {
        ours.getFirst().resize(rows, columns);
    }

    /** Signals the process group that a process leads, or else that process alone, unless it has exited. */
    public static void signalGroup(ProcessHandle leader, int signal) {
        int id = (int) leader.pid();
        if (id > 1 && leader.isAlive() && Libc.kill(-id, signal) < 0) {
            Libc.kill(id, signal);
        }
    }

    /** Signals one process. Returns false if it has exited or the caller may not signal it. */
    public static boolean signalProcess(ProcessHandle process, int signal) {
        return process.pid() > 1 && process.isAlive() && Libc.kill((int) process.pid(), signal) == 0;
    }

    @Override
    public void close() {
        ours.forEach(Descriptor::close);
        theirs.forEach(Descriptor::close);
    }
}
