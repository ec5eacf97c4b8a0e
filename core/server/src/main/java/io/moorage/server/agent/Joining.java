package io.moorage.server.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.trust.Certificates;
import io.moorage.trust.Identity;
import io.moorage.trust.JoinToken;
import io.moorage.trust.KnownAuthorities;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Gets an agent its first certificate, from a master that has the authority which the token names. */
final class Joining {
    private static final int MILLIS_MAX = 10_000;
    private static final int ROUNDS_MAX = 120;
    private static final int PAUSE_MILLIS = 1_000;

    private final Invocation invocation;
    private final String text;
    private final JoinToken token;

    /** The token's masters, and the leaders that they have named. */
    private final Set<String> masters = new LinkedHashSet<>();

    Joining(Invocation invocation, String text) {
        this.invocation = invocation;
        this.text = text;
        try {
            token = JoinToken.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor agent join'.",
                    String.valueOf(malformed.getMessage()),
                    "Copy the whole token: moor agent join TOKEN");
        }
    }

    JoinToken token() {
        return token;
    }

    /**
     * Asks the masters in turn until one answers that leads.
     *
     * @param source the local address to connect from; the certificate covers the address that the master sees
     */
    Identity join(Path file, Optional<InetAddress> source) throws InterruptedException {
        var key = Identity.newKey();
        var body = Json.object()
                .put("token", text.strip())
                .put(
                        "publicKey",
                        Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
        var context = new KnownAuthorities(Set.of(token.fingerprint()), invocation.clock()).context();
        masters.addAll(token.masters());
        var last = "";
        for (int round = 0; round < ROUNDS_MAX; round++) {
            for (var master : List.copyOf(masters)) {
                try {
                    var answer = ask(context.getSocketFactory(), source, master, body);
                    if (answer.isPresent()) {
                        return keep(
                                file,
                                new Identity(
                                        key.getPrivate(),
                                        Certificates.parse(
                                                answer.get().path("certificate").asText()),
                                        Certificates.parse(
                                                answer.get().path("authority").asText())));
                    }
                    last = "%s is not the leader yet.".formatted(master);
                } catch (IOException unreachable) {
                    last = "%s: %s.".formatted(master, unreachable.getMessage());
                }
            }
            if (round == (masters.size() > token.masters().size() ? 1 : 0)) {
                invocation.err().println("Cannot join yet; retrying. " + ControlCharacters.escape(last));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        throw new FailedException(
                ExitCode.UNREACHABLE,
                "Cannot reach any master listed in the token.",
                last,
                "Check that a master is running and reachable from this host, or create a token for other "
                        + "addresses with 'moor cluster token --master HOST:PORT'.");
    }

    private Identity keep(Path file, Identity identity) {
        try {
            identity.write(file);
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot save the certificate to '%s'.".formatted(file),
                    broken.toString(),
                    "Make the path writable.");
        }
        new Authorities(invocation).remember(identity.authority());
        return identity;
    }

    private Optional<JsonNode> ask(SSLSocketFactory sockets, Optional<InetAddress> source, String master, JsonNode body)
            throws IOException {
        if (source.isPresent() && isRouted(source.get(), master)) {
            return ask(new BoundSockets(sockets, source.get()), master, body);
        }
        return ask(sockets, master, body);
    }

    /** False behind NAT, or if the address is on a network from which the master cannot be reached. */
    private static boolean isRouted(InetAddress source, String master) {
        var address = MasterAddress.parse(master, "the join token");
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(new InetSocketAddress(address.host(), address.port()), MILLIS_MAX);
            return true;
        } catch (IOException unrouted) {
            return false;
        }
    }

    /** Empty if that master does not lead. */
    private Optional<JsonNode> ask(SSLSocketFactory sockets, String master, JsonNode body) throws IOException {
        var connection = (HttpsURLConnection) URI.create("https://" + master + "/moorage/v1/cluster/join")
                .toURL()
                .openConnection();
        connection.setSSLSocketFactory(sockets);
        // The certificate says that it is a master of the right cluster; by which name it is reached says nothing.
        connection.setHostnameVerifier((name, session) -> true);
        connection.setConnectTimeout(MILLIS_MAX);
        connection.setReadTimeout(MILLIS_MAX);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (var out = connection.getOutputStream()) {
            out.write(Json.compact(body).getBytes(StandardCharsets.UTF_8));
        }
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_UNAVAILABLE) {
            Optional.ofNullable(connection.getHeaderField("x-moor-leader")).ifPresent(masters::add);
            return Optional.empty();
        }
        try (var in = status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream()) {
            var answer = Json.read(in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            if (status == HttpURLConnection.HTTP_OK) {
                return Optional.of(answer);
            }
            throw FailedException.refused(
                    "The master at %s rejected the join request.".formatted(master),
                    answer.path("message").asText("The master returned status %d.".formatted(status)),
                    "Run 'moor cluster token' on the master's host to get a new token.");
        }
    }
}
