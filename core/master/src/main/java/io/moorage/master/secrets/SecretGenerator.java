package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.loop.MasterLoop;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Creates secrets with random values. Tasks get a value only once it is committed. Thread-safe. */
final class SecretGenerator {
    private static final int BYTES = 32;
    private static final Ticket UNANSWERED = new Ticket(0);

    private final SecureRandom random = new SecureRandom();
    private final MasterLoop loop;
    private final SecretCipher cipher;
    private final KeyExchange exchange;

    /** Tasks that start together must not overwrite each other's value. */
    private final Map<SecretId, StoredSecret> pending = new ConcurrentHashMap<>();

    SecretGenerator(MasterLoop loop, SecretCipher cipher, KeyExchange exchange) {
        this.loop = loop;
        this.cipher = cipher;
        this.exchange = exchange;
    }

    /** Starts to create a secret, unless it exists. Does not block. */
    void create(SecretId id) {
        var secret = pending.compute(
                id, (key, known) -> known != null || exists(id) ? known : cipher.encrypt(id, value(), Instant.now()));
        if (secret != null) {
            exchange.share(secret.keyId())
                    .onSuccess(shared -> loop.published()
                            .epoch()
                            .filter(epoch -> !exists(id))
                            .ifPresent(epoch ->
                                    loop.offer(epoch, new Command.SetSecret(UNANSWERED, secret, Optional.empty()))));
        }
    }

    /** Deletes the values that are committed, so that a removed secret gets a new one, and those that never can be. */
    void prune() {
        pending.values()
                .removeIf(secret -> exists(secret.id())
                        || !secret.keyId().equals(cipher.activeId())
                        || loop.published().epoch().isEmpty());
    }

    private boolean exists(SecretId id) {
        return loop.published().state().decided().secrets().containsKey(id);
    }

    private Blob value() {
        var bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return Blob.utf8(HexFormat.of().formatHex(bytes));
    }
}
