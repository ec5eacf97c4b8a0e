package io.moorage.cli.client;

import io.moorage.zookeeper.ZooKeeperAddress;
import org.jspecify.annotations.Nullable;

/**
 * Ends a verb: what was asked, why not, what to do. Thrown, not returned, because every verb ends at its first one and
 * nothing is left to decide on the way up.
 */
public final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;
    private final String why;
    private final String remedy;
    private boolean denied;

    public FailedException(ExitCode exitCode, String what, String why, String remedy) {
        this(exitCode, what, why, remedy, null);
    }

    FailedException(ExitCode exitCode, String what, String why, String remedy, @Nullable Throwable cause) {
        // Messages quote arguments, and a zk:// address may hold a password.
        super(ZooKeeperAddress.redact(what), cause, false, false);
        this.exitCode = exitCode;
        this.why = ZooKeeperAddress.redact(why);
        this.remedy = ZooKeeperAddress.redact(remedy);
    }

    public static FailedException refused(String what, String why, String remedy) {
        return new FailedException(ExitCode.REFUSED, what, why, remedy);
    }

    /** Returns the failure of a request that the caller's credentials do not allow. */
    static FailedException denied(String what, String why, String remedy) {
        var failed = refused(what, why, remedy);
        failed.denied = true;
        return failed;
    }

    /** Returns whether authentication or authorization failed, so that waiting does not help. */
    public boolean denied() {
        return denied;
    }

    public static FailedException usage(String what, String why, String remedy) {
        return new FailedException(ExitCode.USAGE, what, why, remedy);
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** What was asked, as a sentence. */
    public String what() {
        return String.valueOf(getMessage());
    }

    public String why() {
        return why;
    }

    public String remedy() {
        return remedy;
    }
}
