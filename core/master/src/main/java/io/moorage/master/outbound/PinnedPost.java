package io.moorage.master.outbound;

import io.moorage.api.cluster.RelayMark;
import io.moorage.api.tenancy.UrlPattern;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Posts JSON to given addresses. The JDK's client would resolve the host again, and could get one that was not checked. */
final class PinnedPost {

    private static final int CONNECT_MILLIS = 10_000;
    private static final int HEAD_BYTES_MAX = 16 * 1024;

    /** A status line that is not an interim response. */
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([2-5]\\d\\d)( .*)?\r?\n", Pattern.DOTALL);

    private PinnedPost() {}

    /** Returns the status from the first address that accepts a connection. Blocks until its virtual thread is interrupted. */
    static int send(URI url, List<InetAddress> addresses, byte[] body) throws IOException {
        try (var plain = connect(addresses, UrlPattern.portOf(url));
                var socket = url.getScheme().equals("https") ? secure(plain, url) : plain) {
            var ascii = URI.create(url.toASCIIString());
            var target = (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                    + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
            var head = String.join(
                    "\r\n",
                    "POST " + target + " HTTP/1.1",
                    "Host: " + ascii.getRawAuthority(),
                    "User-Agent: Moorage",
                    RelayMark.HEADER + ": " + RelayMark.HEADER_VALUE,
                    "Content-Type: application/json",
                    "Content-Length: " + body.length,
                    "Connection: close",
                    "\r\n");
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(body);
            return status(new BufferedInputStream(socket.getInputStream()));
        }
    }

    private static Socket connect(List<InetAddress> addresses, int port) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(addresses.getFirst(), port), CONNECT_MILLIS);
            return socket;
        } catch (IOException failure) {
            socket.close();
            if (addresses.size() == 1) {
                throw failure;
            }
            return connect(addresses.subList(1, addresses.size()), port);
        }
    }

    private static Socket secure(Socket plain, URI url) throws IOException {
        var tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
        var socket = (SSLSocket) tls.createSocket(plain, url.getHost(), plain.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static int status(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int count = 0, next = in.read(); next >= 0 && count < HEAD_BYTES_MAX; count++, next = in.read()) {
            line.append((char) next);
            if (next == '\n') {
                var status = STATUS.matcher(line);
                if (status.matches()) {
                    return Integer.parseInt(status.group(1));
                }
                line.setLength(0);
            }
        }
        throw new ProtocolException("the server sent no HTTP status");
    }
}
