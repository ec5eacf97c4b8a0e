package io.moorage.master.certificates;

import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.api.secret.SecretStore;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.acme.AcmeClient;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.secrets.Secrets;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The secrets with the ACME account, the automatic certificates and the records of DNS challenges. They are in roles of
 * their own, so that a team can neither replace one nor give it to a task. Thread-safe.
 */
final class AcmeSecrets {
    static final Role ROLE = new Role("moorage.acme");

    private static final String WILDCARDS = "wildcard/";
    private static final String RECORDS = "dns-record/";
    private static final SecretId ACCOUNT = new SecretId(ROLE, "account");
    private static final int VERSION = 1;
    private static final Ticket UNANSWERED = new Ticket(0);
    private static final Duration COMMIT_PAUSE = Duration.ofMillis(50);
    private static final int COMMIT_POLLS_MAX = 300;

    private final MasterLoop loop;
    private final Secrets secrets;
    private final Map<SecretId, Cached> cache = new ConcurrentHashMap<>();

    private record Cached(StoredSecret secret, OrderState state) {}

    interface Decoder<T> {
        T read(JsonObject json) throws PemBundle.InvalidException, GeneralSecurityException;
    }

    AcmeSecrets(MasterLoop loop, Secrets secrets) {
        this.loop = loop;
        this.secrets = secrets;
    }

    /** Each top-level role has its own limit of secrets, and gets a new key for a name that another one had. */
    static SecretId id(Role owner, String host) {
        var team = Environment.baseOf(owner);
        return new SecretId(
                team.equals(Role.DEFAULT)
                        ? ROLE
                        : new Role(ROLE.value() + "/" + team.value().split("/", -1)[0]),
                host);
    }

    static SecretId wildcardId(String wildcard) {
        return new SecretId(ROLE, WILDCARDS + wildcard.substring("*.".length()));
    }

    static boolean isWildcard(SecretId id) {
        return id.name().startsWith(WILDCARDS);
    }

    static SecretId recordId(String key) {
        return new SecretId(ROLE, RECORDS + key);
    }

    /** Returns the secrets of {@link PublishedRecords}, and when each was stored. */
    Map<SecretId, Instant> records() {
        return all().values().stream()
                .filter(secret -> isRecord(secret.id()))
                .collect(Collectors.toMap(StoredSecret::id, StoredSecret::updatedAt));
    }

    private static boolean isRecord(SecretId id) {
        return id.role().equals(ROLE) && id.name().startsWith(RECORDS);
    }

    /** Returns the secrets of all host names and wildcards. */
    Set<SecretId> ids() {
        var ids = all().keySet().stream()
                .filter(id -> id.role().within(ROLE) && !id.equals(ACCOUNT) && !isRecord(id))
                .collect(Collectors.toSet());
        cache.keySet().retainAll(ids);
        return ids;
    }

    /** The same as {@link #read}, but cached and without the key. */
    OrderState state(SecretId id) throws IOException {
        var secret = all().get(id);
        if (secret == null) {
            return OrderState.NONE;
        }
        var known = cache.get(id);
        if (known == null || !known.secret().equals(secret)) {
            known = new Cached(secret, decode(secret, StoredOrder::read).state());
            cache.put(id, known);
        }
        return known.state();
    }

    StoredOrder read(SecretId id) throws IOException {
        return read(id, StoredOrder::read).orElse(StoredOrder.NONE);
    }

    <T> Optional<T> read(SecretId id, Decoder<T> decoder) throws IOException {
        var secret = all().get(id);
        return secret == null ? Optional.empty() : Optional.of(decode(secret, decoder));
    }

    /** Blocks until the value is committed. Nothing is written once the epoch has ended. */
    void write(Epoch epoch, SecretId id, JsonObject json) throws IOException, InterruptedException {
        var value = Blob.utf8(json.put("v", VERSION).encode());
        if (value.length() > SecretStore.VALUE_BYTES_MAX) {
            throw new IOException("Cannot store %s: it is too large".formatted(id));
        }
        var secret = secrets.cipher().encrypt(id, value, Instant.now());
        // Earlier states of an order are of no use, and would keep old private keys.
        var command = new Command.SetSecret(UNANSWERED, secret, Optional.empty(), Command.SetSecret.Mode.OVERWRITE);
        secrets.exchange().share(secret.keyId()).onSuccess(shared -> loop.offer(epoch, command));
        for (int poll = 0; poll < COMMIT_POLLS_MAX && loop.published().epoch().equals(Optional.of(epoch)); poll++) {
            Thread.sleep(COMMIT_PAUSE);
            if (Optional.ofNullable(all().get(id))
                    .flatMap(secrets.cipher()::decrypt)
                    .equals(Optional.of(value))) {
                return;
            }
        }
        throw new IOException("Cannot store %s. Check the masters and the limits on secrets".formatted(id));
    }

    void remove(Epoch epoch, SecretId id) {
        loop.offer(epoch, new Command.RemoveSecret(UNANSWERED, id));
    }

    AcmeClient.AccountKey account(Epoch epoch) {
        return new AcmeClient.AccountKey() {
            @Override
            public KeyPair get() throws IOException, InterruptedException {
                var stored = all().get(ACCOUNT);
                if (stored != null) {
                    return decode(stored, AcmeSecrets::readKey);
                }
                var key = AcmeClient.newKey();
                write(
                        epoch,
                        ACCOUNT,
                        JsonObject.of(
                                "public",
                                key.getPublic().getEncoded(),
                                "private",
                                key.getPrivate().getEncoded()));
                return key;
            }

            @Override
            public void discard() {
                remove(epoch, ACCOUNT);
            }
        };
    }

    private static KeyPair readKey(JsonObject json) throws GeneralSecurityException {
        var keys = KeyFactory.getInstance("EC");
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(json.getBinary("public"))),
                keys.generatePrivate(new PKCS8EncodedKeySpec(json.getBinary("private"))));
    }

    private <T> T decode(StoredSecret secret, Decoder<T> decoder) throws IOException {
        var value = secrets.cipher()
                .decrypt(secret)
                .orElseThrow(() -> new IOException(
                        "Cannot read %s: this master lacks its key. Restore the key file, or remove the secret"
                                .formatted(secret.id())));
        try {
            var json = new JsonObject(value.toUtf8());
            if (json.getInteger("v") == VERSION) {
                return decoder.read(json);
            }
        } catch (PemBundle.InvalidException | GeneralSecurityException | RuntimeException ignored) {
            // The parsers' messages may quote the key.
        }
        throw new IOException(
                "Cannot read %s: it is damaged or from a newer release. Upgrade the master, or remove the secret"
                        .formatted(secret.id()));
    }

    private Map<SecretId, StoredSecret> all() {
        return loop.published().state().decided().secrets();
    }
}
