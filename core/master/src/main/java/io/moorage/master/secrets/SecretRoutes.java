package io.moorage.master.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.secret.SecretStore;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.SetSecret.Mode;
import io.moorage.engine.state.Sight;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.SecretApi;
import io.moorage.protocol.json.RecordReader;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The routes that set, list, copy, roll back and remove secrets. None returns a value.
 *
 * @param otherMasters the capabilities of each other master
 */
public record SecretRoutes(
        MasterContext master, Secrets secrets, ValueCheck check, Supplier<List<Set<String>>> otherMasters)
        implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(SecretApi.LIST_SECRETS, call -> call.respond(list(call)));
        routes.add(
                SecretApi.SET_SECRET,
                context -> JsonBody.read(context, SecretApi.SET_SECRET.request(), json -> set(context, json)));
        routes.command(SecretApi.REMOVE_SECRET, (call, ticket) -> new Command.RemoveSecret(ticket, id(call.context())));
        routes.handle(SecretApi.LIST_SECRET_VERSIONS, call -> call.respond(describe(find(call, id(call.context())))));
        routes.handle(SecretApi.ROLL_BACK_SECRET, this::rollBack);
        routes.handle(SecretApi.COPY_SECRET, this::copy);
        secrets.exchange().mount(routes);
    }

    private SecretApi.SecretList list(Call<?, ?> call) {
        var only = call.context().queryParam("role");
        var sight = master.authority().sight(call.caller());
        Predicate<Role> shown = role -> sight.role(role) && (only.isEmpty() || only.contains(role.value()));
        var stored = call.published().state().decided().secrets().values().stream()
                .filter(secret -> shown.test(secret.id().role()))
                .sorted(Comparator.comparing(
                        StoredSecret::id,
                        Comparator.comparing(SecretId::role, Role.BY_TREE).thenComparing(SecretId::name)))
                .map(this::describe);
        var waiting = secrets.resolver().waiting().stream()
                .filter(wait -> shown.test(wait.role()))
                .collect(Collectors.groupingBy(
                        wait -> List.of(wait.role(), wait.name(), wait.task().frameworkId(), wait.message())))
                .values()
                .stream()
                .map(same -> {
                    var wait = same.getFirst();
                    return new SecretApi.SecretWait(
                            wait.name(),
                            wait.role().value(),
                            wait.task().frameworkId().value(),
                            wait.message(),
                            same.size());
                });
        // The progress counts the secrets of all roles.
        var key = KeyRotation.progress(call.published().state().decided(), secrets)
                .filter(any -> sight.equals(Sight.ALL));
        return new SecretApi.SecretList(stored.toList(), waiting.toList(), key);
    }

    private SecretApi.Secret describe(StoredSecret secret) {
        var keys = secrets.cipher().keys();
        return new SecretApi.Secret(
                secret.id().name(),
                secret.id().role().value(),
                secret.updatedAt(),
                keys.has(secret.keyId()),
                secret.newest().number(),
                secret.versions().stream()
                        .map(one -> new SecretApi.SecretVersion(one.number(), one.createdAt(), keys.has(one.keyId())))
                        .toList());
    }

    /** A secret of a role that the caller cannot see does not exist. */
    private StoredSecret find(Call<?, ?> call, SecretId id) {
        var stored = call.published().state().decided().secrets().get(id);
        if (stored == null || !master.authority().sight(call.caller()).role(id.role())) {
            throw new HttpException(404, "There is no %s.".formatted(id));
        }
        return stored;
    }

    private void rollBack(Call<SecretApi.SecretRollback, ?> call) {
        var id = find(call, id(call.context())).id();
        AuditLog.asked(
                call.context(),
                JsonObject.of(
                        "name",
                        id.name(),
                        "role",
                        id.role().value(),
                        "to",
                        call.body().to()));
        Blob value;
        try {
            value = secrets.resolver().read(id, call.body().to());
        } catch (IOException e) {
            Answers.refuse(call.context(), 409, "Cannot roll back %s: %s.".formatted(id, e.getMessage()));
            return;
        }
        set(call.context(), id, value);
    }

    private void copy(Call<SecretApi.SecretCopy, ?> call) {
        var target = id(call.context());
        var from = new Role(call.body().from());
        AuditLog.asked(
                call.context(),
                JsonObject.of("name", target.name(), "role", target.role().value(), "from", from.value()));
        var source = find(call, new SecretId(from, target.name()));
        var cannot = "Cannot copy %s to role '%s': "
                .formatted(source.id(), target.role().value());
        for (var role : List.of(from, target.role())) {
            if (!master.authority().managesSecrets(call.caller(), role)) {
                throw new HttpException(
                        403,
                        "%syou may not manage the secrets of role '%s'. Use a credential that covers both roles."
                                .formatted(cannot, role.value()));
            }
        }
        if (!ofSameApplication(from, target.role())) {
            throw new HttpException(
                    400,
                    cannot
                            + "the roles are not environments of the same application and team. Set the secret instead.");
        }
        var value = secrets.cipher()
                .decrypt(source)
                .orElseThrow(() -> new HttpException(
                        409,
                        cannot + "this master lacks its key. Restore the master's key file, or set the secret again."));
        set(call.context(), target, value);
    }

    private static boolean ofSameApplication(Role one, Role other) {
        var application = Environment.of(one).map(Environment::application);
        return application.isPresent()
                && application.equals(Environment.of(other).map(Environment::application))
                && Environment.teamOf(one).equals(Environment.teamOf(other));
    }

    private void set(RoutingContext context, JsonNode json) {
        // The ID comes first, so that the audit log also has that of an invalid request.
        var id = id(context);
        var body = RecordReader.REQUEST.read(json, SecretApi.SecretValue.class);
        if (Stream.of(body.value(), body.base64(), body.derived())
                        .filter(Optional::isPresent)
                        .count()
                != 1) {
            throw new IllegalArgumentException("The request body must have one of 'value', 'base64' and 'derived'.");
        }
        set(
                context,
                id,
                sized(body.derived()
                        .map(derived -> derive(context, id, derived))
                        .orElseGet(() -> value(body))));
    }

    /** Lets an operator, which can read no secret, publish a password that its tasks compute too. */
    private Blob derive(RoutingContext context, SecretId id, SecretApi.DerivedSecret derived) {
        var source = new SecretId(id.role(), derived.from());
        if (!master.authority().managesSecrets(Caller.of(context), id.role())) {
            throw new HttpException(
                    403,
                    "You may not manage the secrets of role '%s'."
                            .formatted(id.role().value()));
        }
        var key = Optional.ofNullable(
                        master.loop().published().state().decided().secrets().get(source))
                .flatMap(secrets.cipher()::decrypt)
                .orElseThrow(() -> new HttpException(
                        409,
                        "Cannot derive %s: %s does not exist, or this master lacks its key.".formatted(id, source)));
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.toBytes(), mac.getAlgorithm()));
            var digest = mac.doFinal(derived.label().getBytes(StandardCharsets.UTF_8));
            return Blob.utf8(derived.template().replace("{}", HexFormat.of().formatHex(digest)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void set(RoutingContext context, SecretId id, Blob value) {
        var secret = secrets.cipher().encrypt(id, value, Instant.now());
        if (!master.authority().managesSecrets(Caller.of(context), id.role())) {
            store(context, secret, Mode.NEXT_VERSION); // Rejects the caller, who must not learn how the secret is used.
            return;
        }
        check.problem(id, value)
                .onSuccess(problem -> problem.ifPresentOrElse(
                        message -> Answers.refuse(context, 400, message), () -> addVersion(context, secret, value)));
    }

    private void addVersion(RoutingContext context, StoredSecret secret, Blob value) {
        var old = Optional.ofNullable(
                master.loop().published().state().decided().secrets().get(secret.id()));
        if (old.flatMap(secrets.cipher()::decrypt).equals(Optional.of(value))) {
            // The engine decides, because another value may be stored first. It can compare only ciphertexts.
            var same = old.orElseThrow();
            store(
                    context,
                    new StoredSecret(same.id(), same.keyId(), same.ciphertext(), secret.updatedAt()),
                    Mode.NEXT_VERSION);
            return;
        }
        boolean overwrites = old.flatMap(StoredSecret::history).isEmpty()
                && otherMasters.get().stream().anyMatch(PreviousRelease::dropsSecretVersions);
        store(context, secret, overwrites ? Mode.OVERWRITE : Mode.NEXT_VERSION);
    }

    private void store(RoutingContext context, StoredSecret secret, Mode mode) {
        var eventLoop = master.vertx().getOrCreateContext();
        var sight = master.authority().sight(Caller.of(context));
        secrets.exchange()
                .share(secret.keyId())
                .compose(shared -> eventLoop.executeBlocking(
                        () -> SecretFollowers.of(
                                secret.id(), master.loop().published().state(), sight),
                        false))
                .onFailure(context::fail)
                .onSuccess(followers -> eventLoop.runOnContext(nothing -> master.tickets()
                        .submitWithResponse(
                                context,
                                ticket -> new Command.SetSecret(ticket, secret, Optional.empty(), mode),
                                followers)));
    }

    /** Reads the role and name, and records them for the audit log. A token with one role implies that role. */
    private static SecretId id(RoutingContext context) {
        var own = Caller.of(context).roles();
        var role = context.queryParam("role").stream()
                .findFirst()
                .map(Role::new)
                .orElse(own.size() == 1 ? own.getFirst() : Role.DEFAULT);
        var id = new SecretId(role, Objects.requireNonNullElse(context.pathParam("*"), ""));
        AuditLog.asked(context, JsonObject.of("name", id.name(), "role", role.value()));
        return id;
    }

    private static Blob value(SecretApi.SecretValue body) {
        try {
            return body.value()
                    .map(Blob::utf8)
                    .orElseGet(() ->
                            Blob.of(Base64.getDecoder().decode(body.base64().orElseThrow())));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Field 'base64' is not valid base64.", e);
        }
    }

    private static Blob sized(Blob value) {
        if (value.length() == 0 || value.length() > SecretStore.VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "The value must have 1 to %d bytes.".formatted(SecretStore.VALUE_BYTES_MAX));
        }
        return value;
    }
}
