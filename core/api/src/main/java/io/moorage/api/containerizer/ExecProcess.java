package io.moorage.api.containerizer;

import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.TerminalSize;
import java.util.function.Consumer;

/** A command that {@link Containerizer#exec} started. Its methods may block, and are called from different threads. */
@Experimental
public interface ExecProcess {
    /** Returns the pid on the container's host, or 0 if unknown. */
    long pid();

    /**
     * Copies output until the command exits, then kills the processes it left and releases its resources. Called once.
     *
     * @param stdout receives at most 64 KiB at a time, and may block to slow the command down
     * @param stderr likewise; unused with a terminal
     */
    ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr);

    /** Writes to standard input. Drops the bytes if the command has closed it. */
    void write(byte[] bytes);

    /** Closes standard input. Not called for a terminal. */
    void closeInput();

    /** Resizes the terminal, if there is one. */
    void resize(TerminalSize size);

    /** Signals the command, unless it has exited. */
    void signal(int signal);
}
