package io.moorage.server.setup;

import io.moorage.agent.daemon.plugins.PluginDirectory;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.content.image.ImageConfig;
import io.moorage.server.agent.AgentCertificate;
import io.moorage.server.agent.AgentVerb;
import io.moorage.server.setup.host.HostCommands;
import io.moorage.server.setup.host.HostService;
import io.moorage.trust.Certificates;
import io.moorage.trust.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Plans an agent. On a master's host, it gets its certificate from the cluster secret, so the master need not run yet. */
final class AgentSetup extends ServiceSetup {
    private static final String FIREWALL = "firewall";

    private final Optional<Invitation> invitation;
    private final Optional<MasterSetup> master;

    AgentSetup(
            SetupOptions options, Invocation invocation, Optional<Invitation> invitation, Optional<MasterSetup> master)
            throws IOException {
        super(HostService.agent, options, invocation);
        this.invitation = invitation;
        this.master = master;
        config.setIfAbsent("data", layout.data(service).toString());
        config.setIfAbsent("http", "127.0.0.1:5051");
        options.ip.ifPresent(ip -> config.set("ip", ip));
        var cluster = invitation.map(Invitation::cluster).or(() -> master.map(MasterSetup::cluster));
        checkCluster(cluster);
        if (config.get("master").isPresent() || (invitation.isEmpty() && !Files.exists(identity()))) {
            invitation.ifPresentOrElse(
                    known -> config.set("master", known.cluster().urls()),
                    () -> cluster.ifPresent(this::useLocalMaster));
        }
        var masters = cluster.map(PinnedCluster::masters).orElseGet(() -> new AgentCertificate(data()).masters());
        if (config.get("ip").orElse("").startsWith("127.") && !masters.stream().allMatch(MasterAddress::isLocal)) {
            throw rejection(
                    "Other hosts could not reach its tasks at a loopback address.",
                    "Pass --ip with this host's address.");
        }
        if (!wasSetUp() && !Files.exists(data().resolve("journal"))) {
            requireFreePort("http");
            config.setIfAbsent("text-attribute", "platform=" + ImageConfig.platformOf(System.getProperty("os.arch")));
        }
        planFirewall();
        planMesh();
    }

    private void checkCluster(Optional<PinnedCluster> cluster) throws IOException {
        if (!Files.exists(identity())) {
            if (cluster.isEmpty() && config.get("master").isEmpty()) {
                throw missingToken();
            }
        } else if (cluster.isPresent()
                && !Certificates.fingerprint(Identity.read(identity()).authority())
                        .equals(cluster.get().fingerprint())) {
            throw otherCluster(data());
        }
    }

    /** The plugin is built in. An installed copy takes its place, so a repeated setup upgrades that. */
    private void planFirewall() throws IOException {
        if (options.noFirewall) {
            config.set(FIREWALL, "false");
            if (master.isEmpty()) {
                warnings.add(
                        "Without the firewall, this agent gets no work of teams if the cluster protects services.");
            }
        } else if (!wasSetUp()
                && master.filter(local -> local.config.get("protect-services").equals(Optional.of("false")))
                        .isEmpty()
                && HostCommands.find("nft", invocation.environment()).isEmpty()) {
            throw rejection(
                    "Its firewall needs nftables, which is not installed.",
                    "Install the package 'nftables'. If all teams trust each other, pass --no-firewall on every host instead.");
        }
        if (PluginDirectory.has(data(), FIREWALL)) {
            addPlugin(FIREWALL, PluginDirectory.of(data()));
        }
    }

    /** Every site can reach the masters' hosts, so their agents are the relays. */
    private void planMesh() {
        if (options.mesh) {
            config.set("mesh", "true");
        } else if (master.filter(MasterSetup::hasMesh).isPresent()) {
            config.setIfAbsent("mesh", "true");
        }
        if (!config.get("mesh").equals(Optional.of("true"))) {
            return;
        }
        if (master.filter(local -> !local.hasMesh()).isPresent()) {
            throw rejection(
                    "This host's master has no mesh.", "Run 'moor setup --mesh' for all services of this host.");
        }
        if (master.isPresent() || isPresent(HostService.master, layout)) {
            config.setIfAbsent("plugin.mesh.relay", "true");
        }
        if (Stream.of("wg", "nft", "ip")
                .anyMatch(name ->
                        HostCommands.find(name, invocation.environment()).isEmpty())) {
            throw rejection(
                    "The mesh needs the programs wg, nft and ip.",
                    "Install the packages 'wireguard-tools', 'nftables' and 'iproute2', and 'wireguard-go' if the kernel lacks WireGuard.");
        }
    }

    private Path identity() {
        return data().resolve("identity.pem");
    }

    @Override
    CommandLine command() {
        return new CommandLine(new AgentVerb(invocation));
    }

    @Override
    void join() throws InterruptedException {
        var certificate = new AgentCertificate(data());
        if (invitation.isPresent()) {
            certificate.join(
                    invocation,
                    invitation.get().token(),
                    Stream.concat(Stream.of(address("http").host()), config.get("ip").stream())
                            .toList());
        } else if (!Files.exists(identity())) {
            master.ifPresent(local -> certificate.madeFrom(local.secretFile, invocation));
        }
    }

    @Override
    List<Path> filesOfJoining() {
        return invitation.isPresent() ? List.of(identity(), data().resolve("masters")) : List.of(identity());
    }

    @Override
    boolean isReady() {
        return address("http").port() == 0 || isListening(address("http"));
    }
}
