package io.moorage.master.identity;

import io.moorage.api.TokenScope;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.regex.Pattern;

/** The only requests that tokens for an ingress, monitoring or an engine may send. A new route is closed to them until it is listed here. */
final class ScopedRequests {
    /** The raw path is matched, so an escape or a dot segment cannot lead to another route. */
    private static final String SEGMENT = "/[\\w-][\\w.-]*";

    private static final Pattern INGRESS = anyOf(
            "GET /v2/discovery",
            "(PUT|DELETE) /v2/discovery/proxies" + SEGMENT,
            "PUT /v2/discovery/proxies" + SEGMENT + "/load",
            "GET /moorage/v1/(masters|discovery|certificates)",
            "POST /moorage/v1/certificates/key",
            "GET /moorage/v1/acme/challenges");

    private static final Pattern MONITORING = anyOf(
            "GET /metrics(/snapshot)?",
            "GET /moorage/v1/metrics/tasks",
            "GET /moorage/v1/(masters|access)",
            "GET /moorage/v1/agents" + SEGMENT + "/metrics",
            "GET /(v2|moorage/v1)/discovery/prometheus");

    private static final Pattern ENGINE = anyOf(
            "(GET|POST) /moorage/v1/engines/records",
            "GET /moorage/v1/engines/moorage-flink[.]jar",
            "(GET|PUT|DELETE) /moorage/v1/store/checkpoints(" + SEGMENT + "){1,2}");

    private ScopedRequests() {}

    /** Returns why the scope does not allow the request; empty if it does. */
    static Optional<String> denial(TokenScope scope, HttpServerRequest request) {
        var line = request.method().name() + " " + request.path();
        boolean allowed = switch (scope) {
            case READ, WRITE -> true;
            case INGRESS -> INGRESS.matcher(line).matches();
            case MONITORING -> MONITORING.matcher(line).matches();
            case ENGINE -> ENGINE.matcher(line).matches();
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
