package io.moorage.master.certificates;

import io.moorage.api.Epoch;
import io.moorage.engine.change.SecretId;
import io.moorage.master.acme.AcmeClient;
import io.moorage.master.acme.DnsChallenge;
import io.moorage.master.acme.DnsException;
import io.moorage.master.acme.TxtRecord;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TXT records that may be in a zone. Each is stored before it is published, so that the next leader can remove it, or
 * this one after a failure. Thread-safe.
 */
final class PublishedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(PublishedRecords.class);
    private static final Duration RETRY_PAUSE = Duration.ofMinutes(10);
    /** The pauses of failing orders leave fewer than ten records of a wildcard in this time. */
    private static final Duration KEPT_FOR = Duration.ofHours(4);

    private final AcmeSecrets secrets;
    private final Map<SecretId, Instant> attempts = new ConcurrentHashMap<>();

    PublishedRecords(AcmeSecrets secrets) {
        this.secrets = secrets;
    }

    AcmeClient.Records of(Epoch epoch, DnsChallenge dns) {
        return new AcmeClient.Records() {
            @Override
            public void publish(TxtRecord record) throws DnsException, IOException, InterruptedException {
                secrets.write(epoch, id(record), JsonObject.of("name", record.name(), "value", record.value()));
                dns.publish(record);
            }

            @Override
            public void remove(TxtRecord record) throws InterruptedException {
                try {
                    dns.remove(record);
                    secrets.remove(epoch, id(record));
                } catch (DnsException e) {
                    LOG.warn("Cannot remove the TXT record '{}': {}.", record.name(), e.getMessage());
                }
                attempts.put(id(record), Instant.now());
            }
        };
    }

    /** Ends the pauses, because other settings may succeed. */
    void retryAll() {
        attempts.clear();
    }

    /** Returns the next record to remove. Call it only while no order has a record. */
    Optional<TxtRecord> leftover(Instant now) {
        var stored = secrets.records();
        attempts.values().removeIf(at -> Duration.between(at, now).abs().compareTo(RETRY_PAUSE) > 0);
        return stored.entrySet().stream()
                .filter(one -> !attempts.containsKey(one.getKey()))
                .sorted(Comparator.comparing(one -> one.getValue()))
                .flatMap(one -> read(one.getKey()).stream())
                .findFirst();
    }

    /**
     * Gives up on old records.
     *
     * @param removable whether the settings allow an attempt, which each record then gets first
     */
    void expire(Epoch epoch, boolean removable, Instant now) {
        secrets.records().forEach((id, storedAt) -> {
            if (storedAt.plus(KEPT_FOR).isBefore(now) && (!removable || attempts.containsKey(id))) {
                read(id).ifPresent(record -> LOG.warn(
                        "Cannot remove the value '{}' of the TXT record '{}'. Remove it by hand.",
                        record.value(),
                        record.name()));
                secrets.remove(epoch, id);
            }
        });
    }

    private Optional<TxtRecord> read(SecretId id) {
        try {
            return secrets.read(id, json -> new TxtRecord(json.getString("name"), json.getString("value")));
        } catch (IOException e) {
            return Optional.empty(); // Without the key, the orders report their own secrets.
        }
    }

    private static SecretId id(TxtRecord record) {
        var text = record.name() + " " + record.value();
        return AcmeSecrets.recordId(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString());
    }
}
