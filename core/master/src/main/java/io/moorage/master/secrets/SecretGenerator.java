package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.loop.MasterLoop;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/** Creates secrets with random values. Tasks get a value only once it is committed. Thread-safe. */
final class SecretGenerator {
    private static final int BYTES = 32;
    private static final Ticket UNANSWERED = new Ticket(0);

    private final SecureRandom random = new SecureRandom();
    private final MasterLoop loop;
    private final SecretCipher cipher;
    private final KeyExchange exchange;

    SecretGenerator(MasterLoop loop, SecretCipher cipher, KeyExchange exchange) {
        this.loop = loop;
        this.cipher = cipher;
        this.exchange = exchange;
    }

    /** Starts to create a secret. Of concurrent values, the first is kept. Does not block. */
    void create(SecretId id) {
        var secret = cipher.encrypt(id, value(), Instant.now());
        var command = new Command.SetSecret(UNANSWERED, secret, Optional.empty(), Command.SetSecret.Mode.IF_ABSENT);
        exchange.share(secret.keyId())
                .onSuccess(shared -> loop.published().epoch().ifPresent(epoch -> loop.offer(epoch, command)));
    }

    private Blob value() {
        var bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return Blob.utf8(HexFormat.of().formatHex(bytes));
    }
}
