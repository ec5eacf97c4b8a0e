package io.moorage.master.identity;

import io.moorage.endpoints.LocalOwner;
import io.moorage.engine.state.Sight;
import io.moorage.master.loop.MasterLoop;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.api.RulesApi;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Authenticates a request and checks the {@link Permission} of its operation. {@link Proofs} identifies the caller. */
public final class Gate {
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> METRICS = Set.of("/metrics", "/metrics/snapshot");
    private static final String TEXT = "text/plain; charset=utf-8";

    private final boolean hasClusterSecret;
    private final Supplier<Authentication> authentication;
    private final Proofs proofs;
    private final Authority authority;
    private final OpenAnswers open = new OpenAnswers();
    private final PasswordChecks checks = new PasswordChecks();
    private final OpenStreams streams;
    private final MasterLoop loop;
    private final ProxyPolls proxyPolls = new ProxyPolls(System::nanoTime);

    /** What a request is to prove, and how a refusal names it. */
    private enum Realm {
        READONLY("Basic realm=\"mesos-master-readonly\""),
        READWRITE("Basic realm=\"mesos-master-readwrite\""),
        FRAMEWORKS("Basic realm=\"mesos-master-scheduler\""),
        // A browser that is answered with Basic asks for a password before the page can ask for a token.
        NATIVE_READONLY("Bearer realm=\"moorage\""),
        NATIVE_READWRITE("Bearer realm=\"moorage\"");

        private final String challenge;

        Realm(String challenge) {
            this.challenge = challenge;
        }

        boolean ofMesos() {
            return this != NATIVE_READONLY && this != NATIVE_READWRITE;
        }
    }

    public Gate(
            boolean hasClusterSecret,
            Supplier<Authentication> authentication,
            Tokens tokens,
            Authority authority,
            MasterLoop loop,
            InstantSource clock) {
        this.hasClusterSecret = hasClusterSecret;
        this.authentication = authentication;
        this.loop = loop;
        this.proofs = new Proofs(authority.rules(), tokens, loop, clock);
        this.authority = authority;
        streams = new OpenStreams(authority.rules());
    }

    public ProxyPolls proxyPolls() {
        return proxyPolls;
    }

    public Delegations delegations() {
        return proofs.delegations();
    }

    /** Whether the method of the request changes nothing. */
    public static boolean reads(RoutingContext context) {
        return READING.contains(context.request().method().name().toUpperCase(Locale.ROOT));
    }

    /** Whether only the leader can decide the request's credential, because masters without a cluster secret may have different keys. */
    public boolean needsLeader(RoutingContext context) {
        var authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        return !hasClusterSecret
                && authorization != null
                && !loop.published().leads()
                && proofs.of(authorization) instanceof Proofs.Found.Nobody;
    }

    /** Runs {@code next} at once, or after the slow hash that the first request with a stored password needs. */
    public void afterPasswordCheck(RoutingContext context, Operation<?, ?> operation, Runnable next) {
        var request = context.request();
        var check = realm(operation.permission(), reads(context))
                .flatMap(realm -> proofs.unchecked(request.getHeader(HttpHeaders.AUTHORIZATION)))
                .flatMap(checks::offer);
        if (check.isEmpty()) {
            next.run();
            return;
        }
        request.pause();
        Future.fromCompletionStage(check.get(), context.vertx().getOrCreateContext())
                .onComplete(done -> {
                    request.resume();
                    if (done.failed()) {
                        context.fail(done.cause());
                    } else if (!context.response().closed()) {
                        afterPasswordCheck(context, operation, next); // The rules may have changed meanwhile.
                    }
                });
    }

    /** Identifies the caller and applies the checks that precede the audit log. Responds and returns false if they fail. */
    public boolean authenticate(RoutingContext context, Operation<?, ?> operation) {
        if (Delegations.forbids(context.request(), operation)) {
            json(context, 403, "A plugin cannot use this operation for a user. Send the request yourself.");
            return false;
        }
        var realm = realm(operation.permission(), reads(context));
        var rules = authority.rules().current();
        var caller = realm.isEmpty()
                ? Optional.of(Caller.ANYBODY)
                : ruleOwner(context, operation).or(() -> identify(context, realm.get()));
        if (caller.isEmpty() || rejects(context, operation, caller.get())) {
            return false;
        }
        caller.get().remember(context);
        proxyPolls.observe(
                context.request(), caller.get(), loop.published().state().decided());
        caller.get().token().ifPresent(token -> open.opened(token, context));
        if (realm.isPresent() && !caller.get().owner()) {
            streams.watch(context, rules);
        }
        return true;
    }

    /** ACLs also bind callers who are not authenticated, so the secret must be able to repair them there too. */
    private Optional<Caller> ruleOwner(RoutingContext context, Operation<?, ?> operation) {
        return operation.permission() == Permission.MANAGE_RULES
                        && proofs.of(context.request().getHeader(HttpHeaders.AUTHORIZATION))
                                instanceof Proofs.Found.Known known
                        && known.caller().owner()
                ? Optional.of(known.caller())
                : Optional.empty();
    }

    private static Optional<Realm> realm(Permission permission, boolean reads) {
        return switch (permission) {
            case PUBLIC, OWN_CREDENTIAL, RENEWING_CREDENTIAL, MASTER -> Optional.empty();
            case COMPUTE -> Optional.of(Realm.NATIVE_READONLY);
            case READ, METRICS, AGENT_METRICS, PLUGIN ->
                Optional.of(reads ? Realm.NATIVE_READONLY : Realm.NATIVE_READWRITE);
            case WRITE, OWN_TOKEN, MANAGE_PLUGINS, MANAGE_MASTERS, MANAGE_BACKUPS, MANAGE_RULES ->
                Optional.of(Realm.NATIVE_READWRITE);
            case MESOS_READ, MESOS_READ_ENDPOINT, MESOS_LOGS -> Optional.of(Realm.READONLY);
            case MESOS_WRITE, MESOS_WRITE_ENDPOINT -> Optional.of(Realm.READWRITE);
            case MESOS_FRAMEWORK -> Optional.of(Realm.FRAMEWORKS);
        };
    }

    private boolean rejects(RoutingContext context, Operation<?, ?> operation, Caller caller) {
        var permission = operation.permission();
        var path = operation.path();
        boolean allowedByMesos = switch (permission) {
            case MESOS_READ_ENDPOINT -> authority.reads(caller, path.replaceFirst("^/master", ""));
            case MESOS_WRITE_ENDPOINT -> !caller.readOnly() && authority.reads(caller, path);
            case MESOS_LOGS -> authority.allows(caller, Action.ACCESS_MESOS_LOG, Optional.empty());
            default -> true;
        };
        // Mesos' other paths and those of plugins check this themselves, because their POST may be a read.
        boolean changes = !reads(context)
                && permission != Permission.PLUGIN
                && permission != Permission.OWN_TOKEN
                && permission != Permission.COMPUTE
                && (permission.scheme() == Permission.Scheme.NATIVE || permission == Permission.MESOS_FRAMEWORK);
        var outOfScope = caller.scope()
                .flatMap(scope -> ScopedRequests.denial(
                        scope, context.request(), caller, loop.readable().state()));
        if (outOfScope.isPresent()) {
            json(context, 403, outOfScope.get());
        } else if (!allowedByMesos) {
            var body = permission == Permission.MESOS_LOGS ? "" : "403 Forbidden.";
            context.response()
                    .setStatusCode(403)
                    .putHeader(HttpHeaders.CONTENT_TYPE, TEXT)
                    .end(body);
        } else if (permission == Permission.METRICS && !authority.reads(caller, path)) {
            json(context, 403, "The 'get_endpoints' ACLs do not allow you to read '%s'.".formatted(path));
        } else if (changes && caller.readOnly()) {
            json(context, 403, Caller.READ_ONLY_ADVICE);
        } else {
            return false;
        }
        return true;
    }

    /** Returns why the authenticated caller lacks the permission; empty if it has it. */
    public Optional<String> denial(RoutingContext context, Permission permission) {
        var caller = Caller.of(context);
        var advice = caller.hasReadOnlyToken() ? " " + Caller.READ_ONLY_ADVICE : "";
        return switch (permission) {
            case AGENT_METRICS ->
                unless(
                        authority.sight(caller).equals(Sight.ALL) && authority.reads(caller, "/metrics"),
                        "Agent metrics require access to /metrics and to all tasks. Use a token without roles.");
            case MANAGE_PLUGINS ->
                unless(
                        authority.manages(caller, Optional.ofNullable(context.pathParam("pluginId"))),
                        "'%s' is not authorized to manage plugins. %s"
                                .formatted(caller.principal().orElse("anonymous"), caller.writeDenialAdvice()));
            case MANAGE_MASTERS ->
                unless(
                        authority.manages(caller, Optional.empty()),
                        "Changing the masters requires permission to manage all plugins." + advice);
            case MANAGE_BACKUPS ->
                unless(
                        authority.managesBackups(caller),
                        "Backups, restores and key rotations require an administrator, who may view everything and manage all plugins and tokens."
                                + advice);
            case MANAGE_RULES ->
                unless(
                        authority.managesBackups(caller)
                                || (Authority.isIngress(caller)
                                        && context.request().path().endsWith(RulesApi.ADMIT_INGRESS.path())),
                        "The rules require an administrator, who may view everything and manage all plugins and tokens."
                                + advice);
            // No default, so that a new permission does not compile until it is checked.
            case PUBLIC,
                    OWN_CREDENTIAL,
                    RENEWING_CREDENTIAL,
                    MASTER,
                    READ,
                    COMPUTE,
                    WRITE,
                    OWN_TOKEN,
                    METRICS,
                    PLUGIN -> Optional.empty();
            case MESOS_READ, MESOS_WRITE, MESOS_FRAMEWORK, MESOS_READ_ENDPOINT, MESOS_WRITE_ENDPOINT, MESOS_LOGS ->
                Optional.empty();
        };
    }

    private static Optional<String> unless(boolean allowed, String message) {
        return allowed ? Optional.empty() : Optional.of(message);
    }

    /** Responds and returns nothing if the caller is unknown. */
    private Optional<Caller> identify(RoutingContext context, Realm realm) {
        boolean required = switch (realm) {
            case READONLY, NATIVE_READONLY -> authentication.get().readonly();
            case READWRITE, NATIVE_READWRITE -> authentication.get().readwrite();
            case FRAMEWORKS -> authentication.get().frameworks();
        };
        var authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        if (!required && LocalOwner.sent(context.request())) {
            return Optional.of(Caller.ANYBODY);
        }
        switch (METRICS.contains(context.normalizedPath())
                ? proofs.ofScraper(authorization)
                : proofs.of(authorization)) {
            case Proofs.Found.Known known -> {
                return Optional.of(known.caller());
            }
            case Proofs.Found.Nobody nobody ->
                refuse(
                        context,
                        realm,
                        required || authorization != null ? Optional.empty() : LocalOwner.refusal(context.request()));
            case Proofs.Found.UnsettledPassword unsettled -> cannotValidate(context, "password");
            case Proofs.Found.Unchecked unchecked -> {
                context.response().putHeader("retry-after", "1");
                json(context, 503, "Too many passwords are waiting to be checked. Retry, or use a token.");
            }
            case Proofs.Found.Unsettled unsettled -> cannotValidate(context, "token");
        }
        return Optional.empty();
    }

    /** Returns who a change with this read's credentials would be from. Responds and returns nothing if they are invalid. */
    public Optional<Caller> identifyWriter(RoutingContext context) {
        return authentication.get().readwrite() && context.request().getHeader(HttpHeaders.AUTHORIZATION) == null
                ? Optional.of(Caller.VISITOR)
                : identify(context, Realm.NATIVE_READWRITE);
    }

    /** Whether somebody who came in where one only looks may change something as well. */
    public boolean mayChange(Caller caller) {
        return !caller.readOnly()
                && (!authentication.get().readwrite() || caller.principal().isPresent());
    }

    /**
     * Returns nothing if a process with this token may not host a plugin, and otherwise a check of whether it still may.
     * The token's expiry does not count, because a host cannot renew it.
     */
    public Optional<BooleanSupplier> admitHost(String token, boolean fromOwner) {
        if (!authentication.get().readwrite() && fromOwner && token.isEmpty()) {
            return Optional.of(() -> true);
        }
        if (!(proofs.bearer(token) instanceof Proofs.Found.Known(var caller))
                || !authority.manages(caller, Optional.empty())) {
            return Optional.empty();
        }
        var revoked = caller.token().map(proofs::watchRevocation).orElse(() -> false);
        return Optional.of(() -> !revoked.getAsBoolean() && authority.manages(caller, Optional.empty()));
    }

    /** Returns false once the request's token has expired or been revoked, or its password has been changed or removed. */
    public boolean stillValid(RoutingContext context) {
        var caller = Caller.of(context);
        if (caller.token().isPresent()) {
            return proofs.valid(caller.token().get());
        }
        if (caller.owner() || caller.principal().isEmpty()) {
            return true;
        }
        var found = proofs.ofScraper(context.request().getHeader(HttpHeaders.AUTHORIZATION));
        if (found instanceof Proofs.Found.Unchecked unchecked) {
            var unused = checks.start(unchecked.attempt()); // A later call has the result.
        }
        return !(found instanceof Proofs.Found.Nobody);
    }

    /** Ends what is still being answered to tokens that are not valid any more. Once in a while. */
    public void endExpired() {
        open.endUnless(proofs::valid);
        streams.endUnless(this::stillValid);
        if (!loop.published().leads()) {
            proxyPolls.reset();
        }
    }

    /** @param notOwner why the caller needs a token although no flag requires one */
    private static void refuse(RoutingContext context, Realm realm, Optional<String> notOwner) {
        var response = context.response().setStatusCode(401).putHeader("www-authenticate", realm.challenge);
        if (realm.ofMesos()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, TEXT).end("401 Unauthorized.");
        } else {
            var cause = "Authentication required: %s."
                    .formatted(notOwner.orElse("the request has no valid token or credentials"));
            var body = new JsonObject()
                    .put(
                            "message",
                            cause + " Run 'moor token create NAME --role ROLE' on the master's host to get a token.");
            json(context, 401, notOwner.isPresent() ? body.put("cause", cause) : body);
        }
    }

    /** The request has had no effect, so a client can send it to another master. */
    private static void cannotValidate(RoutingContext context, String credential) {
        var sentence = "This master is not the leader and cannot validate your %s yet.".formatted(credential);
        context.response().putHeader("retry-after", "1");
        json(context, 503, new JsonObject().put("message", sentence).put("tryAnotherMaster", true));
    }

    private static void json(RoutingContext context, int status, String sentence) {
        json(context, status, new JsonObject().put("message", sentence));
    }

    private static void json(RoutingContext context, int status, JsonObject body) {
        context.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .end(body.encode() + "\n");
    }
}
