package io.moorage.master.webhooks;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.master.secrets.SecretCipher;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An index of the secrets {@code webhook/KIND/ID} of all roles. With it, a signature is checked before any plugin or external store
 * receives a request. Thread-safe.
 */
final class WebhookSecrets {
    /** Each role's secret costs a pass over the body. The oldest count, so that no team can displace another's. */
    static final int ROLES_MAX = 4;

    private static final String PREFIX = "webhook/";

    private final Supplier<Map<SecretId, StoredSecret>> stored;
    private final SecretCipher cipher;
    private Map<SecretId, StoredSecret> indexed = Map.of();
    private Map<String, List<StoredSecret>> byName = Map.of();

    /** The value of a role's secret, which is not empty. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared or printed.
    record Key(Role role, byte[] value) {}

    WebhookSecrets(Supplier<Map<SecretId, StoredSecret>> stored, SecretCipher cipher) {
        this.stored = stored;
        this.cipher = cipher;
    }

    /** Returns the keys for {@code KIND/ID}. */
    List<Key> of(String workload) {
        return index().getOrDefault(PREFIX + workload, List.of()).stream()
                .limit(ROLES_MAX)
                .flatMap(secret ->
                        cipher
                                .decrypt(secret)
                                .map(value -> new Key(secret.id().role(), withoutNewline(value.toBytes())))
                                .stream())
                .filter(key -> key.value().length > 0)
                .toList();
    }

    @SuppressWarnings(
            "ReferenceEquality") // The map is immutable, and comparing its entries would cost as much as indexing them.
    private synchronized Map<String, List<StoredSecret>> index() {
        var current = stored.get();
        if (current != indexed) {
            indexed = current;
            byName = current.values().stream()
                    .filter(secret -> secret.id().name().startsWith(PREFIX))
                    .sorted(Comparator.comparing(
                            secret -> secret.versions().getLast().createdAt()))
                    .collect(Collectors.groupingBy(secret -> secret.id().name()));
        }
        return byName;
    }

    private static byte[] withoutNewline(byte[] value) {
        int length = value.length;
        while (length > 0 && (value[length - 1] == '\n' || value[length - 1] == '\r')) {
            length--;
        }
        return Arrays.copyOf(value, length);
    }
}
