package io.moorage.server.agent;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.trust.Certificates;
import io.moorage.trust.Identity;
import io.moorage.trust.JoinToken;
import io.moorage.trust.KnownAuthorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/** Gets an agent its first certificate, from a master that has the authority which the token names. */
final class Joining {
    private final Invocation invocation;
    private final String text;
    private final JoinToken token;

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
        var sockets = new KnownAuthorities(Set.of(token.fingerprint()), invocation.clock())
                .context()
                .getSocketFactory();
        var request = new LeaderRequest(
                "/moorage/v1/cluster/join",
                Optional.of(body),
                master -> source.isPresent() && isRouted(source.get(), master)
                        ? new BoundSockets(sockets, source.get())
                        : sockets);
        LeaderRequest.Response response;
        try {
            response = request.send(
                    token.masters(), cause -> invocation.err().println("Cannot join yet; retrying. " + cause));
        } catch (IOException unreachable) {
            throw new FailedException(
                    ExitCode.UNREACHABLE,
                    "Cannot reach any master listed in the token.",
                    String.valueOf(unreachable.getMessage()),
                    "Check that a master is running and reachable from this host, or create a token for other "
                            + "addresses with 'moor cluster token --master HOST:PORT'.");
        }
        var json = response.json();
        if (!response.ok()) {
            throw FailedException.refused(
                    "The master at %s rejected the join request.".formatted(response.master()),
                    json.path("message").asText("The master returned status %d.".formatted(response.status())),
                    "Run 'moor cluster token' on the master's host to get a new token.");
        }
        return keep(
                file,
                new Identity(
                        key.getPrivate(),
                        Certificates.parse(json.path("certificate").asText()),
                        Certificates.parse(json.path("authority").asText())));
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

    /** False behind NAT, or if the address is on a network from which the master cannot be reached. */
    private static boolean isRouted(InetAddress source, String master) {
        var address = MasterAddress.parse(master, "the join token");
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(new InetSocketAddress(address.host(), address.port()), LeaderRequest.SILENCE_MILLIS_MAX);
            return true;
        } catch (IOException unrouted) {
            return false;
        }
    }
}
