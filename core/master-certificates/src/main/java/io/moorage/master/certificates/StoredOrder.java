package io.moorage.master.certificates;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/**
 * The value of a host name's secret. One secret has the certificate and the state of its orders, so both change together.
 *
 * @param pem the chain and its key; empty before the first certificate
 */
record StoredOrder(OrderState state, String pem) {
    static final StoredOrder NONE = new StoredOrder(OrderState.NONE, "");

    static StoredOrder read(JsonObject json) throws PemBundle.InvalidException {
        var pem = json.getString("pem");
        var held = pem.isEmpty()
                ? Optional.<OrderState.Held>empty()
                : Optional.of(new OrderState.Held(
                        PemBundle.parse(pem).chain(),
                        json.getString("issuer", ""),
                        Instant.parse(json.getString("obtainedAt"))));
        return new StoredOrder(
                new OrderState(
                        held,
                        json.getString("directory", ""),
                        Instant.parse(json.getString("attemptedAt")),
                        Math.max(0, json.getInteger("failures")),
                        json.getString("error", ""),
                        Instant.parse(json.getString("retryAfter")),
                        json.getBoolean("pausesAll")),
                pem);
    }

    JsonObject toJson() {
        var json = new JsonObject()
                .put("pem", pem)
                .put("directory", state.directory())
                .put("attemptedAt", state.attemptedAt().toString())
                .put("failures", state.failures())
                .put("error", state.error())
                .put("retryAfter", state.retryAfter().toString())
                .put("pausesAll", state.pausesAll());
        state.held()
                .ifPresent(held -> json.put("issuer", held.directory())
                        .put("obtainedAt", held.obtainedAt().toString()));
        return json;
    }

    @Override
    public String toString() {
        return "StoredOrder[redacted]";
    }
}
