package io.moorage.master.identity;

import io.moorage.api.TokenScope;
import io.moorage.engine.state.ClusterState;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The only requests that tokens for an ingress, monitoring or an engine may send. A new route is closed to them until it is listed here. */
final class ScopedRequests {
    /** The raw path is matched, so an escape or a dot segment cannot lead to another route. */
    private static final String SEGMENT = "/[\\w-][\\w.-]*";

    private static final Pattern INGRESS = anyOf(
            "GET /moorage/v1/(masters|discovery|certificates)",
            "POST /moorage/v1/certificates/key",
            "PUT /moorage/v1/rules/ingress",
            "GET /moorage/v1/acme/challenges");

    /** The method, and the path below that of the catalog. */
    private static final Pattern INGRESS_AT_CATALOG =
            anyOf("GET ", "(PUT|DELETE) /proxies" + SEGMENT, "PUT /proxies" + SEGMENT + "/load");

    private static final Pattern MONITORING = anyOf(
            "GET /metrics(/snapshot)?",
            "GET /moorage/v1/metrics/tasks",
            "GET /moorage/v1/(masters|access)",
            "GET /moorage/v1/agents" + SEGMENT + "/metrics",
            "GET /moorage/v1/discovery/prometheus");

    private static final Pattern ENGINE = anyOf(
            "GET /moorage/v1/store/checkpoints" + SEGMENT,
            "(GET|PUT|DELETE) /moorage/v1/store/checkpoints" + SEGMENT + SEGMENT);

    private ScopedRequests() {}

    /** Returns why the scope does not allow the request; empty if it does. */
    static Optional<String> denial(TokenScope scope, HttpServerRequest request, Caller caller, ClusterState state) {
        var decided = state.decided();
        var method = request.method().name();
        var line = method + " " + request.path();
        Supplier<String> atCatalog = () -> PluginDeclarations.of(decided)
                .belowCatalog(request.path())
                .map(rest -> method + " " + rest)
                .orElse("");
        boolean allowed = switch (scope) {
            case READ, WRITE -> true;
            case INGRESS ->
                INGRESS.matcher(line).matches()
                        || INGRESS_AT_CATALOG.matcher(atCatalog.get()).matches();
            case MONITORING ->
                MONITORING.matcher(line).matches() || atCatalog.get().equals("GET /prometheus");
            case ENGINE ->
                ENGINE.matcher(line).matches()
                        || (PluginDeclarations.of(decided).isOfTasks(request.path())
                                && TokenHoldingTask.storeDirectory(caller, state)
                                        .isEmpty());
        };
        return allowed
                ? Optional.empty()
                : Optional.of("Your token is only for %s, which does not include this request. Use another token."
                        .formatted(scope.word()));
    }

    private static Pattern anyOf(String... requests) {
        return Pattern.compile(String.join("|", requests));
    }
}
