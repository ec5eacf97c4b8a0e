package io.moorage.content.model;

import io.moorage.api.retry.BackoffPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** The attempts of one transfer. It waits longer after each failure, or as long as the server requests. Not thread-safe. */
public final class Retries {
    /** Hugging Face counts requests in windows of five minutes. */
    static final Duration PAUSE_MAX = Duration.ofMinutes(6);

    private static final BackoffPolicy BACKOFF = BackoffPolicy.doubling(Duration.ofMillis(500), PAUSE_MAX);

    /** The wait before the next attempt. */
    public interface Pause {
        void await(Duration time, String cause) throws InterruptedException;
    }

    /** One attempt. */
    public interface Attempt<T> {
        T run() throws IOException;
    }

    /** A response that invites another attempt. */
    static final class BusyException extends IOException {
        private static final long serialVersionUID = 1;

        private final Duration requested;

        BusyException(String message, Duration requested) {
            super(message);
            this.requested = requested;
        }
    }

    private final int attemptsMax;
    private final Pause pause;
    private int failures;

    public Retries(int attemptsMax, Pause pause) {
        this.attemptsMax = attemptsMax;
        this.pause = pause;
    }

    /** Forgets the earlier failures, so that a long transfer survives any number of interruptions. */
    public void progressed() {
        failures = 0;
    }

    public <T> T run(Attempt<T> attempt) throws IOException, InterruptedException {
        for (failures = 0; ; ) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (e instanceof ModelException) {
                    throw e;
                }
                var cause =
                        Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
                var requested = e instanceof BusyException busy ? busy.requested : Duration.ZERO;
                if (++failures >= attemptsMax || requested.compareTo(PAUSE_MAX) > 0) {
                    throw new ModelException(cause + ". Check the server and the network, or retry later");
                }
                pause.await(Collections.max(List.of(requested, BACKOFF.delay(failures))), cause);
            }
        }
    }
}
