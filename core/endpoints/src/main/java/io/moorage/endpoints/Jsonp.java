package io.moorage.endpoints;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * JSON, or, for a script that names a function of its own, a call of that ({@code ?jsonp=NAME}). Browsers let a page run a script of any site,
 * so what a page of another origin asks for like this is refused: it could read what it may not.
 */
public final class Jsonp {
    private static final String PARAMETER = "jsonp";
    /** A name that a script may have, and nothing that could be more. */
    private static final Pattern CALLBACK = Pattern.compile("[A-Za-z_$][\\w$.\\[\\]]{0,127}");

    private Jsonp() {}

    /** Whether the request names a function. */
    public static boolean asked(HttpServerRequest request) {
        return request.getParam(PARAMETER) != null;
    }

    /** Why the request is not answered, if it is not. */
    public static Optional<Refused> refusal(HttpServerRequest request) {
        var callback = request.getParam(PARAMETER);
        if (callback == null) {
            return Optional.empty();
        }
        if (!CALLBACK.matcher(callback).matches()) {
            return Optional.of(new Refused(400, "'jsonp' must be a function name"));
        }
        return isFromAnotherOrigin(request)
                ? Optional.of(new Refused(403, "Cross-origin reads are not allowed"))
                : Optional.empty();
    }

    /** Another port of this host is the same site, but another origin. Browsers send Sec-Fetch-Site only to HTTPS and loopback. */
    private static boolean isFromAnotherOrigin(HttpServerRequest request) {
        var site = request.getHeader("sec-fetch-site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        var own = request.scheme() + "://" + request.getHeader("host") + "/";
        return Stream.of("origin", "referer")
                .map(request::getHeader)
                .anyMatch(page -> page != null && !(page + "/").startsWith(own));
    }

    /** Ends the response of a request that {@link #refusal} lets pass. */
    public static void answer(HttpServerRequest request, Buffer json) {
        var callback = request.getParam(PARAMETER);
        var response = request.response()
                .putHeader("content-type", callback == null ? "application/json" : "text/javascript")
                .putHeader("x-content-type-options", "nosniff");
        if (callback != null) {
            // The browser then refuses the script to a page that has hidden its origin.
            response.putHeader("cross-origin-resource-policy", "same-origin");
        }
        if (!response.headers().contains("cache-control")) {
            response.putHeader("cache-control", "no-store");
        }
        LargeBody.end(
                request,
                callback == null
                        ? json
                        : Buffer.buffer(callback)
                                .appendString("(")
                                .appendBuffer(json)
                                .appendString(")"));
    }
}
