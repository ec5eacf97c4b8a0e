package io.moorage.master.secrets;

import io.moorage.engine.command.Command;
import io.moorage.engine.state.Decided;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.SecretApi;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The route that rotates the key of secrets. The key is on the disks of a majority before its ID is committed, so every
 * majority that can elect a leader has it. A failover before the commit leaves only an unused key.
 */
public record KeyRotation(MasterContext master, Secrets secrets) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(SecretApi.ROTATE_SECRET_KEY, this::rotate);
    }

    private void rotate(Call<Empty, SecretApi.NewSecretKey> call) {
        var eventLoop = master.vertx().getOrCreateContext();
        eventLoop
                .executeBlocking(() -> secrets.cipher().keys().generate(), false)
                .compose(id -> secrets.exchange().share(id).map(id))
                .onSuccess(id -> eventLoop.runOnContext(nothing -> commit(call, id)))
                .onFailure(
                        error -> Answers.refuse(call.context(), 500, "Cannot store a new key: " + error.getMessage()));
    }

    private void commit(Call<Empty, SecretApi.NewSecretKey> call, String id) {
        AuditLog.asked(call.context(), JsonObject.of("keyId", id));
        var lacking = secrets.exchange().lacking(id).stream()
                .map(MasterAddress::toString)
                .toList();
        if (lacking.size() * 2 >= master.peers().members().size()) {
            // Not 503, which clients retry: each attempt leaves a key.
            Answers.refuse(
                    call.context(),
                    409,
                    "Cannot rotate the key: a majority of the masters must store it, but %s did not. Check their logs, and retry."
                            .formatted(String.join(", ", lacking)));
            return;
        }
        call.submit(ticket -> new Command.RotateSecretKey(ticket, id), new SecretApi.NewSecretKey(id, lacking));
    }

    /** Returns the progress of the last rotation, if there was one. */
    static Optional<SecretApi.SecretKey> progress(Decided decided, Secrets secrets) {
        return decided.secretKey()
                .map(key -> new SecretApi.SecretKey(
                        key.id(),
                        key.rotatedAt(),
                        (int) decided.secrets().values().stream()
                                .filter(secret -> secrets.cipher().needsKey(secret, key.id()))
                                .count(),
                        secrets.exchange().lacking(key.id()).stream()
                                .map(MasterAddress::toString)
                                .toList()));
    }
}
