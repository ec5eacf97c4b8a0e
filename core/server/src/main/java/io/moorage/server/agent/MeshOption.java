package io.moorage.server.agent;

import io.moorage.agent.daemon.plugins.PluginDirectory;
import io.moorage.api.mesh.MeshRange;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.server.process.BundledPlugins;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The agent's flag {@code --mesh}. It is remembered, so that a forgotten flag does not turn encryption off. */
final class MeshOption {
    private static final String PLUGIN = "mesh";

    @Option(
            names = "--mesh",
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description = "publish tasks at an address in the masters' WireGuard mesh instead of --ip; needs root "
                    + "(default: as at the last start)")
    private Optional<Boolean> mesh = Optional.empty();

    /** Returns the agent's mesh address if it is to have one, and installs or removes the plugin. */
    Optional<MeshAddress> address(Path data, AgentMasters masters, Optional<Path> clusterSecret, Invocation invocation)
            throws InterruptedException {
        var zip = PluginDirectory.of(data).resolve(PLUGIN + ".zip");
        try {
            if (!mesh.orElse(Files.exists(MeshAddress.file(data)))) {
                if (Files.deleteIfExists(MeshAddress.file(data))) {
                    Files.deleteIfExists(zip);
                }
                return Optional.empty();
            }
            clusterSecret.ifPresent(secret -> new AgentCertificate(data).madeFrom(secret, invocation));
            var address = MeshAddress.obtain(data, masters.listed(), invocation);
            // A zip of another name is the operator's own version.
            if (Files.exists(zip) || !PluginDirectory.has(data, PLUGIN)) {
                install(shipped(invocation), zip);
            }
            return Optional.of(address);
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot update the plugin '%s'.".formatted(zip), e.toString(), "Make the path writable.");
        }
    }

    private static Path shipped(Invocation invocation) {
        return BundledPlugins.directories(invocation).stream()
                .map(directory -> directory.resolve("agent").resolve(PLUGIN + ".zip"))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot join the mesh.",
                        "This installation lacks 'plugins/agent/mesh.zip'.",
                        "Install the whole release."));
    }

    private static void install(Path shipped, Path zip) throws IOException {
        if (!Files.exists(zip) || Files.mismatch(shipped, zip) >= 0) {
            var copy = Files.createDirectories(zip.resolveSibling("")).resolve(".new-mesh");
            Files.copy(shipped, copy, StandardCopyOption.REPLACE_EXISTING);
            Files.move(copy, zip, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Returns the IPv4 addresses of the masters whose names resolve. */
    static List<String> ips(List<MasterAddress> masters) {
        return masters.stream()
                .flatMap(MeshOption::resolve)
                .filter(MeshRange::isIp)
                .toList();
    }

    private static Stream<String> resolve(MasterAddress master) {
        try {
            return Stream.of(InetAddress.getAllByName(master.host())).map(InetAddress::getHostAddress);
        } catch (UnknownHostException notYet) {
            return Stream.empty();
        }
    }
}
