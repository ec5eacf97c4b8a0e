package io.moorage.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * One HTTP/1.1 connection to a master.
 *
 * <p>Java 8's {@code HttpURLConnection} cannot be closed during a read and may silently repeat a POST. A library could
 * conflict with the framework's own, because this jar comes first on its class path.
 */
final class HttpConnection implements Closeable {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int RESPONSE_MILLIS = 30_000;

    private final Socket transport = new Socket();
    private final URI endpoint;
    private Socket socket = transport;

    HttpConnection(URI endpoint) {
        this.endpoint = endpoint;
    }

    void connect(Map<String, String> environment) throws IOException {
        transport.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), CONNECT_MILLIS);
        transport.setTcpNoDelay(true);
        readTimeout(RESPONSE_MILLIS);
        if (MasterAddresses.isTls(endpoint)) {
            SSLSocket tls = (SSLSocket) TrustedAuthorities.socketFactory(environment)
                    .createSocket(transport, endpoint.getHost(), endpoint.getPort(), true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            socket = tls;
        }
    }

    void readTimeout(int millis) throws IOException {
        transport.setSoTimeout(millis);
    }

    /** Sends a protobuf request. The previous response must have been read to its end. */
    Response post(Map<String, String> headers, byte[] body) throws IOException {
        String content = "Content-Type: application/x-protobuf\r\nAccept: application/x-protobuf\r\n"
                + "Content-Length: " + body.length + "\r\n";
        return send("POST " + endpoint.getPath(), content, headers, body);
    }

    /** Sends a request with a JSON body, which may be empty. */
    Response json(String method, String path, Map<String, String> headers, byte[] body) throws IOException {
        String content = "Connection: close\r\nContent-Type: application/json\r\nAccept: application/json\r\n"
                + "Content-Length: " + body.length + "\r\n";
        return send(method + " " + path, content, headers, body);
    }

    private Response send(String request, String fixedHeaders, Map<String, String> headers, byte[] body)
            throws IOException {
        StringBuilder head = new StringBuilder(request + " HTTP/1.1\r\n")
                .append("Host: " + endpoint.getAuthority() + "\r\n")
                .append(fixedHeaders);
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        OutputStream out = new BufferedOutputStream(socket.getOutputStream());
        out.write(head.append("\r\n").toString().getBytes(ISO_8859_1));
        out.write(body);
        out.flush();
        return new Response(new BufferedInputStream(socket.getInputStream()));
    }

    /** Closes the connection from any thread, which fails a read in progress. */
    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException ignored) {
            // The socket is unusable either way.
        }
    }
}
