package io.moorage.server.agent;

import io.moorage.api.mesh.MeshRange;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.protocol.api.MeshApi;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** An agent's address in the mesh. The leader offers it once, and the agent keeps it in {@code DATA/mesh-address}. */
public record MeshAddress(String ip, MeshRange range) {
    static Path file(Path data) {
        return data.resolve("mesh-address");
    }

    /** Returns the stored address, or else requests one with the agent's certificate. */
    public static MeshAddress obtain(Path data, List<MasterAddress> masters, Invocation invocation)
            throws InterruptedException {
        try {
            if (Files.exists(file(data))) {
                return parse(Files.readString(file(data)).strip());
            }
            var certificate = new AgentCertificate(data)
                    .present()
                    .filter(any -> !masters.isEmpty())
                    .orElseThrow(() -> failure(
                            "The agent needs a certificate and the masters' addresses.",
                            "Run 'moor agent join TOKEN --mesh' with a token from 'moor cluster token'."));
            var text = request(sockets(Identity.read(certificate), invocation), masters, invocation);
            var address = parse(text);
            address.requireFreeRange(masters);
            DiskFiles.replace(file(data), text + "\n");
            return address;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw failure(e.toString(), "Check the files in '%s'.".formatted(data));
        }
    }

    /** The mesh's routes would cut this host off from such an address. The address is not stored yet, so another range helps. */
    private void requireFreeRange(List<MasterAddress> masters) throws IOException {
        var own = NetworkInterface.networkInterfaces()
                .filter(device -> !device.getName().startsWith("mesh-"))
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress);
        var used = Stream.concat(own, MeshOption.ips(masters).stream())
                .filter(range::contains)
                .findFirst();
        if (used.isPresent()) {
            throw failure(
                    "This host or a master already uses %s, which is in the mesh's range %s."
                            .formatted(used.get(), range),
                    "Give every master a free range with 'moor setup --set master.mesh-range=NETWORK'. First restart the present members with --no-mesh.");
        }
    }

    private static MeshAddress parse(String text) {
        var address = new MeshAddress(text.split("/", -1)[0], MeshRange.parse(text));
        if (!address.range.isMember(address.ip)) {
            throw new IllegalArgumentException("'%s' is not a mesh address.".formatted(text));
        }
        return address;
    }

    private static String request(SSLSocketFactory sockets, List<MasterAddress> masters, Invocation invocation)
            throws InterruptedException {
        LeaderRequest.Response response;
        try {
            response = new LeaderRequest(MeshApi.OFFER_MESH_ADDRESS.url(), Optional.empty(), master -> sockets)
                    .send(
                            masters.stream().map(MasterAddress::authority).toList(),
                            cause -> invocation.err().println("Waiting for a mesh address. " + cause));
        } catch (IOException unreachable) {
            throw new FailedException(
                    ExitCode.UNREACHABLE,
                    "Cannot get a mesh address.",
                    String.valueOf(unreachable.getMessage()),
                    "Check that the masters run, and retry.");
        }
        if (!response.ok()) {
            var message = response.json().path("message").asText("status " + response.status());
            throw failure(
                    "The master at %s responded: %s".formatted(response.master(), message),
                    "Fix the error above, or start the agent without --mesh.");
        }
        return response.json().path("address").asText();
    }

    private static SSLSocketFactory sockets(Identity identity, Invocation invocation) throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(
                new KeyManager[] {new IdentityKeys(() -> identity)},
                new TrustManager[] {new TrustedPeers(identity.authority(), Set.of(PeerRole.MASTER), invocation.clock())
                },
                null);
        return context.getSocketFactory();
    }

    private static FailedException failure(String cause, String remedy) {
        return FailedException.refused("Cannot get a mesh address.", cause, remedy);
    }
}
