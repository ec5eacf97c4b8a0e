package io.moorage.cli.client;

import io.moorage.protocol.api.TokenApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The short-lived tokens that one process obtains with a renewing credential. It ignores the wall clock, which may jump. Thread-safe. */
public final class TokenSession {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int UNAUTHORIZED = 401;

    /** Renewals store nothing. Frequent ones leave nearly the whole lifetime for an outage, and soon repair a clock step or a restore. */
    private static final Duration INTERVAL_MAX = Duration.ofSeconds(10);

    private final String url = TokenApi.RENEW_TOKEN.url(UUID.randomUUID().toString());
    private final TokenFile credential;
    private volatile String token = "";
    private volatile long dueNanos = System.nanoTime();
    private boolean ended;

    public TokenSession(Path file) {
        credential = new TokenFile(file.toString());
        if (!credential.read().startsWith("moorcred")) {
            throw FailedException.usage(
                    "Cannot use '%s' as a credential.".formatted(file),
                    "It does not contain a renewing credential.",
                    "Create one with 'moor token create NAME --renewing ingress|monitoring'.");
        }
    }

    /** Returns the latest token, which is empty before the first request. */
    public String token() {
        return token;
    }

    /** Sends a request with a current token. A request that fails with 401 has had no effect, so it is repeated with a new token. */
    Answer send(MasterClient master, Function<MasterClient, Answer> request) {
        if (System.nanoTime() - dueNanos < 0) {
            var answer = request.apply(master.bearing(token));
            if (answer.status() != UNAUTHORIZED) {
                return answer;
            }
        }
        return renew(master).orElseGet(() -> request.apply(master.bearing(token)));
    }

    /** Returns the master's response if it refuses. */
    private synchronized Optional<Answer> renew(MasterClient master) {
        if (ended) {
            return Optional.empty();
        }
        var answer = master.bearing(credential.read()).send("PUT", url, TIMEOUT);
        if (!answer.ok()) {
            return Optional.of(answer);
        }
        token = answer.json().path("token").asText();
        var ttl = Duration.ofSeconds(answer.json().path("ttlSeconds").asLong());
        dueNanos = System.nanoTime() + Math.min(ttl.toNanos() / 4, INTERVAL_MAX.toNanos());
        return Optional.empty();
    }

    /** Revokes the session's tokens. */
    public synchronized void end(LearnedMasters masters) throws IOException {
        ended = true;
        if (!token.isEmpty()) {
            new RotatingMasters(masters)
                    .rotate(master -> master.bearing(credential.read()).send("DELETE", url, TIMEOUT));
        }
    }
}
