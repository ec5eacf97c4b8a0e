package io.moorage.master.webhooks;

import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.endpoints.BoundedBody;
import io.moorage.master.secrets.SecretCipher;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HoldGuard;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.WebhookApi;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Receives the webhooks of git servers. A webhook only means "look now": its body is hashed and discarded, so duplicates and their
 * order cannot matter. Nothing reaches the loop before the signature has passed.
 */
public final class WebhookRoutes implements Feature {
    /** GitHub sends no more. */
    private static final int BODY_BYTES_MAX = 25 << 20;

    private static final long PAUSE_MILLIS = 1_000;

    /** The same for every cause, so that nobody learns which workloads exist. */
    private static final String REJECTION =
            "Cannot accept the webhook: its signature is missing or wrong, or the workload or its secret does not exist. "
                    + "Sign it with the secret 'webhook/KIND/ID' of the workload's role.";

    private final MasterContext master;
    private final WebhookSecrets secrets;
    private final Coalescer<SyncAction.Target, Response> syncs;
    private final Supplier<Optional<String>> publicUrl;

    public WebhookRoutes(
            MasterContext master, SecretCipher cipher, SyncAction sync, Supplier<Optional<String>> publicUrl) {
        this.master = master;
        this.publicUrl = publicUrl;
        secrets = new WebhookSecrets(
                () -> master.loop().published().state().decided().secrets(), cipher);
        syncs = new Coalescer<>(sync::start, next -> master.vertx().setTimer(PAUSE_MILLIS, timer -> next.run()));
    }

    @Override
    public void mount(Routes routes) {
        routes.add(WebhookApi.RECEIVE_WEBHOOK, this::receive);
        routes.handle(WebhookApi.GET_PUBLIC_URL, call -> call.respond(new WebhookApi.PublicUrl(publicUrl.get())));
    }

    private void receive(RoutingContext context) {
        var request = context.request();
        var proof = Proof.in(request.headers());
        if (proof.isEmpty()) {
            BoundedBody.refuse(master.vertx(), request, 403, REJECTION);
            return;
        }
        if (!master.loop().published().leads()) {
            BoundedBody.refuse(
                    master.vertx(), request, 503, "Cannot accept the webhook: no master leads. Retry shortly.");
            return;
        }
        var workload = context.pathParam("kind") + "/" + Objects.requireNonNullElse(context.pathParam("*"), "");
        var checks = new LinkedHashMap<Role, Proof.Check>();
        secrets.of(workload).forEach(key -> checks.put(key.role(), proof.get().check(key.value())));
        // Without a secret, the body is read and hashed all the same, or the time would reveal that.
        var readers = checks.isEmpty() ? List.of(proof.get().check(new byte[1])) : checks.values();
        BoundedBody.stream(
                master.vertx(),
                request,
                BODY_BYTES_MAX,
                chunk -> {
                    var bytes = chunk.getBytes();
                    readers.forEach(check -> check.body().accept(bytes));
                },
                () -> sync(
                        context,
                        checks.entrySet().stream()
                                .filter(check -> check.getValue().passes().getAsBoolean())
                                .map(check -> new SyncAction.Target(workload, check.getKey()))
                                .toList()));
    }

    /** Tries the targets in order. There are several only if roles have the same secret. */
    private void sync(RoutingContext context, List<SyncAction.Target> targets) {
        if (targets.isEmpty()) {
            Answers.refuse(context, 403, REJECTION);
        } else if (!HoldGuard.rejectsEdit(context, master.loop())) {
            var share = syncs.request(targets.getFirst());
            if (share.joined()) {
                AuditLog.omit(context); // A flood must not displace the log's other lines.
            }
            Future.fromCompletionStage(share.result(), master.vertx().getOrCreateContext())
                    .onFailure(error ->
                            Answers.later(context, "Cannot start 'sync': the plugin did not respond. Retry shortly."))
                    .onSuccess(response -> {
                        if (response.status() == 404) {
                            sync(context, targets.subList(1, targets.size()));
                        } else if (response.status() < 300) {
                            Answers.json(context, 202, new Empty());
                        } else {
                            Answers.refuse(context, response.status(), SyncAction.field(response, "message"));
                        }
                    });
        }
    }
}
