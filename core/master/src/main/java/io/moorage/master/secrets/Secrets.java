package io.moorage.master.secrets;

import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.loop.MasterLoop;
import io.moorage.trust.Keyring;
import io.vertx.core.Vertx;
import java.util.Optional;

/** The secret handling of one master. */
public record Secrets(SecretCipher cipher, SecretResolver resolver, KeyExchange exchange) {
    private static final long INTERVAL_MILLIS = 2_000;
    private static final int REENCRYPTIONS_MAX = 100;
    private static final Ticket UNANSWERED = new Ticket(0);

    /** Creates the parts and starts their periodic work, which stops with Vert.x. */
    public static Secrets start(
            Vertx vertx,
            MasterLoop loop,
            Keyring keys,
            KeyExchange exchange,
            ExternalStores stores,
            TaskTokens tokens) {
        var cipher =
                new SecretCipher(keys, () -> loop.published().state().decided().secretKey());
        var generator = new SecretGenerator(loop, cipher, exchange);
        var secrets = new Secrets(
                cipher,
                new SecretResolver(() -> loop.published().state(), cipher, stores, generator::create, tokens),
                exchange);
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> {
            secrets.resolver().prune();
            exchange.shareUsed();
            exchange.shareStoreKeys();
        });
        return secrets;
    }

    /**
     * Keeps moving secrets to the active key, so that it alone can restore a backup. Any leader continues the work.
     *
     * @param clusterSecret whether all masters derive the same key; if not, they share one only after a rotation
     */
    public void startReencryption(Vertx vertx, MasterLoop loop, boolean clusterSecret) {
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> {
            var published = loop.published();
            var target = cipher.activeId();
            if (!cipher.keys().has(target)
                    || (!clusterSecret && cipher.rotated().get().isEmpty())) {
                return;
            }
            published
                    .epoch()
                    .ifPresent(epoch -> published.state().decided().secrets().values().stream()
                            .filter(old -> cipher.needsKey(old, target))
                            .flatMap(old -> reencryption(old).stream())
                            .limit(REENCRYPTIONS_MAX)
                            .forEach(command -> loop.offer(epoch, command)));
        });
    }

    private Optional<Command> reencryption(StoredSecret old) {
        return cipher.reencrypt(old).map(fresh -> new Command.SetSecret(UNANSWERED, fresh, Optional.of(old)));
    }
}
