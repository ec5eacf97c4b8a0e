package io.moorage.discovery.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Checks the passwords of HTTP's scheme Basic (RFC 7617). One thread computes all hashes, so wrong passwords can take one CPU at
 * most, and delay no client whose password has been accepted before. Thread-safe.
 */
final class Logins implements AutoCloseable {
    /** The different passwords that may wait for one login, so that it cannot take the room of all others. */
    static final int WAITING_PER_LOGIN_MAX = 8;

    static final int WAITING_MAX = 128;

    /** The time for an MD5 hash grows with the password. */
    static final int HEADER_CHARS_MAX = 1_024;

    private static final String SCHEME = "Basic ";

    /** Only salted digests of passwords are kept. */
    private final String salt = UUID.randomUUID().toString();

    private final Map<Login, String> accepted = new ConcurrentHashMap<>();
    private final Map<Attempt, CompletableFuture<Boolean>> waiting = new HashMap<>();
    private final ExecutorService hasher;

    /** The rest of a request's routing, which must not happen without the password, because it may wake the service. */
    @FunctionalInterface
    interface Admitted {
        Lease lease() throws Rejection;
    }

    private record Attempt(Login login, String digest) {}

    Logins() {
        this(Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("proxy-logins").factory()));
    }

    Logins(ExecutorService hasher) {
        this.hasher = hasher;
    }

    /** Returns a lease that names no instance until the request's password has been accepted. */
    Lease admit(Login login, HttpHeaders request, Admitted admitted) throws Rejection {
        var credentials = credentials(request).orElseThrow(() -> unauthorized(login));
        var digest = DigestUtils.sha256Hex(salt + credentials);
        return digest.equals(accepted.get(login))
                ? admitted.lease()
                : new PendingLease(check(new Attempt(login, digest), credentials)
                        .thenApply(valid -> valid
                                ? admitted
                                : () -> {
                                    throw unauthorized(login);
                                }));
    }

    /** Deletes the passwords of logins that no route has any more. */
    void retain(Supplier<Set<Login>> current) {
        if (!accepted.isEmpty()) {
            accepted.keySet().retainAll(current.get());
        }
    }

    /** A browser sends many requests at once, which share one check. */
    private synchronized CompletableFuture<Boolean> check(Attempt attempt, String credentials) throws Rejection {
        var shared = waiting.get(attempt);
        if (shared != null) {
            return shared;
        }
        long own = waiting.keySet().stream()
                .filter(other -> other.login().equals(attempt.login()))
                .count();
        if (own >= WAITING_PER_LOGIN_MAX || waiting.size() >= WAITING_MAX || hasher.isShutdown()) {
            throw new Rejection(
                    429, "Too many passwords are being checked. Try again.", Map.of(HttpHeaderNames.RETRY_AFTER, "1"));
        }
        var result = CompletableFuture.supplyAsync(() -> verify(attempt, credentials), hasher);
        waiting.put(attempt, result);
        return result;
    }

    private boolean verify(Attempt attempt, String credentials) {
        boolean valid = false;
        try {
            valid = attempt.login().accepts(credentials);
            return valid;
        } finally {
            // One step, so that an accepted password no longer takes the place of a waiting one.
            synchronized (this) {
                waiting.remove(attempt);
                if (valid) {
                    accepted.put(attempt.login(), attempt.digest());
                }
            }
        }
    }

    /** Of two headers, the instance might read the one that was not checked. */
    private static Optional<String> credentials(HttpHeaders request) {
        var headers = request.getAll(HttpHeaderNames.AUTHORIZATION);
        var header = headers.size() == 1 ? headers.getFirst() : "";
        if (header.length() > HEADER_CHARS_MAX || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        try {
            var bytes =
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
            return Optional.of(new String(bytes, ISO_8859_1));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static Rejection unauthorized(Login login) {
        return new Rejection(
                401,
                "The service needs a user name and password.",
                Map.of(
                        HttpHeaderNames.WWW_AUTHENTICATE,
                        "Basic realm=\"%s\", charset=\"UTF-8\"".formatted(login.realm())));
    }

    @Override
    public synchronized void close() {
        hasher.shutdown();
    }
}
