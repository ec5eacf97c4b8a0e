package io.moorage.cli.client;

import java.net.HttpURLConnection;
import java.util.function.Supplier;

/** Repeats a write that a standby declined to forward just after a pause. Such a write has had no effect. */
final class UnforwardedWrites {
    static final int ATTEMPTS_MAX = 20;
    private static final long DELAY_MILLIS_MAX = 1_000;

    private UnforwardedWrites() {}

    /** Other responses with status 503 leave open whether the write took effect, so they are returned as they are. */
    static Answer repeat(Supplier<Answer> request) {
        for (int attempt = 1; ; attempt++) {
            var answer = request.get();
            var delay = answer.json().path("repeatAfterMillis");
            if (answer.status() != HttpURLConnection.HTTP_UNAVAILABLE || !delay.isNumber() || attempt == ATTEMPTS_MAX) {
                return answer;
            }
            try {
                Thread.sleep(Math.clamp(delay.asLong(), 0, DELAY_MILLIS_MAX));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return answer;
            }
        }
    }
}
