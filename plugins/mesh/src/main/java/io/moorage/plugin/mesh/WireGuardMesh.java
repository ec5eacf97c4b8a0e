package io.moorage.plugin.mesh;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.mesh.MeshNetwork;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pf4j.Extension;

/** Connects the agent's host to the other members of the mesh with WireGuard. The private key never leaves the host. */
@Extension
public final class WireGuardMesh implements MeshNetwork, Configurable {
    private static final Setting<Long> PORT = Setting.integer(
                    "port", "the UDP port; the next one must be free too, but need not be reachable", 1, 65_534)
            .withDefault("5053");
    private static final Setting<Boolean> RELAY = Setting.flag(
                    "relay", "forward packets between agents that cannot connect; every host must reach the port")
            .withDefault("false");
    private static final Setting<Optional<String>> ENDPOINT = Setting.of(
                    "endpoint", "the public IP:PORT that a NAT forwards to the port", WireGuardMesh::endpoint)
            .optional();
    private static final Setting<Optional<Long>> MTU = Setting.integer(
                    "mtu", "the mesh's MTU; by default 80 below the host's, and at most 1420", 640, 8_920)
            .optional();

    private static final int ETHERNET_MTU = 1_500;
    private static final int OVERHEAD_BYTES = 80;

    private Settings values = Settings.of(settings(), Map.of());
    private Path stateDirectory = Path.of("");
    private volatile Optional<MeshLoop> loop = Optional.empty();

    @Override
    public String name() {
        return "mesh";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(PORT, RELAY, ENDPOINT, MTU);
    }

    @Override
    public void configure(Settings settings) {
        values = settings;
    }

    @Override
    public void open(ExtensionContext context) {
        stateDirectory = Path.of(context.stateDirectory());
    }

    @Override
    public void join(Membership membership) {
        try {
            var privateKey = privateKey();
            var self = new MeshPeer(
                    membership.address(),
                    Programs.run(List.of("wg", "pubkey"), privateKey).strip(),
                    values.get(PORT).intValue(),
                    membership.localIp(),
                    "",
                    values.get(ENDPOINT).orElse(""),
                    values.get(RELAY) ? 1 : 0);
            if (self.problem().isPresent()) {
                throw new IOException(self.problem().orElseThrow());
            }
            var started = new MeshLoop(membership, self, privateKey, mtu(membership.localIp()));
            started.start();
            loop = Optional.of(started);
        } catch (IOException e) {
            throw new UncheckedIOException(message(String.valueOf(e.getMessage())), e);
        }
    }

    /** NCCL would otherwise choose the host's own network, which is not encrypted and may not reach the other members of a gang. */
    @Override
    public Preparation prepare(Launch launch) {
        return loop.map(any -> launch.config().environment().get("GLOO_SOCKET_IFNAME"))
                .map(name -> launch.unchanged().withVariable("NCCL_SOCKET_IFNAME", "=" + name))
                .orElseGet(launch::unchanged);
    }

    @Override
    public Optional<String> problem() {
        return loop.flatMap(MeshLoop::failure).map(WireGuardMesh::message);
    }

    @Override
    public void close() {
        try {
            if (loop.isPresent()) {
                loop.orElseThrow().stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A temporary file is readable only by its owner. */
    private String privateKey() throws IOException {
        var file = stateDirectory.resolve("private-key");
        if (!Files.exists(file)) {
            var key = Programs.run("wg", "genkey");
            var written = Files.createTempFile(stateDirectory, "key", ".new");
            Files.writeString(written, key, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(written, file, ATOMIC_MOVE);
        }
        return Files.readString(file);
    }

    /** A cloud's jumbo frames end at its border. */
    private int mtu(String localIp) throws IOException {
        var link = NetworkInterface.getByInetAddress(InetAddress.getByName(localIp));
        int detected = Math.min(ETHERNET_MTU, link == null ? ETHERNET_MTU : link.getMTU()) - OVERHEAD_BYTES;
        return values.get(MTU).map(Long::intValue).orElse(detected);
    }

    private static String endpoint(String text) {
        if (!MeshPeer.isEndpoint(text)) {
            throw new IllegalArgumentException("expected an IPv4 address and a port, such as 203.0.113.7:5053");
        }
        return text;
    }

    private static String message(String cause) {
        return "Cannot set up the mesh: %s. The agent must run as root, with wireguard-tools, nftables and iproute2 installed."
                .formatted(cause);
    }
}
