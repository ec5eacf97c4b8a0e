package io.moorage.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Waits for a state that does not notify the test, such as a file, a process or an HTTP response. Where there is a future,
 * a latch or a queue, wait on that instead, for at most {@link #TIMEOUT}.
 */
public final class Await {
    /** Long enough for a busy machine. A test that passes does not wait for it. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Poller DEFAULT = new Poller(TIMEOUT, List.of(), () -> "");

    private Await() {}

    /** Waits until the condition holds. An exception fails the test at once. */
    public static void until(String what, Callable<Boolean> condition) {
        DEFAULT.until(what, condition);
    }

    /** Waits for a matching value and returns it. A timeout reports the last value. */
    public static <T> T until(String what, Callable<T> value, Predicate<? super T> matches) {
        return DEFAULT.until(what, value, matches);
    }

    /** Waits until the condition holds, also through exceptions and failed assertions, as of a server that is starting. */
    public static void eventually(String what, Callable<Boolean> condition) {
        eventually(what, TIMEOUT, condition);
    }

    public static void eventually(String what, Duration timeout, Callable<Boolean> condition) {
        retryingOn(Exception.class, AssertionError.class).atMost(timeout).until(what, condition);
    }

    public static Poller atMost(Duration timeout) {
        return DEFAULT.atMost(timeout);
    }

    public static Poller retryingOn(Class<?>... failures) {
        return DEFAULT.retryingOn(failures);
    }
}
