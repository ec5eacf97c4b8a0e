package io.moorage.master.setup;

import io.moorage.api.TokenScope;
import io.moorage.codec.Sha256;
import io.moorage.codec.text.UserText;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tokens.EndedTokens;
import io.moorage.engine.command.tokens.JoinHandler;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.JoinRecord;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.rules.RuleRoutes;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.master.tokens.TokenRoutes;
import io.moorage.protocol.api.SetupApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.moorage.trust.SetupToken;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The routes that {@code moor setup} calls on a joining host. Only the holder of the cluster secret can create their tokens.
 *
 * @param backups has the flags that apply on another host, which a new master needs just as a restored one does
 */
public record SetupRoutes(
        Optional<ClusterSecret> secret,
        Supplier<Optional<BackupConfig>> backups,
        RuleRoutes rules,
        TokenIssuer issuer,
        InstantSource clock)
        implements Feature {
    /** The flags whose files are not copied, because a copy would name another host and never be renewed. */
    public static final List<String> RENEWED_FILES = List.of("tls-cert", "tls-key");

    @Override
    public void mount(Routes routes) {
        if (secret.isEmpty()) {
            routes.addUnavailable(SetupApi.SET_UP_MASTER, SetupApi.SET_UP_INGRESS, SetupApi.RECORD_JOIN_TOKEN);
        } else {
            routes.handle(SetupApi.SET_UP_MASTER, this::master);
            routes.handle(SetupApi.SET_UP_INGRESS, this::ingress);
            routes.handle(SetupApi.RECORD_JOIN_TOKEN, this::record);
        }
    }

    /** Returns the token's record, or responds with a rejection. */
    private Optional<IssuedToken> admit(Call<?, ?> call, String text, SetupToken.Kind kind) {
        var context = call.context();
        context.response().putHeader("cache-control", "no-store");
        var token = SetupToken.verify(secret.orElseThrow(), text).filter(signed -> signed.kind() == kind);
        var now = clock.instant();
        if (token.isEmpty()) {
            Answers.refuse(
                    context, 403, "The token is not this cluster's setup token for the service '%s'.".formatted(kind));
        } else if (!now.isBefore(token.get().expires())) {
            Answers.refuse(
                    context,
                    403,
                    "The token expired at %s.".formatted(token.get().expires()));
        } else if (!call.published().leads()) {
            Answers.later(context, "No leader is elected.");
        } else {
            Caller.signIn(context, "setup:" + kind);
            return Optional.of(IssuedToken.ofJoin(
                    token.get().id(), kind.name(), now, token.get().expires()));
        }
        return Optional.empty();
    }

    private void record(Call<SetupApi.JoinTokenText, TokenApi.Token> call) {
        var text = call.body().token();
        SetupToken.parse(text)
                .map(token -> admit(call, text, token.kind()))
                .orElseGet(() -> admitAgent(call, text))
                .ifPresent(token -> store(call, token, () -> call.respond(TokenRoutes.describe(token))));
    }

    private Optional<IssuedToken> admitAgent(Call<?, ?> call, String text) {
        var now = clock.instant();
        var checked = JoinToken.check(secret.orElseThrow(), text, now);
        if (checked.token().isEmpty()) {
            Answers.refuse(call.context(), 403, checked.problem());
        } else {
            Caller.signIn(call.context(), "setup:agent");
        }
        return checked.token().map(token -> JoinRecord.of(token, now));
    }

    /** The engine rejects a token that was revoked or that another host has used. */
    private static void store(Call<?, ?> call, IssuedToken record, Runnable next) {
        call.master()
                .tickets()
                .submitAuthorized(call.context(), ticket -> new Command.IssueToken(ticket, record), next);
    }

    private void master(Call<SetupApi.MasterJoin, SetupApi.MasterSetup> call) {
        admit(call, call.body().token(), SetupToken.Kind.master).ifPresent(token -> {
            var shared = backups.get()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "The leader has no store. Run 'moor setup --store' on every master's host first."));
            var host = HexFormat.of()
                    .formatHex(Sha256.newDigest().digest(call.body().hostKey().getBytes(StandardCharsets.UTF_8)));
            store(call, token.usedBy(host), () -> respondWithSecret(call, shared));
        });
    }

    /** Omits the rule files that the registry has. A reload of their copies would bring back old passwords and grants. */
    private void respondWithSecret(Call<?, SetupApi.MasterSetup> call, BackupConfig shared) {
        var stored = call.published().state().decided().rules().files();
        var flags = new HashMap<>(shared.flags());
        Stream.of(RuleKind.values())
                .filter(kind -> stored.containsKey(kind.key()))
                .forEach(kind -> flags.remove(kind.flag().substring("--".length())));
        call.master()
                .vertx()
                .executeBlocking(
                        () -> {
                            var files = new HashMap<String, String>();
                            for (var file : shared.files().entrySet()) {
                                if (flags.containsKey(file.getKey()) && !RENEWED_FILES.contains(file.getKey())) {
                                    files.put(file.getKey(), UserText.read(file.getValue()));
                                }
                            }
                            return new SetupApi.MasterSetup(secret.orElseThrow().encoded(), flags, files);
                        },
                        false)
                .onSuccess(call::respond)
                .onFailure(call.context()::fail);
    }

    private void ingress(Call<SetupApi.IngressJoin, SetupApi.IngressSetup> call) {
        var token = admit(call, call.body().token(), SetupToken.Kind.ingress);
        if (token.isEmpty()) {
            return;
        }
        if (EndedTokens.isRevoked(call.published().state().decided(), token.get())) {
            Answers.refuse(call.context(), 403, JoinHandler.REVOKED);
            return;
        }
        var address = call.body().address();
        rules.admitIngress(call, address, () -> respondWithCredential(call, "ingress-" + address));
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
