package io.moorage.master.console;

import io.moorage.endpoints.Gzip;
import io.moorage.master.plugins.http.PluginFrame;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The web UI's files on the class path: an index, and files whose names change with their content. Only listed files are
 * read, so a request cannot name another path of the class path.
 */
final class WebPage {
    static final String FILES_PATH = "/moorage/ui/";
    private static final String FOLDER = "META-INF/resources/moorage-ui/";
    private static final String INDEX = "index.html";

    /** Nothing is loaded from elsewhere or written into the page, so markup that slipped through would still not run. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; base-uri 'none'; object-src 'none'; frame-ancestors 'none'; form-action 'none'";

    private final ClassLoader classes;
    private final Set<String> names;
    private final Map<String, Optional<Buffer>> loaded = new ConcurrentHashMap<>();
    private final String index;

    private WebPage(ClassLoader classes, Set<String> names, String index) {
        this.classes = classes;
        this.names = names;
        this.index = index;
    }

    /** Empty where the page's jar is not on the class path. */
    static Optional<WebPage> load() {
        return load(WebPage.class.getClassLoader());
    }

    static Optional<WebPage> load(ClassLoader classes) {
        return read(classes, "files.txt").map(list -> {
            var names =
                    new HashSet<>(list.toString(StandardCharsets.UTF_8).lines().toList());
            var index = read(classes, INDEX)
                    .filter(page -> names.remove(INDEX))
                    .orElseThrow(() -> new IllegalStateException("The web UI jar has no index page."));
            return new WebPage(classes, names, index.toString(StandardCharsets.UTF_8));
        });
    }

    /** Reads a file at its first request, because many masters never serve the console. */
    private @Nullable Buffer content(String name) {
        return names.contains(name)
                ? loaded.computeIfAbsent(name, key -> read(classes, key)).orElse(null)
                : null;
    }

    private static Optional<Buffer> read(ClassLoader classes, String name) {
        try (InputStream in = classes.getResourceAsStream(FOLDER + name)) {
            return in == null ? Optional.empty() : Optional.of(Buffer.buffer(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read web UI file '%s'.".formatted(name), e);
        }
    }

    /** Never cached, because it names the files. The nonce lets the editor and the terminal add style elements. */
    void index(RoutingContext context) {
        var nonce = UUID.randomUUID().toString();
        var policy = CONTENT_SECURITY_POLICY + "; style-src 'self' 'nonce-" + nonce + "'";
        context.response()
                .putHeader("content-type", type(INDEX))
                .putHeader("cache-control", "no-cache")
                .putHeader("content-security-policy", policy)
                .putHeader("x-content-type-options", "nosniff")
                .putHeader("referrer-policy", "no-referrer")
                .end(index.replace("STYLE_NONCE", nonce));
    }

    void file(RoutingContext context) {
        var name = context.pathParam("name");
        var content = content(name);
        if (content == null) {
            context.next();
            return;
        }
        if (name.equals(PluginFrame.FILE)) {
            PluginFrame.serve(context, content);
            return;
        }
        var compressed = content(name + ".gz");
        if (compressed != null && Gzip.wanted(context.request())) {
            context.response().putHeader("content-encoding", "gzip");
            content = compressed;
        }
        context.response()
                .putHeader("content-type", type(name))
                .putHeader("vary", "accept-encoding")
                .putHeader("cache-control", "public, max-age=31536000, immutable")
                .putHeader("content-security-policy", CONTENT_SECURITY_POLICY)
                .putHeader("x-content-type-options", "nosniff")
                .end(content);
    }

    private static String type(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "html" -> "text/html; charset=utf-8";
            case "js" -> "text/javascript; charset=utf-8";
            case "css" -> "text/css; charset=utf-8";
            case "png" -> "image/png";
            case "svg" -> "image/svg+xml";
            case "txt" -> "text/plain; charset=utf-8";
            case "woff2" -> "font/woff2";
            default -> "application/octet-stream";
        };
    }
}
