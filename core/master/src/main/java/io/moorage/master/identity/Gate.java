package io.moorage.master.identity;

import io.moorage.api.PluginId;
import io.moorage.master.loop.MasterLoop;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The one place where a request is let in, before any route sees it. {@link Proofs} finds out who asks.
 */
public final class Gate {
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> METRICS = Set.of("/metrics", "/metrics/snapshot");
    private static final String ADMITTED = "identity.admitted";
    private static final String TEXT = "text/plain; charset=utf-8";

    private final IdentityConfig config;
    private final Proofs proofs;
    private final Authority authority;
    private final Function<String, Optional<PluginId>> plugins;
    private final OpenAnswers open = new OpenAnswers();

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

    /** @param plugins which plugin answers a decoded path, if one does */
    public Gate(
            IdentityConfig config,
            Tokens tokens,
            Authority authority,
            MasterLoop loop,
            InstantSource clock,
            Function<String, Optional<PluginId>> plugins) {
        this.config = config;
        this.proofs = new Proofs(config.credentials(), tokens, loop, clock);
        this.authority = authority;
        this.plugins = plugins;
    }

    /** Before all routes. */
    public void mount(Router router) {
        router.route().handler(this::ofPlugin);
        router.route().handler(this::ofOnePath);
        for (var door : Door.ALL) {
            if (!door.ofOnePath()) {
                router.route(door.path()).handler(context -> admit(context, door));
            }
        }
        router.route().handler(this::unlessAdmitted);
    }

    /** Most doors are of one path: looked up, for a scheduler calls thousands of times a second. */
    private void ofOnePath(RoutingContext context) {
        var door = Door.of(context.normalizedPath());
        if (door.isPresent()) {
            admit(context, door.get());
        } else {
            context.next();
        }
    }

    private void unlessAdmitted(RoutingContext context) {
        if (context.get(ADMITTED) == null) {
            context.fail(404);
        } else {
            context.next();
        }
    }

    private void ofPlugin(RoutingContext context) {
        var plugin = decoded(context).flatMap(plugins);
        if (plugin.isPresent()) {
            enter(context, reads(context) ? Realm.NATIVE_READONLY : Realm.NATIVE_READWRITE, caller -> {
                if (authority.mayUse(caller, plugin.get(), reads(context))) {
                    let(context, caller);
                } else if (!authority.hasState()) {
                    context.response().setStatusCode(503).putHeader("retry-after", "1");
                    json(context, "This master is not the leader and cannot authorize the request yet.");
                } else {
                    forbid(
                            context,
                            "'%s' is not authorized to %s plugin '%s'. Ask an administrator to update the master's ACLs."
                                    .formatted(
                                            caller.principal().orElse("anonymous"),
                                            reads(context) ? "view the workloads of" : "make changes through",
                                            plugin.get().value()));
                }
            });
        } else {
            context.next();
        }
    }

    /** As the routes of plugins are found. */
    private static Optional<String> decoded(RoutingContext context) {
        try {
            return Optional.of(new QueryStringDecoder(context.request().uri()).path());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean reads(RoutingContext context) {
        return READING.contains(context.request().method().name().toUpperCase(Locale.ROOT));
    }

    private void admit(RoutingContext context, Door door) {
        if (context.get(ADMITTED) != null) {
            context.next();
            return;
        }
        switch (door.kind()) {
            case PUBLIC, LINK -> let(context, Caller.ANYBODY);
            case MESOS_READONLY -> enter(context, Realm.READONLY, caller -> listed(context, door, caller));
            case MESOS_READWRITE -> enter(context, Realm.READWRITE, caller -> listed(context, door, caller));
            case MESOS_FRAMEWORKS -> enter(context, Realm.FRAMEWORKS, caller -> active(context, caller));
            case NATIVE ->
                enter(
                        context,
                        reads(context) ? Realm.NATIVE_READONLY : Realm.NATIVE_READWRITE,
                        caller -> listed(context, door, caller));
        }
    }

    private void listed(RoutingContext context, Door door, Caller caller) {
        // The one of Mesos' paths that changes something when it is only read.
        boolean toggles = door.needs().isPresent() && door.kind() == Door.Kind.MESOS_READWRITE;
        boolean may = !(toggles && caller.readOnly())
                && door.needs()
                        .map(action -> action == Action.GET_ENDPOINT
                                ? authority.reads(caller, door.path().replaceFirst("^/master", ""))
                                : authority.allows(caller, action, Optional.empty()))
                        .orElse(true);
        if (!may) {
            if (door.kind() == Door.Kind.NATIVE) {
                forbid(context, "The 'get_endpoints' ACLs do not allow you to read '%s'.".formatted(door.path()));
            } else {
                // Of files Mesos says nothing at all.
                forbidden(context, door.needs().equals(Optional.of(Action.ACCESS_MESOS_LOG)) ? "" : "403 Forbidden.");
            }
        } else if (door.kind() == Door.Kind.NATIVE) {
            active(context, caller);
        } else {
            let(context, caller); // what a call of Mesos' API changes stands in its body
        }
    }

    /** With a token that only lets look nothing is changed. */
    private void active(RoutingContext context, Caller caller) {
        if (caller.readOnly() && !reads(context)) {
            forbid(context, "Your token is read-only. Request a token with write access.");
        } else {
            let(context, caller);
        }
    }

    private void let(RoutingContext context, Caller caller) {
        caller.remember(context);
        caller.token().ifPresent(token -> open.opened(token, context));
        context.put(ADMITTED, true);
        context.next();
    }

    private interface Entrance {
        void let(Caller caller);
    }

    private void enter(RoutingContext context, Realm realm, Entrance entrance) {
        boolean asked = switch (realm) {
            case READONLY, NATIVE_READONLY -> config.readonly();
            case READWRITE, NATIVE_READWRITE -> config.readwrite();
            case FRAMEWORKS -> config.frameworks();
        };
        if (!asked) {
            entrance.let(Caller.ANYBODY);
            return;
        }
        var authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        switch (METRICS.contains(context.normalizedPath())
                ? proofs.ofScraper(authorization)
                : proofs.of(authorization)) {
            case Proofs.Found.Known known -> entrance.let(known.caller());
            case Proofs.Found.Nobody nobody -> refuse(context, realm);
            case Proofs.Found.Unsettled unsettled -> {
                context.response().setStatusCode(503).putHeader("retry-after", "1");
                json(context, "This master is not the leader and cannot validate your token yet.");
            }
        }
    }

    /** Whether somebody who came in where one only looks may change something as well. */
    public boolean mayChange(Caller caller) {
        return !caller.readOnly() && (!config.readwrite() || caller.principal().isPresent());
    }

    /** Whether a process with this token may host a plugin that it brings along; any where nobody is asked. */
    public boolean mayBring(String token) {
        return !config.readwrite()
                || (proofs.bearer(token) instanceof Proofs.Found.Known known
                        && authority.manages(known.caller(), Optional.empty()));
    }

    /** Returns false once the caller's token has expired or been revoked. */
    public boolean stillValid(Caller caller) {
        return caller.token().map(proofs::valid).orElse(true);
    }

    /** Ends what is still being answered to tokens that are not valid any more. Once in a while. */
    public void endExpired() {
        open.endUnless(proofs::valid);
    }

    private static void refuse(RoutingContext context, Realm realm) {
        var response = context.response().setStatusCode(401).putHeader("www-authenticate", realm.challenge);
        if (realm.ofMesos()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, TEXT).end("401 Unauthorized.");
        } else {
            json(
                    context,
                    "Authentication required: the request has no valid token or credentials. Run 'moor token create NAME' on the master's host to get a token.");
        }
    }

    private static void forbidden(RoutingContext context, String body) {
        context.response()
                .setStatusCode(403)
                .putHeader(HttpHeaders.CONTENT_TYPE, TEXT)
                .end(body);
    }

    private static void forbid(RoutingContext context, String sentence) {
        context.response().setStatusCode(403);
        json(context, sentence);
    }

    private static void json(RoutingContext context, String sentence) {
        context.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .end(new JsonObject().put("message", sentence).encode() + "\n");
    }
}
