package io.moorage.master.identity;

import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The tokens with which this master sends itself a plugin's request for a user. Each lasts for one request, and only in memory. */
public final class Delegations {
    private static final String PREFIX = "delegated.";
    private static final String SCHEME = "Bearer ";

    /** A stored caller outlives its token and has lost its scope, so it may change only the things that belong to roles. */
    private static final Pattern CHANGEABLE = Pattern.compile(Operation.ROOT
            + "/((secrets|secret-copies|volumes|named-volumes|bundles|built-image)(/.*)?|store/checkpoints/[^/]+)");

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Caller> callers = new ConcurrentHashMap<>();

    /** Passes {@code request} an {@code Authorization} header that identifies the caller until its result is complete. */
    public <T> Future<T> actAs(Caller caller, Function<String, Future<T>> request) {
        var bytes = new byte[32];
        random.nextBytes(bytes);
        var token = PREFIX + HexFormat.of().formatHex(bytes);
        callers.put(token, caller);
        return Future.succeededFuture(SCHEME + token).compose(request).andThen(done -> callers.remove(token));
    }

    Optional<Caller> caller(String token) {
        return Optional.ofNullable(callers.get(token));
    }

    /** Whether the request has such a token, and the operation is closed to it. */
    static boolean forbids(HttpServerRequest request, Operation<?, ?> operation) {
        var authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
        return authorization != null
                && authorization.startsWith(SCHEME + PREFIX)
                && operation.permission() != Permission.READ
                && !(operation.permission() == Permission.WRITE
                        && CHANGEABLE.matcher(operation.path()).matches());
    }
}
