package io.moorage.agent.runtime.fetch;

import io.moorage.api.tenancy.HostGrants;
import io.moorage.content.model.ModelTransport;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.TruncatedChunkException;

/** Downloads a file over HTTP, HTTPS or FTP, and fails if the file is incomplete. Blocks. */
final class Downloader {
    private static final int REDIRECTS_MAX = 50; // curl's default
    /** Excludes {@code file}, so that a server cannot make the agent read local files. */
    private static final Set<String> REDIRECT_SCHEMES = Set.of("", "http", "https");

    private static final Pattern NOT_IN_URI = Pattern.compile("[\"<>\\[\\]\\\\^`{|}]|%(?!\\p{XDigit}{2})");

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

    /** The statuses with which a server denies access or says that the file is gone. Others may be an outage. */
    private static final Set<Integer> DENIALS = Set.of(401, 403, 404, 410, 451);

    private static final class DeniedException extends IOException {
        private static final long serialVersionUID = 1;

        DeniedException(String message) {
            super(message);
        }
    }

    private final Duration stall;
    private final ProxyVariables proxies;
    private final DownloadGuard guard;
    private final Optional<LocalAddresses> limits;

    Downloader(Duration stall, ProxyVariables proxies, DownloadGuard guard, Optional<LocalAddresses> limits) {
        this.limits = limits;
        this.guard = guard;
        this.stall = stall;
        this.proxies = proxies;
    }

    /** Returns a downloader for a task with these grants. */
    Downloader limitedTo(Optional<HostGrants> grants) {
        return new Downloader(stall, proxies, guard, LocalAddresses.of(grants, guard::resolve));
    }

    /** The consumer of a download. */
    interface Receiver {
        /** Reads the body, whose announced size is negative if unknown, and returns the number of bytes. */
        long receive(InputStream body, long announced, Map<String, String> version)
                throws IOException, InterruptedException;
    }

    void download(FetchUrl first, Receiver receiver) throws IOException, InterruptedException {
        if (first.scheme().equals("ftp") && proxies.proxyFor(first).isEmpty()) {
            ftp(first, receiver);
            return;
        }
        http(first, Map.of(), receiver);
    }

    /** Sends one request, and follows no redirect. */
    ModelTransport.Response get(URI address, Map<String, String> headers) throws IOException {
        var url = FetchUrl.parse(address.toString());
        var call = new HttpCall(url, proxies.proxyFor(url), stall, guard, limits);
        try {
            var response = call.send(headers);
            var body = response.getEntity();
            return new ModelTransport.Response(
                    response.getCode(),
                    name -> Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue),
                    body == null ? InputStream.nullInputStream() : body.getContent(),
                    call::close);
        } catch (LocalAddresses.NotGrantedException e) {
            call.close();
            throw new IllegalArgumentException(e.getMessage(), e); // Callers repeat a request after an IOException.
        } catch (IOException | RuntimeException e) {
            call.close();
            throw e;
        }
    }

    /** Returns whether the server still has this version, and gives it to the caller. It reads no body. */
    boolean isCurrent(FetchUrl url, Map<String, String> version) throws IOException, InterruptedException {
        var current = new AtomicBoolean(true);
        // A silent server must not delay a task whose file is cached.
        var hurried = new Downloader(Collections.min(List.of(stall, CHECK_TIMEOUT)), proxies, guard, limits);
        try {
            hurried.http(url, HttpVersions.conditions(version), (body, announced, found) -> {
                current.set(found.equals(version) && !version.equals(HttpVersions.TOO_RECENT));
                return 0;
            });
        } catch (DeniedException e) {
            return false;
        }
        return current.get();
    }

    private void http(FetchUrl first, Map<String, String> conditions, Receiver receiver)
            throws IOException, InterruptedException {
        var url = first;
        for (int hop = 0; hop <= REDIRECTS_MAX; hop++) {
            var proxy = proxies.proxyFor(url);
            try (var call = new HttpCall(url, proxy, stall, guard, limits)) {
                var response = call.send(conditions);
                if (response.getCode() == HttpStatus.SC_NOT_MODIFIED && !conditions.isEmpty()) {
                    return;
                }
                if (response.getCode() == HttpStatus.SC_OK) {
                    var body = response.getEntity();
                    receiver.receive(
                            body == null ? InputStream.nullInputStream() : body.getContent(),
                            body == null ? 0 : body.getContentLength(),
                            HttpVersions.of(response));
                    return;
                }
                var location = response.getFirstHeader("Location");
                if (response.getCode() / 100 != 3 || location == null) {
                    var message = "the server returned status %d%s"
                            .formatted(
                                    response.getCode(),
                                    proxy.map(via -> " through proxy " + via.hostAndPort())
                                            .orElse(""));
                    throw DENIALS.contains(response.getCode())
                            ? new DeniedException(message)
                            : new IOException(message);
                }
                url = redirect(url, location.getValue());
            } catch (ConnectionClosedException | TruncatedChunkException e) {
                throw new IOException("the download was truncated: " + e.getMessage(), e);
            }
        }
        throw new IOException("too many redirects (limit %d)".formatted(REDIRECTS_MAX));
    }

    private static FetchUrl redirect(FetchUrl from, String location) throws IOException {
        var scheme = FetchUrl.schemeOf(location);
        if (!REDIRECT_SCHEMES.contains(scheme)) {
            throw new IOException("redirects to scheme '%s' are not allowed".formatted(scheme));
        }
        return from.resolve(location);
    }

    private void ftp(FetchUrl url, Receiver receiver) throws IOException, InterruptedException {
        var login = url.userInfo().isEmpty() ? "" : escape(url.user()) + ":" + escape(url.password()) + "@";
        var path = NOT_IN_URI.matcher(url.target()).replaceAll(match -> escape(match.group()));
        var host = limits.isEmpty() ? url.host() : limits.get().resolve(url)[0].getHostAddress();
        var server = new FetchUrl(url.scheme(), "", host, url.port(), "/");
        var connection = URI.create("ftp://" + login + server.hostAndPort() + path)
                .toURL()
                .openConnection();
        connection.setConnectTimeout(Math.toIntExact(stall.toMillis()));
        connection.setReadTimeout(Math.toIntExact(stall.toMillis()));
        try (var in = connection.getInputStream()) {
            long expected = connection.getContentLengthLong();
            long received = receiver.receive(in, expected, Map.of());
            if (received < expected) {
                throw new IOException(
                        "the download was truncated: received %d of %d bytes".formatted(received, expected));
            }
        }
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
