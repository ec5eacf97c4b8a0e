package io.moorage.server.process;

import com.sun.jna.NativeLibrary;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.endpoints.logging.LogFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Turns this process into a background server, which saves starting a second JVM. The launcher has given it its own
 * session, and copies its standard output until {@link #RELEASE}.
 */
public final class Detaching {
    private static final String PROPERTY = "moorage.detaching";
    /** The line at which the launcher exits with 0. */
    private static final String RELEASE = "moor: detached";

    private static final long LOG_BYTES_MAX = 16L << 20;
    private static final int O_WRONLY_APPEND = 01 | 02000;

    private final PrintStream callerOut = System.out;
    private final PrintStream callerErr = System.err;
    private final Path log;
    private final Invocation logging;

    /** Whether the launcher waits for {@link #release}. */
    public static boolean isExpected() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Sends {@code System.out} and {@code System.err} to the log. The streams of {@code caller} are unchanged. */
    public Detaching(Invocation caller, Path log) {
        this.log = log;
        try {
            Files.createDirectories(log.getParent());
            LogFiles.createPrivate(log);
            var stream = new PrintStream(new RotatingOutput(log, LOG_BYTES_MAX), true, StandardCharsets.UTF_8);
            System.setOut(stream);
            System.setErr(stream);
            logging = new Invocation(
                    stream, stream, caller.environment(), caller.home(), caller.clock(), caller.arguments());
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot start in the background.", broken.toString(), "Retry without --detach.");
        }
    }

    /** The invocation whose output goes to the log. */
    public Invocation logging() {
        return logging;
    }

    /** Lets the launcher exit, and gives up the caller's terminal or pipes. */
    public void release() {
        callerErr.flush();
        redirect(2, callerErr);
        callerOut.println(RELEASE);
        callerOut.flush();
        redirect(1, callerOut);
    }

    /** The JVM's own messages, such as thread dumps, bypass {@code System.out}. Without JNA they are discarded. */
    private void redirect(int descriptor, PrintStream stream) {
        try {
            int opened = call("open", log.toString(), O_WRONLY_APPEND);
            boolean redirected = opened >= 0 && call("dup2", opened, descriptor) >= 0;
            call("close", opened);
            if (redirected) {
                return;
            }
        } catch (LinkageError e) {
            logging.err().println("moor: cannot send the JVM's own messages to this log: " + e);
        }
        stream.close();
    }

    private static int call(String function, Object... arguments) {
        return NativeLibrary.getProcess().getFunction(function).invokeInt(arguments);
    }
}
