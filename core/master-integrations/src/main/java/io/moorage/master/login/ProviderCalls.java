package io.moorage.master.login;

import io.moorage.master.identity.OidcConfig;
import io.moorage.master.server.HttpException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Runs a bounded number of calls to the identity provider, off the event loops and their workers. */
final class ProviderCalls {
    static final int CONCURRENT_MAX = 32;

    /** Of one request. A sign-in makes up to four, and the CLI waits for 30 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final OidcConfig config;
    private final InstantSource clock;
    private final Semaphore free = new Semaphore(CONCURRENT_MAX);
    private @Nullable OidcProvider provider;

    interface Use<T> {
        T apply(OidcProvider provider) throws LoginException;
    }

    ProviderCalls(OidcConfig config, InstantSource clock) {
        this.config = config;
        this.clock = clock;
    }

    OidcConfig config() {
        return config;
    }

    <T> CompletableFuture<T> run(Use<T> use) {
        if (!free.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new HttpException(503, "Too many sign-ins are in progress. Retry shortly."));
        }
        var result = new CompletableFuture<T>();
        Thread.startVirtualThread(() -> {
            try {
                result.complete(applyAndRelease(use));
            } catch (LoginException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private <T> T applyAndRelease(Use<T> use) throws LoginException {
        try {
            return use.apply(provider());
        } finally {
            free.release();
        }
    }

    /** Created at the first use, so that the master's start loads neither the library nor an HTTP client. */
    private synchronized OidcProvider provider() {
        if (provider == null) {
            provider = new OidcProvider(config, TIMEOUT, clock);
        }
        return provider;
    }
}
