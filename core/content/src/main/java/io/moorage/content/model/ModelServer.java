package io.moorage.content.model;

import io.moorage.content.model.ModelTransport.Response;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The requests to the server of one model. Credentials go only to its own scheme, host and port, and never into a message. */
final class ModelServer {
    static final int REDIRECTS_MAX = 10;
    static final int DOCUMENT_BYTES_MAX = 16 << 20;

    /** The seconds until a rate limit's window ends (draft-ietf-httpapi-ratelimit-headers). */
    private static final Pattern RESET = Pattern.compile(";\\s*t\\s*=\\s*(\\d{1,9})");

    private final ModelTransport transport;
    private final URI home;
    private final Function<URI, Map<String, String>> credentials;
    private final Function<Response, String> advice;

    /** @param advice returns the rest of the message for a rejection: more about the cause, and the fix */
    ModelServer(
            ModelTransport transport,
            URI home,
            Function<URI, Map<String, String>> credentials,
            Function<Response, String> advice) {
        this.transport = transport;
        this.home = home;
        this.credentials = credentials;
        this.advice = advice;
    }

    static Map<String, String> bearer(Optional<String> token) {
        return token.map(value -> Map.of("Authorization", "Bearer " + value)).orElse(Map.of());
    }

    /** Returns a response with status 200 or 206, or 416 for a range that the file does not have. */
    Response get(URI first, Map<String, String> headers) throws IOException {
        var url = first;
        for (int hop = 0; hop <= REDIRECTS_MAX; hop++) {
            if (home.getScheme().equals("https") && !"https".equals(url.getScheme())) {
                throw new ModelException("the server redirects from HTTPS to another scheme. Use another server");
            }
            var response = send(url, headers);
            if (response.status() == 200
                    || response.status() == 206
                    || (response.status() == 416 && headers.containsKey("Range"))) {
                return response;
            }
            try (response) {
                var location = response.header("Location").filter(any -> response.status() / 100 == 3);
                if (location.isEmpty()) {
                    throw rejection(url, response);
                }
                url = resolve(url, location.get());
            }
        }
        throw new ModelException("too many redirects (limit %d). Check the server".formatted(REDIRECTS_MAX));
    }

    private Response send(URI url, Map<String, String> headers) throws IOException {
        var all = new HashMap<>(headers);
        if (origin(url).equals(origin(home))) {
            all.putAll(credentials.apply(url));
        }
        try {
            return transport.get(url, all);
        } catch (IOException e) {
            throw new IOException("the request to %s failed: %s".formatted(origin(url), e), e);
        } catch (IllegalArgumentException e) {
            throw new ModelException("cannot connect to %s: %s".formatted(origin(url), e.getMessage()));
        }
    }

    private IOException rejection(URI url, Response response) {
        int status = response.status();
        var cause = "%s returned status %d".formatted(origin(url), status);
        if (status == 400) {
            return new ModelException.BadRequestException(cause + advice.apply(response));
        }
        if (status != 408 && status != 429 && status < 500) {
            return new ModelException(cause + advice.apply(response));
        }
        var seconds = response.header("Retry-After")
                .filter(value -> value.matches("\\d{1,9}"))
                .or(() -> response.header("RateLimit")
                        .filter(any -> status == 429)
                        .flatMap(value -> RESET.matcher(value).results().findFirst())
                        .map(match -> match.group(1)));
        return new Retries.BusyException(
                cause + (status == 429 ? " (rate limit)" : ""),
                Duration.ofSeconds(seconds.map(Long::parseLong).orElse(0L)));
    }

    /** Resolves a reference to an HTTP or HTTPS URL. */
    static URI resolve(URI base, String reference) throws ModelException {
        try {
            var url = base.resolve(new URI(reference.replace(" ", "%20").replace("|", "%7C")));
            if (url.getHost() != null
                    && url.getUserInfo() == null
                    && String.valueOf(url.getScheme()).matches("https?")) {
                return url;
            }
        } catch (URISyntaxException invalid) {
            // Its message would quote the URL, which may have a signature.
        }
        throw new ModelException(
                "a URL or redirect is not a valid HTTP or HTTPS address. Check the URL and the server");
    }

    static URI parse(String url) throws ModelException {
        return resolve(URI.create(""), url);
    }

    private static String origin(URI url) {
        int standard = url.getScheme().equals("https") ? 443 : 80;
        return url.getScheme() + "://" + url.getHost().toLowerCase(Locale.ROOT)
                + (url.getPort() < 0 || url.getPort() == standard ? "" : ":" + url.getPort());
    }

    static byte[] document(Response response) throws IOException {
        var bytes = response.body().readNBytes(DOCUMENT_BYTES_MAX + 1);
        if (bytes.length > DOCUMENT_BYTES_MAX) {
            throw new ModelException(
                    "the server's listing exceeds %d MiB. Check the endpoint".formatted(DOCUMENT_BYTES_MAX >> 20));
        }
        return bytes;
    }

    /** Escapes all but the unreserved characters of RFC 3986. */
    static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    static String escapePath(String path) {
        return escape(path).replace("%2F", "/");
    }
}
