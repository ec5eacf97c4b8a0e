package io.moorage.trust;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A GET of HTTP/1.1 over a bare socket, for commands that take little longer than the JVM's start. The JDK's client would add a third
 * to their time, because it searches every jar for handlers of URLs. This one knows no proxies and follows no redirects.
 */
final class SocketGet extends HttpURLConnection {
    private static final int HEADERS_MAX = 200;

    /** The connection of the last complete response. */
    private static final AtomicReference<@Nullable Link> IDLE = new AtomicReference<>();

    private final URI target;
    private final @Nullable SSLSocketFactory tls;
    private final StringBuilder request = new StringBuilder();
    private final Map<String, String> headers = new HashMap<>();
    private @Nullable Link link;
    private @Nullable InputStream body;
    private boolean reused;

    private record Link(String authority, @Nullable SSLSocketFactory tls, Socket socket, InputStream in) {}

    /** {@code tls} must verify the server by itself; null for clear text. */
    SocketGet(URI target, @Nullable SSLSocketFactory tls) {
        super(null);
        this.target = target;
        this.tls = tls;
    }

    @Override
    public void setRequestProperty(String name, String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("The header '" + name + "' contains a line break.");
        }
        request.append(name).append(": ").append(value).append("\r\n");
    }

    @Override
    public void connect() throws IOException {
        link();
    }

    @SuppressWarnings("ReferenceEquality") // Another factory may trust other servers.
    private Link link() throws IOException {
        if (link == null) {
            var idle = IDLE.getAndSet(null);
            reused = idle != null && idle.tls() == tls && idle.authority().equals(target.getRawAuthority());
            if (idle != null && !reused) {
                idle.socket().close();
            }
            link = idle != null && reused ? idle : open();
        }
        return link;
    }

    private Link open() throws IOException {
        var plain = new Socket(Proxy.NO_PROXY);
        try {
            plain.setTcpNoDelay(true);
            plain.connect(new InetSocketAddress(target.getHost(), target.getPort()), getConnectTimeout());
            plain.setSoTimeout(getReadTimeout());
            var socket = tls == null ? plain : tls.createSocket(plain, target.getHost(), target.getPort(), true);
            if (socket instanceof SSLSocket secure) {
                secure.startHandshake();
            }
            return new Link(target.getRawAuthority(), tls, socket, new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    Certificate[] serverCertificates() throws IOException {
        return ((SSLSocket) link().socket()).getSession().getPeerCertificates();
    }

    @Override
    public int getResponseCode() throws IOException {
        body();
        return responseCode;
    }

    private InputStream body() throws IOException {
        if (body == null) {
            try {
                body = exchange(link());
            } catch (IOException e) {
                disconnect();
                // The server may have closed a connection that was idle.
                if (!reused || e instanceof SocketTimeoutException) {
                    throw e;
                }
                reused = false;
                link = open();
                body = exchange(link);
            }
        }
        return body;
    }

    private InputStream exchange(Link over) throws IOException {
        var query = target.getRawQuery() == null ? "" : "?" + target.getRawQuery();
        var head = "GET " + target.getRawPath() + query + " HTTP/1.1\r\nHost: " + over.authority() + "\r\n" + request;
        over.socket().setSoTimeout(getReadTimeout());
        over.socket().getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
        var status = HttpBody.line(over.in()).split(" ", 3);
        if (status.length < 2 || !status[0].startsWith("HTTP/1.")) {
            throw new ProtocolException("The response is not HTTP");
        }
        headers.clear();
        int count = 0;
        for (var line = HttpBody.line(over.in()); !line.isEmpty(); line = HttpBody.line(over.in())) {
            int colon = line.indexOf(':');
            if (colon < 0 || ++count > HEADERS_MAX) {
                throw new ProtocolException("The response has invalid headers");
            }
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        responseCode = (int) HttpBody.number(status[1], 10);
        return new HttpBody(over.in(), responseCode, headers, complete -> {
            link = null;
            var unneeded = complete ? IDLE.getAndSet(over) : over;
            if (unneeded != null) {
                close(unneeded);
            }
        });
    }

    @Override
    public InputStream getInputStream() throws IOException {
        if (getResponseCode() >= HTTP_BAD_REQUEST) {
            throw new IOException("The server responded with status " + responseCode);
        }
        return body();
    }

    @Override
    public @Nullable InputStream getErrorStream() {
        return responseCode >= HTTP_BAD_REQUEST ? body : null;
    }

    @Override
    public @Nullable String getHeaderField(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    @Override
    public void disconnect() {
        if (link != null) {
            close(link);
            link = null;
        }
    }

    private static void close(Link open) {
        try {
            open.socket().close();
        } catch (IOException broken) {
            // It has no further use.
        }
    }

    @Override
    public boolean usingProxy() {
        return false;
    }
}
