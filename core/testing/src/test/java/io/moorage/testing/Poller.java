package io.moorage.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;

/** The settings of a wait, and the loop that polls on the calling thread. {@link Await} creates it. */
public final class Poller {
    private static final Duration PAUSE_MIN = Duration.ofMillis(1);
    private static final Duration PAUSE_MAX = Duration.ofMillis(250);

    private final Duration timeout;
    private final List<Class<?>> retried;
    private final Supplier<String> details;

    Poller(Duration timeout, List<Class<?>> retried, Supplier<String> details) {
        this.timeout = timeout;
        this.retried = retried;
        this.details = details;
    }

    public Poller atMost(Duration limit) {
        return new Poller(limit, retried, details);
    }

    /** Treats these types of exception or error as "not yet". Any other fails the test at once. */
    public Poller retryingOn(Class<?>... failures) {
        return new Poller(timeout, List.of(failures), details);
    }

    /** Adds text, such as a server's log, to the message of a timeout. */
    public Poller reporting(Supplier<String> text) {
        return new Poller(timeout, retried, text);
    }

    public void until(String what, Callable<Boolean> condition) {
        until(what, condition, holds -> holds);
    }

    public <T> T untilPresent(String what, Callable<Optional<T>> value) {
        return until(what, value, Optional::isPresent).orElseThrow();
    }

    /** Waits until the assertions pass. */
    public void untilAsserted(String what, Executable assertions) {
        var failures = new ArrayList<>(retried);
        failures.add(AssertionError.class);
        new Poller(timeout, failures, details).until(what, () -> {
            try {
                assertions.execute();
                return true;
            } catch (Throwable failure) {
                throw Poller.<RuntimeException>rethrow(failure);
            }
        });
    }

    public <T> T until(String what, Callable<T> value, Predicate<? super T> matches) {
        long start = System.nanoTime();
        while (true) {
            long attempt = System.nanoTime();
            Object last;
            try {
                T seen = value.call();
                if (matches.test(seen)) {
                    return seen;
                }
                last = seen;
            } catch (Exception | AssertionError failure) {
                if (retried.stream().noneMatch(type -> type.isInstance(failure))) {
                    throw Poller.<RuntimeException>rethrow(failure);
                }
                last = failure;
            }
            long now = System.nanoTime();
            if (now - start > timeout.toNanos()) {
                throw new AssertionError(
                        "Timed out after %s waiting for: %s. Last seen: %s%n%s"
                                .formatted(timeout, what, last, details.get()),
                        last instanceof Throwable cause ? cause : null);
            }
            // Long waits and expensive checks poll less often, which leaves the CPU to the awaited process.
            pause(what, Math.max((now - start) / 20, now - attempt));
        }
    }

    private static void pause(String what, long nanos) {
        try {
            Thread.sleep(Duration.ofNanos(Math.clamp(nanos, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("Interrupted while waiting for: " + what, e);
        }
    }

    /** Throws a checked exception unchanged, so that callers need not declare it. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> RuntimeException rethrow(Throwable failure) throws E {
        throw (E) failure;
    }
}
