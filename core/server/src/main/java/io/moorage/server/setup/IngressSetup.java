package io.moorage.server.setup;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Invocation;
import io.moorage.protocol.api.SetupApi;
import io.moorage.server.agent.MeshAddress;
import io.moorage.server.discovery.IngressVerb;
import io.moorage.server.discovery.ProxyVerb;
import io.moorage.server.options.HostAddress;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.HostService;
import io.moorage.trust.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Plans an ingress: the built-in proxy, or Traefik if the setting {@code traefik} names that program. */
final class IngressSetup extends ServiceSetup {
    static final String JOINED_BEFORE_MESH =
            "If the ingress joined before the mesh, protected services reject it. Run the line for an ingress that 'moor setup' prints on a master.";

    private final Optional<Invitation> invitation;
    private final boolean rejoins;
    private final boolean onMaster;
    private final Path credential;
    private final Path authority;

    IngressSetup(SetupOptions options, Invocation invocation, Optional<Invitation> given, Optional<MasterSetup> master)
            throws IOException {
        super(HostService.ingress, options, invocation);
        invitation = given.or(() -> master.map(local -> local.invite(service)));
        onMaster = given.isEmpty() && master.isPresent();
        config.setIfAbsent("credential", layout.etc("ingress.credential").toString());
        credential = Path.of(config.get("credential").orElseThrow());
        authority = layout.home(service).resolve(".moor/authorities/cluster.pem");
        if (invitation.isEmpty() && !hasJoined()) {
            throw missingToken();
        }
        if (invitation.isPresent()
                && Files.exists(authority)
                && !Certificates.fingerprint(Certificates.parse(Files.readString(authority)))
                        .equals(invitation.get().cluster().fingerprint())) {
            throw otherCluster(data(), credential);
        }
        rejoins = given.filter(
                        token -> token.expires().isAfter(invocation.clock().instant()))
                .isPresent();
        if (options.ip.isPresent() && hasJoined() && !rejoins) {
            warnings.add(
                    "The ingress keeps the address with which it joined. If that has changed, protected services reject it: repeat this command with a new token for an ingress in --join.");
        }
        given.ifPresentOrElse(
                known -> config.set("master", known.cluster().urls()),
                () -> master.map(MasterSetup::cluster).ifPresent(this::useLocalMaster));
        config.setIfAbsent("http", "0.0.0.0:80");
        config.setIfAbsent("https", "0.0.0.0:443");
        // Only the proxy accepts this value.
        if (usesTraefik() && config.get("service-ports").equals(Optional.of("none"))) {
            config.set("service-ports", "");
        }
        if (!wasSetUp()) {
            requireFreePort("http");
            requireFreePort("https");
        }
    }

    private boolean usesTraefik() {
        return config.get("traefik").isPresent();
    }

    boolean hasJoined() {
        return Files.exists(credential) && Files.exists(authority);
    }

    @Override
    CommandLine command() {
        return new CommandLine(usesTraefik() ? new IngressVerb(invocation) : new ProxyVerb(invocation));
    }

    /** The masters return the same credential for the same address, unless it was revoked or lost in a restore. */
    @Override
    void join() throws IOException, InterruptedException {
        var agent = read(layout.config(HostService.agent));
        boolean inMesh = agent.get("mesh").equals(Optional.of("true"));
        if (hasJoined() && !rejoins && !(inMesh && onMaster)) {
            if (options.mesh) {
                warnings.add(JOINED_BEFORE_MESH);
            }
            return;
        }
        var cluster = invitation.orElseThrow().cluster();
        var address = inMesh
                ? MeshAddress.obtain(
                                agent.get("data").map(Path::of).orElse(layout.data(HostService.agent)),
                                cluster.masters(),
                                invocation)
                        .ip()
                : options.ip.or(() -> HostAddress.towards(cluster.masters())).orElse("127.0.0.1");
        var request = ApiRequest.of(SetupApi.SET_UP_INGRESS)
                .with(new SetupApi.IngressJoin(invitation.get().token(), address));
        var issued = JoinRequests.send(cluster, request, invocation);
        HostFile.text(authority, Certificates.pem(cluster.authority(invocation)), HostFile.Access.PUBLIC)
                .write(user());
        HostFile.text(credential, issued.credential() + "\n", HostFile.Access.SECRET)
                .write(user());
    }

    @Override
    List<Path> filesOfJoining() {
        return List.of(credential, authority);
    }

    @Override
    boolean isReady() {
        return isListening(address("http"));
    }
}
