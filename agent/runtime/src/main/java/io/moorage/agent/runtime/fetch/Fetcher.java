package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.FetchUri;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Fetches files, as Mesos' fetcher does. Blocks; an interrupt ends it, on a virtual thread also while it reads from a socket. */
public final class Fetcher {
    private static final int REDIRECTS_MAX = 10;
    /** Where a server may send the fetcher on: never to files of this host. */
    private static final Set<String> WEB = Set.of("http", "https");

    private final int stallMillis;
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /** @param stall after which a server that sends nothing is given up */
    public Fetcher(Duration stall) {
        this.stallMillis = Math.toIntExact(stall.toMillis());
    }

    /**
     * Fetches them one after the other.
     *
     * @throws IOException with a sentence that says which cannot be had and why
     */
    public void fetch(Path sandbox, List<FetchUri> uris) throws IOException, InterruptedException {
        fetch(sandbox, uris, Optional.empty());
    }

    /**
     * The same for a task that runs as another user than its agent: what that user may not read is not fetched, and what is there is its own.
     *
     * @param user whose the sandbox is; absent for the agent's own
     */
    public void fetch(Path sandbox, List<FetchUri> uris, Optional<HostUser> user)
            throws IOException, InterruptedException {
        var writer = new SandboxWriter(sandbox, user);
        for (var uri : uris) {
            try {
                fetch(writer, uri);
            } catch (IOException | IllegalArgumentException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                failed.increment();
                throw new IOException("failed to fetch '%s': %s".formatted(shown(uri.value()), reason(e)), e);
            }
        }
        succeeded.increment();
    }

    /** How many tasks have got all that they asked for, and how many have not, by Mesos' names of metrics; from any thread. */
    public SortedMap<String, Double> metrics() {
        var metrics = new TreeMap<String, Double>();
        metrics.put("containerizer/fetcher/task_fetches_succeeded", succeeded.doubleValue());
        metrics.put("containerizer/fetcher/task_fetches_failed", failed.doubleValue());
        return metrics;
    }

    private static String reason(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    /** Without what may be secret. */
    private static String shown(String address) {
        return address.replaceFirst("://[^/@]*@", "://").replaceFirst("\\?.*", "");
    }

    private void fetch(SandboxWriter writer, FetchUri uri) throws IOException, InterruptedException {
        var target = target(writer.sandbox(), uri);
        if (uri.value().startsWith("/")) {
            writer.copy(Path.of(uri.value()), target);
        } else {
            var address = URI.create(uri.value());
            var scheme = address.getScheme() == null ? "" : address.getScheme().toLowerCase(Locale.ROOT);
            switch (scheme) {
                case "file" -> writer.copy(Path.of(address.getPath()), target);
                case "http", "https", "ftp" -> download(address.toURL(), writer, target);
                default ->
                    throw new IOException("fetching from '%s' is not supported; use http, https, ftp or file"
                            .formatted(scheme.isEmpty() ? "a relative path" : scheme));
            }
        }
        if (uri.executable()) {
            writer.makeExecutable(target);
        } else if (uri.extract()) {
            writer.unpack(target);
        }
    }

    private static Path target(Path sandbox, FetchUri uri) throws IOException {
        var path = uri.value().replaceFirst("^[A-Za-z]+://[^/]*", "").replaceFirst("[?#].*", "");
        var name = uri.outputFile().orElse(path.substring(path.lastIndexOf('/') + 1));
        var target = sandbox.resolve(name).normalize();
        if (name.isEmpty() || !target.startsWith(sandbox) || target.equals(sandbox)) {
            throw new IOException("no valid output file name; specify a path inside the sandbox");
        }
        return target;
    }

    private void download(URL first, SandboxWriter writer, Path target) throws IOException, InterruptedException {
        var url = first;
        for (int hop = 0; hop <= REDIRECTS_MAX; hop++) {
            var connection = url.openConnection();
            connection.setConnectTimeout(stallMillis);
            connection.setReadTimeout(stallMillis);
            authorize(connection);
            if (connection instanceof HttpURLConnection http) {
                http.setInstanceFollowRedirects(false); // it would not go from http to https
                int status = http.getResponseCode();
                var location = http.getHeaderField("location");
                if (status / 100 == 3 && location != null) {
                    var next = URI.create(url.toString()).resolve(location);
                    if (!WEB.contains(String.valueOf(next.getScheme()).toLowerCase(Locale.ROOT))) {
                        throw new IOException("redirects to scheme '%s' are not allowed".formatted(next.getScheme()));
                    }
                    url = next.toURL();
                    http.disconnect();
                    continue;
                }
                if (status != HttpURLConnection.HTTP_OK) {
                    http.disconnect();
                    throw new IOException("the server returned status %d".formatted(status));
                }
            }
            try (InputStream in = connection.getInputStream()) {
                writer.write(in, target);
            }
            return;
        }
        throw new IOException("too many redirects (limit %d)".formatted(REDIRECTS_MAX));
    }

    /** As curl does with a name and a password in an address. */
    private static void authorize(URLConnection connection) {
        var user = connection.getURL().getUserInfo();
        if (user != null && connection instanceof HttpURLConnection) {
            connection.setRequestProperty(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(URLDecoder.decode(user, StandardCharsets.UTF_8)
                                            .getBytes(StandardCharsets.UTF_8)));
        }
    }
}
