package io.moorage.master.setup;

import io.moorage.api.TokenScope;
import io.moorage.codec.text.UserText;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.identity.Caller;
import io.moorage.master.rules.RuleRoutes;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.protocol.api.SetupApi;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.SetupToken;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The routes that {@code moor setup} calls on a joining host. Only the holder of the cluster secret can create their tokens.
 *
 * @param backups has the flags that apply on another host, which a new master needs just as a restored one does
 */
public record SetupRoutes(
        Optional<ClusterSecret> secret,
        Optional<BackupConfig> backups,
        RuleRoutes rules,
        TokenIssuer issuer,
        InstantSource clock)
        implements Feature {
    /** The flags whose files are not copied, because a copy would name another host and never be renewed. */
    public static final List<String> RENEWED_FILES = List.of("tls-cert", "tls-key");

    @Override
    public void mount(Routes routes) {
        if (secret.isEmpty()) {
            routes.addUnavailable(SetupApi.SET_UP_MASTER, SetupApi.SET_UP_INGRESS);
        } else {
            routes.handle(SetupApi.SET_UP_MASTER, this::master);
            routes.handle(SetupApi.SET_UP_INGRESS, this::ingress);
        }
    }

    /** Responds with a rejection unless it returns true. */
    private boolean admits(Call<?, ?> call, String text, SetupToken.Kind kind) {
        var context = call.context();
        context.response().putHeader("cache-control", "no-store");
        var token = SetupToken.verify(secret.orElseThrow(), text).filter(signed -> signed.kind() == kind);
        if (token.isEmpty()) {
            Answers.refuse(
                    context, 403, "The token is not this cluster's setup token for the service '%s'.".formatted(kind));
        } else if (!clock.instant().isBefore(token.get().expires())) {
            Answers.refuse(
                    context,
                    403,
                    "The token expired at %s.".formatted(token.get().expires()));
        } else if (!call.published().leads()) {
            Answers.later(context, "No leader is elected.");
        } else {
            Caller.signIn(context, "setup:" + kind);
            return true;
        }
        return false;
    }

    private void master(Call<SetupApi.MasterJoin, SetupApi.MasterSetup> call) {
        if (!admits(call, call.body().token(), SetupToken.Kind.master)) {
            return;
        }
        var shared = backups.orElseThrow(() -> new IllegalArgumentException(
                "The leader has no store. Run 'moor setup --store' on every master's host first."));
        call.master()
                .vertx()
                .executeBlocking(
                        () -> {
                            var files = new HashMap<String, String>();
                            for (var file : shared.files().entrySet()) {
                                if (!RENEWED_FILES.contains(file.getKey())) {
                                    files.put(file.getKey(), UserText.read(file.getValue()));
                                }
                            }
                            return new SetupApi.MasterSetup(secret.orElseThrow().encoded(), shared.flags(), files);
                        },
                        false)
                .onSuccess(call::respond)
                .onFailure(call.context()::fail);
    }

    private void ingress(Call<SetupApi.IngressJoin, SetupApi.IngressSetup> call) {
        if (!admits(call, call.body().token(), SetupToken.Kind.ingress)) {
            return;
        }
        var address = call.body().address();
        if (!address.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
            throw new IllegalArgumentException("The address must be one IPv4 address.");
        }
        AuditLog.asked(call.context(), JsonObject.of("address", address));
        Runnable respond = () -> respondWithCredential(call, "ingress-" + address);
        call.master()
                .vertx()
                .executeBlocking(() -> rules.admitIngress(address), false)
                .onSuccess(change -> change.ifPresentOrElse(
                        command -> call.master().tickets().submitAuthorized(call.context(), command, respond), respond))
                .onFailure(call.context()::fail);
    }

    /** A repeated request gets the same credential. */
    private void respondWithCredential(Call<?, SetupApi.IngressSetup> call, String name) {
        call.published().state().decided().tokens().values().stream()
                .filter(token ->
                        token.principal().equals(name) && token.renews().equals(Optional.of(TokenScope.INGRESS)))
                .findFirst()
                .ifPresentOrElse(
                        token -> call.respond(new SetupApi.IngressSetup(issuer.text(token))),
                        () -> issuer.issueIngressCredential(
                                call.master(), call.context(), name, SetupApi.IngressSetup::new));
    }
}
