package io.moorage.master.certificates;

import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.secrets.SecretResolver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads secrets as certificates. Proxies poll every second, so it caches the results, without keys. Thread-safe. */
final class CertificateSecrets {
    /** Bounds the delay for other secret stores, which report no changes. */
    private static final Duration CACHED_FOR = Duration.ofSeconds(30);

    private final MasterLoop loop;
    private final SecretResolver resolver;
    private final Map<SecretId, Reading> cache = new ConcurrentHashMap<>();

    /** The chain in a secret, or else why there is none. */
    record Reading(Optional<StoredSecret> stored, Instant at, Optional<CertificateChain> chain, String failure) {
        Optional<String> problem(String host, Instant now) {
            return chain.isEmpty() ? Optional.of(failure) : chain.get().problem(host, now);
        }
    }

    CertificateSecrets(MasterLoop loop, SecretResolver resolver) {
        this.loop = loop;
        this.resolver = resolver;
    }

    /** Blocks. */
    PemBundle read(SecretId id) throws PemBundle.InvalidException {
        try {
            return PemBundle.parse(resolver.read(id).toUtf8());
        } catch (IOException e) {
            throw (PemBundle.InvalidException)
                    new PemBundle.InvalidException(String.valueOf(e.getMessage())).initCause(e);
        }
    }

    /** May block. */
    Reading inspect(SecretId id, Instant now) {
        var stored =
                Optional.ofNullable(loop.published().state().decided().secrets().get(id));
        var known = cache.get(id);
        if (known != null && known.stored().equals(stored) && isFresh(known, now)) {
            return known;
        }
        cache.values().removeIf(old -> !isFresh(old, now));
        Reading reading;
        try {
            reading = new Reading(stored, now, Optional.of(read(id).chain()), "");
        } catch (PemBundle.InvalidException e) {
            reading = new Reading(stored, now, Optional.empty(), String.valueOf(e.getMessage()));
        }
        cache.put(id, reading);
        return reading;
    }

    private static boolean isFresh(Reading reading, Instant now) {
        return reading.at().plus(CACHED_FOR).isAfter(now);
    }
}
